package kraftaudit.audit.advice;

/** Words that both a rule and a diagnosis use. */
public final class SharedWords {
    /** The cause of a leader that only a minority elected. */
    public static final String MISSED_VOTERS = "That controller worked out the majority from an outdated list of voters. This "
        + "happens in Kafka 4.4.0 when a controller truncates its log and then keeps running.";

    private SharedWords() {
    }
}
