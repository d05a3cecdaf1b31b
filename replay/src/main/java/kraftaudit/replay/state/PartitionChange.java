package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What one record did to one partition.
 *
 * @param partition  the partition in the fold's state, which moves on; {@link #asChange} gives a value to keep
 * @param at         the record
 * @param baseOffset of the record's batch; negative for the sum of several records without an unclean election
 */
public record PartitionChange(Entity partition, PartitionState before, PartitionState after, Origin at, long baseOffset) {
    /** Slots in the order of the fields of Kafka's records. */
    private static final int[] CREATED = {PartitionState.REPLICAS, PartitionState.ISR, PartitionState.REMOVING,
        PartitionState.ADDING, PartitionState.LEADER, PartitionState.RECOVERY, PartitionState.LEADER_EPOCH,
        PartitionState.PARTITION_EPOCH, PartitionState.DIRECTORIES, PartitionState.ELR, PartitionState.LAST_KNOWN_ELR};
    private static final int[] CHANGED = {PartitionState.ISR, PartitionState.LEADER, PartitionState.LEADER_EPOCH,
        PartitionState.REPLICAS, PartitionState.REMOVING, PartitionState.ADDING, PartitionState.RECOVERY,
        PartitionState.DIRECTORIES, PartitionState.ELR, PartitionState.LAST_KNOWN_ELR, PartitionState.PARTITION_EPOCH};
    private static final int[] DELETED = IntStream.range(0, PartitionState.SLOTS).toArray();

    /** How a record chose a leader. */
    public enum Election {
        /** The leader stays, or the partition loses it. */
        NONE,
        /** Nothing shows that the leader can lack committed messages. */
        CLEAN,
        /** The last leader returned after a crash. Kafka calls that unclean, but no replica had more. */
        LAST_LEADER,
        /** A replica that was out of sync. */
        OUT_OF_SYNC,
        /** One of the two before; the records that would tell are missing. */
        UNCLEAN;

        /** Whether Kafka counts it as an unclean election. */
        public boolean isUnclean() {
            return this != NONE && this != CLEAN;
        }
    }

    /** What a record did to a reassignment. */
    public enum Reassignment {
        NONE, BEGUN, DONE, CANCELLED,
        /** Done or cancelled; the record that began it is missing. */
        ENDED
    }

    /** The typed form of a change of a partition. */
    public static PartitionChange of(Change change) {
        PartitionState after = change.action() == Action.DELETED ? PartitionState.ABSENT : change.entity().partitionState();
        PartitionState before = change.action() == Action.CREATED ? PartitionState.ABSENT : undo(change.differences(), after);
        return new PartitionChange(change.entity(), before, after, change.at(), change.baseOffset());
    }

    private static PartitionState undo(List<Difference> differences, PartitionState after) {
        Value[] before = RareValues.filled(Value.NONE);
        int changed = 0;
        for (Difference difference : differences) {
            int slot = PartitionState.slot(difference.attribute());
            if (slot < PartitionState.SLOTS) {
                before[slot] = difference.before();
                changed |= 1 << slot;
            }
        }
        return after.with(changed, PartitionState.of(before, Values.NONE), 0, 0);
    }

    /** Whether no later record has changed the partition so far. */
    public boolean isLatest() {
        return !(partition instanceof PartitionEntity own && own.wasChangedAfter(at.offset()));
    }

    /** Kafka marks an unclean leader as recovering, but not if the leader before it was still recovering. */
    public Election election() {
        return before.leader == after.leader ? Election.NONE : electionOf(after.leader());
    }

