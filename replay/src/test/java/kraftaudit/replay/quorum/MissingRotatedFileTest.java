package kraftaudit.replay.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.SilentEnd;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test has the same lines in one file, or in two files with a missing one between them. */
class MissingRotatedFileTest {
    private static final long START = WrittenLog.START;
    private static final List<Integer> AFTER = List.of(1, 2);
    private static final long CHANGE = 4;
    /** Kafka 3.9 logs no waits. */
    private static final WrittenLog REMOVAL = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; mv 21; voters 1 2; noop 50");

    @TempDir
    Path folder;

    private QuorumEvidence read(Map<String, NodeDirectory> nodes) throws Exception {
        return Loaded.written(ReplayOptions.NONE, folder, nodes);
    }

    private static NodeDirectory rotatedIf(boolean lacksFile, ServerLog lines, NodeDirectory node) {
        return lacksFile ? lines.rotate(node, "server.log.3") : node;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderCanHaveBeenElectedMeanwhile(boolean lacksFile) throws Exception {
        ServerLog lines = new ServerLog(1);
        lines.leads(START, 1);
        lines.learnsHighWatermark(START + 100, 1, 1);
        lines.resigns(START + 10_000, 1, 4);
        NodeDirectory node = rotatedIf(lacksFile, lines,
            WrittenLog.of("static 1 2; lead 1; noop 3").node(Loaded.ID, 1, 1));
        lines.losesConnection(START + 60_000, 2);

        assertEquals(START + (lacksFile ? 10_000 : 60_000), SilentEnd.shownUntil(read(Map.of("node1", lines.addTo(node)))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerCanHaveHadTheChangeBefore(boolean lacksFile) throws Exception {
        ServerLog lines = new ServerLog(2);
        lines.follows(START + 10, 1);
        lines.learnsHighWatermark(START + 20, 1, 1);
        NodeDirectory node = rotatedIf(lacksFile, lines, REMOVAL.node(Loaded.ID, 2, 1));
        lines.follows(START + 19_000, 1);
        lines.readsVoters(START + 20_000, AFTER, CHANGE);

        assertEquals(!lacksFile, bounds(read(Map.of("node2", lines.addTo(node)))).lastBelow(CHANGE).isPresent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerCanHaveLostItsLeaderBeforeItsNextFetch(boolean lacksFile) throws Exception {
        long written = START + 1000 * CHANGE;
        ServerLog leader = new ServerLog(1);
        leader.leads(START, 1);
        leader.readsVoters(written + 10, AFTER, CHANGE);
        leader.resigns(START + 60_000, 1, 50);
        ServerLog lines = new ServerLog(2);
        lines.follows(START + 10, 1);
        lines.readsVoters(written + 20, AFTER, CHANGE);
        NodeDirectory node = rotatedIf(lacksFile, lines, REMOVAL.node(Loaded.ID, 2, 1));
        lines.losesConnection(START + 60_000, 1);

        Bounds bounds = bounds(read(Map.of("node1", leader.addTo(REMOVAL.node(Loaded.ID, 1, 1)),
            "node2", lines.addTo(node))));
        assertEquals(!lacksFile, bounds.firstAbove(CHANGE).orElseThrow().time() < written + 5000);
    }

    private static Bounds bounds(QuorumEvidence quorum) {
        return CommitTimes.of(quorum, quorum.cluster().main().orElseThrow()).bounds();
    }
}
