package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * A segment or checkpoint of a metadata log, as a plan knows it.
 *
 * @param checksum the CRC-32C of its bytes
 */
public record Content(String name, long length, long checksum) {
    private static final int CHUNK = 1 << 16;

    /** The bytes {@code [from, to)} of a file, under some name. */
    public static Content of(String name, Path file, long from, long to) throws IOException {
        return of(name, Files.newInputStream(file), from, to);
    }

    /** The same for a stream, which it closes. */
    public static Content of(String name, InputStream in, long from, long to) throws IOException {
        CRC32C checksum = new CRC32C();
        try (in) {
            in.skipNBytes(from);
            for (long left = to - from; left > 0; left -= CHUNK) {
                checksum.update(in.readNBytes((int) Math.min(CHUNK, left)));
            }
        }
        return new Content(name, to - from, checksum.getValue());
    }

    /** The segments and checkpoints in a folder. */
    static Set<Content> ofLog(Path folder) throws IOException {
        Set<Content> found = new HashSet<>();
        for (Path file : Trees.entries(folder)) {
            String name = file.getFileName().toString();
            if (belongsToLog(name)) {
                found.add(of(name, file, 0, Files.size(file)));
            }
        }
        return found;
    }

    /** Whether Kafka loads a file of this name from a metadata log's folder. It builds the others again, or ignores them. */
    public static boolean belongsToLog(String name) {
        return name.matches("0[0-9]{19}(\\.log|\\.log\\.swap|-[0-9]{10}\\.checkpoint)");
    }

    static Content parse(String word) {
        String[] parts = word.split(":");
        return new Content(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2], 16));
    }

    static Set<Content> parse(List<String> words) {
        return words.stream().map(Content::parse).collect(Collectors.toSet());
    }

    /** As an argument of the program. */
    public String word() {
        return name + ":" + length + ":" + Long.toHexString(checksum);
    }

    public boolean isSegment() {
        return name.endsWith(".log");
    }
}
