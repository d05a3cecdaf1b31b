package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Strain;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.written.Batches;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Captures of real and simulated clusters that once got a wrong answer. Each test has the right one. */
class FindsTest {
    @TempDir
    private Path folder;

    private static AuditReport audit(String capture) throws Exception {
        return Auditing.audit(Samples.folder(capture), Auditing.DEFAULT);
    }

    private static String run(int code, Object... args) {
        StringWriter out = new StringWriter();
        assertEquals(code, InProcess.run(Arrays.stream(args).map(Object::toString).toArray(String[]::new),
            new PrintWriter(out), new PrintWriter(out)), out::toString);
        return out.toString();
    }

    /** The controllers were copied twelve elections before the broker, and they have lost nothing. */
    @Test
    void controllersThatWereCopiedEarlier() throws Exception {
        Finding ahead = Auditing.finding(audit("finds/controllers-copied-earlier"), "R07");
        assertEquals(Severity.NOTE, ahead.severity());
        assertTrue(ahead.found().endsWith("they were copied long before it, or lost the rest"), ahead.found());
        assertTrue(run(1, "audit", Samples.folder("finds/controllers-copied-earlier")).replaceAll("\\s+", " ")
            .matches(".*UNCERTAIN The metadata log of \\w+ \\d+ goes much further than those of the controllers.*"));
    }

    /** Node 1 wrote on while the others elected node 2, which added a voter at one of these offsets. */
    @Test
    void theDangerOfASplitQuorumComesFirst(@TempDir Path capture) {
        WrittenLog shared = WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end");
        shared.then("noop 4").node("kRaftAuditSampleClust0", 1, 1).write(capture.resolve("node1"));
        shared.then("lead 2 by 2 3; voters 1 2 3 4; noop").node("kRaftAuditSampleClust0", 2, 2).write(capture.resolve("node2"));
        String report = run(1, "audit", capture);
        assertTrue(report.startsWith("ACT NOW  Restart node1 once it has caught up") && report.contains("Let it catch up"),
            report);
    }

    @Slow
    @Test
    void findingsThatAreNotKeptAreCounted(@TempDir Path capture) {
        int gaps = 1200;
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1; begin + mv 33 + end; noop " + 2 * gaps);
        byte[][] batches = new byte[gaps + 1][];
        Arrays.setAll(batches, i -> i == 0 ? log.bytes(0, 6) : log.bytes(5 + 2 * i, 6 + 2 * i));
        log.node("kRaftAuditSampleClust0", 1, 1).segment(0, Batches.join(batches)).write(capture.resolve("node1"));
        String report = run(1, "audit", "--details", capture).replaceAll("\\s+", " ");
        assertTrue(report.contains("problem occurs in " + Names.count(gaps - 1, "more place"))
            && report.contains("and " + (gaps - 3) + " more of this"), report);
    }

    /** The log begins at offset 167, long after the LeaderChange record of epoch 1. */
    @Test
    void aLeaderThatOnlyQuorumStateRemembers(@TempDir Path capture) throws Exception {
        Samples.copy(Samples.folder("snapshots").resolve("node2"), capture.resolve("node2"));
        Path log = capture.resolve("node2/__cluster_metadata-0");
        Files.delete(log.resolve("00000000000000000000.log"));
        Files.write(log.resolve("quorum-state"), NodeFiles.quorumStateV1(1, 1, -1, Optional.empty()));
        assertTrue(run(0, "timeline", capture).contains("Controller 1 leads epoch 1"));
        assertTrue(run(1, "audit", "--details", capture).contains("1 according to the quorum-state of node2 (epoch 1)"));
    }

    /** The first record of level 14 was aborted, so only the second one makes the registration illegal. */
    @Test
    void aRepeatedLevelCountsIfTheFirstWasAborted(@TempDir Path capture) {
        WrittenLog.of("static 1; lead 1; mv 15; begin + mv 14 + abort; controller 1; mv 14; controller 1")
            .node("kRaftAuditSampleClust0", 1, 1).write(capture.resolve("node1"));
        assertTrue(run(1, "audit", "--details", capture).contains("M04  RegisterControllerRecord"));
    }

