package kraftaudit.replay.plan.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.replay.plan.crash.ClusterAtEnd.MetadataLog;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Node;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Process;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Trace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Controller 1 is down with what an earlier repair has left, and the other two run. */
class TracesGateTest {
    @ParameterizedTest
    @CsvSource({"BLOCKED,STAYS_BLOCKED", "OVERTAKEN,SPLITS_QUORUM"})
    void theNodeMayOnlyStartOnceThatIsCleared(Trace trace, Gate.Flaw flaw) {
        SortedMap<Integer, Node> nodes = new TreeMap<>(Map.of(1, new Node(1, Process.CRASHED, false, MetadataLog.SOUND, trace)));
        List.of(2, 3).forEach(id -> nodes.put(id, new Node(id, Process.RUNNING, false, MetadataLog.SOUND,
                ClusterAtEnd.Trace.NONE)));
        ClusterAtEnd cluster = new ClusterAtEnd(nodes, List.of(1, 2, 3), List.of(), List.of(), Set.of());
        List<Step> start = List.of(new Step.Start(1));
        assertEquals(Optional.of(flaw), Gate.check(cluster, List.of(start)).map(Gate.Objection::flaw));
        List<List<Step>> stages = new ArrayList<>(RepairPlanner.plan(cluster, List.of(), Set.of()).stages());
        stages.add(start);
        assertEquals(Optional.empty(), Gate.check(cluster, stages));
    }
}
