package kraftaudit.audit.views.voters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.output.casefile.Terms;
import kraftaudit.replay.Status;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What became of each voter change, and the claims that are withheld. Each archive has its truth in truth.md or seen.txt. */
class VoterChangesTest {
    private static final String SAMPLE = "../samples/voter-changes.tar.xz";

    @TempDir
    private Path folder;

    private Path unpacked(String name) throws IOException {
        Captures.unpack(Path.of(name.equals("voter-changes") ? SAMPLE : "src/test/voters/" + name + ".tar.xz"), folder);
        return folder.resolve(name);
    }

    private static List<String> cells(Ran ran, String... columns) throws Exception {
        return ran.csv().stream().map(row -> Stream.of(columns).map(row::get).collect(Collectors.joining(" "))).toList();
    }

    private static List<String> changes(Path capture) throws Exception {
        return cells(Ran.run("voters", "--changes", "--format", "csv", capture.toString()), "change", "voters_after", "outcome");
    }

    private static void editLogs(Path capture, UnaryOperator<String> edit) throws IOException {
        try (Stream<Path> files = Files.walk(capture)) {
            for (Path log : files.filter(file -> file.endsWith("server.log")).toList()) {
                Files.writeString(log, edit.apply(Files.readString(log)));
            }
        }
    }

    @Slow
    @Test
    void aLostChangeStaysLostAfterItWasTruncated() throws Exception {
        Path capture = unpacked("lost-addition-healed");
        assertEquals(List.of("ADD 1;2;3;4 LOST"), changes(capture.resolve("during")));
        assertEquals(List.of("ADD 1;2;3;4 LOST"), changes(capture.resolve("after")));
        String after = capture.resolve("after").toString();
        String text = Ran.run("voters", "--changes", after).flat();
        assertTrue(text.matches(".*node2/logs/server.log:\\d+.*node4/logs/server.log:\\d+.*assumes .*empty disk.*"), text);
        assertTrue(Ran.run("audit", after).flat().contains("If you still want that voter change"));
        assertTrue(Ran.run("voters", after + "/node2/data").flat().contains("truncated or aborted would not show"));
    }

    @Test
    void theListSaysWhyAChangeWasLost() {
        assertTrue(Ran.run("voters", "--changes", SAMPLE).flat().contains("why it needed 3 of the 4 new voters, but only "
            + "controllers 2 and 4 had it; it never reached controllers 1 and 3"));
    }

    @Test
    void aLostChangeThatWasRepeatedNeedsNoAction() {
        String text = Ran.run("audit", SAMPLE).flat();
        assertTrue(text.contains("never reached controllers 1 and 3. It was later repeated with success"), text);
        assertFalse(text.contains("If you still want"), text);
    }

    @Slow
    @Test
    void theCaseFolderHasTheSameList() throws Exception {
        Ran.run("audit", SAMPLE, "--output", folder.resolve("case").toString());
        assertEquals(Ran.run("voters", "--changes", "--format", "csv", SAMPLE).out(),
            Files.readString(folder.resolve("case/voter-changes.csv")));
        String pageOne = Files.readString(folder.resolve("case/report.html")).split("</header>")[0];
        assertTrue(pageOne.matches("(?s).*aborted: .*LOST: .*added controller 4.*removed controller 3.*"), pageOne);
    }

    @Slow
    @Test
    void rotatedFilesAndTheConsoleOutputGiveTheSameList() throws Exception {
        Path capture = unpacked("changes-after-retention");
        List<String> plain = changes(capture);
        for (int node = 1; node <= 5; node++) {
            Path log = capture.resolve("node" + node + "/logs/server.log");
            String[] parts = Files.readString(log).split("(?m)^(?=.*Latest set of voters)");
            if (node % 2 == 0) {
                Files.copy(log, log.resolveSibling("kafkaServer.out"));
            }
            Files.delete(log);
            for (int i = 0; i < parts.length; i++) {
                Files.writeString(log.resolveSibling("server.log." + (10 + i)), parts[i]);
            }
        }
        assertEquals(plain, changes(capture));
    }

    @Test
    void theTriesOfOneRequestAreOneRow() throws Exception {
        Path capture = unpacked("voter-changes");
        List<String> plain = changes(capture);
        editLogs(capture, text -> text.replaceAll("(?m)^.*Aborting add voter.*\n", "$0$0$0"));
        assertEquals(plain, changes(capture));
    }

    @Test
    void linesThatWereCutShortInventNoChange() throws Exception {
        Path capture = unpacked("lost-addition-healed").resolve("after");
        editLogs(capture, text -> text.replaceAll("(?m)^(.{600}).*$", "$1"));
        assertEquals(List.of(), changes(capture));
    }

