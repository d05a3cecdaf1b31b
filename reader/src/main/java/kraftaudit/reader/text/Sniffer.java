package kraftaudit.reader.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Tells from the content of a file whether it is a text log. Its name does not matter. */
public final class Sniffer {
    /** How the loggers begin that only other programs have. */
    static final List<String> OTHER_PROGRAMS = List.of("org.apache.kafka.connect.", "org.apache.kafka.streams.",
        "org.apache.zookeeper.server.", "io.confluent.kafka.schemaregistry.", "io.confluent.ksql.", "org.springframework.");

    private static final int FIRST_LOOK = 1 << 12;
    private static final int SECOND_LOOK = 1 << 18;
    private static final int MOST_ZEROS = 1 << 30;
    /** Text that Kafka's loggers, its stack traces or its contexts contain. */
    private static final Phrases OF_KAFKA = new Phrases(Map.of("kafka.", "", "state.change.logger", "", "Principal = ", "",
        "[", "(RaftManager|QuorumController|Broker\\w*|Controller\\w*|Replica\\w+|Partition|UnifiedLog|LocalLog|Group\\w+"
            + "|SocketServer) ", QuorumPhrases.TRANSITION, "", QuorumPhrases.RAFT_CLIENT, ""));
    /** Text that only a broker or a controller logs. */
    private static final Phrases OF_NODE = new Phrases(Map.of("Log4jController", "", "state.change.logger", "",
        "kafka.", "(?<![\\w.]kafka\\.)(server|log|cluster|network|coordinator|raft|controller|authorizer|request)\\.|Kafka\\b",
        "org.apache.kafka.", "(controller|raft|image|metadata|storage|coordinator)\\.",
        "[", "(RaftManager|QuorumController|BrokerServer) ", QuorumPhrases.TRANSITION, ""));
    private static final Phrases OF_CLIENT =
        new Phrases(Map.of("[", "(Consumer|Producer|AdminClient|Worker) ", "Kafka Connect", ""));
    /** How Kafka's layout ends an entry, and how a node's messages begin. Settings of loggers have neither. */
    private static final Pattern OF_ENTRY =
        Pattern.compile("\\((org\\.apache\\.)?kafka\\.[\\w.$]{1,200}\\)|\\[\\w{1,40} id=[0-9]|"
            + QuorumPhrases.RAFT_CLIENT + "[0-9]|" + QuorumPhrases.TRANSITION + "\\w{1,40}\\(");
    private static final Pattern WEB_PAGE = Pattern.compile("(?i)\\s*<(!doctype|html|!--)");
    /** People save our JSON beside the copies. Like a manifest, it is only searched for Kafka's lines. */
    private static final Pattern OWN_REPORT = Pattern.compile("\\{\\s*\"schemaVersion\"");
    /** The same for our CSV, unless it has a node's words: the export of a log system can begin with that column too. */
    private static final Pattern OWN_TABLE = Pattern.compile("cluster_id,[a-z_,]++\r\n");
    private static final Pattern DMESG =
        Pattern.compile("\\[ *[0-9]+\\.[0-9]{6}\\] |\\[\\w{3} \\w{3} [ 0-9]{2} [0-9:]{8} [0-9]{4}\\] ");

    private Sniffer() {
    }

    /** What a file is. */
    public enum Verdict {
        /** A log of a node or of a garbage collector, or a system log, which may include one. It need not be readable. */
        TEXT_LOG,
        /** Documentation, or the log of another program. */
        SOMETHING_ELSE,
        /** Its content says nothing. */
        UNKNOWN
    }

    /** Whether a document or a program is an export of a node's log, or has several of its lines. */
    public static boolean holdsLog(InputStream in) throws IOException {
        byte[] head = in.readNBytes(SECOND_LOOK);
        return !isBinary(head) && (isExportedPage(text(head)) || hasLines(head, in));
    }

    private static boolean hasLines(byte[] head, InputStream rest) throws IOException {
        String text = text(head);
        return KafkaLines.areIn(head, rest) || !ManifestText.describesContainers(text) && Base64Log.isIn(text);
    }

    static boolean hasEntryOfNode(String text) {
        return OF_NODE.areIn(text) && OF_ENTRY.matcher(text).find();
    }

    private static boolean isExportedPage(String text) throws IOException {
        return OF_NODE.areIn(text) && PageRecords.isLog(text);
    }

