package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folders that were collected from real Kafka. Release 0.3.0 wrote the stored ones, so they have no journal and no seal. */
class CollectedCasesTest {
    @TempDir
    private Path folder;

    @Test
    void theTextLogsOfTwoMonthsAreOneLog() {
        assertSays(0, "PASS", "check", stored("month-splits-logs") + "/evidence");
        assertSays(0, "No problem found", "audit", stored("invented-kill") + "/evidence");
    }

    @Test
    void zerosThatKafkaCutOffAreOnlyMentioned() {
        assertSays(0, "Kafka cut off the zeros", "check", stored("zeroed-tail") + "/evidence");
    }

    @Test
    void aTailThatWasCutInTransitIsNamed() {
        assertSays(1, "FAIL", "check", stored("tail-cut") + "/whole");
        assertSays(1, "-truncated has lost its last records", "check", stored("tail-cut") + "/cut");
    }

    @Test
    void aMonthThatEndsBeforeMidnightAsksForTheNext() {
        String host = stored("month-end") + "/evidence/host";
        assertSays(1, "add the following month", "check", "--since", "2026-12-31T23:58:40Z", "--until", "2026-12-31",
            host + "1/2026-12", host + "2/2026-12", host + "3/2026-12");
    }

    @Test
    void aMonthOfTheEarlierReleaseIsSealedAsLate() throws Exception {
        Captures.unpack(archive("month-splits-logs"), folder);
        Path evidence = folder.resolve("evidence/host1");
        assertSays(1, "last good round 2026-11-01", "collect", "--status", "--max-age", "1m", evidence.toString());
        Ran.run("check", "--output", folder + "/report", evidence + "/2026-10");
        try (Collector collector = new Collector(evidence, List.of(folder.resolve("own/node1")), Optional.empty(),
            Optional.empty())) {
            collector.collect(Instant.parse("2026-11-01T00:05:00Z"));
        }
        assertSays(0, "VERIFIED", "verify", folder + "/report", evidence + "/2026-10");
        assertSays(0, "2026-10 was sealed late", "check", folder + "/evidence");
    }

    @Test
    void theGrowingCopyOfTheEarlierReleaseIsContinued() throws Exception {
        Captures.unpack(Path.of("src/test/resources/released/collected-d0d7610f.tar.xz"), folder);
        Path copy = folder.resolve("host1/2027-01/node1/2027-01-01T222035Z");
        Path kafka = Files.createDirectory(folder.resolve("kafka"));
        Samples.copy(copy, kafka);
        Files.delete(kafka.resolve("kraft-audit-collect.txt"));
        Files.write(kafka.resolve(Auditing.SEGMENT), WrittenLog.of("at 51 epoch 2; noop 3").bytes(), StandardOpenOption.APPEND);
        // The collector names its progress after the path of Kafka's directory.
        Path progress = folder.resolve("host1/.kraft-audit-collector/directory-355af30d-20e8-362c-869b-3451aa7f3c18");
        Files.move(progress,
            progress.resolveSibling("directory-" + UUID.nameUUIDFromBytes(kafka.toString().getBytes(StandardCharsets.UTF_8))));
        try (Collector collector = new Collector(folder.resolve("host1"), List.of(kafka), Optional.empty(), Optional.of(0L))) {
            collector.collect(Instant.parse("2027-01-02T00:00:00Z"));
        }
        assertEquals(-1, Files.mismatch(kafka.resolve(Auditing.SEGMENT), copy.resolve(Auditing.SEGMENT)));
        assertTrue(Files.readString(folder.resolve("host1/2027-01/kraft-audit-journal.txt")).contains("T222035Z found"));
    }

    @Test
    void aStaticQuorumPassesWithoutFileTimes() throws Exception {
        assertEquals(0, new ProcessBuilder("tar", "-xf", Samples.all().resolve("aged-static.tar.xz").toString(), "-C",
            folder.toString()).start().waitFor());
        assertSays(0, "up to date", "collect", "--into", folder + "/evidence", folder + "/aged-static");
        try (Stream<Path> files = Files.walk(folder.resolve("evidence"))) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2030-01-01T00:00:00Z")));
            }
        }
        assertSays(0, "PASS", "check", folder + "/evidence");
    }

    private static void assertSays(int code, String words, String... arguments) {
        Ran ran = Ran.run(arguments);
        assertEquals(code, ran.code(), ran.out() + ran.err());
        assertTrue(ran.out().replaceAll("\\s+", " ").contains(words), ran.out());
    }

    private static Path archive(String name) {
        return Path.of("src/test/resources/collected", name + ".tar.xz");
    }

    private static Path stored(String name) {
        return Captures.unpacked(archive(name));
    }
}