    /** In the first case a client's group id can hold the line, and in the second a voter has come back with a shorter log. */
    @ParameterizedTest
    @ValueSource(strings = {
        "$1 INFO [GroupCoordinator $2]: Stabilized group g (kafka.Kafka)\n$0\n$1 INFO x (kafka.coordinator.group.Group)",
        "$0\n$1 WARN [RaftManager id=$2] Detected non-monotonic update of fetch offset from nodeId ReplicaKey(id=3, x): 27 -> 0"})
    void aDoubtInTheTextLogsLeavesTheChangeUndecided(String lines) throws Exception {
        Path capture = unpacked("lost-addition-healed").resolve("after");
        editLogs(capture, text -> text.replaceAll("(?m)^(\\S+ \\S+) INFO .RaftManager id=(.). Latest set.* offset 26 .*", lines));
        assertEquals(List.of("ADD 1;2;3;4 UNDECIDED"), changes(capture));
    }

    @Test
    void theSameSetWrittenAgainIsNoChange() throws Exception {
        Path node = WrittenLog.of("lead 1 + kraft 1 + voters 1; noop 3; voters 1; noop 3").node("an-id", 1, 1).write(folder);
        assertEquals(List.of(), changes(node));
        String text = Ran.run("voters", "--high-watermark=10", node.toString()).flat();
        String details = Ran.run("audit", "--details", "--high-watermark=10", node.toString()).flat();
        assertTrue(details.contains("since high watermark 3,"), details);
        assertTrue(text.contains("3 to 10 1 first voter committed"), text);
    }

    @Test
    void staticQuorumsChangeToo() throws Exception {
        assertEquals(List.of("STATIC_LIST 1;2;3 COMMITTED", "STATIC_LIST 1;2 COMMITTED"),
            changes(Samples.folder("static-resized")));
        assertTrue(changes(Samples.folder("static-to-dynamic")).get(0).startsWith("TO_DYNAMIC 1;2;3 "));
    }

    @Test
    void theTraceOfAQueuedChangeTakesItsProofAway() throws Exception {
        Path capture = unpacked("queued-change-real").resolve("input");
        assertEquals(List.of("ADD 1;2 COMMITTED", "ADD 1;2;3 COMMITTED", "REMOVE 1;2 UNDECIDED", "ADD 1;2;4 UNDECIDED"),
            changes(capture.resolve("node1")));
        assertEquals(List.of("REMOVE 1;2 LOST", "ADD 1;2;4 LOST"), changes(capture).subList(2, 4));
    }

    @Test
    void theTableSkipsNoHighWatermarkBeforeAnUndecidedChange() throws Exception {
        String text = Ran.run("voters", unpacked("queued-change-real").resolve("input/node1").toString()).flat();
        assertTrue(text.matches(".* 39 1, 2, 3 .* 40 to 47 1, 2, 3 no change same voters, .* 48 to 50 .*"), text);
    }

    /** Controller 1 was removed at offset 152, and then came back with a new disk. Controller 4 observed all the time. */
    @ParameterizedTest
    @CsvSource({"100, [4]", "154, [1]"})
    void aDiskDoesNotObserveBeforeItExists(String highWatermark, String observers) throws Exception {
        String text = Ran.run("describe", "--at", highWatermark, unpacked("two-lost-changes").toString()).flat();
        assertTrue(text.contains("CurrentObservers: " + observers), text);
    }

    /** Five committed changes follow the two that were lost. */
    @Slow
    @Test
    void pageOneKeepsTheLostChangesAndCountsWhatItLeavesOut() throws Exception {
        Ran.run("audit", unpacked("two-lost-changes").toString(), "--output", folder.resolve("case").toString());
        String report = Files.readString(folder.resolve("case/report.html"));
        String table = report.substring(report.indexOf("class=\"spare\""), report.indexOf("</header>"));
        assertTrue(table.matches("(?s).*6 of 11 rows. None of the others.*removing controller 3.*LOST.*adding controller 4.*LOST"
            + ".*new address for controller 2.*"), table);
    }

    /** The ACL at offset 17 was acknowledged. */
    @Test
    void aRecordIsNotLostIfAVoterCameBackEmpty() throws Exception {
        try (KraftAudit capture = KraftAudit.read(unpacked("same-directory-id-loses-write"))) {
            assertEquals(Status.UNPROVEN, capture.clusters().get(0).status(17, 1));
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"voters", "voters --format csv", "voters --format json", "voters --table --format csv",
        "voters --table --format json", "voters --details", "describe", "describe --format csv", "describe --format json"})
    void aTimeOutsideTheCopiesIsNotExamined(String command) {
        for (String time : List.of("2026-11-29T20:05:00Z", "2026-11-29T21:00:00Z")) {
            String out = Ran.run((command + " -q --at " + time + " ../samples/reconfiguration").split(" ")).flat();
            assertTrue(out.toLowerCase(Locale.ROOT).contains("not examined"), out);
            assertFalse(out.matches(".*(\\(proven|PROVEN|PASS).*"), out);
        }
    }

    @Test
    void aChangeInProgressShowsAtItsTime() throws Exception {
        String at = "--at=20:07:00";
        String sample = Samples.folder("lost-voter-change").toString();
        assertTrue(Ran.run("voters", at, sample).flat().contains("A change to 1, 2, 3, 4 was in progress, and was lost later."));
        assertEquals(List.of("1;2;3 1;2;3;4 committed"),
            cells(Ran.run("voters", at, "--table", "--format=csv", sample), "committed_voters", "appended_voters", "outcome"));
        assertTrue(cells(Ran.run("voters", at, "--format=csv", sample), "voter_id", "outcome").contains("4 LOST"));
    }

