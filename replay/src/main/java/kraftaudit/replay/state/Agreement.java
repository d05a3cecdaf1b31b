package kraftaudit.replay.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.reader.batch.Scan;

/**
 * Finds out whether checkpoints hold exactly a state, without building a second one. Every record has to change nothing, and the
 * records have to name every value once, which a sum of hashes shows. So two parts of a checkpoint can be read at the same
 * time. Fast path only: if it says no, the two states are compared.
 */
final class Agreement {
    /** More than half: settings and ACLs come late and take longer, and their thread also adds up the state. */
    private static final double EARLY_SHARE = 0.6;

    private final ClusterState state;
    private final Set<String> ignored;
    /** For the two parts. */
    private final Matches early;
    private final Matches late;
    /** The sum for the whole state. */
    private long expected;
    /** By serial, what each entity adds to it; null before the first checkpoint. */
    private long[] shares;
    private Edited edited;

    /** @param ignored attributes of the cluster as a whole that do not count */
    Agreement(ClusterState state, Set<String> ignored) {
        this.state = state;
        this.ignored = ignored;
        this.early = new Matches(state, ignored);
        this.late = new Matches(state, ignored);
        this.edited = state.watch();
    }

    boolean isAbout(ClusterState other) {
        return state == other;
    }

    /** Both readers must be the same in every call. The helper reads on the queue's second thread, if there is one. */
    boolean holdsFor(Scan checkpoint, EditReader reader, EditReader helper, EditQueue queue) throws IOException {
        long records = checkpoint.recordCounts().values().stream().mapToLong(Long::longValue).sum();
        long split = (long) (records * EARLY_SHARE);
        long earlyBytes = (long) (checkpoint.length() * EARLY_SHARE);
        early.begin(edited);
        late.begin(edited);
        try {
            queue.alongside(() -> helper.match(checkpoint, 0, split, earlyBytes, early), () -> {
                update();
                reader.match(checkpoint, split, Long.MAX_VALUE, checkpoint.length() - earlyBytes, late);
            });
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
        edited = state.watch();
        OptionalLong first = early.sum();
        OptionalLong second = late.sum();
        return first.isPresent() && second.isPresent() && first.getAsLong() + second.getAsLong() == expected;
    }

    private void update() {
        if (shares == null) {
            shares = new long[0];
            for (Kind kind : Kind.values()) {
                state.all(kind).forEach(entity -> share(entity, of(entity)));
            }
        }
        for (NamedEntity entity : edited.entities()) {
            share(entity, state.find(entity.target()) == entity ? of(entity) : 0);
        }
    }

    private void share(NamedEntity entity, long hash) {
        if (entity.serial() >= shares.length) {
            shares = Arrays.copyOf(shares, 2 * entity.serial());
        }
        expected += hash - shares[entity.serial()];
        shares[entity.serial()] = hash;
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

    /** The hash of one value: a part is an attribute or a partition, or -1 for the entity as a whole. */
    static long mix(NamedEntity entity, int part) {
        long x = ((long) entity.serial() << 32 | part & 0xffff_ffffL) * 0x9e3779b97f4a7c15L;
        x = (x ^ x >>> 32) * 0xd6e8feb86659fd93L;
        return x ^ x >>> 32;
    }
}
