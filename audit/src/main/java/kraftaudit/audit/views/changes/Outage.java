package kraftaudit.audit.views.changes;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.state.Origin;

/**
 * A time in which a partition was not as available as it should be.
 *
 * @param from  the record that began it, which can be before the chosen period
 * @param to    the record that ended it; empty if it lasted to the end of the period
 * @param cut   whether that is only the last record before a gap in the log: nobody knows how long the problem lasted
 * @param begun what began it, in words; empty if the log does not show it, or it was before the period
 * @param ended what ended it, in words
 * @param earlier by how many milliseconds it can have begun before {@code from}
 */
public record Outage(String partition, Problem problem, Origin from, Optional<Origin> to, boolean cut, String begun,
                     String ended, long earlier) {
    /** What was wrong. */
    public enum Problem {
        NO_LEADER("no leader"),
        /** Producers that wait for all replicas got errors. */
        BELOW_MIN_ISR("fewer replicas in sync than min.insync.replicas"),
        /** Kafka had not noticed yet. */
        LEADER_DOWN("a leader that was down"),
        /** The replica still counted as in sync. */
        REPLICA_DOWN("writes with acks=all waiting for a replica that was down");

        private final String words;

        Problem(String words) {
            this.words = words;
        }

        /** For people. */
        public String words() {
            return words;
        }
    }

    /** How long it lasted, by the clocks of those who wrote the records; empty if its end is unknown, or the clocks went back. */
    public OptionalLong milliseconds() {
        return !cut && to.isPresent() && to.get().timestamp() >= from.timestamp() && from.timestamp() >= 0
            ? OptionalLong.of(to.get().timestamp() - from.timestamp()) : OptionalLong.empty();
    }
}
