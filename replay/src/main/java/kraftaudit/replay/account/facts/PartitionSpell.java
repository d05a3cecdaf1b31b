package kraftaudit.replay.account.facts;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/**
 * A time in which some partitions took no writes with acks=all.
 *
 * @param isCertain false if they may also have been writable, because clients and followers may still have reached the broker
 * @param faults    those of the replicas that they lacked, in the order of time
 * @param endedBy   the record that ended it; empty if it lasts, or the broker was back before Kafka noticed
 * @param isRoutine whether it is what an orderly restart does to partitions that have no replica to spare
 */
public record PartitionSpell(List<Entity> partitions, State state, boolean isCertain, Span span, Evidence evidence,
                             List<Fault> faults, Optional<Origin> endedBy, boolean isRoutine) {
    public PartitionSpell {
        partitions = List.copyOf(partitions);
        faults = List.copyOf(faults);
    }

    public PartitionSpell during(Span other) {
        return new PartitionSpell(partitions, state, isCertain, other, evidence, faults, endedBy, isRoutine);
    }

    /** The part before something worse began. No record ended it. */
    public PartitionSpell interruptedAt(When end) {
        return new PartitionSpell(partitions, state, isCertain, Span.of(span.from(), end), evidence, faults, Optional.empty(),
            isRoutine);
    }

    /** The same for some of its partitions. */
    public PartitionSpell of(List<Entity> some) {
        return new PartitionSpell(some, state, isCertain, span, evidence, faults, endedBy, isRoutine);
    }

    /** The worst comes first. */
    public enum State {
        /** The metadata names no leader. */
        NO_LEADER,
        /** The leader does not work, and Kafka has not moved the lead yet. */
        LEADER_DOWN,
        /** The ISR is smaller than min.insync.replicas. */
        REFUSES,
        /** A replica in the ISR does not fetch. */
        WAITS;

        /** Whether writes with acks=1, and reads, failed too. */
        public boolean stopsAllClients() {
            return this == NO_LEADER || this == LEADER_DOWN;
        }

        /** Whether Kafka has not reacted to the fault yet, so that no record shows this state. */
        public boolean isUnnoticed() {
            return this == LEADER_DOWN || this == WAITS;
        }
    }
}
