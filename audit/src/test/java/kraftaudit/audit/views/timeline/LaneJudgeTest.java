package kraftaudit.audit.views.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.views.timeline.LaneJudge.Bar;
import kraftaudit.audit.views.timeline.LaneJudge.Life;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Five controllers of Kafka 4.4.0, which the driver killed and restarted eleven times. */
class LaneJudgeTest {
    private static List<Life> lives;
    private static List<Bar> bars;

    @BeforeAll
    static void read() throws Exception {
        lives = LaneJudge.lives(Path.of("src/test/resources/timeline/killed-controllers.txt"));
        bars = LaneJudge.bars(Stream.of("src/test/resources/timeline/killed-controllers.tar.xz"));
    }

    @Test
    void theLanesAgreeWithTheDriver() {
        LaneJudge.Score score = LaneJudge.judge(lives, bars);
        assertTrue(score.passes(), score.toString());
        assertEquals(11, score.shown());
    }

    @Test
    void theJudgeNoticesWrongLanes() {
        assertFalse(passesWith("went down", "down"), "down from the last line of an idle node");
        assertFalse(passesWith("down", "leader"), "leading while it was down");
        assertFalse(passesWith("down", "voter"), "no outage at all");
    }

    /** The truth.md of each archive says what was done to the node. */
    @Slow
    @ParameterizedTest
    @CsvSource({"members/three-of-five-killed, 4, unreachable (voter)", "members/three-of-five-killed, 1, voter",
        "causes/candidate-cut-off, 1, unreachable (voter)", "causes/killed-and-frozen, 1, frozen (voter)",
        "causes/killed-and-frozen, 3, down (voter)"})
    void onlyAnEndedProcessIsCalledDown(String capture, int node, String state) throws Exception {
        assertEquals(state, LaneJudge.bars(Stream.of("src/test/" + capture + ".tar.xz")).stream()
            .filter(bar -> bar.node() == node).max(Comparator.comparingLong(Bar::from)).orElseThrow().state());
    }

    @Slow
    @Test
    void theVotersThatMissedAChangeAreNamed(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/resources/timeline/frozen-voters.tar.xz"), folder);
        FollowerJudge.Score score = FollowerJudge.judge(folder);
        assertTrue(score.passes() && score.marks() > 0 && score.lost() == 3, score.toString());
    }

    private static boolean passesWith(String state, String instead) {
        return LaneJudge.judge(lives, bars.stream()
            .map(bar -> bar.state().startsWith(state) ? new Bar(bar.node(), instead, bar.from(), bar.until()) : bar).toList())
            .passes();
    }
}
