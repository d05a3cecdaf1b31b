package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.Set;

/**
 * Finds out whether checkpoints hold exactly a state, without building a second one. Every record has to change nothing, and the
 * records have to name every value once, which a sum of hashes shows. A record that agreed in an earlier checkpoint still agrees
 * if no record has edited its entity since. Fast path only: if it says no, the two states are compared.
 */
final class Agreement implements Edit.Sink {
    private final ClusterState state;
    private final Set<String> ignored;
    /** By the number that {@link KnownRecords} gave a record that agreed: the serial of its entity, and its hash. */
    private int[] serials = new int[1 << 8];
    /** 0, which is never a hash, for all other records. */
    private long[] hashes = new long[serials.length];
    private int current;
    private boolean agrees;
    private long sum;
    /** The sum for the whole state, and by serial what each entity adds to it. */
    private long expected;
    private long[] shares = new long[0];
    private Edited edited;

    /** @param ignored attributes of the cluster as a whole that do not count */
    Agreement(ClusterState state, Set<String> ignored) {
        this.state = state;
        this.ignored = ignored;
        this.edited = state.watch();
        for (Kind kind : Kind.values()) {
            state.all(kind).forEach(entity -> share(entity, of(entity)));
        }
    }

    boolean isAbout(ClusterState other) {
        return state == other;
    }

    /** Call it before the first record of each checkpoint. */
    void begin() {
        agrees = true;
        sum = 0;
        if (edited.entities().isEmpty()) {
            return;
        }
        for (NamedEntity entity : edited.entities()) {
            share(entity, state.find(entity.target()) == entity ? of(entity) : 0);
        }
        for (int number = 0; number < hashes.length; number++) {
            if (hashes[number] != 0 && edited.has(serials[number])) {
                hashes[number] = 0;
            }
        }
        edited = state.watch();
    }

    private void share(NamedEntity entity, long hash) {
        if (entity.serial() >= shares.length) {
            shares = Arrays.copyOf(shares, 2 * entity.serial());
        }
        expected += hash - shares[entity.serial()];
        shares[entity.serial()] = hash;
    }

    /** Takes a record by its number. If it returns false, it needs the edit of that record next. */
    boolean takes(int number) {
        current = number;
        if (number == KnownRecords.NONE || number >= hashes.length || hashes[number] == 0) {
            return false;
        }
        sum += hashes[number];
        return true;
    }

    @Override
    public void edit(PartitionEdit edit, Source source) {
        NamedEntity topic = state.findTopic(edit.key().topic());
        PartitionEntity partition = topic == null ? null : topic.partitions().get(edit.key().partition());
        if (partition != null && edit.gives(partition.partitionState())) {
            agreed(partition, mix(topic, edit.key().partition()));
        } else {
            agrees = false;
        }
    }

    @Override
    public void edit(Edit edit, Source source) {
        Kind kind = edit.target().kind();
        if (kind == Kind.FEATURE || kind == Kind.CLUSTER && ignored.containsAll(edit.patch().names())) {
            return;
        }
        NamedEntity entity = state.find(edit.target());
        if (entity == null || edit.effect() == RecordTypes.Effect.CLEARS_ELR || !entity.target().name()
            .equals(edit.target().name()) || !edit.patch().fits(entity.values())) {
            agrees = false;
        } else {
            // A record of a setting, a quota or a credential has one attribute.
            agreed(entity, mix(entity, kind.hasLooseAttributes() ? entity.values().indexOf(edit.patch().firstName()) : -1));
        }
    }

    private void agreed(Entity entity, long hash) {
        sum += hash;
        if (current == KnownRecords.NONE) {
            return;
        }
        if (current >= hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * current);
            serials = Arrays.copyOf(serials, hashes.length);
        }
        serials[current] = entity.serial();
        hashes[current] = hash;
    }

    @Override
    public void unreadable(String type, boolean known, Source source) {
        agrees = false;
    }

    /** Call it after the last record of each checkpoint. */
    boolean holds() {
        return agrees && sum == expected;
    }

    private long of(NamedEntity entity) {
        Kind kind = entity.kind();
        if (kind == Kind.FEATURE) {
            return 0;
        }
        return kind.hasLooseAttributes() ? ofAttributes(entity, kind) : ofWhole(entity);
    }

    private long ofAttributes(NamedEntity entity, Kind kind) {
        long all = 0;
        for (int i = entity.size() - 1; i >= 0; i--) {
            all += kind == Kind.CLUSTER && ignored.contains(entity.attribute(i)) ? 0 : mix(entity, i);
        }
        return all;
    }

    /** With the partitions of a topic. */
    private static long ofWhole(NamedEntity entity) {
        long all = 0;
        for (int i = entity.partitionCount() - 1; i >= -1; i--) {
            all += mix(entity, i);
        }
        return all;
    }

    private static long mix(NamedEntity entity, int part) {
        long x = ((long) entity.serial() << 32 | part & 0xffff_ffffL) * 0x9e3779b97f4a7c15L;
        x = (x ^ x >>> 32) * 0xd6e8feb86659fd93L;
        return x ^ x >>> 32;
    }
}
