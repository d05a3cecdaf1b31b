package kraftaudit.replay.quorum.timing;

/** What a time rests on, the strongest first. Only the first is a proof. */
public enum TimeBasis {
    /** A record or a checkpoint that could only be written after the commit. */
    LATER_RECORD,
    /** The lines of one or more nodes, which no checksum covers. */
    TEXT_LOGS,
    /** The leader is the only voter, and commits with its own flush. */
    ACKNOWLEDGEMENTS
}
