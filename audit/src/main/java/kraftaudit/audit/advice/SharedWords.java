package kraftaudit.audit.advice;

/** Words that both a rule and a diagnosis use. */
public final class SharedWords {
    /** The cause of a leader that only a minority elected. */
    public static final String MISSED_VOTERS = "It counted the votes against an outdated list of voters. Kafka 4.4.0 does "
        + "that when a controller has truncated its log and was not restarted.";

    private SharedWords() {
    }
}
