package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How text logs are joined with the generations of the copies. See {@link WrittenLineage} for the notation. */
class LineageBuilderTest {

    @TempDir
    Path folder;

    /** The copies show a break between seconds 20 and 112. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2: 5 commit 5 1, 13 start, 14 leads 1      | 20..112
        2: 5 commit 5 1, 13 start, 15 leads 1      | 15..15
        2: 113 commit 13 2, 116 start, 117 leads 1 | 112..112
        2: 113 commit 13 2, 116 start, 118 leads 1 | breaks=2 20..112 118..118
        """)
    void aLoggedBreakWithinFiveSecondsOfACopiedOneIsTheSame(String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected,
            WrittenLineage.of(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS + " 12-16 cp=12:2", lines));
    }

    @Test
    void theElectionAfterALoggedRestoreIsEnoughToShowThePresent() throws Exception {
        WrittenLineage.assertFacts("RESTORE TEXT_LOG settled",
            WrittenLineage.of(folder, "D; wait 99; lead 2", "123", "1: 20 commit 15 1"));
    }

    @Test
    void theOtherSideOfASplitDoesNotReportItAgain() throws Exception {
        WrittenLineage.write(folder, "/ D / wait 99; lead 1 + kraft 1 + voters 1; noop", "23 a; 1 b");
        assertEquals(List.of(Break.Basis.CURRENT_COPIES), breaksOfAllClusters("1: 5 commit 5 1, 98 start, 99 leads 1"));
    }

    @Test
    void twoClustersThatWereRestoredTogetherHaveABreakEach() throws Exception {
        WrittenLineage.write(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS);
        WrittenLog.of("lead 7 + kraft 1 + voters 7; noop 7; wait 100; lead 7; noop").node("kRaftAuditOtherCluster", 7, 7)
            .write(folder.resolve("other"));
        assertEquals(List.of(Break.Basis.EARLIER_COPIES, Break.Basis.TEXT_LOG), breaksOfAllClusters("7: 20 commit 15 1"));
    }

    @Test
    void aLeadersTextLogGivesTheStaticVotersOfADeletedElection() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "S; static 1 2; lead 2; noop", "12 5-12 cp=5:1", "1: 0 list 1 123");
        assertEquals(List.of(Set.of(1, 2, 3), Set.of(1, 2)), lineage.present().history().main().orElseThrow().spans().stream()
            .flatMap(span -> span.voters().stream()).map(VoterSet::ids).distinct().toList());
    }

    /** The restored log begins at second 110. Node 4 was not copied. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1: 15 start, 15 commit 15 1, 111 follows 2  | 111
        1: 100 start, 104 commit 9 1, 111 follows 2 | 111
        1: 100 start, 105 commit 9 1, 111 follows 2 | 100 105 111
        4: 9 commit 9 1, 110 follows 1              | ''
        4: 9 commit 9 1, 111 follows 2              | 9 111
        """)
    void thePresentHasNoLinesAboutTheUndoneLog(String lines, String expected) throws Exception {
        Lineage lineage = WrittenLineage.of(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS, lines);
        assertEquals(expected, lineage.present().logs().nodes().stream().flatMap(node -> node.raftLines().stream())
            .map(line -> WrittenLineage.second(line.time().millis())).collect(Collectors.joining(" ")));
    }

    @Test
    void anEarlierGenerationHasOnlyTheErrorsFromBeforeTheRestart() throws Exception {
        NodeLog node = WrittenLineage.textLogs("1: 15 commit 15 1, 100 start, 111 follows 2").nodes().get(0);
        List<LogEvent> errors = node.raftLines().stream().map(line -> new LogEvent(line.time(), line.time(), 1, LogLevel.ERROR,
            "kafka", Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), line.line(), false)).toList();
        List<FailedCalls> calls = node.raftLines().stream()
            .map(line -> new FailedCalls(2, FailedCalls.Purpose.QUORUM, true, line.time(), line.time(), line.line(), 0, 0))
                    .toList();
        TextLogs logs = new TextLogs(List.of(new NodeLog(node.nodeId(), node.clusterId(), node.files(), node.zoneSource(),
                node.offsets(), node.processes(), errors, calls, List.of(), node.raftLines(), List.of(), node.coverage(),
                Optional.empty())),
            List.of());
        SortedCopies sorted = WrittenLineage.sort(
            WrittenLineage.write(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS));

        NodeLog earlier = sorted.lineageOf(sorted.present().get(0), logs).earlier().get(0).logs().nodes().get(0);
        assertEquals(errors.subList(0, 1), earlier.events());
        assertEquals(calls.subList(0, 1), earlier.failedCalls());
    }

    private List<Break.Basis> breaksOfAllClusters(String lines) throws Exception {
        SortedCopies sorted = WrittenLineage.sort(folder);
        TextLogs logs = WrittenLineage.textLogs(lines);
        return sorted.present().stream().flatMap(cluster -> sorted.lineageOf(cluster, logs).breaks().stream()).map(Break::basis)
            .toList();
    }
}
