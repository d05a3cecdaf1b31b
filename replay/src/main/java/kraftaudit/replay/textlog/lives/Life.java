package kraftaudit.replay.textlog.lives;

/** The ids of the catalogue's entries that this package acts on. */
final class Life {
    static final String START = "START";
    static final String CONTROLLER_STARTS = "CONTROLLER_STARTS";
    static final String BROKER_STARTS = "BROKER_STARTS";
    static final String SETTINGS = "SETTINGS";
    static final String RELEASE = "RELEASE";
    static final String CLOCK = "CLOCK";
    static final String IDENTITY = "IDENTITY";
    static final String REGISTERED = "REGISTERED";
    static final String READY = "READY";
    static final String SIGNAL = "SIGNAL";
    static final String SHUTDOWN_BEGINS = "SHUTDOWN_BEGINS";
    static final String STOPPED = "STOPPED";
    static final String PORT_IN_USE = "PORT_IN_USE";
    static final String DIRECTORY_LOCKED = "DIRECTORY_LOCKED";
    static final String WRONG_NODE_ID = "WRONG_NODE_ID";
    static final String GC_PAUSE = "GC_PAUSE";
    static final String OOM_KILLED = "OOM_KILLED";
    static final String REQUEST_TIMED_OUT = "REQUEST_TIMED_OUT";
    static final String NODE_UNREACHABLE = "NODE_UNREACHABLE";
    static final String ELECTION = "ELECTION";
    static final String FOUND_LEADER = "FOUND_LEADER";
    /** Only a process that has not finished starting logs this. */
    static final String NO_HIGH_WATERMARK = "NO_HIGH_WATERMARK";

    private Life() {
    }
}
