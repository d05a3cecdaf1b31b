package kraftaudit.replay.state;

/** The attributes of brokers, named as in Kafka's records. */
public final class Brokers {
    /** {@link #TRUE} or {@link #FALSE}. */
    public static final String FENCED = "fenced";
    /** {@link #TRUE} or not there. */
    public static final String IN_CONTROLLED_SHUTDOWN = "inControlledShutdown";
    /** New for each process, also of a controller. */
    public static final String INCARNATION = "incarnationId";
    public static final String LOG_DIRS = "logDirs";
    public static final String ENDPOINTS = "endPoints";
    public static final Value TRUE = new Value.Text("true");
    public static final Value FALSE = new Value.Text("false");

    private Brokers() {
    }
}