    private Election electionOf(int leader) {
        if (leader < 0 || !before.exists()) {
            return Election.NONE;
        }
        boolean marked = after.isRecovering() && !before.isRecovering();
        // The record that completes a reassignment can add a replica to the ISR and make it the leader.
        boolean outside = !at.checkpoint() && baseOffset >= 0 && before.isrCount() >= 0 && !before.isInSync(leader)
            && before.get(PartitionState.ELR) != Value.UNKNOWN && !before.eligible().has(leader)
            && (before.leader() == PartitionState.NO_LEADER || !changes(PartitionState.REPLICAS));
        if (!marked && !outside) {
            return Election.CLEAN;
        }
        if (at.checkpoint() || before.leader() < 0 && before.get(PartitionState.LAST_KNOWN_ELR) == Value.UNKNOWN) {
            boolean only = !at.checkpoint() && after.replicaCount() == 1 && !changes(PartitionState.REPLICAS);
            return only ? Election.LAST_LEADER : Election.UNCLEAN;
        }
        return before.leader() < 0 && before.lastKnownEligible().count() == 1 && before.lastKnownEligible().has(leader)
            ? Election.LAST_LEADER : Election.OUT_OF_SYNC;
    }

    /** Whether an election that shows no sign of it can have been unclean, since both signs are unknown. */
    public boolean mayHideUncleanElection() {
        return after.rare.get(PartitionState.RECOVERY) != Value.NONE && election() == Election.CLEAN
            && changes(PartitionState.ISR) && after.isrCount() == 1
            && (before.isrCount() < 0 || !before.isInSync(after.leader()) && before.get(PartitionState.ELR) == Value.UNKNOWN);
    }

    /** A reassignment is done if the replicas to add have stayed and those to remove have gone. */
    public Reassignment reassignment() {
        if (!before.exists() || !after.exists() || !changes(PartitionState.ADDING) && !changes(PartitionState.REMOVING)) {
            return Reassignment.NONE;
        }
        if (after.isMoving()) {
            return Reassignment.BEGUN;
        }
        if (!before.isMoving() || after.replicaCount() < 0) {
            return Reassignment.ENDED;
        }
        return before.adding().stream().allMatch(after.replicas()::has)
            && before.removing().stream().noneMatch(after.replicas()::has) ? Reassignment.DONE : Reassignment.CANCELLED;
    }

    /** Whether the record assigns other replicas, or the same ones in another order. */
    public boolean changesReplicas() {
        return changes(PartitionState.REPLICAS);
    }

    /** Whether the broker left the ISR or ceased to lead; where the values before are unknown, whether it can have. */
    public boolean drops(int broker) {
        return changes(PartitionState.ISR) && !after.isInSync(broker)
                && (before.isrCount() < 0 ? mayBeReplica(broker) : before.isInSync(broker))
            || deposes(broker);
    }

    /** Whether the broker ceased to lead; where the leader before is unknown, whether it can have. */
    public boolean deposes(int broker) {
        return changes(PartitionState.LEADER) && after.leader() != broker && after.exists()
            && (before.leader() == PartitionState.NOT_KNOWN ? mayBeReplica(broker) : before.leader() == broker);
    }

    private boolean mayBeReplica(int broker) {
        return after.replicaCount() < 0 || after.isReplica(broker);
    }

    private boolean changes(int slot) {
        return (before.slotsUnlike(after) & 1 << slot) != 0;
    }

    /** The same attribute by attribute, immutable; empty if no value changed. */
    public Optional<Change> asChange() {
        Action action = !before.exists() ? Action.CREATED : after.exists() ? Action.CHANGED : Action.DELETED;
        List<Difference> differences = new ArrayList<>(4);
        int changed = before.slotsUnlike(after);
        for (int slot : action == Action.CREATED ? CREATED : action == Action.CHANGED ? CHANGED : DELETED) {
            if ((changed & 1 << slot) != 0) {
                differences.add(new Difference(PartitionState.NAMES[slot], before.get(slot), after.get(slot)));
            }
        }
        if (before.others() != after.others()) {
            differences.addAll(StateDifferences.of(before.others(), after.others()));
        }
        return differences.isEmpty() ? Optional.empty()
            : Optional.of(new Change(partition.frozen(), action, differences, at, baseOffset));
    }
}
