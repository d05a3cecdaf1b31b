package kraftaudit.replay.plan.crash;

/** What the files show about a node's process at the time of the capture. */
public enum Liveness {
    /** {@code collect} saw it running, or the log shows it alive after its copy ends. */
    RUNNING,
    /** It runs and has no quorum, and it may have crashed and come back since the metadata log ended. */
    WAITING,
    /** Nothing shows that it is down. */
    UNKNOWN,
    /** Its metadata log ends at the same moment as that of a node that crashed. */
    ENDS_WITH_CRASH,
    /** Some of its logs have holes, or end below their own high watermarks. A copy of a running node can look similar. */
    LOST_TAIL,
    /** It is down, and it ran on after its files end: its disk is from an older snapshot, or the copy is old. */
    OLDER_DISK,
    /** It is down, and nothing shows a clean shutdown. */
    STOPPED,
    STOPPED_CLEANLY;

    public boolean isKnownDown() {
        return this == OLDER_DISK || this == STOPPED || this == STOPPED_CLEANLY;
    }

    /** Whether it is down, or shows signs of it. */
    public boolean mayBeDown() {
        return this != RUNNING && this != UNKNOWN;
    }

    /** Whether its disk can lack messages that it had acknowledged. */
    public boolean mayHaveLostWrites() {
        return mayBeDown() && this != STOPPED_CLEANLY;
    }

    /** What the model of a restart takes it for. */
    public ClusterAtEnd.Process process() {
        if (!mayBeDown()) {
            return ClusterAtEnd.Process.RUNNING;
        }
        if (this == WAITING) {
            return ClusterAtEnd.Process.WAITING;
        }
        return this == STOPPED_CLEANLY ? ClusterAtEnd.Process.STOPPED_CLEANLY : ClusterAtEnd.Process.CRASHED;
    }
}
