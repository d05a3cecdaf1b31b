package kraftaudit.audit.moment;

/** How well the committed voters of a moment are known. What its time rests on is another question. */
public enum Certainty {
    /** These voters can no longer be lost. */
    PROVEN,
    /** This time is within the interval in which a committed change took effect. */
    CHANGING,
    /** The outcome of a change is open, or it is open which log is in use. */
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
    NOT_EXAMINED
}
