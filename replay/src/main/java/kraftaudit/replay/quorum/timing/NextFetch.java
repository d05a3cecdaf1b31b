package kraftaudit.replay.quorum.timing;

/** Whether a follower fetched again after it had logged a voters record. Only that fetch acknowledges the record. */
enum NextFetch {
    SEEN,
    /** Its process or its time as a follower ended without a sign of one. */
    MISSING,
    /** The lines with which it lost its leader can be missing. */
    NOT_COVERED,
    /** Its files end, or do not say how far it got. */
    UNKNOWN
}