    @Test
    void aCleanedLogOfAnotherClusterWithTheSameId() {
        String report = run(1, "audit", Samples.folder("reconfiguration").resolve("node1"),
            Samples.folder("finds/voters-after-cleaning"));
        assertTrue(report.contains("R03") && !report.contains("R01"), report);
    }

    /** The checkpoints of node 1 lack users that its log has. */
    @Test
    void everyCommandAvoidsAWrongCheckpoint() {
        Path one = Samples.folder("wrong-checkpoint");
        assertTrue(run(1, "audit", "--details", one).replaceAll(" +", " ").contains("Recover from node3"));
        assertTrue(run(0, "compare", one).contains("Recover from: node3"));
        assertTrue(run(0, "recover", one, "--voters", "1", "--plan").replaceAll("\\s+", " ").contains("from the log of node3"));
    }

    /** Neither node 3 nor node 5 is a voter, and node 5 has an earlier state of node 3's log. */
    @Test
    void theOnlyVotersDiskIsLost() throws Exception {
        CaptureInput input = CaptureLoader.load(List.of(Samples.folder("finds/only-voters-disk-lost")),
            new Pipe.Settings(Auditing.DEFAULT, Schemas.builtIn(), new ReplayOptions(true, Optional.empty(), List.of()), 1));
        assertEquals(Optional.of("node3"), Recovering.recovery(input.clusters().get(0)).recommended());
    }

    /** Node 2 ends at offset 52, before the fork, so only node 1 has what follows. */
    @Test
    void aCopyThatEndsAtTheFork() throws Exception {
        Finding parted = Auditing.finding(audit("finds/copy-that-ends-at-the-fork"), "R02");
        assertTrue(parted.subject().endsWith("node1"), parted.subject());
        assertFalse(parted.subject().contains("node2"), parted.subject());
    }

    @Test
    void filesThatWaitForDeletionAreOneNoteForEachCopy() throws Exception {
        List<Finding> left = Auditing.findings(audit("finds/voters-after-cleaning"), "F11");
        assertEquals(left.stream().map(f -> f.where().copy()).distinct().count(), left.size());
        assertTrue(left.get(0).found().contains("segment that Kafka was about to delete (2 files)"), left::toString);
    }

    /** What the running quorum listed at each of these high watermarks; Kafka had cleaned most of the log since. */
    @Test
    void votersFromSegmentsThatWaitForDeletion() throws Exception {
        Path capture = Samples.folder("finds/voters-after-cleaning");
        assertEquals(List.of("[1, 2, 3]", "[1, 2]", "[1, 2]", "[1, 2, 4]", "[1, 2, 4]"),
            votersAt(capture, 218, 375, 396, 440, 568));
    }

    /** A checkpoint of another epoch with the end of the deleted segments shows that their log was thrown away. */
    @Test
    void segmentsOfALogThatWasThrownAwayAreNoPartOfIt() throws Exception {
        try (Stream<Path> files = Files.walk(Samples.folder("finds/voters-after-cleaning/node1"))) {
            files.filter(Files::isRegularFile).forEach(file -> copy(file, folder));
        }
        assertEquals(List.of("[1, 2, 3]"), votersAt(folder, 340));
        Files.createFile(folder.resolve("00000000000000000440-0000000002.checkpoint.deleted"));
        assertEquals(List.of("unknown"), votersAt(folder, 340));
    }

