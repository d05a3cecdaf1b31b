package kraftaudit.replay.quorum.watermark;

/** Where a time lies of which the copies hold no record. */
public enum Outside {
    BEFORE,
    GAP,
    /** In a part of the log that a restore undid. */
    UNDONE,
    AFTER
}
