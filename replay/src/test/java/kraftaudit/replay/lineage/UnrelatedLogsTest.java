package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.CaptureHistory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two logs that began separately with one cluster id. Node 5 is an observer. */
class UnrelatedLogsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        / D; wait 100; lead 2; noop 5 / wait 100; D; lead 2; noop 5 | 5 a; 123 b            | node5 10 9
        / D; wait 100; noop 9 / wait 100; D; noop 9                 | 5 a; 123 b            | node5 10 9
        / D; noop 3; wait 100; noop 6 / wait 100; D; noop 9         | 5 a 0-6 6-13 13-19; 123 b | node5 13 12
        / D; noop 3; wait 100; noop 6 / wait 100; D; noop 9         | 5 a 0-12 12-19; 123 b | node5 13 12
        / D; wait 100; noop 9 / wait 100; D; noop 9                 | 5 a 0-8 11-19; 123 b  | node5 11 7
        / D; wait 100; noop 9 / wait 100; D; noop 9                 | 5 a 0-5 7-19; 123 b   | node5 10 9
        / D; wait 100; noop 9 / wait 100; D; noop 9                 | 5 a 0-5 14-19; 123 b 0-5 14-19 | node5 14 4
        / D; noop 9 / wait 100; D; wait -100; noop 9                | 23 a; 1 b             | node1 10 109
        / D; wait 90; lead 2 / wait 100; D; wait -10; lead 2        | 5 a; 123 b            | node5 10 9
        / D / lead 2 + kraft 1 + voters 2; mv 21; noop 6            | 5 a; 2 b              | ''
        / D; noop 9 / wait 100; D; noop 9                           | 5 a; 123 b            | ''
        """)
    void aCopyGoesOnWithTheOtherLog(String logs, String copies, String expected) throws Exception {
        assertEquals(expected, pairs(logs, copies).flatMap(two -> two.splices().stream())
            .map(one -> one.copy().id().name() + " " + one.offset() + " " + WrittenLineage.second(one.ownUntil()))
            .collect(Collectors.joining(", ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        / D / wait 100; D | 5 a; 123 b  | 123
        / D; voters 1 2 3 4; noop 5 / wait 100; D | 5 a 0-12 14-16; 1234 b | 1234
        / D / wait 100; D | 5 a; 126 b  | 12
        / D / wait 100; D | 5 a; 16 b   | ''
        / D / wait 100; D | 35 a; 12 b  | ''
        / wait 9; D / D   | 5 a; 123 b  | 123
        / wait 10; D / D  | 5 a; 123 b  | ''
        """)
    void aMajorityOfTheVotersWasFormattedAgain(String logs, String copies, String expected) throws Exception {
        assertEquals(expected, pairs(logs, copies).flatMap(two -> two.reformattedVoters().stream())
            .map(copy -> Integer.toString(copy.id().nodeId().orElseThrow())).collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        noop 3; lead 2; noop | 0-10 until 9
        lead 2; noop         | 0-10 until 9
        """)
    void theEpochsOfTheOtherLogAreLeftOut(String shared, String expected) throws Exception {
        Splice splice = pairs("/ D; wait 100; " + shared + " / wait 100; D; " + shared, "5 a; 123 b")
            .flatMap(two -> two.splices().stream()).findFirst().orElseThrow();
        assertEquals(List.of(expected), splice.ownPartOf(splice.copy().epochs()).stream()
            .map(span -> span.startOffset() + "-" + span.endOffset() + " until " + WrittenLineage.second(span.lastTimestamp()))
            .toList());
    }

    @Test
    void aSegmentThatIsGoneLeavesTheTimeOfTheSpliceUnknown() throws Exception {
        List<UnrelatedLogs> both = pairs("/ D; wait 100; lead 2 / wait 100; D; lead 2", "5 a; 123 b").toList();
        Files.delete(folder.resolve("node5/__cluster_metadata-0/00000000000000000000.log"));
        assertEquals(List.of(-1L), both.stream().flatMap(two -> two.splices().stream()).map(Splice::ownUntil).toList());
    }

    @Test
    void neitherLogIsNewerIfTheyBeganAtOnceOrOneHasOnlyACheckpoint() throws Exception {
        assertTrue(pairs("/ D / lead 2 + kraft 1 + voters 2; noop", "5 a; 2 b").noneMatch(UnrelatedLogs::isOtherNewer));
        CaptureHistory bare = WrittenLineage.histories(folder.resolve("bare"), "D", "1 10-10 cp=10:1").get(0);
        CaptureHistory whole = WrittenLineage.histories(folder.resolve("whole"), "D", "2").get(0);
        assertFalse(new UnrelatedLogs(bare, whole).isOtherNewer());
    }

    @Test
    void theLogThatBeganLaterIsTheNewerOne() throws Exception {
        assertEquals(List.of("node1"), pairs("/ D; noop 200 / wait 100; D", "5 a; 1 b").filter(UnrelatedLogs::isOtherNewer)
            .map(two -> two.other().copies().get(0).id().name()).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        / D; wait 100; lead 2; noop 5 / wait 100; D; lead 2; noop 5 | 3 a cp=14:2; 12 b | WIPE 100..100 reached=10 holders=3
        / D; wait 100; noop 9 / wait 100; D; noop 9                 | 3 a; 12 b  | WIPE 100..100 nodes=12 holders=3
        / D; noop 95 / wait 100; D                                  | 5 a; 123 b | WIPE 100..100 holders=5 settled
        / D / wait 100; D                                           | 5678 a; 123 b | WIPE holders=5678 settled copies=3
        / D; noop 200 / wait 100; D; noop 200                       | 5 a cp=200:1; 123 b 3-210 cp=3:1 | SPLIT
        / D / lead 1 + kraft 1 + voters 1 2; mv 21; noop 20         | 5 a; 12 b  | SPLIT
        / D; wait 200; epoch 9; noop; lead 1; noop / wait 100; D | 123 b in=day1; 123 a in=day2 | INTERLUDE cause=WIPE settled
        / D; wait 200; epoch 9; noop; lead 1; noop / wait 9; D   | 123 b in=day1; 123 a in=day2 | CLONE open
        / D; wait 200; lead 1; noop / wait 100; D                | 123 b in=day1; 123 a in=day2 | INTERLUDE settled
        / D; noop 95 / wait 100; D                                  | 3 a; 12 b  | SPLIT
        / D; controller 1 / wait 100; D; controller 1 port 9        | 5 a; 123 b | WIPE holders=5
        / D; noop 95 / wait 100; lead 1 + kraft 1 + voters 1; noop 9 | 23 a; 1 b | SPLIT nodes=1 copies=2
        / D; noop 95 / wait 50; lead 1 + kraft 1 + voters 1; noop 9  | 23 a; 1 b | SPLIT nodes=1
        / static 1; lead 1; noop / wait 99; static 1 2 3; lead 2 epoch 1 by 2 3; noop | 1 a; 23 b | SPLIT nodes=23
        """)
    void theBreakBetweenThem(String logs, String copies, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, logs, copies, ""));
    }

    /** Controller 3 begins a log of its own at second 50. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        123 a 0-20 in=day1; 12 a in=day2; 3 b in=day2              | 3
        123 a 0-50 in=day1; 12 a 0-51 in=day2; 3 b in=day2         | 3
        123 a 0-51 in=day1; 12 a in=day2; 3 b in=day2              | ''
        123 a 0-20 in=day1; 12 a 0-50 in=day2; 3 b in=day2         | ''
        123 a 0-20 in=day1; 12 a in=day2; 3 b 3-12 in=day2         | ''
        12 a; 3 b                                                  | ''
        12 a; 3 a 0-20; 4 b disk=3:2                               | ''
        """)
    void aNodeHasLeftTheLogThatItsEarlierCopyHas(String copies, String expected) throws Exception {
        List<CaptureHistory> all = WrittenLineage.histories(folder,
            "/ D; noop 90 / wait 50; lead 3 + kraft 1 + voters 3; mv 21; noop 8", copies);
        assertEquals(expected, all.stream().flatMap(history -> UnrelatedLogs.departedFrom(history, all).stream())
            .map(String::valueOf).collect(Collectors.joining()));
    }

    private Stream<UnrelatedLogs> pairs(String logs, String copies) throws Exception {
        List<CaptureHistory> all = WrittenLineage.histories(folder, logs, copies);
        assertEquals(2, all.size());
        return all.stream().flatMap(one -> all.stream().flatMap(other -> UnrelatedLogs.of(one, other).stream()));
    }
}
