package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Checks that records of checkpoints would change nothing in a state, and adds up the hashes of the values that they name. A
 * record that agreed in an earlier checkpoint still agrees if no record has edited its entity since. It only reads the state.
 * See {@link Agreement}.
 */
final class Matches implements Edit.Sink {
    private final ClusterState state;
    private final Set<String> ignored;
    /** By the number that {@link KnownRecords} gave a record that agreed: the serial of its entity, and its hash. */
    private int[] serials = new int[1 << 8];
    /** 0, which is never a hash, for all other records. */
    private long[] hashes = new long[serials.length];
    private int current;
    private boolean agrees;
    private long sum;

    /** @param ignored attributes of the cluster as a whole that do not count */
    Matches(ClusterState state, Set<String> ignored) {
        this.state = state;
        this.ignored = ignored;
    }

    /** Call it when the records get new numbers. */
    void forget() {
        Arrays.fill(hashes, 0);
    }

    /** Call it before the first record of each checkpoint, with what was edited since the one before. */
    void begin(Edited edited) {
        agrees = true;
        sum = 0;
        if (edited.entities().isEmpty()) {
            return;
        }
        for (int number = 0; number < hashes.length; number++) {
            if (hashes[number] != 0 && edited.has(serials[number])) {
                hashes[number] = 0;
            }
        }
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
        PartitionEntity partition = topic == null || topic.partitionCount() == 0 ? null
            : topic.partitions().get(edit.key().partition());
        if (partition != null && edit.gives(partition.partitionState())) {
            agreed(partition, Agreement.mix(topic, edit.key().partition()));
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
            int part = kind.hasLooseAttributes() ? entity.values().indexOf(edit.patch().firstName()) : -1;
            agreed(entity, Agreement.mix(entity, part));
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
    public void unexamined(Unexamined record, Source source) {
        agrees = false;
    }

    /** After the last record: the sum of their hashes, or empty if one of them does not agree. */
    OptionalLong sum() {
        return agrees ? OptionalLong.of(sum) : OptionalLong.empty();
    }
}
