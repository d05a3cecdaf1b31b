package kraftaudit.replay.quorum.witness;

/** What shows that nothing is hidden at a moment. */
public enum Witness {
    /** The old leader was the only voter, so nobody could be elected without its records. */
    ONLY_VOTER,
    /** The old leader voted for its successor in the very next epoch, so the successor had all of its records. */
    OWN_VOTE,
    /** The old leader's text log covers the end of its term, and names every voters record that it wrote. */
    TEXT_LOG,
    /** A copy of the old leader was taken after its term, and before it had truncated anything. */
    TAIL,
    /** The old leader's collector saw where its log ended when its term was over, and has every record up to there. */
    COLLECTED_TERM,
    /** A node ran through the blackout and went on with the next leader. With another log, it would have halted. */
    RUNNING_NODE,
    /** Collectors or dated copies saw the logs of a majority of the voters throughout the blackout. */
    WATCHED_LOGS
}
