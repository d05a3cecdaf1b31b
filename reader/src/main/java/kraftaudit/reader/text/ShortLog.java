package kraftaudit.reader.text;

import java.util.regex.Pattern;

/**
 * The lines of a text log that {@code collect} keeps unless it is asked for all of them. They are what the verdict and the high
 * watermark need, and none of them names a user. {@link Shortener} and the script of {@code collect} both work from these
 * patterns, so each one has to mean the same to Java and to awk.
 */
public enum ShortLog {
    TIME("[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9][ T][0-9][0-9]:[0-9][0-9]:[0-9][0-9]([.,][0-9]+)?"
        + "(Z|[+-][0-9][0-9]:?[0-9][0-9])?"),
    /** The first line of an entry, up to the end of its time. */
    ENTRY("^(\\[|\\[?[A-Z]+ *\\]? +\\[?|[{](.*,)? *\"(@?timestamp|time)\": ?\")?" + TIME.regex),
    /** An entry with a context or a complaint. It shows that Kafka was running, while an agent can log before Kafka starts. */
    OF_KAFKA("[ \"]\\[[A-Za-z]|WARN|ERROR|FATAL"),
    /** A context that names the node. That of a coordinator must not be kept, because it casts doubt on the next lines. */
    NODE("\\[((Raft|Quorum|Controller|Broker|Snapshot|Metadata|Shared|Kafka)[A-Za-z]* (id|nodeId)=|Controller )[0-9]+\\]"),
    LOGGER(" \\([a-z]+\\.[A-Za-z0-9.$]+\\)$"),
    IDENTITY("Creating new QuorumController with clusterId |Incarnation [^ ]+ of broker [0-9]+ in cluster "),
    /** The time of the entry before one of these is kept too, because the previous process can have ended with it. */
    START("kafka:type=kafka\\.Log4jController|\\] Starting controller|Transition from SHUTDOWN to STARTING"),
    /** Outside an entry, the reader has to learn that there was a line about the quorum which it cannot understand. */
    ABOUT_VOTERS(QuorumPhrases.TRANSITION, QuorumPhrases.LATEST_VOTERS),
    /** The entries whose first line is kept as it is. */
    KEPT(START.regex, IDENTITY.regex, ABOUT_VOTERS.regex,
        "\\[RaftManager (id|nodeId)=[0-9]+\\] (Reading KRaft snapshot|Latest kraft\\.version|Loading snapshot|Fully truncated"
            + "|Truncated to offset|High watermark set to|Aborting add voter|Detected non-monotonic update of fetch"
            + "|Did not receive fetch request|The latest computed high watermark|Insufficient remaining votes|Election timed out"
            + "|Leader sent a voter key|Voter key for VOTE|Node -?[0-9]+ disconnected|Disconnecting from node|Cancelled in-flight"
            + "|Error connecting to node|Connection to node -?[0-9]+ [^ ]+ could not be established|Beginning graceful shutdown"
            + "|Failed to append the records)",
        "\\] Creating new KRaft snapshot file ", "\\[LogLoader partition=__cluster_metadata-0,.* Loading producer state till",
        "\\] (Starting|Stopping) SharedServer", "Kafka (version|startTimeMs): [0-9]", "\\] Kafka Server started",
        "\\] Successfully registered broker ", "\\] initialized channel manager", "Terminating process due to signal ",
        "Transition from STARTED to SHUTTING_DOWN", "App info kafka\\.server for [0-9]+ unregistered",
        "\\] Exceptionally slow controller event ", "\\] In the last [0-9]+ ms period, ",
        "\\] Becoming the active controller at epoch "),
    /** The words with which a process ends. The rest of such an entry can quote anything, and is left out. */
    FATAL("Encountered fatal fault:", "(Shutdown broker|Shutting down) because [^\"(]*[^\"( ]",
        "Unable to propagate directory failure [^\"(]*[^\"( ]",
        "(Received a fatal error|Timed out) while waiting for[a-z ]*[a-z]",
        "Fatal error during [A-Za-z]+ startup", "Got exception while starting SharedServer",
        "Exiting Kafka due to fatal exception", "Stopping the server as it", "Stopped due to fatal error with exit code",
        "Halting Kafka\\."),
    FATAL_ENTRY("(WARN|ERROR|FATAL)(\\]?|.*(\\]:?| -)) +(" + FATAL.regex + ")",
        "\"message\": ?\"(\\[[^\"]*\\]:? )?(" + FATAL.regex + ")"),
    /** The causes which show that a start failed beside a running process, or with the id of another node. */
    CAUSE("[A-Za-z.]+Exception: ((Socket server failed to bind to [^ ]+ )?Address already in use"
        + "|Failed to acquire lock on file \\.lock in [^ \"]+|Stored node id [0-9]+ doesn.t match previous node id"
        + "|Configured node\\.id .[0-9]+. doesn.t match stored node\\.id .?[0-9]+)"),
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
    public static final String HEADER = "[INFO] kraft-audit collect kept only the lines about the quorum, starts and stops ("
        + OWN_LOGGER + ")";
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
