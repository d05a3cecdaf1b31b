package kraftaudit.audit.output.evidence;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileState;
import kraftaudit.reader.capture.Hashes;

/**
 * Identifies the files of a partition folder. Segments can hold terabytes, of which an audit reads a few headers. So every file
 * is listed with its length, the small files that are read are hashed, and so is the end of the newest segment.
 */
final class PartitionFiles {
    /** Stored case folders depend on this number. */
    static final int HASHED_TAIL = 64 << 10;

    private PartitionFiles() {
    }

    /** The files of a folder by their own names; none if it cannot be listed. */
    static SortedMap<String, EvidenceFile> of(CapturedFile folder) {
        SortedMap<String, Path> paths = new TreeMap<>();
        try (Stream<Path> entries = Files.list(folder.path())) {
            entries.forEach(path -> paths.put(path.getFileName().toString(), path));
        } catch (IOException | UncheckedIOException unreadable) {
            return new TreeMap<>();
        }
        SortedMap<String, FileState> states = new TreeMap<>();
        paths.forEach((name, path) -> states.put(name, FileState.of(path)));
        List<String> segments = states.keySet().stream()
            .filter(name -> Reading.inPartitionFolder(name) == Reading.BATCH_HEADERS && states.get(name).length() > 0).toList();
        String newest = segments.isEmpty() ? "" : segments.getLast();

        SortedMap<String, EvidenceFile> files = new TreeMap<>();
        states.forEach((name, state) -> {
            OptionalLong length = state.problem().isEmpty() ? OptionalLong.of(state.length()) : OptionalLong.empty();
            long from = name.equals(newest) ? Math.max(0, state.length() - HASHED_TAIL) : 0;
            Optional<String> hash = Optional.empty();
            if (name.equals(newest)) {
                hash = tail(paths.get(name), from);
            } else if (length.isPresent() && Reading.inPartitionFolder(name) == Reading.WHOLE) {
                hash = FileState.hashed(paths.get(name)).sha256();
            }
            files.put(name, new EvidenceFile(folder.name() + "/" + name, length, hash, from));
        });
        return files;
    }

    private static Optional<String> tail(Path segment, long from) {
        try (InputStream in = Files.newInputStream(segment)) {
            in.skipNBytes(from);
            return Optional.of(Hashes.sha256(in.readNBytes(HASHED_TAIL)));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
