package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kraftaudit.reader.folder.SegmentHeaders;

/** The folder of a partition or of the metadata log, on the node. */
record LogFolder(Path path) {
    private static final int DIGITS = 20;

    static String segmentName(long base) {
        return String.format(Locale.ROOT, "%020d.log", base);
    }

    Path segment(long base) {
        return SegmentHeaders.file(path, base);
    }

    private List<Path> files(String pattern) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.getFileName().toString().matches("0[0-9]{19}" + pattern)).sorted().toList();
        }
    }

    static long base(Path file) {
        return Long.parseLong(file.getFileName().toString().substring(0, DIGITS));
    }

    /** The base offsets of the segments, ascending. */
    List<Long> segments() throws IOException {
        return files("\\.log(\\.swap)?").stream().map(LogFolder::base).distinct().toList();
    }

    /** The segments from a base offset on with their indexes, the last one first. */
    List<Path> filesFrom(long base) throws IOException {
        return files("\\.(log|index|timeindex|txnindex|snapshot)(\\.swap)?").stream().filter(file -> base(file) >= base)
            .sorted((first, second) -> second.compareTo(first)).toList();
    }

    boolean isEmpty() throws IOException {
        for (long base : segments()) {
            if (Files.size(segment(base)) > 0) {
                return false;
            }
        }
        return true;
    }
}
