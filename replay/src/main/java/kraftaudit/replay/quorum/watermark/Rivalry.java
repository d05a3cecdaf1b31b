package kraftaudit.replay.quorum.watermark;

/** Whether another log in the copies has committed other records below a high watermark, and how the two are related. */
public enum Rivalry {
    NONE,
    /** Two quorums were in use at the same time, or the files do not show which replaced the other. */
    SPLIT,
    /** This log began with a restore or a wipe, and a node has kept the one from before. */
    LATER_LOG,
    /** This is the log that such a node has kept. */
    EARLIER_LOG
}
