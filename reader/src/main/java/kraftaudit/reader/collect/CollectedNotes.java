package kraftaudit.reader.collect;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import kraftaudit.reader.DirectoryScan;
import kraftaudit.reader.capture.CapturedFile;

/** The notes in a collected copy: where it is from, and when it was last up to date. They have the format of an archive's. */
public final class CollectedNotes {
    static final String FILE = "kraft-audit-collect.txt";

    private CollectedNotes() {
    }

    /** Whether Kafka was running stays unknown, because the collector does not look at its lock. */
    static byte[] of(Path source, Instant since, Instant now) {
        String look = " at " + now + "\n lock unknown\n";
        return ("kraft-audit collect 1\nhost " + host() + "\ndirectory " + source.toString().replace('\n', '?') + "\n"
            + look + look + " followed-since " + since + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** {@code InetAddress} could ask a name server. */
    private static String host() {
        try (BufferedReader name = Files.newBufferedReader(Path.of("/proc/sys/kernel/hostname"))) {
            return name.readLine();
        } catch (IOException notLinux) {
            return System.getenv().getOrDefault("COMPUTERNAME", "unknown");
        }
    }

    /** Since when a collector has followed this log; empty for any other copy. */
    public static Optional<Instant> followedSince(DirectoryScan copy) {
        return copy.copyNotes().filter(notes -> notes.value().isPresent()).map(notes -> notes.says().get("followed-since"))
            .map(Instant::parse);
    }

    /** Whether a running collector explains that a file changed while it was read. It appends, and replaces two small files. */
    public static boolean explainsChange(DirectoryScan copy, CapturedFile file, long lengthBefore, long lengthAfter) {
        return followedSince(copy).isPresent() && switch (file.kind()) {
            case SEGMENT, TEXT_LOG, FOREIGN -> lengthAfter > lengthBefore;
            case QUORUM_STATE, COPY_NOTES -> lengthAfter > 0;
            default -> false;
        };
    }
}
