package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.Ran;
import kraftaudit.production.Production;
import kraftaudit.production.Quarter;
import kraftaudit.written.Captures;
import kraftaudit.written.Damaging;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The compliance check. The note of each capture says what really happened in it. */
class CheckCommandTest {
    private static final String RECONFIGURED = "../samples/voter-changes.tar.xz";
    private static final String SEGMENT = "node2/__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    private Path folder;

    private static Ran check(Object copies, String options) {
        return Ran.run(Stream.concat(Stream.of("check", copies.toString()), Stream.of(options.split(" ")))
            .filter(word -> !word.isEmpty()).toArray(String[]::new));
    }

    private static void assertResult(String control, String result, Object copies, String options) throws Exception {
        Ran ran = check(copies, options + " --format csv");
        List<String> all = ran.csv().stream().map(row -> row.get("result")).toList();
        CSVRecord row = ran.csv().stream().filter(one -> one.get("control").equals(control)).findFirst().orElseThrow();
        String verdict = Stream.of("FAIL", "INCOMPLETE", "PASS").filter(all::contains).findFirst().orElseThrow();
        assertEquals(List.of(result, verdict, verdict.equals("PASS") ? 0 : 1),
            List.of(row.get("result"), row.get("verdict"), ran.code()), ran.out());
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        one-history         | PASS           | reconfiguration                  | ''
        one-history         | FAIL           | split-quorum                     | --until 2030-01-01
        one-history         | INCOMPLETE     | lost-voter-change/node3          | ''
        one-history         | INCOMPLETE     | same-directory-id-loses-write.xz | ''
        voters-known        | PASS           | static-3.3.2                     | ''
        voters-known        | FAIL           | stale-checkpoint-proven.xz       | ''
        voters-known        | INCOMPLETE     | list-hides-gap.xz                | ''
        voters-known        | INCOMPLETE     | lost-voter-change/node1          | ''
        changes-completed   | PASS           | lost-stays-undecided.xz          | ''
        changes-completed   | PASS           | lost-voter-change | --since 2026-11-29T20:07:45Z
        changes-completed   | FAIL           | lost-voter-change                | ''
        changes-completed   | PASS           | lost-voter-change                | --until 50
        changes-completed   | FAIL           | lost-voter-change                | --until 54
        changes-completed   | FAIL           | lost-addition-healed.xz          | ''
        changes-completed   | PASS           | lost-upgrade-unnamed.xz          | ''
        changes-completed   | INCOMPLETE     | lost-voter-change/node1          | ''
        changes-completed   | INCOMPLETE     | list-hides-gap.xz                | ''
        cluster-id-recorded | PASS           | cluster-id-at-upgrade            | ''
        cluster-id-recorded | FAIL           | made/later-batch                 | --until 2030-01-01
        cluster-id-recorded | FAIL           | made/missing-in-checkpoint       | ''
        cluster-id-recorded | FAIL           | mv-4.5-without-cluster-id        | --profile kip-1262
        cluster-id-recorded | FAIL           | formatted-id-differs.xz          | ''
        cluster-id-recorded | INCOMPLETE     | mv-4.5-without-cluster-id        | ''
        cluster-id-recorded | INCOMPLETE     | cluster-id-at-upgrade            | --until 2030-01-01
        cluster-id-recorded | NOT_APPLICABLE | reconfiguration                  | ''
        cluster-id-same     | PASS           | reconfiguration                  | ''
        cluster-id-same     | FAIL           | new-id-on-one-disk               | ''
        files-intact        | PASS           | night-of-trouble                 | ''
        files-intact        | FAIL           | wrong-checkpoint                 | ''
        expected-voters     | INCOMPLETE     | lost-voter-change/node1          | --expect-voters 1,2,3,4
        expected-voters     | INCOMPLETE     | lost-voter-change/node1          | --expect-voters 1,2,3
        expected-voters     | INCOMPLETE     | lost-voter-change/node3          | --expect-voters 1,2,3
        expected-voters     | FAIL           | lost-voter-change                | --expect-voters 1,2,3,4
        copies-recent       | PASS           | made/at-format                   | --max-age 36500d
        copies-recent       | INCOMPLETE     | made/at-format                   | --max-age 26h
        """)
    void eachControlHasEachResult(String control, String result, String name, String options) throws Exception {
        assertResult(control, result, name.endsWith(".xz") ? "src/test/voters/" + name.replace(".xz", ".tar.xz")
            : Captures.folder(name), options);
    }

    /** Adding controller 4 was lost at 09:44:10, and committed at 09:44:23. Controller 3 was removed at 09:44:25. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PASS       | 1,2,4
        PASS       | 4;2;1
        FAIL       | 1,2,3
        FAIL       | 1,2
        FAIL       | 1,2,3,4
        PASS       | 1,2,3 --until 09:44:08
        INCOMPLETE | 1,2,3 --until 09:44:12
        INCOMPLETE | 1,2,3 --since 09:44:12 --until 09:44:13
        PASS       | 1,2,3 --until 40
        INCOMPLETE | 1,2,4 --until 999
        INCOMPLETE | 1,2,4 --since 999
        INCOMPLETE | 1,2,4 --since 20 --until 2027-01-01
        PASS       | 1,2,3 --until 09:44:22
        INCOMPLETE | 1,2,3,4 --until 09:44:23
        INCOMPLETE | 1,2,4 --until 2027-01-01
        """)
    void aReconfigurationIsConfirmedOnlyOnceItIsCommitted(String result, String options) throws Exception {
        assertResult("expected-voters", result, RECONFIGURED, "--expect-voters " + options);
    }

