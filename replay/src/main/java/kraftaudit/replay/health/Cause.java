package kraftaudit.replay.health;

import kraftaudit.replay.state.Origin;

/**
 * What began or ended an episode.
 *
 * @param node the broker or controller that it is about; -1 if there is none
 * @param at   the record; for a checkpoint, the last offset that it covers
 */
public record Cause(Type type, int node, Origin at) {
    /** The kinds of causes. */
    public enum Type {
        /** It was so when the log begins, or goes on after a gap. */
        BEFORE_LOG,
        /** The next records are missing, so the end is unknown. */
        GAP,
        CONTROLLED_SHUTDOWN,
        /** The controller fenced a broker that had not begun a controlled shutdown. */
        FENCED,
        /** A broker that led no partition was fenced. Kafka writes the same whether it stopped in order or crashed. */
        STOPPED,
        /** A new process registered while the old one still counted as online. */
        RESTARTED,
        /** A broker registered for the first time. */
        REGISTERED,
        UNFENCED,
        UNREGISTERED,
        DIRECTORY_FAILED,
        /** The leader removed a replica from the ISR. */
        ISR_SHRANK,
        ISR_GREW,
        LEADER_LOST,
        ELECTED,
        UNCLEAN_ELECTION,
        MIN_ISR_CHANGED,
        CREATED,
        DELETED,
        REASSIGNED,
        CANCELLED,
        /** The last record of a leader of the quorum, or of a copy. */
        LAST_RECORD,
        /** The first change on a branch that the quorum discarded. */
        DISCARDED_CHANGE,
        /** A controller leads the quorum. */
        QUORUM_LEADER
    }

    /** Milliseconds since 1970. */
    public long time() {
        return at.timestamp();
    }
}
