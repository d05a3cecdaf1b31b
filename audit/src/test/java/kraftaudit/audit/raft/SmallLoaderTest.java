package kraftaudit.audit.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.voters.Reconfigurations;
import kraftaudit.audit.verdict.table.QuorumAnswers;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.Loaded;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.raft.Kind;
import kraftaudit.replay.raft.RaftHistory;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests of the core read their captures with {@link Loaded}. It must give them the evidence that the product has. */
class SmallLoaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"lost-voter-change", "reconfiguration", "static-resized", "night-of-trouble"})
    void onASample(String name) throws Exception {
        compare(Samples.folder(name));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"slow-follower", "stalls", "wrong-clock"})
    void onAPolledHistory(String name) throws Exception {
        compare(Captures.unpacked(Path.of("src/test/resources/polled-histories.tar.xz")).resolve(name));
    }

    @Slow
    @ParameterizedTest
    @EnumSource(Kind.class)
    void onAHistoryOfKafkasRaftClient(Kind kind, @TempDir Path folder) throws Exception {
        compare(RaftHistory.play(kind.ordinal(), kind, folder).copies());
    }

    private static void compare(Path capture) throws Exception {
        assertEquals(answers(new WholeProduct().load(capture, ReplayOptions.NONE)), answers(Loaded.from(capture)));
    }

    private static List<Object> answers(QuorumEvidence quorum) throws IOException {
        QuorumHistory history = QuorumHistory.of(quorum);
        List<Object> answers = new ArrayList<>(List.of(quorum.settings().keySet(), QuorumAnswers.at(history.present()),
            Reconfigurations.of(QuorumChanges.of(quorum).all())));
        long end = new LogClock(quorum.cluster(), quorum.cluster().main().orElseThrow()).end().orElseThrow();
        for (long time = end - 120_000; time <= end; time += 3000) {
            answers.add(history.atTime(time).stream().map(QuorumAnswers::at).toList());
        }
        return answers;
    }
}
