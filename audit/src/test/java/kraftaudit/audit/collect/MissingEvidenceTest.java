package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.RotatingLog;
import kraftaudit.written.Slow;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Removing collected evidence does not give a PASS. January to March are sealed, and April is still open. */
@Slow
class MissingEvidenceTest {
    @TempDir
    private Path folder;
    private Path evidence;

    /** Controller 1 loses a voter change in February, and controller 2 loses one in April. */
    @BeforeEach
    void collect() throws Exception {
        try (CalendarQuorum quorum = new CalendarQuorum(folder, Instant.parse("2024-01-20T00:00:00Z"), ZoneOffset.UTC,
            RotatingLog.Way.HOURLY)) {
            for (String day : List.of("01-31", "02-01", "02-15", "02-29", "03-01", "03-31", "04-01", "04-15", "04-20")) {
                quorum.idleUntil(Instant.parse("2024-" + day + "T00:00:01Z"));
                if (day.endsWith("-15")) {
                    quorum.lose("voters 1 2");
                }
                quorum.collectAll();
            }
            evidence = quorum.evidence();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"host1/2024-02", "host2/2024-04"})
    void aTailThatIsCutOrDeletedIsNamedInItsPeriodOnly(String home) throws Exception {
        String month = home.substring("host1/".length());
        assertVerdict("FAIL", month, "was lost");
        Path segment = find(home + ".*-truncated/.*\\.log");
        keepFirstBatch(segment);
        assertVerdict("INCOMPLETE", month, evidence.relativize(segment) + " is shorter");
        Utils.delete(find(home + ".*-truncated").toFile());
        assertVerdict("INCOMPLETE", month, "-truncated is missing");
        assertVerdict("PASS", "2024-03", "hashes of the sealed files match 3 seals");
        Files.delete(evidence.resolve(home).resolve("kraft-audit-journal.txt"));
        assertVerdict("INCOMPLETE", month, "kraft-audit-journal.txt is missing");
    }

    @Test
    void everyFileOfASealedMonthIsMissed() throws Exception {
        for (Path file : all("host3/2024-03/.*").stream().filter(Files::isRegularFile).toList()) {
            Path aside = Files.move(file, folder.resolve("aside"));
            Ran ran = check("2024-03");
            assertEquals(1, ran.code(), file::toString);
            assertTrue(ran.out().contains(evidence.relativize(file).toString()), ran.out());
            Files.move(aside, file);
        }
    }

    @Test
    void aReportAlsoComparesTheHashes() throws Exception {
        assertVerdict("PASS", "2024-03", "hashes of the sealed files match", "--output", folder + "/before");
        Path log = find("host3/2024-03/.*/server.log.*");
        Files.writeString(log, Files.readString(log).replace("60 minute", "61 minute"));
        assertVerdict("INCOMPLETE", "2024-03", log.getFileName() + " has changed", "--output", folder + "/after");
    }

    @Test
    void aRewrittenListBreaksTheChain() throws Exception {
        Path list = find("host3/2024-03/SHA256SUMS");
        Files.writeString(list, Files.readString(list).replace("T00:00:01Z", "T00:00:02Z"));
        assertVerdict("INCOMPLETE", "2024-03", "SHA256SUMS has changed");
    }

    @Test
    void aSealedFileIsComparedByItsHashWithoutOutput() throws Exception {
        Path notes = all("host3/2024-03/node3/[^/]+/kraft-audit-collect.txt").get(0);
        Files.writeString(notes, Files.readString(notes).replace("lock unknown", "lock unknowN"));
        assertVerdict("INCOMPLETE", "2024-03", "kraft-audit-collect.txt has changed since its month was sealed");
    }

    @Test
    void oldMonthsMayBeDeletedButAHoleIsNamed() throws Exception {
        Utils.delete(find("host1/2024-02").toFile());
        assertVerdict("INCOMPLETE", "2024-02", "host1/2024-02 is missing");
        Utils.delete(find("host1/2024-01").toFile());
        assertVerdict("INCOMPLETE", "2024-02", "host1/2024-02 is missing");
        assertVerdict("INCOMPLETE", "2024-01", "host1/2024-02 is missing");
        assertVerdict("PASS", "2024-03", "whole period");
        for (Path month : all("host./2024-0[12]")) {
            Utils.delete(month.toFile());
        }
        assertVerdict("PASS", "2024-03", "whole period");
    }

    @Test
    void theNewestMonthOfOneCollectorIsMissed() throws Exception {
        Utils.delete(find("host2/2024-04").toFile());
        assertVerdict("INCOMPLETE", "2024-04", "host2/2024-04 is missing");
        assertVerdict("PASS", "2024-03", "whole period");
    }

    @Test
    void aCollectorReportsThatItsOpenMonthWasDeleted() throws Exception {
        Utils.delete(find("host2/2024-04").toFile());
        try (Collector collector = new Collector(evidence.resolve("host2"), List.of(folder.resolve("live/host2/data")),
                Optional.empty(), Optional.of(0L))) {
            assertTrue(collector.collect(Instant.parse("2024-04-20T00:00:03Z")).toString().contains("was deleted"));
        }
        assertVerdict("INCOMPLETE", "2024-04", "The collected copy host2/2024-04");
        assertTrue(Ran.run("collect", "--status", evidence + "/host2").flat().contains("last seal 2024-03"));
    }

    @Test
    void aLastMonthWithoutItsSealIsNamedAndStillMissesItsFiles() throws Exception {
        for (Path month : all("host./2024-04")) {
            Utils.delete(month.toFile());
        }
        Audits.assertHas(Ran.run("check", "--since=2024-03-01", evidence.toString()).flat(),
            "INCOMPLETE The month host1/2024-04 is missing");
        Files.delete(find("host3/2024-03/SHA256SUMS"));
        Ran march = Ran.run("check", "--format=csv", "--since=2024-03-01", "--until=2024-03-31", evidence.toString());
        assertEquals(0, march.code(), march.out());
        assertTrue(march.out().contains("host3/2024-03 has no seal."), march.out());
        Path log = find("host3/2024-03/.*/server.log.*");
        Files.delete(log);
        assertVerdict("INCOMPLETE", "2024-03", log.getFileName() + " is missing");
    }

    @Test
    void theGrowingCopyCannotLoseDays() throws Exception {
        keepFirstBatch(find("host3/2024-04/.*\\.log"));
        assertTrue(check("2024-04").out().contains("has lost its last records"));
    }

    private static void keepFirstBatch(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        Files.write(segment, Arrays.copyOf(bytes, BatchHeader.PREFIX + BatchHeader.batchLength(ByteBuffer.wrap(bytes), 0)));
    }

    private Ran check(String month, String... options) {
        return Ran.run(Stream.concat(Stream.of("check", "--format", "json", "--since", month + "-01", "--until", month + "-19",
            evidence.toString()), Stream.of(options)).toArray(String[]::new));
    }

    private void assertVerdict(String verdict, String month, String words, String... options) throws Exception {
        Ran ran = check(month, options);
        assertEquals(verdict, ran.json().get("verdict").asString(), ran.out());
        assertTrue(ran.out().contains(words), ran.out());
    }

    private Path find(String pattern) throws IOException {
        return all(pattern).get(0);
    }

    private List<Path> all(String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(evidence)) {
            return files.filter(file -> evidence.relativize(file).toString().matches(pattern)).sorted().toList();
        }
    }
}
