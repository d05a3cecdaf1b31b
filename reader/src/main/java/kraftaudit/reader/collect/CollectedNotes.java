package kraftaudit.reader.collect;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.directory.DirectoryScan;

/** The notes in a collected copy: where it is from, and when it was last up to date. They have the format of an archive's. */
public final class CollectedNotes {
    static final String FILE = "kraft-audit-collect.txt";
    private static final String NEWEST = " newest-record ";
    private static final String STATE = " quorum-state-written ";
    private static final Pattern EXCERPT = Pattern.compile("(?s).*Z-(truncated|leader)(\\.[0-9]+)?");

    private CollectedNotes() {
    }

    /** Whether Kafka was running stays unknown, because a round does not look at its lock. */
    static byte[] of(Path source, Instant since, Instant now, CollectedCopy copy, Sightings seen) {
        NodeState state = copy.state();
        String look = " at " + now + "\n lock unknown\n";
        // The hash ties the time to one version of quorum-state, because the two files are not replaced or copied in one step.
        String written = state.quorumState()
            .map(text -> STATE + Seal.hashOf(text) + " " + state.quorumStateTime().orElseThrow().toInstant() + "\n").orElse("");
        return ("kraft-audit collect 1\nhost " + host() + "\ndirectory " + source.toString().replace('\n', '?') + "\n"
            + look + look + " followed-since " + since + "\n" + written + seen.text()
            + copy.newest().map(record -> NEWEST + record.text() + "\n").orElse("")).getBytes(StandardCharsets.UTF_8);
    }

    /** The notes of a copy that loses the records after a time. It then no longer shows what was watched after that time. */
    static byte[] truncatedAfter(Path notes, Instant lastKept) throws IOException {
        String text = Seal.textOf(notes).orElse("");
        return (text.replaceAll("(?m)^(" + NEWEST + "| watched | term-end ).*\n", "") + Sightings.in(text).until(lastKept).text())
            .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** What the notes in a copy's folder show of its node's status. */
    static Optional<LastRound.Node> nodeOf(Path copy) throws IOException {
        String notes = Seal.textOf(copy.resolve(FILE)).orElse("");
        String source = value(notes, "directory ", Function.identity()).orElse("");
        return value(notes, " at ", Instant::parse).map(round -> LastRound.Node
            .unseen(copy.getParent().getFileName().toString(), source)
            .caughtUp(value(notes, NEWEST, NewestRecord::parse), round));
    }

    /** The record up to which the copy had come when its notes were written. Release 0.3.0 did not note it. */
    public static Optional<NewestRecord> newestRecord(DirectoryScan copy) throws IOException {
        return value(textOf(copy), NEWEST, NewestRecord::parse);
    }

    /** When Kafka wrote the copy's quorum-state. Unlike the time of that file, this survives any way of copying. */
    public static Optional<Instant> quorumStateWritten(DirectoryScan copy) throws IOException {
        if (followedSince(copy).isEmpty() || copy.quorumState().isEmpty()) {
            return Optional.empty();
        }
        String state = Seal.textOf(copy.quorumState().get().file().path()).orElse("");
        return value(textOf(copy), STATE + Seal.hashOf(state) + " ", Instant::parse);
    }

    /** Nothing for any other copy, or one of a release before 0.8.0. */
    public static Sightings sightings(DirectoryScan copy) {
        try {
            return Sightings.in(textOf(copy));
        } catch (IOException unreadable) {
            return Sightings.NONE;
        }
    }

    private static String textOf(DirectoryScan copy) throws IOException {
        return followedSince(copy).isEmpty() ? "" : Seal.textOf(copy.copyNotes().orElseThrow().file().path()).orElse("");
    }

    private static <T> Optional<T> value(String notes, String key, Function<String, T> parser) {
        try {
            return notes.lines().filter(line -> line.startsWith(key)).findFirst().map(line -> line.substring(key.length()))
                .map(parser);
        } catch (DateTimeException | NumberFormatException | IndexOutOfBoundsException malformed) {
            return Optional.empty();
        }
    }

    /** Whether a copy with this name was set aside in one step, and never grows. */
    public static boolean isExcerpt(String folder) {
        return EXCERPT.matcher(folder).matches();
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
