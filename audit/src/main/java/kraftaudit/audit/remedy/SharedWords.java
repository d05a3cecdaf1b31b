package kraftaudit.audit.remedy;

/** Words that both a rule and a diagnosis use. */
public final class SharedWords {
    /** The cause of a leader that only a minority elected. */
    public static final String MISSED_VOTERS = "That controller had an outdated list of voters, so it believed that it had a "
        + "majority. In Kafka 4.4.0, the list can go stale when a controller truncates its metadata log and is not restarted "
        + "afterwards.";

    private SharedWords() {
    }
}
