package kraftaudit.audit.advice;

/** Words that both a rule and a diagnosis use. */
public final class SharedWords {
    /** The cause of a leader that only a minority elected. */
    public static final String MISSED_VOTERS = "It counted them against an older list of voters. Kafka 4.4.0 does that when a "
        + "controller has truncated its log and was not restarted.";
    /** Stands before the reason in a finding about a file. A list of such files leaves it out. */
    public static final String NOT_READ = "could not be read: ";

    private SharedWords() {
    }
}
