package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.folder.SoundBatches.Batch;

/** The segments of a metadata log by their base offsets, and its checkpoints by their end offsets, at one moment. */
record LogListing(Path folder, NavigableMap<Long, Path> segments, NavigableMap<Long, Path> checkpoints) {
    private static final Pattern NAME = Pattern.compile("(00[0-9]{18})(?:(\\.log(?:\\.deleted)?)|-0[0-9]{9}\\.checkpoint)");

    static LogListing of(Path logDirectory) throws IOException {
        LogListing listing = withDeleted(logDirectory);
        listing.segments.values().removeIf(LogListing::isDeleted);
        return listing;
    }

    /** Also has the deleted segments before the log. Any others were cut off by a truncation, and are no part of it. */
    static LogListing withDeleted(Path logDirectory) throws IOException {
        NavigableMap<Long, Path> deleted = new TreeMap<>();
        LogListing listing = new LogListing(logDirectory.resolve(FileNames.METADATA_FOLDER), new TreeMap<>(), new TreeMap<>());
        try (DirectoryStream<Path> files = Files.newDirectoryStream(listing.folder)) {
            for (Path file : files) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches() && isDeleted(file)) {
                    deleted.put(Long.parseLong(name.group(1)), file);
                } else if (name.matches()) {
                    (name.group(2) == null ? listing.checkpoints : listing.segments).put(Long.parseLong(name.group(1)), file);
                }
            }
        } catch (DirectoryIteratorException failure) {
            throw failure.getCause();
        }
        if (!listing.segments.isEmpty()) {
            listing.segments.putAll(deleted.headMap(listing.segments.firstKey()));
        }
        return listing;
    }

    /** Has the deleted segments that lead up to the log without a gap. Those from before a fetched snapshot do not. */
    static LogListing withCleaned(Path logDirectory) throws IOException {
        LogListing listing = withDeleted(logDirectory);
        for (long base : List.copyOf(listing.segments.descendingKeySet())) {
            if (isDeleted(listing.segment(base)) && !listing.leadsToNext(base)) {
                listing.segments.headMap(base, true).clear();
                break;
            }
        }
        return listing;
    }

    private boolean leadsToNext(long base) throws IOException {
        long next = segments.higherKey(base);
        try (SoundBatches batches = new SoundBatches(segment(base), base)) {
            Optional<Batch> last = batches.next();
            while (last.isPresent() && last.get().end() < next) {
                last = batches.next();
            }
            return last.filter(batch -> batch.end() == next
                && checkpointAt(next).stream().allMatch(id -> id.epoch() == batch.epoch())).isPresent();
        }
    }

    static boolean isDeleted(Path segment) {
        return segment.toString().endsWith(".deleted");
    }

    Path segment(long base) {
        return segments.containsKey(base) ? segments.get(base) : folder.resolve(SegmentHeaders.name(base, ".log"));
    }

    /** Kafka keeps a segment under this name for a minute before it removes it. */
    Path deletedSegment(long base) {
        return folder.resolve(SegmentHeaders.name(base, ".log.deleted"));
    }

    Optional<CheckpointId> checkpointAt(long endOffset) {
        return Optional.ofNullable(checkpoints.get(endOffset)).flatMap(file -> CheckpointId.parse(file.getFileName().toString()));
    }
}
