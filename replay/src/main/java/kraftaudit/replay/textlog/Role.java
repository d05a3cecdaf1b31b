package kraftaudit.replay.textlog;

/** What a known message means for the process that wrote it. */
public enum Role {
    /** It tells about the life of the process, such as its start, release or settings. It is not reported by itself. */
    LIFE,
    /** Routine, or a consequence of something that is reported elsewhere. */
    DETAIL,
    /** Not wrong in itself, but it helps to understand what happened. */
    NOTE,
    /** Something went wrong, and the process went on. */
    TROUBLE,
    /** Trouble that does not pass by itself, and that keeps the node or its clients from working. */
    BLOCKER,
    /** The start has failed. */
    FAILED_START,
    /** The process shuts itself down. */
    EXIT,
    /** The process ends at once. */
    HALT;

    /** Whether the message announces the end of the process. */
    public boolean isFatal() {
        return compareTo(FAILED_START) >= 0;
    }
}
