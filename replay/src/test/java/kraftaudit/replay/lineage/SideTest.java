package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kraftaudit.replay.copy.order.CopyOrder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which copies are taken for one log. See {@link WrittenLineage} for the notation. */
class SideTest {

    @TempDir
    Path folder;

    @Test
    void theSideThatWroteLastComesLast() throws Exception {
        assertEquals(List.of("2", "13"), nodes(sort("D / noop 20 / lead 2; noop 5", "1 a 0-12; 2 b; 3 a cp=30:1")));
    }

    /** Node 3 contradicts neither node 1 nor node 2, which has a log of its own and wrote after node 1. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 2 3    | 15-30 cp=15:2 | 13
        1' 2' 3' | 25-30 cp=25:2 | 13
        1 2 3    | 25-30 cp=25:2 | 23
        """)
    void aCopyThatFitsTwoSidesGoesByRecordsThenDisksThenTime(String voters, String held, String expected) throws Exception {
        String logs = "/ D; wait 50; lead 2; noop 19 / wait 20; lead 1 + kraft 1 + voters " + voters + "; wait 50; noop";
        assertEquals(expected, nodes(sort(logs, "1 a 0-20 cp=20:2; 2 b; 3 a " + held)).get(1));
    }

    @Test
    void aDiskThatIsNotYetACommittedVoterLinksNoSides() throws Exception {
        String logs = "/ D; wait 50; lead 2; noop 14; voters 1 2 3 4; noop 4"
            + " / wait 20; lead 4 + kraft 1 + voters 4; wait 50; noop";
        assertEquals(List.of("4", "13"), nodes(sort(logs, "1 a 0-20 cp=20:2; 4 b; 3 a 25-30 cp=25:2")));
    }

    /** Node 1 has the common past, nodes 2 and 3 have the tails that two restores undid, and node 4 has the present. */
    @Test
    void tailsWithDifferentForksAreTwoSidesThatDoNotContradictEachOther() throws Exception {
        String kept = "wait 99; lead 2; noop 19";
        List<Side> sides = sort("D / noop 5 / " + kept + "; noop 5 / " + kept + "; wait 99; lead 3; noop",
            "1; 2 a cp=15:1; 3 b 29-35 cp=29:2 cp=35:2; 4 c");
        assertEquals(List.of("12", "3", "4"), nodes(sides));
        CopyOrder order = new CopyOrder(sides.get(0).furthest().history().copies(), copy -> 0, Set.of());
        assertFalse(new TwoSides(sides.get(0), sides.get(1), order, false).contradict());
        assertTrue(new TwoSides(sides.get(0), sides.get(2), order, false).contradict());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 5 | 14
        D; lead 2 | 9
        """)
    void aSideEndsWithTheLastRecordOfALeaderThatCommitted(String log, long second) throws Exception {
        assertEquals(WrittenLineage.time(second), sort(log, "1 0-10 cp=10:1; 2").get(0).lastTime());
    }

    @Test
    void aCopyWithoutCommittedRecordsDoesNotProlongASide() throws Exception {
        assertEquals(WrittenLineage.time(9), sort("D; lead 2", "1 0-10 cp=10:1; 2 10-11 cp=10:1").get(0).lastTime());
    }

    private List<Side> sort(String logs, String copies) throws Exception {
        return Side.sort(WrittenLineage.committed(folder, logs, copies));
    }

    private static List<String> nodes(List<Side> sides) {
        return sides.stream().map(side -> side.logs().stream().map(log -> log.copy().id().nodeId().orElseThrow()).toList())
            .map(WrittenLineage::digits).toList();
    }
}
