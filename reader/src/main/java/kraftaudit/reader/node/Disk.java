package kraftaudit.reader.node;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.folder.ListedFolder;
import kraftaudit.reader.folder.PartitionListing;
import kraftaudit.reader.folder.RecoveredLog;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.folder.TimeEntry;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.node.PartitionFolder.Flaw;

/** One log directory of a node. Its partition folders are read at the first question. Thread-safe. */
public final class Disk {
    private static final Set<FileKind> AT_THE_TOP = EnumSet.of(FileKind.META_PROPERTIES, FileKind.BROKER_CHECKPOINT,
        FileKind.TOPIC_DIRECTORY, FileKind.BOOTSTRAP_CHECKPOINT, FileKind.COPY_NOTES);

    private final String label;
    private final String place;
    private final Optional<DirectoryScan> scan;
    private final List<CapturedFile> files;
    private final Map<FileKind, List<CapturedFile>> byKind;
    private final boolean hasLog;
    private final Map<String, RecoveredLog> listedLogs = new HashMap<>();
    private Optional<List<ListedFolder>> listing;
    private DiskContents contents;
    private CrashedFolders crashed;
    private Boolean closed;

    /** @param scan empty for a directory that has neither meta.properties nor a metadata log */
    Disk(String label, Optional<DirectoryScan> scan, List<CapturedFile> seen) {
        this.label = label;
        this.scan = scan;
        place = seen.stream().filter(file -> AT_THE_TOP.contains(file.kind())).map(file -> parent(file.name()))
            .min(Comparator.comparingInt(String::length)).orElse(label);
        files = seen.stream().filter(file -> parent(file.name()).equals(place)).toList();
        byKind = files.stream().collect(Collectors.groupingBy(CapturedFile::kind, Collectors.toUnmodifiableList()));
        hasLog = scan.filter(DirectoryScan::hadLog).isPresent();
    }

    static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** Its name in reports. */
    public String label() {
        return label;
    }

    /** How the names of its files begin; empty if it is the only PATH. */
    public String place() {
        return place;
    }

    public Optional<DirectoryScan> scan() {
        return scan;
    }

    /** What lies directly in it. */
    public List<CapturedFile> files() {
        return files;
    }

