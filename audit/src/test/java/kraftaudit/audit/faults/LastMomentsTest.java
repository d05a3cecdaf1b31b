package kraftaudit.audit.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.Diagnosis;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.nodes.ClusterEnd;
import kraftaudit.replay.nodes.NodeEnd;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that fail just before they are copied, so that no record shows it yet. */
class LastMomentsTest {
    @TempDir
    Path folder;

    /** Controllers 1 to 3, and broker 4. None of its faults is played. */
    private final History history = new History(2);

    private Node node(int id) {
        return history.cluster.nodes.get(id - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void aNodeThatCollectFoundStoppedIsNeverPartOfAnAllClear(int id) throws Exception {
        history.cluster.kill(node(id));

        List<Diagnosis> found = Heard.of(Sources.WITHOUT_TEXT_LOGS.write(history, folder)).diagnoses();

        assertEquals(List.of(Urgency.AT_RISK), found.stream().map(Diagnosis::urgency).toList());
        assertEquals(List.of(id), found.get(0).nodes());
    }

    @Test
    void aProcessThatHaltsAfterCollectHasSeenItIsDown() throws Exception {
        Sources.ALL.write(history, folder);
        long seen = history.now();
        while (history.now() < seen + 3_000) {
            history.cluster.agenda.step();
        }
        history.cluster.fillDisk(node(4));
        Sources.TEXT_LOGS_ALONE.write(history, folder);

        assertEquals(List.of(4), halted());
    }

    private List<Integer> halted() throws Exception {
        return ClusterEnd.of(Pipe.load(List.of(folder), Pipe.Settings.defaults()).analyses().get(0)).in(NodeEnd.State.HALTED);
    }
}
