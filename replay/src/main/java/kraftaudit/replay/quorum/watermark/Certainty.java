package kraftaudit.replay.quorum.watermark;

/** How well the committed voters of a moment are known. What its time rests on is another question. */
public enum Certainty {
    /** A proof shows that these voters were committed, and the records after them are final. */
    PROVEN,
    /**
     * A {@link CommitSign} shows that these voters were committed, but no proof does, or none for that time. Or they come from a
     * checkpoint that too few voters confirm.
     */
    COMMITTED,
    /** This time is within the interval in which a committed change took effect. */
    CHANGING,
    /** It is open what became of a change, whether the records below a high watermark will stay, or which log is in use. */
    UNDECIDED,
    /** The change to these voters has stalled, so the high watermark has not got this far. */
    STALLED,
    /** Another quorum committed other records at the same offsets. */
    SPLIT,
    /** The new cluster had not yet committed the voters with which it was formatted. */
    AS_FORMATTED,
    /** Only a later controller.quorum.voters names these static voters. */
    BY_THE_SETTINGS,
    /** Only --static-voters names them. */
    AS_STATED,
    /** The files do not name the voters. */
    UNKNOWN,
    /** No copy has the records of that time. */
    NOT_EXAMINED;

    /** Whether the files show that these voters were committed. */
    public boolean isCommitted() {
        return this == PROVEN || this == COMMITTED;
    }
}
