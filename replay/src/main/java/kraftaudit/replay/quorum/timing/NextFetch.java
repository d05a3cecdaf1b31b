package kraftaudit.replay.quorum.timing;

/** Whether a follower fetched again after it had logged a voters record. Only that fetch acknowledges the record. */
enum NextFetch {
    SEEN,
    /** Its process or its time as a follower ended without a sign of one. */
    MISSING,
    /** Its files end, or leave out the lines that would show it. */
    UNKNOWN
}
