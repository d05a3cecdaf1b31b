package kraftaudit.replay.quorum.timing;

/** Whether a follower fetched again after it had logged a voters record. Only that fetch acknowledges the record. */
enum NextFetch {
    SEEN,
    /** Its process or its time as a follower ended without a sign of one, or the lines that would say so can be missing. */
    MISSING,
    /** Its files end, or do not say how far it got. */
    UNKNOWN
}
