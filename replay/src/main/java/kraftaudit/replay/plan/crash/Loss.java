package kraftaudit.replay.plan.crash;

/**
 * Records that are on one broker's disk now, and that a restart can take away.
 *
 * @param leader  the broker whose election does that
 * @param broker  for a doubt, the one whose log would have to be known
 * @param records empty if they are unknown
 */
public record Loss(Kind kind, String partition, int leader, int broker, String folder, Offsets records) {
    /** How they are lost. */
    public enum Kind {
        /** The leader lacks them, so the replica truncates or is never read there. */
        TRUNCATED,
        /** The broker discards them while it loads its folders. */
        LEFT_OVER,
        /** The replica rejoins the ISR without them. They become unreadable when it leads. */
        GAP,
        /** The leader has them, and a follower keeps a gap there, because cutting it would remove what the leader lacks. */
        UNREPLICATED,
        /** A plain start could keep them in the topic. They leave it because the repair elects a replica without them. */
        GIVEN_UP,
        /** A log was not examined, so nobody can tell what the election costs. */
        UNKNOWN,
        /** The broker crashed and its log was not verified, so it may have a hole or a gap. */
        UNVERIFIED
    }

    /** Whether a log has to be examined before anybody can say which records these are. */
    public boolean isDoubt() {
        return kind == Kind.UNKNOWN || kind == Kind.UNVERIFIED;
    }

    Loss without(Offsets others) {
        return new Loss(kind, partition, leader, broker, folder, records.minus(others));
    }

    boolean isEmpty() {
        return !isDoubt() && records.isEmpty();
    }
}
