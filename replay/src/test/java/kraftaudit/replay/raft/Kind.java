package kraftaudit.replay.raft;

/** What makes a history hard for the model of the high watermark. The campaign scores each kind by itself. */
public enum Kind {
    USUAL,
    /** The fetch timeout is 20, 30 or 60 seconds. */
    LONG_TIMEOUT,
    /** Each clock is wrong by up to half a second. */
    CLOCKS_SLIGHTLY_OFF,
    /** The text logs have no milliseconds. */
    WHOLE_SECONDS,
    /** The leader writes no NoOp records, followers freeze briefly as the voters change, and the end is quiet. */
    IDLE_STALLS,
    /** Only one node is copied. */
    ONE_COPY,
    /** The followers keep fetching, but their answers get lost, or bring less than the leader writes. */
    MAJORITY_BEHIND,
    /** A leader is cut off just before it writes a voter change, and comes back once another one has taken over. */
    LOST_CHANGES,
    /** The leader writes many large batches at once, and its followers are on slow links. */
    BACKLOG,
    /** The followers lose all answers with more than a few records for a long time, and then catch up in one fetch. */
    LOST_ANSWERS,
    /** A follower that missed a burst of writes returns long after it, on a slow link, and the majority then needs it. */
    LATE_RETURN;

    /** Whether a majority is held back on purpose, so that its quorum is not healthy even while it commits. */
    boolean holdsMajorityBack() {
        return this == MAJORITY_BEHIND || this == BACKLOG || this == LOST_ANSWERS || this == LATE_RETURN;
    }

    public static Kind of(long seed) {
        return values()[(int) (seed % values().length)];
    }
}