    List<CapturedFile> all(FileKind kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    public Optional<MetaProperties> meta() {
        return scan.flatMap(DirectoryScan::metaProperties).flatMap(FileReading::value);
    }

    public OptionalInt nodeId() {
        return meta().map(MetaProperties::nodeId).orElse(OptionalInt.empty());
    }

    public Optional<String> clusterId() {
        return meta().flatMap(MetaProperties::clusterId);
    }

    public Optional<DirectoryId> id() {
        return meta().flatMap(MetaProperties::directoryId);
    }

    public Optional<CopyNotes> notes() {
        return scan.flatMap(DirectoryScan::copyNotes).flatMap(FileReading::value);
    }

    public boolean hasMetadataLog() {
        return hasLog;
    }

    /** Whether a broker has kept partitions in it. */
    public boolean servedBroker() {
        return byKind.containsKey(FileKind.BROKER_CHECKPOINT) || byKind.containsKey(FileKind.TOPIC_DIRECTORY);
    }

    /**
     * A broker creates its offset checkpoints empty, and writes replication-offset-checkpoint only once it has a partition.
     * It writes the others at every shutdown, even if they have no entries.
     */
    public boolean hadPartitions() {
        return byKind.containsKey(FileKind.TOPIC_DIRECTORY)
            || all(FileKind.BROKER_CHECKPOINT).stream().anyMatch(file -> file.length() != 0 && !isWrittenWithoutPartition(file));
    }

    private static boolean isWrittenWithoutPartition(CapturedFile checkpoint) {
        return checkpoint.length() == "0\n0\n".length() && !checkpoint.ownName().equals("replication-offset-checkpoint");
    }

    /** Whether partition folders were copied or listed. */
    public boolean hasFolders() {
        return byKind.containsKey(FileKind.TOPIC_DIRECTORY) || byKind.containsKey(FileKind.PARTITION_LISTING);
    }

    public boolean stoppedInOrder() {
        return byKind.containsKey(FileKind.CLEAN_SHUTDOWN);
    }

    /**
     * Whether it has a clean-shutdown file, and its folders agree with it. A process that is stopped before it has recovered the
     * logs of a crash can write that file too.
     */
    public synchronized boolean isClosed() {
        if (closed == null) {
            closed = stoppedInOrder()
                && contents().folders().stream().noneMatch(folder -> isTorn(folder) || hasOpenIndex(folder));
        }
        return closed;
    }

    /** Whether only verified batches count: after a crash, and beside a clean-shutdown file that the folders contradict. */
    public boolean needsVerifying(boolean mayHaveCrashed) {
        return (mayHaveCrashed || stoppedInOrder()) && !isClosed();
    }

    /** Verified where they need it. After a clean shutdown Kafka does not cut a torn log, so that folder keeps its flaw. */
    public List<PartitionFolder> folders(boolean mayHaveCrashed) {
        List<PartitionFolder> found = contents().folders();
        if (!needsVerifying(mayHaveCrashed)) {
            return found;
        }
        List<PartitionFolder> verified = foldersAfterCrash();
        return mayHaveCrashed ? verified : IntStream.range(0, found.size())
            .mapToObj(i -> isTorn(found.get(i)) ? found.get(i) : verified.get(i)).toList();
    }

    /** A clean shutdown trims the last index. That of an earlier segment says nothing about the shutdown. */
    private static boolean hasOpenIndex(PartitionFolder folder) {
        if (!folder.has(Flaw.Type.UNTRIMMED_INDEX) || folder.tail().isEmpty()) {
            return false;
        }
        String last = SegmentHeaders.name(folder.tail().get().base(), TimeEntry.ENDING);
        return folder.flaws().contains(new Flaw(Flaw.Type.UNTRIMMED_INDEX, last, 0));
    }

    private static boolean isTorn(PartitionFolder folder) {
        return folder.has(Flaw.Type.TORN) || folder.has(Flaw.Type.BAD_HEADER);
    }

    /** The folders as {@code collect} listed them; empty if there is no listing, or it is cut or malformed. */
    public synchronized Optional<List<ListedFolder>> listing() {
        if (listing == null) {
            listing = all(FileKind.PARTITION_LISTING).stream().findFirst().flatMap(PartitionListing::read);
        }
        return listing;
    }

    public synchronized DiskContents contents() {
        if (contents == null) {
            contents = DiskContents.read(this, listedLogs);
        }
        return contents;
    }

    /** The folders as Kafka recovers them after a crash, with what {@code collect} verified. The segments are read once. */
    public List<PartitionFolder> foldersAfterCrash() {
        return crashed().folders();
    }

    /** What Kafka's recovery makes of a folder; empty if its segments are not here and {@code collect} did not verify them. */
    public Optional<RecoveredLog> recovered(PartitionFolder folder) {
        return Optional.ofNullable(crashed().logs().get(folder.file().ownName()));
    }

    /** How many offsets are missing between the segments that Kafka's recovery reads, apart from those that were compacted. */
    public long lostBetweenSegments(PartitionFolder folder) {
        long cleaned = contents().offsets().cleanedUpTo(folder.name().partition());
        return recovered(folder).stream().flatMap(log -> log.gaps().stream().filter(gap -> gap.from() >= log.verifiedFrom()))
            .filter(gap -> gap.to() > cleaned).mapToLong(gap -> gap.to() - gap.from()).sum();
    }

    private synchronized CrashedFolders crashed() {
        if (crashed == null) {
            crashed = CrashedFolders.of(contents(), listedLogs);
        }
        return crashed;
    }
}
