package kraftaudit.replay.proof;

/** What a proof assumes. Reports print it with the conclusion if the capture weakens or violates it. */
public enum Assumption {
    /** All files have the same history, and none was edited, restored or formatted again. */
    NOT_EDITED("files were not edited, restored or formatted again"),
    /** Everything that a voter acknowledged had reached its disk. */
    FSYNC("what a voter acknowledged had reached its disk"),
    /** No voter of a static quorum returned with an empty disk and its old id. */
    NO_WIPED_VOTER("no voter came back with an empty disk under its old id"),
    /** Neighbouring voter sets have overlapping majorities. */
    OVERLAP("neighbouring voter sets have overlapping majorities"),
    /** No quorum-state was lost. */
    QUORUM_STATE_KEPT("no quorum-state was lost"),
    /** Each log was read before its quorum-state, or its node was stopped. */
    LOG_BEFORE_QUORUM_STATE("each log was copied before its quorum-state, or its node was stopped"),
    /** All nodes were stopped when copied. */
    STOPPED("every node was stopped when it was copied (--stopped)"),
    /** No second voter change was queued behind the first (the race before KAFKA-20740's fix). */
    NO_QUEUED_CHANGE("no second voter change was queued behind the first"),
    /**
     * Every node used the latest voters in its log. A node that truncated its log can miss a voters record that it fetches
     * afterwards, until it is restarted (Kafka 3.8 to 4.4). Until then it counts votes and changes voters with an older set.
     */
    LATEST_VOTERS("every node acted on the latest voters in its own log"),
    /** Kafka removed the segments below the log start, not a person, and none was left out of the copy. */
    NO_SEGMENT_REMOVED("no leading segment was removed by hand or left out of the copy"),
    /**
     * Only one leader assigned this broker epoch. Two leaders could assign the same number, and a stale one could receive a
     * request with the other's.
     */
    ONE_BROKER_EPOCH("no other leader gave the broker the same epoch number"),
    /**
     * A controller that registers had seen this record of the level, not one that another leader wrote while a stale leader
     * took its request.
     */
    ONE_LEVEL_RECORD("no other leader had raised the level in a log of its own"),
    /** The voter without a directory id is the node with its id. */
    MATCHED_BY_ID("a voter without directory id was matched by node id alone"),
    /** The static voters are those in the file named. */
    STATIC_VOTERS("the static voters are those the named file lists"),
    /** The number was supplied by the person who ran the audit. */
    OPERATOR_WORD("the high watermark was supplied by the person who ran the audit");

    private final String text;

    Assumption(String text) {
        this.text = text;
    }

    /** Whether this can be false in a history that follows all of Kafka's rules, without a trace in the files. */
    public boolean canBreakUnseen() {
        return this == NO_QUEUED_CHANGE || this == LATEST_VOTERS || this == ONE_BROKER_EPOCH || this == ONE_LEVEL_RECORD;
    }

    /** One clause without a full stop. */
    public String text() {
        return text;
    }
}
