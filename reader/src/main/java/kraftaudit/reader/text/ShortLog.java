package kraftaudit.reader.text;

import java.util.regex.Pattern;

/**
 * The lines of a text log that {@code collect} keeps unless it is asked for all of them. They are what the verdict, the high
 * watermark and the account of an incident need, and none of them names a user. {@link Shortener} and the script of
 * {@code collect} both work from these patterns, so each one has to mean the same to Java and to awk.
 */
public enum ShortLog {
    TIME("[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9][ T][0-9][0-9]:[0-9][0-9]:[0-9][0-9]([.,][0-9]+)?"
        + "(Z|[+-][0-9][0-9]:?[0-9][0-9])?"),
    /** The first line of an entry, up to the end of its time. */
    ENTRY("^(\\[|\\[?[A-Z]+ *\\]? +\\[?|[{](.*,)? *\"(@?timestamp|time)\": ?\")?" + TIME.regex),
    /** An entry with a context, a complaint or a logger of the storage. An agent can log before Kafka starts, but not so. */
    OF_KAFKA("[ \"]\\[[A-Za-z]|WARN|ERROR|FATAL| \\(org\\.apache\\.kafka\\.(snapshot|storage)\\."),
    /** A context that names the node. That of a coordinator must not be kept, because it casts doubt on the next lines. */
    NODE("\\[((Raft|Quorum|Controller|Broker|Snapshot|Metadata|Shared|Kafka)[A-Za-z]* (id|nodeId)=|Controller )[0-9]+\\]"),
    LOGGER(" \\([a-z]+\\.[A-Za-z0-9.$]+\\)$"),
    IDENTITY("Creating new QuorumController with clusterId |Incarnation [^ ]+ of broker [0-9]+ in cluster "),
    /** The time of the entry before one of these is kept too, because the previous process can have ended with it. */
    START("kafka:type=kafka\\.Log4jController|\\] Starting controller|Transition from SHUTDOWN to STARTING"),
    /** Outside an entry, the reader has to learn that there was a line about the quorum which it cannot understand. */
    ABOUT_VOTERS(QuorumPhrases.TRANSITION, QuorumPhrases.LATEST_VOTERS),
    /** The requests that a node sent to a controller or to the leader of a partition, and that were not answered. */
    FAILED_CALL("\\[(RaftManager|(Node|Broker)ToControllerChannelManager|ReplicaFetcher) [A-Za-z0-9=, -]*\\]:? "
        + "(Node -?[0-9]+ disconnected|Disconnecting from node|Cancelled in-flight|Error connecting to node"
        + "|Connection to node -?[0-9]+ [^ ]+ could not be established)"),
    /** The sessions of the brokers, as they and the active controller log them. */
    SESSION("\\] (Fencing broker [0-9]+ |The request from broker [0-9]+ to |Unfenced broker [0-9]+ has requested and been granted"
        + "|processExpiredBrokerHeartbeat: |Unable to send a heartbeat because|Broker [0-9]+ sent a heartbeat request but"
        + "|Beginning controlled shutdown|Timed out waiting for the controller to approve|Renouncing the leadership"
        + "|In the new epoch [0-9]+, the leader is )"),
    /** Who fell behind, and what a replica cut off or found damaged. These name topics. */
    REPLICATION("\\] (Shrinking ISR from |ISR updated to |Added fetcher to broker |Log loaded for partition "
        + "|Truncating ([^ ]+ )?to offset [0-9]|UNCLEAN partition change for )",
        " Recovering [0-9]+ logs from [^ ]+ since no clean shutdown file was found",
        " (Found invalid messages in log segment|Corruption found in segment) "),
    /** The entries whose first line is kept as it is. */
    KEPT(START.regex, IDENTITY.regex, ABOUT_VOTERS.regex, FAILED_CALL.regex, SESSION.regex, REPLICATION.regex,
        "\\[RaftManager (id|nodeId)=[0-9]+\\] (Reading KRaft snapshot|Latest kraft\\.version|Loading snapshot|Fully truncated"
            + "|Truncated to offset|High watermark set to|Aborting add voter|Detected non-monotonic update of fetch"
            + "|Did not receive fetch request|The latest computed high watermark|Insufficient remaining votes|Election timed out"
            + "|Leader sent a voter key|Voter key for VOTE|Beginning graceful shutdown|Failed to append the records"
            + "|Attempting durable transition)",
        "\\] Creating new KRaft snapshot file ", "\\[LogLoader partition=__cluster_metadata-0,.* Loading producer state till",
        "\\] (Starting|Stopping) SharedServer", "Kafka (version|startTimeMs): [0-9]", "\\] Kafka Server started",
        "\\] Successfully registered broker ", "\\] initialized channel manager", "Terminating process due to signal ",
        "Transition from STARTED to SHUTTING_DOWN", "App info kafka\\.server for [0-9]+ unregistered",
        "\\] Exceptionally slow controller event ", "\\] In the last [0-9]+ ms period, ",
        "\\] Becoming the active controller at epoch "),
    /** What a controller has written or applied, without the value of a setting. */
    APPLIED("Replayed (Remove)?TopicRecord for topic [A-Za-z0-9._-]+",
        "Replayed ConfigRecord for ConfigResource\\(type=(BROKER|TOPIC), name=.[A-Za-z0-9._-]*.\\) which [a-z]+ configuration "
            + "[a-z0-9.]+"),
    /** The words with which a process ends, or a disk fails. The rest of such an entry can quote anything, and is left out. */
    FATAL("Error while [A-Za-z0-9 ._-]+ in dir [^ \"]+", "Error while writing to checkpoint file [^ \"]+",
        "Stopping serving replicas in dir [^ \"]+", "There was an error in one of the threads during LogManager shutdown",
        "Encountered fatal fault:", "(Shutdown broker|Shutting down) because [^\"(]*[^\"( ]",
        "Unable to propagate directory failure [^\"(]*[^\"( ]",
        "(Received a fatal error|Timed out) while waiting for[a-z ]*[a-z]",
        "Fatal error during [A-Za-z]+ startup", "Got exception while starting SharedServer",
        "Exiting Kafka due to fatal exception", "Stopping the server as it", "Stopped due to fatal error with exit code",
        "Halting Kafka\\."),
    FATAL_ENTRY("(WARN|ERROR|FATAL)(\\]?|.*(\\]:?| -)) +(" + FATAL.regex + ")",
        "\"message\": ?\"(\\[[^\"]*\\]:? )?(" + FATAL.regex + ")"),
    /** The causes that show a start beside a running process, the id of another node, or a resource that has run out. */
    CAUSE("[A-Za-z.]+Exception: ((Socket server failed to bind to [^ ]+ )?Address already in use"
        + "|Failed to acquire lock on file \\.lock in [^ \"]+|Stored node id [0-9]+ doesn.t match previous node id"
        + "|Configured node\\.id .[0-9]+. doesn.t match stored node\\.id .?[0-9]+"
        + "|([^ \"]+:? .?)?(No space left on device|Disk quota exceeded|Input.output error|Read-only file system"
        + "|Too many open files|File too large))", "java\\.lang\\.OutOfMemoryError: [A-Za-z ]*[a-z]"),
    /** The last words of the JVM, which have no time. */
    OF_JVM("^(Exception in thread \"main\" |" + String.join("|", ForeignLines.OF_JVM) + ")"),
    /** The part of a dump of settings that limits how far the followers can be behind. */
    SETTING("controller\\.(quorum\\.fetch\\.(timeout\\.ms|max\\.bytes)|performance\\.always\\.log\\.threshold\\.ms) = [0-9]+"),
    /** The context of a coordinator. If the match ends with the bracket, the entry can have an id that a client chose. */
    COORDINATOR("\\[(Group|Transaction|Share[A-Z])[A-Za-z =]*[0-9][A-Za-z0-9 =._-]*\\](:? ("
        + String.join("|", Entry.WITHOUT_IDS) + "))?"),
    COORDINATOR_LOGGER("\\.coordinator\\.[A-Za-z0-9.$]+\\)( \\[.*\\])? *$");

