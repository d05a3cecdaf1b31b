package kraftaudit.audit.moment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.PartitionLeaders;
import kraftaudit.audit.quorum.QuorumAnswers;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the answers for a time with simulated histories: with all text logs, with some, and with none.
 * {@code -Dhistories=N -Dseed=FIRST} turns it into a campaign, which prints its counts.
 */
class TimeSimulationTest {
    private static final int HISTORIES = Integer.getInteger("histories", Sweep.of(20));
    private static final long FIRST_SEED = Long.getLong("seed", Sweep.seed(1));
    private static final int STEP_MS = 260;
    private static final String EXCUSED = "histories with a wrong answer under a limit that the manual names";

    private final Map<String, Long> counts = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();

    @TempDir
    Path folder;

    @Sampled
    @Test
    void noAnswerForATimeIsFalse() throws Exception {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
            check(seed, 0);
        }
        if (System.getProperty("histories") != null) {
            counts.forEach((what, count) -> System.out.println(count + " " + what));
        }
        assertEquals(List.of(), faults.stream().limit(20).toList(), () -> faults.size() + " faults");
        assertTrue(counts.getOrDefault(EXCUSED, 0L) <= 1 + HISTORIES / 20, counts::toString);
        for (String tried : List.of("PROVEN by LATER_RECORD", "PROVEN by TEXT_LOGS", "PROVEN by FETCH_TIMEOUT", "CHANGING")) {
            assertTrue(counts.containsKey(tried), () -> tried + " was not tried: " + counts);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-600, 600})
    void answersThatAreOffByAFractionOfASecondAreCaught(int shiftMs) throws Exception {
        check(1, shiftMs);
        assertFalse(faults.isEmpty());
    }

    private void check(long seed, int shiftMs) throws Exception {
        TimedHistory history = new TimedHistory(seed);
        Random random = new Random(seed);
        Set<Integer> some = Set.copyOf(List.of(1 + random.nextInt(5), 1 + random.nextInt(5), 1 + random.nextInt(5)));
        boolean isExcused = false;
        for (Set<Integer> textLogs : List.of(Set.of(1, 2, 3, 4, 5), some, Set.<Integer>of())) {
            QuorumHistory answers = QuorumAnswers.of(load(history.capture(textLogs::contains)));
            for (long time = WrittenLog.START; time < history.quorum.now; time += STEP_MS) {
                QuorumAnswer answer = answers.atTime(time + shiftMs).get(0);
                if (isRight(answer, history.quorum, time)) {
                    continue;
                }
                if (isKnownLimit(answer, history, time)) {
                    isExcused = true;
                } else {
                    faults.add("seed " + seed + " with the text logs " + textLogs + " at " + (time - WrittenLog.START) + " ms: "
                        + AnswerWords.withReason(answer) + ", not " + history.quorum.highWatermarks.floorEntry(time) + "\n");
                }
                break;
            }
        }
        counts.merge(EXCUSED, isExcused ? 1L : 0L, Long::sum);
    }

    /** A voter can fail between its line and its next fetch, and one that is far behind keeps its leader in office too. */
    private static boolean isKnownLimit(QuorumAnswer answer, TimedHistory history, long time) {
        return answer.committed().timeBasis().filter(basis -> switch (basis) {
            case LATER_RECORD -> false;
            case TEXT_LOGS -> hasRecent(history.interruptedReports, time, 2500);
            case FETCH_TIMEOUT -> hasRecent(history.quorum.lateFetches, time, history.quorum.fetchTimeout * 3L / 2);
        }).isPresent();
    }

    private static boolean hasRecent(List<Long> events, long time, long withinMs) {
        return events.stream().anyMatch(event -> event <= time && time - event <= withinMs);
    }

    /** The answers by time need no rule. */
    private ClusterReport load(WrittenCapture capture) throws Exception {
        Path files = Files.createTempDirectory(folder, "capture");
        capture.nodes().forEach((name, directory) -> directory.write(files.resolve(name)));
        Analysis analysis = Pipe.load(List.of(files), Pipe.Settings.defaults()).analyses().get(0);
        return new ClusterReport(analysis.cluster(), List.of(), List.of(), PartitionLeaders.UNKNOWN, analysis);
    }

    private boolean isRight(QuorumAnswer answer, TimedQuorum quorum, long time) {
        Map.Entry<Long, Integer> live = quorum.highWatermarks.floorEntry(time);
        if (live == null || answer.outside().isPresent()) {
            return true;
        }
        counts.merge(answer.certainty() + answer.committed().timeBasis().map(basis -> " by " + basis).orElse(""), 1L, Long::sum);
        return answer.highWatermark().atLeast() <= live.getValue() && live.getValue() <= answer.highWatermark().atMost()
            && answer.committed().candidates().contains(quorum.votersBelow(live.getValue()));
    }
}
