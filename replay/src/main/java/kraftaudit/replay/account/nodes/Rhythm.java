package kraftaudit.replay.account.nodes;

/** Decides when something that keeps happening has stopped, and is not just between two occurrences. */
public final class Rhythm {
    private static final int QUIET_INTERVALS = 3;

    private Rhythm() {
    }

    /** Whether it has paused for several of its own intervals. Both are in milliseconds. */
    public static boolean hasEnded(long interval, long quiet) {
        return quiet >= QUIET_INTERVALS * interval;
    }
}
