package kraftaudit.audit.facts.replicas;

/** What the next start of its broker does to a replica. */
public enum Fate {
    KEPT,
    /** Its end is cut off to match the leader. */
    TRUNCATED,
    /** The folder is set aside, or stays aside. */
    STRAY,
    DELETED,
    /** A new folder is filled from the leader. */
    FETCHED,
    /** A new folder stays empty, since this replica leads. */
    EMPTY,
    /** The folder stays, and Kafka does not serve it. */
    UNUSED,
    /** The broker exits, or loses the log directory. */
    FATAL,
    UNKNOWN
}
