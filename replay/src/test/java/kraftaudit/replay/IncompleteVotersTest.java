package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.Control;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Dynamic quorums whose files do not fully identify the voters. */
class IncompleteVotersTest {

    @Test
    void aMajorityAssumesThatAVoterWithoutADirectoryIdIsTheNodeWithItsId() {
        byte[] election = Batches.control(0, 1, WrittenLog.START, Control.leaderChange(1, List.of(1), List.of(1)),
            Control.kraftVersion(1), Control.voters(List.of(WrittenVoter.of(1).in(Uuid.ZERO_UUID))));
        Branch main = Replayed.nodes(ReplayOptions.NONE, new NodeDirectory().segment(0, election).quorumState(1, 1)
            .identity(WrittenCopies.CLUSTER, 1, WrittenVoter.directory(1, 1))).main().orElseThrow();
        assertEquals(List.of(ProofKind.MAJORITY), main.proofs().stream().map(Proof::kind).toList());
        assertTrue(main.proofs().get(0).assumptions().contains(Assumption.MATCHED_BY_ID));
    }

    @Test
    void aDynamicCheckpointWithoutVotersDoesNotMakeTheQuorumStatic() {
        byte[] checkpoint = Checkpoints.of(1, WrittenLog.START,
            List.of(Control.header(WrittenLog.START), Control.kraftVersion(1)), List.of(DataValues.metadataVersion(21)));
        Branch main = Replayed.nodes(ReplayOptions.NONE, WrittenLog.of("at 9 epoch 1; noop; kraft 2; noop")
            .node(WrittenCopies.CLUSTER, 1, 1).checkpoint(9, 1, checkpoint).staticQuorumState(1, 1, List.of(1)))
            .main().orElseThrow();
        assertEquals(List.of("0-8 UNKNOWN", "9-10 UNKNOWN", "11-12 UNKNOWN"), Replayed.spans(main));
        assertEquals(List.of(-1, 1, 2), main.spans().stream().map(span -> span.kraftVersion().orElse(-1)).toList());
        assertEquals(List.of(), Replayed.ends(main, ProofKind.MAJORITY));
    }
}