    private Path healthy(String name) {
        WrittenLog log = WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 20");
        for (int id = 1; id <= 3; id++) {
            WrittenCapture.node(log, id, 1).write(folder.resolve(name + "/node" + id));
        }
        return folder.resolve(name);
    }

    @Test
    void aDamagedOrUnreadableCopyNeverPasses() throws Exception {
        assertEquals(0, check(healthy("whole"), "").code());
        Files.writeString(healthy("unreadable").resolve("node4.tar.gz"), "Permission denied\n");
        assertResult("files-intact", "INCOMPLETE", folder.resolve("unreadable"), "");
        Files.delete(healthy("no-id").resolve("node3/meta.properties"));
        assertResult("cluster-id-same", "INCOMPLETE", folder.resolve("no-id"), "");
        Path segment = healthy("damaged").resolve(SEGMENT);
        Files.write(segment, Damaging.flip(Files.readAllBytes(segment), 100, 1));
        assertResult("files-intact", "FAIL", folder.resolve("damaged"), "");
    }

    @Test
    void eachGivesOneTableWithARowForWhatCannotBeRead() throws Exception {
        healthy("=a");
        Files.writeString(folder.resolve("b.tar.gz"), "");
        Ran ran = check(folder, "--each --format csv");
        assertEquals(1, ran.code());
        assertEquals(List.of("'=a PASS", "b.tar.gz INCOMPLETE"),
            ran.csv().stream().map(row -> row.get("capture") + " " + row.get("verdict")).distinct().toList());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void eachDoesNotSkipALinkedCluster() throws Exception {
        healthy("a");
        Files.createSymbolicLink(folder.resolve("b"), Samples.folder("split-quorum").toAbsolutePath());
        assertEquals("FAIL", check(folder, "--each --format json").json().get("verdict").asString());
    }

    @Slow
    @Test
    void anUnfinishedChangeOfAStaticListIsInProgress() throws Exception {
        assertResult("expected-voters", "INCOMPLETE", "src/test/members/clone-of-a-lost-static-voter.tar.xz",
            "--expect-voters 1,2,3");
    }

    @Test
    void aDamagedTextLogCouldHideALostChange() throws Exception {
        Captures.unpack(Path.of(RECONFIGURED), folder);
        Path log = folder.resolve("voter-changes/node2/logs/server.log");
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            Files.copy(log, gzip);
        }
        Files.write(Files.move(log, log.resolveSibling("server.log.1.gz")),
            Arrays.copyOf(packed.toByteArray(), packed.size() / 2));
        assertResult("changes-completed", "INCOMPLETE", folder, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--expect-voters=", "--expect-voters 1,,2", "--expect-voters 1,1", "--expect-voters a", "--max-age x",
        "--since 2026-12-31 --until 2026-10-01", "--format sarif"})
    void aBadOptionGetsOneError(String options) {
        Ran ran = check(RECONFIGURED, options);
        assertEquals(List.of(2, "", 1L), List.of(ran.code(), ran.out(), ran.err().lines().count()), ran.err());
    }

    /** The log has 23 seconds of this period of 100. */
    @Test
    void theCaseFolderAndTheLibraryHaveTheSameAnswerForAPeriod() throws Exception {
        Path copies = healthy("copies");
        String until = Instant.ofEpochMilli(WrittenLog.START + 99_000).toString();
        Ran.run("audit", copies.toString(), "--until", until, "--output", folder.resolve("case").toString());
        assertEquals(check(copies, "--format csv --until " + until).out(), Files.readString(folder.resolve("case/controls.csv")));
        assertEquals(check(copies, "--history --format csv --until " + until).out(),
            Files.readString(folder.resolve("case/quorum-history.csv")));
        try (KraftAudit library = KraftAudit.read(copies)) {
            Compliance result = library.check(ComplianceRequest.DEFAULT.withUntil(Moment.parse(until))).get(0);
            assertEquals(Compliance.Result.INCOMPLETE, result.verdict());
            assertEquals(OptionalDouble.of(23), result.coveredPercent());
        }
    }

    @Test
    void theHistoryHasEveryAttemptInItsPlace() throws Exception {
        assertEquals(List.of("COMMITTED 1;2;3", "COMMITTED 1;2;3", "ABORTED ", "LOST ", "CHANGING ",
            "COMMITTED 1;2;3;4", "CHANGING ", "COMMITTED 1;2;4"),
            check(RECONFIGURED, "--history --format csv").csv().stream()
                .map(row -> row.get("outcome") + " " + row.get("committed_voters")).toList());
    }

    @Slow
    @Test
    void dailyArchivesGiveTheAnswerOfTheirFolders() throws Exception {
        Path days = folder.resolve("days");
        Quarter.write(days, Production.settings("small", "noOpMs=10000", "partitions=2000"), List.of(1, 2), IntStream.range(0, 2),
            day -> { });
        Ran unpacked = check(days, "--accept unwitnessed=generated --format json");
        Stream.of(days.toFile().listFiles()).forEach(day -> Quarter.pack(day.toPath()));
        assertEquals("PASS", unpacked.json().get("verdict").asString());
        assertEquals(unpacked.out(), check(days, "--accept unwitnessed=generated --format json").out()
            .replaceAll("[0-9-]+\\.tar\\.gz/", ""));
    }
}