    /** The logger of the entries that {@code collect} adds. */
    public static final String OWN_LOGGER = "kraftaudit.ShortLog";
    /** The first line of a short log. */
    public static final String HEADER = "[INFO] kraft-audit collect kept only the lines about the quorum, replication, failed "
        + "requests, starts and stops (" + OWN_LOGGER + ")";
    /** The logger of an entry which says that a client could have forged the next one. */
    public static final String DOUBT_LOGGER = "kraftaudit.Forgeable";

    /** The characters of an entry's first line that its time, level and brackets take, and that no id can be part of. */
    static final int HEAD = 34;

    private final String regex;
    private final Pattern pattern;

    ShortLog(String... alternatives) {
        regex = String.join("|", alternatives);
        pattern = Pattern.compile(regex);
    }

    /** Whether the first entry of a short log promises every {@link #FAILED_CALL}. Release 0.8.0 only kept the quorum's. */
    public static boolean hasAllCalls(Entry header) {
        return HEADER.contains(header.message());
    }

    public Pattern pattern() {
        return pattern;
    }

    boolean isIn(String line) {
        return pattern.matcher(line).find();
    }

    /** Puts the patterns and constants into an awk program, in which they stand as {@code @KEPT@} and the like. */
    public static String fillIn(String program) {
        String filled = program.replace("@OWN_LOGGER@", OWN_LOGGER).replace("@DOUBT_LOGGER@", DOUBT_LOGGER)
            .replace("@HEADER@", HEADER).replace("@REACH@", Integer.toString(Entry.LONGEST_CLIENT_TEXT))
            .replace("@HEAD@", Integer.toString(HEAD));
        for (ShortLog lines : values()) {
            filled = filled.replace("@" + lines + "@", lines.regex);
        }
        return filled;
    }
}
