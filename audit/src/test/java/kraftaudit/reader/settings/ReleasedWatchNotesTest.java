package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.collect.Sightings;
import kraftaudit.reader.collect.Sightings.Watch;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The collectors of 0.8.0 followed three controllers of Kafka 4.4.0. Node 3 led epoch 1 and was restarted. Node 1 led epoch 2,
 * until all three were killed and stayed down for 12 seconds.
 */
class ReleasedWatchNotesTest {
    @TempDir
    private Path folder;
    private Path evidence;

    @BeforeEach
    void unpack() throws IOException {
        evidence = folder.resolve("evidence");
        Captures.unpack(Path.of("src/test/resources/released/watched-f752dd2b5.tar.xz"), evidence);
    }

    @Test
    void theWatchesAndTheEndsOfTermsOpen() throws Exception {
        List<Sightings> seen = CaptureLoader.load(List.of(evidence), Pipe.Settings.defaults()).clusters().getFirst().copies()
            .stream().map(copy -> CollectedNotes.sightings(copy.scan())).toList();

        assertEquals(List.of(Map.of(2, 80L), Map.of(), Map.of(1, 48L)), seen.stream().map(Sightings::termEnds).toList());
        assertEquals(List.of(new Watch(Instant.parse("2027-01-08T13:00:24.956548963Z"),
            Instant.parse("2027-01-08T13:01:25.833683245Z"))), seen.getFirst().watches());
    }

    @Test
    void withoutTextLogsThePassNeedsBothKindsOfNote() throws Exception {
        for (Path log : files("server.log")) {
            Files.delete(log);
        }
        assertEquals(List.of(), incomplete());

        removeNotes("term-end");
        assertEquals(List.of("changes-completed"), incomplete());

        removeNotes("watched");
        assertEquals(List.of("one-history", "changes-completed"), incomplete());
    }

    private void removeNotes(String kind) throws IOException {
        for (Path notes : files("kraft-audit-collect.txt")) {
            Files.writeString(notes, Files.readString(notes).replaceAll("(?m)^ " + kind + " .*\n", ""));
        }
    }

    private List<Path> files(String prefix) throws IOException {
        try (Stream<Path> all = Files.walk(evidence)) {
            return all.filter(file -> file.getFileName().toString().startsWith(prefix)).toList();
        }
    }

    private List<String> incomplete() throws Exception {
        return Ran.run("check", "--format", "csv", evidence.toString()).csv().stream()
            .filter(row -> !List.of("PASS", "NOT_APPLICABLE").contains(row.get("result"))).map(row -> row.get("control"))
            .toList();
    }
}