    public static Verdict judge(InputStream in) throws IOException {
        byte[] first = afterZeros(in);
        if (isBinary(first)) {
            return Verdict.UNKNOWN;
        }
        if (OF_NODE.areIn(text(first)) && judge(first) == Verdict.TEXT_LOG) {
            return Verdict.TEXT_LOG;
        }
        byte[] rest = in.readNBytes(SECOND_LOOK - FIRST_LOOK);
        byte[] head = Arrays.copyOf(first, first.length + rest.length);
        System.arraycopy(rest, 0, head, first.length, rest.length);
        Verdict verdict = judge(head);
        return verdict == Verdict.TEXT_LOG || hasLines(head, in) ? Verdict.TEXT_LOG : verdict;
    }

    /** The first block that is not empty. A log that was truncated while Kafka wrote to it begins with zeros. */
    private static byte[] afterZeros(InputStream in) throws IOException {
        byte[] zeros = new byte[FIRST_LOOK];
        byte[] block = in.readNBytes(FIRST_LOOK);
        for (int skipped = 0; skipped < MOST_ZEROS && Arrays.equals(block, zeros); skipped += FIRST_LOOK) {
            block = in.readNBytes(FIRST_LOOK);
        }
        return block;
    }

    static String text(byte[] head) {
        return new String(head, StandardCharsets.ISO_8859_1).replace("\0", "");
    }

    /** A renamed segment can hold messages that are log lines. Its first batch has a magic byte and other control bytes. */
    private static boolean isBinary(byte[] head) {
        boolean utf16 = head.length > 1 && (head[0] == -1 && head[1] == -2 || head[0] == -2 && head[1] == -1);
        for (int i = 0; i < Math.min(head.length, 64) && !utf16; i++) {
            if (head[i] > 0 && head[i] < '\b') {
                return true;
            }
        }
        return false;
    }

    private static Verdict judge(byte[] head) throws IOException {
        String text = text(head);
        if (WEB_PAGE.matcher(text).lookingAt()) {
            return isExportedPage(text) ? Verdict.TEXT_LOG : Verdict.SOMETHING_ELSE;
        }
        if (ManifestText.begins(text) || isOwnReport(text)) {
            return Verdict.UNKNOWN;
        }
        List<Entry> entries = new ArrayList<>();
        EntryReader.Tally tally = EntryReader.read(new ByteArrayInputStream(head), entries::add);
        if (isSystemLog(head) || entries.stream().anyMatch(Sniffer::isTelling)) {
            return Verdict.TEXT_LOG;
        }
        boolean ofNode = OF_NODE.areIn(text);
        if (!ofNode && (OF_CLIENT.areIn(text) || OTHER_PROGRAMS.stream().anyMatch(text::contains))) {
            return Verdict.SOMETHING_ELSE;
        }
        boolean hasLayout = entries.stream().anyMatch(entry -> entry.origin() == Entry.Origin.LOGGER);
        boolean isStackTrace = !entries.isEmpty() && tally.notUnderstood() * 2 <= tally.lines();
        if ((hasLayout || isStackTrace) && OF_KAFKA.areIn(text) || hasEntryOfNode(text) || tally.unreadOfQuorum() > 0) {
            return Verdict.TEXT_LOG;
        }
        return hasLayout ? Verdict.SOMETHING_ELSE : Verdict.UNKNOWN;
    }

    private static boolean isOwnReport(String text) {
        return OWN_REPORT.matcher(text).lookingAt() || OWN_TABLE.matcher(text).lookingAt() && !OF_NODE.areIn(text);
    }

    /** Whether an entry makes a file worth reading, although Kafka did not write it. */
    private static boolean isTelling(Entry entry) {
        return entry.origin() == Entry.Origin.GC || entry.origin() == Entry.Origin.SYSTEM
            || entry.logger().equals(ScriptLines.LOGGER) || entry.logger().equals(ShortLog.OWN_LOGGER);
    }

    private static boolean isSystemLog(byte[] head) throws IOException {
        Lines lines = new Lines(new ByteArrayInputStream(head));
        for (int i = 0; i < 3; i++) {
            String line = lines.next();
            if (line != null && (!Wrapped.of(line).writer().host().isEmpty() || DMESG.matcher(line).lookingAt())) {
                return true;
            }
        }
        return false;
    }
}