    @Test
    void anElectionSpeaksOnlyForWhatItsLeaderWrote() throws Exception {
        Captures.unpack(Path.of("src/test/repairs/only-first-record-differs.tar.xz"), folder);
        assertEquals(List.of("1;2;3"),
            cells(Ran.run("voters", "--at=20", "--table", "--format=csv", folder.toString()), "committed_voters"));
        assertEquals(List.of(), changes(folder));
        try (Stream<Path> files = Files.walk(folder)) {
            String alone = files.filter(file -> file.endsWith("node1")).findFirst().orElseThrow().toString();
            assertEquals(List.of(""), cells(Ran.run("voters", "--at=20", "--table", "--format=csv", alone), "committed_voters"));
        }
    }

    @Test
    void aRewrittenListIsOnlyTheLastSetting() throws Exception {
        String text = Ran.run("voters", unpacked("static-list-rewritten").toString()).flat();
        assertTrue(text.startsWith("Committed voters: unknown") && text.contains("is now 2, 4, 5"), text);
    }

    @Test
    void staticVotersAreCommittedInEveryView() throws Exception {
        String sample = Samples.folder("static-resized").toString();
        assertEquals(List.of("1 true", "2 true", "3 true"),
            cells(Ran.run("describe", "--at=20", "--format=csv", sample), "node_id", "committed_voter"));
        assertEquals(List.of("1;2;3 PROVEN committed"),
            cells(Ran.run("voters", "--at=20", "--table", "--format=csv", sample), "committed_voters", "status", "outcome"));
    }

    @Test
    void aRowListsOnlyTheProofsThatCoverIt() throws Exception {
        assertEquals(List.of("MAJORITY"),
            cells(Ran.run("voters", "--at=90", "--table", "--format=csv", "../samples/reconfiguration"), "proof"));
    }

    @Test
    void aWrongIdFailsBeforeTheFirstStart() throws Exception {
        Path input = unpacked("formatted-id-differs").resolve("input");
        assertEquals(List.of("FAIL M14 as formatted"),
            cells(Ran.run("voters", "--table", "--format=csv", input.toString()), "result", "broken_rules", "outcome"));
        String text = Ran.run("voters", "--at=0", input.toString()).flat();
        assertTrue(text.contains("0: 1 (as formatted)") && text.contains("1 no node has run yet as formatted FAILS"), text);
        try (KraftAudit capture = KraftAudit.read(input)) {
            assertEquals(ClusterIdSpan.Result.FAIL, capture.clusterIdCheck(capture.clusters().get(0)).get(0).result());
        }
    }

    @Test
    void theReleaseOfConfluentServerNeedsNoRecord() throws Exception {
        assertEquals("NOT_NEEDED", Ran.run("audit", "--format=json", "src/test/packed/confluent-feature-name.tar.xz").json()
            .at("/answers/clusters/0/kip1262/state").asString());
    }

    @Slow
    @Test
    void theClusterIdLineSaysWhetherTheNodesAgree() {
        assertTrue(Ran.run("voters", SAMPLE).flat().contains("all 4 nodes have the same id"));
        assertTrue(Ran.run("voters", "src/test/packed/new-broker-other-id.tar.xz").flat().contains("node 2 has another id"));
    }

    @Test
    void aCheckpointWithoutSegmentsHasOneRow() throws Exception {
        try (Stream<Path> files = Files.list(Samples.folder("short-retention").resolve("node1/__cluster_metadata-0"))) {
            Ran ran = Ran.run("voters", files.filter(file -> file.toString().endsWith(".checkpoint")).max(Path::compareTo)
                .orElseThrow().toString());
            assertEquals(1, ran.out().split("\n\n")[1].lines().skip(1).count(), ran.out());
        }
    }

    @ParameterizedTest
    @EnumSource(Standing.class)
    void everyWordIsExplained(Standing standing) {
        assertEquals(0, Ran.run("explain", standing.word()).code());
        assertTrue(Terms.usedIn(standing.word()).stream().anyMatch(term -> term.get(0).equalsIgnoreCase(standing.word())));
    }

    @Slow
    @Test
    void oneNodeSaysWhatItCannotShow() throws Exception {
        String node = unpacked("two-lost-changes").resolve("node4").toString();
        assertTrue(Ran.run("voters", node).flat().contains("Without the server.log of controllers 1, 2 and 3"));
        String withoutLeader = Ran.run("describe", node, "--at", "12:57:30").flat();
        assertTrue(withoutLeader.startsWith("At that time, the last known committed voters were changing from 1, 2 to 1, 2, 3 ("),
            withoutLeader);
        Ran.run("audit", node, "--since", "12:57:50", "--until", "12:58:10", "--output", folder.resolve("case").toString());
        assertTrue(Files.readString(folder.resolve("case/voter-changes.csv")).contains("\"1;2;3;4\",LOST"));
    }
}
