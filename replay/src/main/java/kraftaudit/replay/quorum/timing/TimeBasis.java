package kraftaudit.replay.quorum.timing;

/** What a time rests on, the strongest first. Only the first is a proof. */
public enum TimeBasis {
    /** A record or a checkpoint that could only be written after the commit. */
    LATER_RECORD,
    /** The lines of one or more nodes, which no checksum covers. */
    TEXT_LOGS,
    /** A majority of the new voters hold later batches of the same leader, or that leader is the only voter. */
    ACKNOWLEDGEMENTS,
    /** The leader would have resigned if a majority had not been fetching. A follower that gets no answers fetches too. */
    FETCH_TIMEOUT
}
