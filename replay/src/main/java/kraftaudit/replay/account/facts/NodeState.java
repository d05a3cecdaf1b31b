package kraftaudit.replay.account.facts;

/** The ways in which a node does not work. */
public enum NodeState {
    /** It was asked to stop. */
    STOPPED,
    /** It was killed, halted with an error, or lost power. */
    DEAD,
    /** Its process exists, but stands still. */
    FROZEN,
    /** It runs, but does not reach some other nodes. */
    CUT_OFF,
    /** It runs, but its requests or their answers come too late. */
    SLOW,
    /** It runs, but a write to its disk takes seconds. */
    SLOW_DISK,
    /** It runs, but one of its log directories is offline. */
    DIRECTORY_FAILED;

    /** Whether a node in this state serves nobody. */
    public boolean isDown() {
        return this == STOPPED || this == DEAD || this == FROZEN;
    }
}
