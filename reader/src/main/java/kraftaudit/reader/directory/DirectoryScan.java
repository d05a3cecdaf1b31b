package kraftaudit.reader.directory;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.reader.identity.CleanShutdown;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.identity.PartitionMetadata;
import kraftaudit.reader.identity.QuorumState;

/**
 * Everything read from one log directory.
 *
 * @param segments    sorted by base offset; the first ones may be cleaned segments that Kafka had renamed but not yet deleted
 * @param checkpoints those with an end offset above 0, sorted by (endOffset, epoch), including renamed ones
 * @param bootstraps  the zero checkpoint and bootstrap.checkpoint, if present
 * @param failures    files that could not be read at all, with the system's reason
 */
public record DirectoryScan(LogDirectory directory, List<Scan> segments, List<Scan> checkpoints, List<Scan> bootstraps,
    Optional<FileReading<MetaProperties>> metaProperties, Optional<FileReading<QuorumState>> quorumState,
    Optional<FileReading<LeaderEpochs>> leaderEpochs, Optional<FileReading<PartitionMetadata>> partitionMetadata,
    Optional<FileReading<CleanShutdown>> cleanShutdown, Optional<FileReading<CopyNotes>> copyNotes,
    Optional<IndexEnd> indexEnd, List<Failure> failures) {
    private static final Pattern LIKE_SEGMENT = Pattern.compile(".*[0-9]{15}.*\\.log.*", Pattern.CASE_INSENSITIVE
        | Pattern.DOTALL);

    public DirectoryScan {
        segments = List.copyOf(segments);
        checkpoints = List.copyOf(checkpoints);
        bootstraps = List.copyOf(bootstraps);
        failures = List.copyOf(failures);
    }

    /** Whether more than single files were given, so that a missing file means something. */
    public boolean isFolder() {
        return directory.files().stream().filter(f -> f.kind().used()).count() > 1
            || directory.files().stream().anyMatch(file -> file.name().contains(CaptureFinder.METADATA_FOLDER + "/"));
    }

    /** The scans of all its files. */
    public List<Scan> scans() {
        return Stream.of(segments, checkpoints, bootstraps).flatMap(List::stream).toList();
    }

    /** The segments that Kafka itself would still read: without those that it was about to delete. */
    public List<Scan> keptSegments() {
        return segments.stream().filter(segment -> segment.file().kind() != FileKind.SEGMENT_DELETED).toList();
    }

    /** Hashes only the directory; the scans can be large. */
    @Override
    public int hashCode() {
        return directory.hashCode();
    }

    /**
     * Whether everything that may be part of the log was read. If not, the log may continue beyond what the segments show: a
     * folder or segment could not be read, a link is in its place, or the name of a segment is almost right.
     */
    public boolean readWholeLog() {
        return failures.stream().noneMatch(failure -> failure.file().kind() == FileKind.SEGMENT)
            && directory.files().stream().noneMatch(DirectoryScan::mayHideRecords)
            && notCopied().stream().noneMatch(name -> name.endsWith(".log") || name.equals(FileNames.METADATA_FOLDER));
    }

    /** Names of the files and folders that the notes of {@code collect} list, but that are missing or incomplete here. */
    public List<String> notCopied() {
        return copyNotes.flatMap(FileReading::value).map(notes -> notes.lacking(directory)).orElse(List.of());
    }

    private static boolean mayHideRecords(CapturedFile file) {
        if (file.kind() == FileKind.TOPIC_DIRECTORY) {
            return false;
        }
        String own = file.ownName();
        boolean ofLog = own.equals(FileNames.METADATA_FOLDER) || LIKE_SEGMENT.matcher(own).matches();
        return switch (file.kind()) {
            case UNREADABLE, SYMBOLIC_LINK, ALMOST -> ofLog;
            // A copy made into an older copy: the inner folder may be the newer one.
            case FOREIGN -> file.name().endsWith(FileNames.METADATA_FOLDER + "/" + FileNames.METADATA_FOLDER);
            default -> false;
        };
    }

    /**
     * Files and folders that belong to a metadata log, or say whose it is, and were seen but not read: the system refused, it
     * is a link, or there is a folder where Kafka has a file. Sorted by name.
     */
    public List<Failure> unread() {
        Stream<Failure> seen = directory.files().stream().filter(this::isInItsPlace)
            .map(file -> new Failure(file, file.note().isEmpty() ? file.kind().description() : file.note()));
        return Stream.concat(failures.stream(), seen).sorted(Comparator.comparing(failure -> failure.file().name())).toList();
    }

    private boolean isInItsPlace(CapturedFile file) {
        return switch (file.kind()) {
            case UNREADABLE, SYMBOLIC_LINK -> FileNames.isRead(file.ownName());
            // An empty folder counts as read: there was nothing in it.
            case FOREIGN -> FileNames.isRead(file.ownName()) && !file.ownName().equals(FileNames.METADATA_FOLDER);
            case ALMOST -> file.ownName().equals(FileNames.METADATA_FOLDER) || standsForSegment(file.ownName());
            default -> false;
        };
    }

    /** Whether a segment is only here under this name, such as one that was compressed. */
    private boolean standsForSegment(String name) {
        return LIKE_SEGMENT.matcher(name).matches() && directory.files().stream()
            .noneMatch(file -> file.kind() == FileKind.SEGMENT && name.contains(file.ownName()));
    }

    /** Whether a node kept a metadata log here: Kafka creates these files together with the first segment. */
    public boolean hadLog() {
        return !segments.isEmpty() || !checkpoints.isEmpty() || quorumState.isPresent() || leaderEpochs.isPresent()
            || partitionMetadata.isPresent() || directory.files().stream().anyMatch(DirectoryScan::isBesideSegment)
            || directory.files().stream().anyMatch(file -> file.ownName().equals(FileNames.METADATA_FOLDER))
            || unread().stream().anyMatch(failure -> isOfLog(failure.file()));
    }

    private static boolean isBesideSegment(CapturedFile file) {
        return switch (file.kind()) {
            case OFFSET_INDEX, TIME_INDEX, PRODUCER_SNAPSHOT -> true;
            default -> false;
        };
    }

    private static boolean isOfLog(CapturedFile file) {
        return file.name().contains(FileNames.METADATA_FOLDER + "/");
    }

    /** Whether any segment has a sound batch. */
    public boolean holdsRecords() {
        return segments.stream().flatMap(segment -> segment.regions().stream()).anyMatch(Run.class::isInstance);
    }

    /**
     * Whether there should be a log here, but none of its records could be read. A newly created log is empty and lacks
     * nothing; neither does a single file that was given as PATH.
     */
    public boolean lacksLog() {
        boolean begun = segments.stream().anyMatch(segment -> segment.length() > 0)
            // Kafka never leaves an empty quorum-state, so the files lost their contents on the way.
            || quorumState.filter(state -> state.file().length() == 0).isPresent()
            || leaderEpochs.flatMap(FileReading::value).filter(epochs -> !epochs.starts().isEmpty()).isPresent();
        return !holdsRecords() && (segments.isEmpty() ? hadLog() && directory.files().size() > 1 : begun);
    }

    /** A file that the system would not let us read. */
    public record Failure(CapturedFile file, String reason) {
    }
}
