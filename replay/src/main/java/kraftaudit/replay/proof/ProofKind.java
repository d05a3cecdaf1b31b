package kraftaudit.replay.proof;

/** The kinds of commit proof, strongest first. */
public enum ProofKind {
    /** A checkpoint (N, e) with N above 0 exists, so everything below N was committed. */
    CHECKPOINT(true),
    /** The log starts at S above 0, so everything below S was committed. */
    LOG_START(true),
    /** A data record of epoch e: the controller had seen its own LeaderChange committed. */
    EPOCH_DATA(true),
    /** A later voters record, one step from the earlier one: the earlier one and the start of the later epoch were committed. */
    LATER_CHANGE(true),
    /** A record that a broker's heartbeat causes: the broker's first registration with its epoch number was committed. */
    BROKER_EVENT(true),
    /** A majority of the voters in force holds the record, and each of them is still in its epoch, so it cannot be lost. */
    MAJORITY(false),
    /** Every voter was stopped and copied, and each log that can win an election holds the record, so it cannot be lost. */
    WHOLE_QUORUM(false),
    /** The user supplied a high watermark. */
    OPERATOR(true);

    private final boolean exposed;

    ProofKind(boolean exposed) {
        this.exposed = exposed;
    }

    /**
     * Whether it shows that a leader had exposed the record as committed. Otherwise it shows that the record can no longer be
     * lost.
     */
    public boolean exposed() {
        return exposed;
    }
}
