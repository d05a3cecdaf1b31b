package kraftaudit.audit.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.incidents.Unrecorded;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.health.Episode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that fail shortly before they are copied, so that few records or none show it. */
class LastMomentsTest {
    @TempDir
    Path folder;

    /** Controllers 1 to 3, of which 2 leads, and brokers 4 and 5. None of its faults is played. */
    private final History history = new History(3);

    private Node node(int id) {
        return history.cluster.nodes.get(id - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aNodeThatCollectFoundStoppedIsNeverPartOfAnAllClear(int id) throws Exception {
        history.cluster.kill(node(id));

        List<Diagnosis> found = Heard.of(Sources.WITHOUT_TEXT_LOGS.write(history, folder)).diagnoses();

        assertEquals(List.of(Urgency.AT_RISK), found.stream().map(Diagnosis::urgency).toList());
        assertEquals(List.of(id), found.get(0).nodes());
        assertEquals(List.of(List.of(id)), Unrecorded.of(analysis()).stream().map(fault -> fault.blame().nodes()).toList());
    }

    @Test
    void aProcessThatHaltsAfterCollectHasSeenItIsDown() throws Exception {
        Sources.ALL.write(history, folder);
        history.runFor(3_000);
        history.cluster.fillDisk(node(4));
        Sources.TEXT_LOGS_ALONE.write(history, folder);

        assertEquals(List.of(4), ClusterEnd.of(analysis()).in(NodeEnd.State.HALTED));
    }

    @Test
    void aFrozenVoterIsNoSpareOne() throws Exception {
        node(1).frozen = true;
        history.runFor(23_000);
        Sources.WITHOUT_TEXT_LOGS.write(history, folder);

        ClusterEnd end = ClusterEnd.of(analysis());
        assertEquals(NodeEnd.Vote.STUCK, end.voters().get(0).vote());
        assertEquals(0, end.spareVoters());
    }

    @Test
    void theShutdownOfABrokerDoesNotMakeTheKillOfAControllerRoutine() throws Exception {
        history.cluster.kill(node(1));
        history.runFor(8_000);
        history.cluster.start(node(1));
        history.runFor(60_000);
        history.cluster.start(stopped(node(5)));
        history.runFor(20_000);
        Sources.WITHOUT_TEXT_LOGS.write(history, folder);

        assertEquals(List.of(List.of(1)), analysis().unplanned().stream()
            .map(incident -> incident.nodes(Episode.Type.CONTROLLER_RESTART)).toList());
    }

    private Node stopped(Node node) {
        history.cluster.stop(node);
        history.runFor(10_000);
        return node;
    }

    private Analysis analysis() throws Exception {
        return CaptureLoader.load(List.of(folder), Pipe.Settings.defaults()).analyses().get(0);
    }
}
