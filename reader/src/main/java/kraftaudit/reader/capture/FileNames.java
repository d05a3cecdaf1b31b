package kraftaudit.reader.capture;

import static java.util.Map.entry;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells what a file is from its name. The patterns are strict: Kafka writes 20 digits for an offset and 10 for an epoch
 * ({@code LogFileUtils.filenamePrefixFromOffset}, {@code Snapshots.filenameFromSnapshotId}), so a person or a tool made any
 * other spelling. Such a file is not used, but listed with the reason.
 */
public final class FileNames {
    /** The folder of the metadata log in a log directory. */
    public static final String METADATA_FOLDER = "__cluster_metadata-0";

    /** The file that the script of {@code kraft-audit collect} adds to each log directory. */
    private static final String COPY_NOTES = "kraft-audit-collect.txt";

    private static final Map<String, FileKind> EXACT = Map.ofEntries(
        entry("quorum-state", FileKind.QUORUM_STATE),
        entry("leader-epoch-checkpoint", FileKind.LEADER_EPOCH_CHECKPOINT),
        entry("partition.metadata", FileKind.PARTITION_METADATA),
        entry("meta.properties", FileKind.META_PROPERTIES),
        entry("bootstrap.checkpoint", FileKind.BOOTSTRAP_CHECKPOINT),
        entry(".kafka_cleanshutdown", FileKind.CLEAN_SHUTDOWN),
        entry(COPY_NOTES, FileKind.COPY_NOTES),
        entry("kraft-audit-partitions.txt", FileKind.PARTITION_LISTING),
        entry(".lock", FileKind.LOCK),
        entry("recovery-point-offset-checkpoint", FileKind.BROKER_CHECKPOINT),
        entry("log-start-offset-checkpoint", FileKind.BROKER_CHECKPOINT),
        entry("cleaner-offset-checkpoint", FileKind.BROKER_CHECKPOINT),
        entry("replication-offset-checkpoint", FileKind.BROKER_CHECKPOINT));

    /** The largest offset as it appears in the name of a segment, which always has 20 digits. */
    private static final String LARGEST_OFFSET = "0" + Long.MAX_VALUE;

