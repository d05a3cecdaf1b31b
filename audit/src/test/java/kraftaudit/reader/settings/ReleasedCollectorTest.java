package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/**
 * The collector of 0.4.0 wrote these folders from the sample {@code voter-changes}. December is sealed, and January is open, with
 * three NoOps that were added to the sample.
 */
class ReleasedCollectorTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final String SEAL_OF_DECEMBER = "384d7ce2d4eec654138d704534f0647e7a1ec0f5318ed63ec0400c1472eab1d2";
    private static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    private Path folder;
    private Path evidence;

    @BeforeEach
    void unpack() throws IOException {
        evidence = folder.resolve("evidence");
        Captures.unpack(RELEASED.resolve("collected-f2d8c5e5.tar.xz"), evidence);
    }

    @Test
    void bothMonthsPassWithAllVoterChanges() throws Exception {
        Ran checked = Ran.run("check", "--expect-voters", "1,2,4", "--until", "2027-01-01T00:00:03Z", "--output",
            folder.resolve("report").toString(), evidence.toString());

        assertEquals(0, checked.code(), checked.out() + checked.err());
        assertEquals(List.of("ABORTED", "LOST", "COMMITTED", "COMMITTED"),
            Ran.run("voters", "--changes", "--format", "csv", evidence.toString()).csv().stream()
                .map(row -> row.get("outcome")).toList());
    }

    @Test
    void theSealShowsAMissingFile() throws Exception {
        Files.delete(evidence.resolve("host1/2026-12/node1/logs/server.log.2026-12-30T100042Z"));

        assertTrue(Ran.run("check", evidence.toString()).out().startsWith("INCOMPLETE"));
    }

    /** With {@code collect --seal}, release 0.5.0 closed the month before it was over. */
    @Test
    void aMonthThatWasSealedEarlyPassesUntilAFileIsMissing() throws Exception {
        Path sealed = folder.resolve("sealed");
        Captures.unpack(RELEASED.resolve("collected-d091edf8.tar.xz"), sealed);
        Ran checked = Ran.run("check", "--expect-voters", "1,2,4", sealed.toString());
        assertEquals(0, checked.code(), checked.out() + checked.err());

        Files.delete(sealed.resolve("host1/2027-01/node1/logs/server.log.2026-12-30T100042Z"));
        assertTrue(Ran.run("check", sealed.toString()).out().startsWith("INCOMPLETE"));
    }

    @Test
    void theStatusKeepsItsFieldsAndValues() throws Exception {
        ObjectMapper json = new ObjectMapper();

        assertEquals(List.of(), new KeptValues(Set.of())
            .missed(json.readTree(RELEASED.resolve("status-f2d8c5e5.json").toFile()), json.readTree(status("json"))));
    }

    @Test
    void theStatusKeepsItsMetrics() throws Exception {
        List<String> released = Files.readAllLines(RELEASED.resolve("status-f2d8c5e5.prom")).stream()
            .filter(line -> !line.startsWith("# HELP")).toList();
        List<String> today = status("prometheus").lines().toList();

        assertFalse(released.isEmpty());
        assertEquals(List.of(), released.stream().filter(line -> !today.contains(line)).toList(), "gone or changed");
    }

    /** Release 0.8.0 printed this for its own folders. */
    @Test
    void theStatusOfTheLastReleaseKeepsItsFieldsAndMetrics() throws Exception {
        evidence = folder.resolve("later");
        Captures.unpack(RELEASED.resolve("short-logs-collected-f752dd2b5.tar.xz"), evidence);
        ObjectMapper json = new ObjectMapper();
        List<String> today = status("prometheus").lines().toList();

        assertEquals(List.of(), new KeptValues(Set.of())
            .missed(json.readTree(RELEASED.resolve("status-f752dd2b5.json").toFile()), json.readTree(status("json"))));
        assertEquals(List.of(), Files.readAllLines(RELEASED.resolve("status-f752dd2b5.prom")).stream()
            .filter(line -> !line.startsWith("# HELP") && !today.contains(line)).toList(), "gone or changed");
    }

    @Test
    void theNextSealContinuesTheChain() throws Exception {
        Path host = evidence.resolve("host1");
        Path kafka = Files.createDirectory(folder.resolve("kafka"));
        Samples.copy(host.resolve("2026-12/node1/2026-12-30T094430Z"), kafka);
        Files.delete(kafka.resolve("kraft-audit-collect.txt"));
        Path january = host.resolve("2027-01/node1/2027-01-01T000005Z").resolve(SEGMENT);
        Files.copy(january, kafka.resolve(SEGMENT), StandardCopyOption.REPLACE_EXISTING);
        // The collector names its progress after the path of Kafka's directory.
        Path progress = host.resolve(".kraft-audit-collector/directory-55f1766d-a0f9-398b-94cd-acd759a39e24");
        Files.move(progress,
            progress.resolveSibling("directory-" + UUID.nameUUIDFromBytes(kafka.toString().getBytes(StandardCharsets.UTF_8))));

        try (Collector collector = new Collector(host, List.of(kafka), Optional.empty(), Optional.of(0L))) {
            collector.collect(Instant.parse("2027-02-02T00:00:00Z"));
        }

        String seal = Files.readString(host.resolve("2027-01/SHA256SUMS"));
        assertTrue(seal.contains(SEAL_OF_DECEMBER), seal);
        assertTrue(seal.contains("node1/2027-01-01T000005Z/" + SEGMENT), seal);
    }

    /** As it would be printed for the place in which the release wrote the folders. */
    private String status(String format) {
        return Ran.run("collect", "--status", "--max-age", "36500d", "--format", format, evidence.toString()).out()
            .replace(evidence.toString(), "/srv/evidence");
    }
}
