package kraftaudit.replay.account.facts;

/** The rules by which the account concludes what no record and no line says. The manual explains each of them. */
public enum Inference {
    /** A text log that would show a shutdown has none before the next start. */
    NO_SHUTDOWN,
    /** A request waited far longer than its timeout, or the only voter wrote nothing, so the process stood still. */
    STOOD_STILL,
    /** A new process registered, so the one before it had ended. */
    NEW_PROCESS,
    /** The copy of a node shows that its process is gone, or no longer follows the quorum. */
    END_OF_COPY,
    /** Connections to a node were refused. */
    REFUSED,
    /** A node and the leader of the quorum lost contact, and the leader kept its majority. */
    LEADER_WENT_ON,
    /** All failed links have this node in common. */
    SHARED_NODE,
    /** A node that runs logs its failed requests, and this one logged none. */
    SILENT_LOG,
    /** Two nodes lost contact, and nothing shows which of them was at fault. */
    FAILED_LINK,
    /** One leader's records end well before the next leader's begin. */
    NO_RECORDS,
    /** The leader logged long waits for its commits, or its followers lack its last records. */
    LONG_WAITS,
    /** Too few voters worked for a majority, or just enough. */
    COUNTED_VOTERS,
    /** A write with acks=all needs every replica in the ISR, and one of them did not work. */
    NEEDED_REPLICA,
    /** A leader was replaced without a controlled shutdown, and no text log shows what it truncated. */
    REPLACED_LEADER,
    /** The former leader's partition folder has messages that the new leader lacks. */
    FOLDERS_DIFFER,
    /** A copy or a text log shows metadata records that the log in use lacks. */
    LOGS_DIFFER
}