    private static void copy(Path file, Path to) {
        try {
            Files.copy(file, to.resolve(file.getFileName()));
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }

    private static List<String> votersAt(Path capture, long... highWatermarks) throws Exception {
        CaptureInput input = CaptureLoader.load(List.of(capture), Pipe.Settings.defaults());
        List<VoterSpan> spans = input.clusters().get(0).main().orElseThrow().spans();
        return LongStream.of(highWatermarks).mapToObj(h -> spans.stream().filter(s -> s.from() <= h && h <= s.to()).findFirst()
            .flatMap(VoterSpan::voters).map(voters -> voters.ids().toString()).orElse("unknown")).toList();
    }

    /** A bug in Kafka 4.4.0: node 1 counted its votes with the voters before the last change. */
    @Test
    void aLeaderThatAMinorityElected() throws Exception {
        Finding minority = Auditing.finding(audit("finds/minority-leader"), "E12");
        assertEquals(Severity.VIOLATION, minority.severity());
        assertTrue(minority.found().startsWith("leader 1 of epoch 4 was elected by 2 of the 4 voters, because it used the "
            + "voters of offset "), minority.found());
    }

    /** The same bug, after which two quorums committed different records. The cause is named before the consequence. */
    @Test
    void aQuorumThatSplit() throws Exception {
        AuditReport report = audit("split-quorum");
        Finding split = Auditing.finding(report, "R01");
        assertTrue(split.found().contains("committed different records from offset 688 on"), split.found());
        assertTrue(split.found().contains("leader 1 of epoch 4 was elected by 2 of the 5 voters, because it used the voters "
            + "of offset 537"), split.found());
        List<String> rules = report.findings().stream().map(Finding::ruleId).toList();
        assertTrue(rules.indexOf("E12") < rules.indexOf("R01"), rules::toString);
    }

    /** A node that started from its log alone writes wrong checkpoints: its log says so, also without other copies. */
    @Test
    void checkpointsThatDiffer() throws Exception {
        AuditReport report = audit("wrong-checkpoint");
        List<Finding> differ = Auditing.findings(report, "C11");
        assertEquals(List.of("node1"), differ.stream().map(f -> f.where().copy()).toList());
        assertTrue(differ.get(0).found().startsWith("has lost users alice and bob, and has entries that the log does not have "
            + "(cleanup.policy and retention.ms of topic payments): stop it, move its checkpoints aside and copy in "
            + "00000000000000000139-0000000005.checkpoint of node2; the log is right"), differ::toString);
        assertEquals(List.of("C11"), audit("wrong-checkpoint/node1").findings().stream().map(Finding::ruleId).toList());
        assertEquals(List.of(), Auditing.findings(audit("wrong-checkpoint/node3"), "C11"));
        ClusterReport cluster = report.clusters().get(0);
        assertTrue(Strain.of(cluster.cluster(), differ).stream().noneMatch(s -> s.assumption() == Assumption.NOT_EDITED));
    }

    /** Examples share one cluster id, and so do the clusters that people make from them. */
    @Test
    void unrelatedClustersUnderOneId() throws Exception {
        WrittenLog one = WrittenLog.of("lead 1 + kraft 1 + voters 1; begin + mv 33 + end; noop 20");
        WrittenLog other = WrittenLog.of("lead 2 epoch 3 + kraft 1 + voters 2; begin + mv 33 + end; noop 20");
        AuditReport report = WrittenCapture.of(one.node(WrittenCapture.ID, 1, 1), other.node(WrittenCapture.ID, 2, 2))
            .audit(folder);
        assertEquals(2, report.clusters().size());
        assertEquals(1, Auditing.findings(report, "R03").size());
        assertEquals(List.of(), Auditing.findings(report, "R01"));
    }

    @Test
    void halfAZip() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("node1/meta.properties"));
            zip.write(new byte[5000]);
        }
        Path half = Files.write(folder.resolve("half.zip"), Arrays.copyOf(bytes.toByteArray(), bytes.size() / 2));
        assertTrue(run(3, "audit", half).contains("truncated"));
    }

    /** A terminal must not obey any name in a capture, in any format. */
    @Test
    void controlCharactersAreEscapedInEveryFormat() throws IOException {
        String name = "a\u001b[31m\u0007b\u009bc\u202e";
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1; begin + mv 33 + end; noop 3");
        log.node("id" + name, 1, 1).write(folder.resolve("node1"));
        for (String format : List.of("text", "csv", "json", "sarif")) {
            String out = run(1, "audit", "--fail-on", "note", "--format", format, folder);
            List<String> obeyed = out.chars().filter(c -> c < ' ' && c != '\n' && c != '\r' || c >= 0x7f && c < 0xa0
                || c == 0x202e)
                .mapToObj(Integer::toHexString).distinct().collect(Collectors.toList());
            assertEquals(List.of(), obeyed, format);
        }
    }
}
