package kraftaudit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.production.Production;
import kraftaudit.replay.Branch;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.state.StateFold;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A quick slice of {@link HistoryCampaign}. */
class HistorySliceTest {
    private static final int HISTORIES = 150;

    @TempDir
    private Path folder;

    private Map<String, Long> histories(Canary canary, int first, int count) throws Exception {
        Map<String, Long> figures = new TreeMap<>();
        for (int seed = first; seed < first + count; seed++) {
            HistoryCampaign.history(seed, canary, folder.resolve("seed-" + seed), figures);
        }
        return figures;
    }

    @Sampled
    @Test
    void everyAnswerIsEqualOrUnknownAndMostAreKnown() throws Exception {
        Map<String, Long> figures = histories(Canary.NONE, (int) Sweep.seed(1), Sweep.of(HISTORIES));
        assertTrue(figures.get("values equal") > 5 * figures.get("values unknown"), figures::toString);
        assertTrue(figures.get("troubles equal") > 3 * figures.get("troubles unknown"), figures::toString);
        assertTrue(figures.get("unclean elections equal") > Sweep.of(100) && figures.get("checkpoints compared") > Sweep.of(200),
            figures::toString);
    }

    @Slow
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedFaultIsCaught(Canary canary) {
        assertThrows(AssertionError.class, () -> histories(canary, 1, HISTORIES));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"10, true", "11, true", "13, true", "16, true", "36, true",  "1, false", "2, false"})
    void plantedIncidentsComeWorstFirstAndRoutineIsNone(int seed, boolean planted) throws Exception {
        PlantedWeek.judge(seed, planted, folder);
    }

    /**
     * The leader before the first record had its own min ISR; the min ISR of a nameless topic changed; elections that mislead.
     */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {443, 511, 1224, 1986, 206, 216, 23_977})
    void rareHistoriesAreRight(long seed) throws Exception {
        Map<String, Long> figures = new TreeMap<>();
        HistoryCampaign.history(seed, Canary.NONE, folder, figures);
        assertTrue(figures.get("troubles equal") > 0);
    }

    @Slow
    @Test
    void aWeekAgreesWithItsTruth() throws Exception {
        Production.main(folder.resolve("week").toString(), "small");
        WeekJudge.judge(folder.resolve("week"));
    }

    /** The records before the oldest checkpoint are read twice, and both passes count. */
    @Slow
    @Test
    void progressMovesThroughBothPasses() throws Exception {
        Production.main(folder.resolve("week").toString(), "small");
        CaptureInput capture = CaptureLoader.load(List.of(folder.resolve("week")), Pipe.Settings.defaults());
        List<Integer> told = new ArrayList<>();
        Analysis analysis = Analysis.ofEach(capture.clusters(), List.of(), capture.schemas(), cluster -> capture.profile(),
                cluster -> Map.of(), cluster -> TextLogs.NONE, told::add).get(0);
        analysis.coverage();
        assertMoves(told, 5);
        told.clear();
        Branch main = analysis.cluster().main().orElseThrow();
        try (StateFold replay = analysis.replay(main, true)) {
            analysis.skip(replay, main.held().startOffset());
        }
        assertMoves(told, 2);
    }

    private static void assertMoves(List<Integer> told, int steps) {
        assertEquals(List.of(0, 100), List.of(told.get(0), told.get(told.size() - 1)));
        assertEquals(told.stream().sorted().toList(), told);
        assertTrue(told.stream().filter(percent -> percent > 0 && percent < 100).count() >= steps, told::toString);
    }
}