    private static final Pattern OFFSET = Pattern.compile("([0-9]{20})[.-].*", Pattern.DOTALL);
    private static final Pattern OF_SEGMENT =
        Pattern.compile("([0-9]{20})(\\.log|\\.index|\\.timeindex|\\.txnindex|\\.snapshot)(\\.deleted)?");
    private static final Pattern OF_CHECKPOINT =
        Pattern.compile("[0-9]{20}-[0-9]{10}(-[0-9]+)?\\.checkpoint(\\.part|\\.deleted)?");
    private static final Pattern COMPACTION = Pattern.compile("[0-9]{20}\\.(log|index|timeindex|txnindex)\\.(swap|cleaned)");
    private static final Pattern LIKE_SEGMENT = Pattern.compile("([0-9]+)(.*)\\.log(\\.deleted)?", Pattern.CASE_INSENSITIVE);
    private static final Pattern LIKE_CHECKPOINT = Pattern.compile("([0-9]+)-([0-9]+)(.*)\\.checkpoint(\\.part|\\.deleted)?",
        Pattern.CASE_INSENSITIVE);
    /** What people and tools add to a name when they copy, keep or compress a file. */
    private static final Pattern ADDED = Pattern.compile(
        "(?i)^copy of |( ?\\([0-9]+\\)| - copy( \\([0-9]+\\))?|_copy)(?=\\.[a-z]+$|$)"
            + "|(~|\\.bak|\\.old|\\.orig|\\.save|\\.saved|\\.copy|\\.txt|\\.gz|\\.zst|\\.lz4|\\.xz|\\.bz2|\\.zip|\\.[0-9]+)$");
    private static final Pattern COMPRESSED = Pattern.compile("(?i)\\.(gz|zst|lz4|xz|bz2|zip)$");
    /** A properties file, the variables of a container, or a ConfigMap. */
    private static final Pattern SETTINGS = Pattern.compile("(server|broker|controller|kafka|strimzi|node)[-_.0-9]*\\.properties"
        + "|([\\w.-]*\\.)?env|[\\w.-]*config-?map[\\w.-]*\\.(json|ya?ml)");
    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]+-[0-9]+");
    private static final Pattern TOPIC_RENAMED = Pattern.compile("[a-zA-Z0-9._-]+-[0-9]+\\.[0-9a-f]{32}-(delete|future|stray)");
    /** What browsers and file managers add. An ending like .bak is different: somebody took that file away from Kafka. */
    private static final Pattern DUPLICATE =
        Pattern.compile("(?i)^copy of |( ?\\(([0-9]+|copy)\\)|( -)? (copy|kopie|copie|copia)|_copy| [0-9]+){1,3}(?=\\.|$)");
    private static final Pattern METADATA_RENAMED = Pattern.compile("(?s).*" + METADATA_FOLDER + "([^0-9].*)?");
    static final Pattern ARCHIVE_ENDING = Pattern.compile("(?i)(?<=.)\\.(zip|7z|rar|tar|tgz|txz|tbz2?|tzst)"
        + "( ?\\([0-9]+\\)|\\.(gz|xz|bz2|zstd?|lz4?|lzma|lzo|z|br|gpg|age|enc|b64|base64|part|crdownload)){0,4}$");

    private FileNames() {
    }

    /**
     * @param kind never {@link FileKind#SYMBOLIC_LINK} or {@link FileKind#UNREADABLE}
     * @param note what the kind does not say; may be empty
     */
    record Named(FileKind kind, String note) {
        Named(FileKind kind) {
            this(kind, "");
        }
    }

    /**
     * Classifies a file.
     *
     * @param amongLogFiles whether the file is in a log directory. There, any name that ends like Kafka's deserves an
     *                      explanation; elsewhere {@code server.log} is simply a foreign file
     */
    static Named file(String name, boolean amongLogFiles) {
        FileKind exact = EXACT.get(name);
        if (exact != null) {
            return new Named(exact);
        }
        if (name.startsWith("._")) {
            return new Named(FileKind.FOREIGN, "attributes that macOS keeps beside a file");
        }
        return ofSegment(name)
            .or(() -> ofCheckpoint(name))
            .or(() -> leftover(name, amongLogFiles))
            .or(() -> almost(name))
            .orElseGet(() -> foreign(name, amongLogFiles));
    }

    /**
     * The base offset in the name of a segment; empty if the name has none. Always 0 for checkpoints, which count their
     * offsets from 0 whatever they are called.
     */
    public static OptionalLong baseOffset(CapturedFile file) {
        boolean segment = file.kind() == FileKind.SEGMENT || file.kind() == FileKind.SEGMENT_DELETED;
        return segment ? file.offset() : OptionalLong.of(0);
    }

    /** The offset at the beginning of a file's own name; empty if it does not begin as Kafka's names do. */
    public static OptionalLong offset(String name) {
        if (name.length() <= LARGEST_OFFSET.length()) {
            return OptionalLong.empty();
        }
        Matcher match = OFFSET.matcher(name);
        return match.matches() && match.group(1).compareTo(LARGEST_OFFSET) <= 0
            ? OptionalLong.of(Long.parseLong(match.group(1))) : OptionalLong.empty();
    }

    /** Whether the audit reads files or folders of this name: the folder of the metadata log and everything that describes it. */
    public static boolean isRead(String name) {
        return name.equals(METADATA_FOLDER) || file(name, false).kind().used();
    }

    /** Whether a file is named like the settings of a node. */
    public static boolean isSettings(String name) {
        return SETTINGS.matcher(name).matches();
    }

    /** The version in the name of one of the two jars that describe Kafka's records; empty for any other name. */
    public static Optional<String> jarVersion(String name) {
        if (!name.endsWith(".jar")) {
            return Optional.empty();
        }
        Matcher match = Pattern.compile("kafka-(?:metadata|server-common)-([\\w.+-]{1,60})\\.jar").matcher(name);
        return match.matches() && !match.group(1).matches(".*(sources|javadoc|-tests?|-fixtures)") ? Optional.of(match.group(1))
            : Optional.empty();
    }

    /** Whether a file is named like an archive. Its content decides how it is read. */
    public static boolean isArchive(String name) {
        return !name.startsWith("._") && ARCHIVE_ENDING.matcher(name).find();
    }

    /** The name without marks like {@code (1)} and {@code - Copy}. */
    static String original(String name) {
        return DUPLICATE.matcher(name).replaceAll("");
    }

    /** Whether this is the name of the metadata folder, or that name with an addition such as .bak or a date. */
    static boolean isLikeMetadataFolder(String name) {
        return name.contains(METADATA_FOLDER) && METADATA_RENAMED.matcher(name).matches();
    }

    /** Whether a folder of this name in a log directory belongs to a topic partition. */
    static boolean isTopicFolder(String name) {
        return TOPIC.matcher(name).matches() || TOPIC_RENAMED.matcher(name).matches();
    }

    /** Classifies a topic's folder, or a folder with a name much like that of the metadata log. */
    static Named topicFolder(String name) {
        if (name.startsWith("__cluster_metadata-")) {
            return new Named(FileKind.ALMOST, "the metadata log is in " + METADATA_FOLDER);
        }
        Matcher renamed = TOPIC_RENAMED.matcher(name);
        boolean marked = !Character.isDigit(name.charAt(name.length() - 1)) && renamed.matches();
        return new Named(FileKind.TOPIC_DIRECTORY, marked ? "renamed by Kafka: " + renamed.group(1) : "");
    }

    private static Optional<Named> ofSegment(String name) {
        Matcher match = OF_SEGMENT.matcher(name);
        if (!match.matches()) {
            return COMPACTION.matcher(name).matches()
                ? Optional.of(new Named(FileKind.TEMPORARY, "from log compaction, which the metadata log does not use"))
                : Optional.empty();
        }
        if (match.group(1).compareTo(LARGEST_OFFSET) > 0) {
            return Optional.of(new Named(FileKind.ALMOST, "offset " + match.group(1) + " does not fit in 64 bits"));
        }
        if (match.group(3) != null) {
            return Optional.of(new Named(match.group(2).equals(".log") ? FileKind.SEGMENT_DELETED : FileKind.DELETED));
        }
        return Optional.of(new Named(switch (match.group(2)) {
            case ".log" -> FileKind.SEGMENT;
            case ".index" -> FileKind.OFFSET_INDEX;
            case ".timeindex" -> FileKind.TIME_INDEX;
            case ".txnindex" -> FileKind.TRANSACTION_INDEX;
            default -> FileKind.PRODUCER_SNAPSHOT;
        }));
    }

    private static Optional<Named> ofCheckpoint(String name) {
        Matcher match = OF_CHECKPOINT.matcher(name);
        if (!match.matches()) {
            return Optional.empty();
        }
        boolean part = ".part".equals(match.group(2));
        if (part != (match.group(1) != null)) {
            return Optional.of(new Named(FileKind.ALMOST, part
                ? "Kafka puts '-' and random digits between id and .checkpoint.part"
                : "'" + match.group(1) + "' between id and .checkpoint"));
        }
        Optional<CheckpointId> id = CheckpointId.parse(name);
        if (id.isEmpty()) {
            return Optional.of(new Named(FileKind.ALMOST, "the offset does not fit in 64 bits, or the epoch in 32 bits"));
        }
        if (part) {
            return Optional.of(new Named(FileKind.CHECKPOINT_PART));
        }
        if (match.group(2) != null) {
            return Optional.of(new Named(FileKind.CHECKPOINT_DELETED));
        }
        boolean zero = id.get().endOffset() == 0 && id.get().epoch() == 0;
        return Optional.of(new Named(zero ? FileKind.ZERO_CHECKPOINT : FileKind.CHECKPOINT));
    }

    private static Optional<Named> leftover(String name, boolean amongLogFiles) {
        if (name.endsWith(".tmp")) {
            String stem = name.substring(0, name.length() - ".tmp".length());
            return amongLogFiles || EXACT.containsKey(stem) ? Optional.of(new Named(FileKind.TEMPORARY)) : Optional.empty();
        }
        boolean deleted = amongLogFiles && name.endsWith(".deleted") && !LIKE_CHECKPOINT.matcher(name).matches();
        return deleted ? Optional.of(new Named(FileKind.DELETED)) : Optional.empty();
    }

    /** Names that resemble Kafka's but are not spelt the same. */
    private static Optional<Named> almost(String name) {
        Matcher checkpoint = LIKE_CHECKPOINT.matcher(name);
        if (checkpoint.matches()) {
            return Optional.of(new Named(FileKind.ALMOST, digits("offset", checkpoint.group(1), 20)
                .or(() -> digits("epoch", checkpoint.group(2), 10))
                .or(() -> between(checkpoint.group(3), ".checkpoint"))
                .orElse("upper and lower case differ from Kafka's")));
        }
        Matcher segment = LIKE_SEGMENT.matcher(name);
        // Dates and numbers before .log are common elsewhere; 15 digits or more are an offset with digits missing or added.
        if (segment.matches() && segment.group(1).length() >= 15) {
            return Optional.of(new Named(FileKind.ALMOST, digits("offset", segment.group(1), 20)
                .or(() -> between(segment.group(2), ".log"))
                .orElse("upper and lower case differ from Kafka's")));
        }
        return plain(name).map(original -> new Named(FileKind.ALMOST, original.equalsIgnoreCase(name)
            ? "upper and lower case differ from " + original
            : (COMPRESSED.matcher(name).find() ? "a compressed " : "looks like a copy of ") + original));
    }

    private static Optional<String> digits(String what, String found, int wanted) {
        return found.length() == wanted ? Optional.empty()
            : Optional.of(what + " of " + found.length() + (found.length() == 1 ? " digit" : " digits") + " where Kafka writes "
            + wanted);
    }

    private static Optional<String> between(String added, String suffix) {
        return added.isEmpty() ? Optional.empty() : Optional.of("the name has '" + added + "' before " + suffix
            + ", where Kafka's has nothing");
    }

    /** The original name, if this one looks like that of a copy of a file that the audit uses. */
    private static Optional<String> plain(String name) {
        String stripped = name;
        for (int i = 0; i < 3; i++) {
            for (String original : new String[] {stripped, stripped.toLowerCase(Locale.ROOT), original(stripped)}) {
                FileKind kind = EXACT.get(original);
                boolean known = kind != null ? kind.used()
                    : OF_SEGMENT.matcher(original).matches() && original.endsWith(".log")
                    || OF_CHECKPOINT.matcher(original).matches();
                if (known && !original.equals(name)) {
                    return Optional.of(original);
                }
            }
            String shorter = ADDED.matcher(stripped).replaceFirst("");
            if (shorter.equals(stripped)) {
                break;
            }
            stripped = shorter;
        }
        return Optional.empty();
    }

    private static Named foreign(String name, boolean amongLogFiles) {
        if (isSettings(name)) {
            return new Named(FileKind.SERVER_SETTINGS);
        }
        if (jarVersion(name).isPresent()) {
            return new Named(FileKind.KAFKA_JAR);
        }
        if (isArchive(name)) {
            return new Named(FileKind.FOREIGN, "archive: not opened");
        }
        boolean endsLikeKafkas = name.endsWith(".log") || name.endsWith(".checkpoint") || name.endsWith(".checkpoint.part")
            || name.endsWith(".checkpoint.deleted");
        return amongLogFiles && endsLikeKafkas
            ? new Named(FileKind.ALMOST, "Kafka's names begin with 20 digits")
            : new Named(FileKind.FOREIGN);
    }
}
