package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.proof.ProofKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What is proven on one of several branches, and which voters it has. The cases are {@link WrittenCopies}, and D is a dynamic
 * quorum with offsets 0 to 3.
 */
class BranchCasesTest {

    @TempDir
    Path folder;

    private CaptureHistory replay(String logs, String copies) {
        return Replayed.folder(ReplayOptions.NONE,
            WrittenCopies.write(folder, logs.replace("D", "lead 1 + kraft 1 + voters 1 2 3; mv 21"), copies));
    }

    private static Branch branchOfNode1(CaptureHistory history) {
        return history.branches().stream().filter(branch -> branch.copies().contains("node1")).findFirst().orElseThrow();
    }

    private static VoterSpan lastSpanOfNode1(CaptureHistory history) {
        List<VoterSpan> spans = history.spansOf(branchOfNode1(history));
        return spans.get(spans.size() - 1);
    }

    private static List<Long> endsOnAllBranches(CaptureHistory history, ProofKind kind) {
        return history.branches().stream().flatMap(branch -> Replayed.ends(branch, kind).stream()).toList();
    }

    /** The fork is at offset 6. An epoch that begins without an election was not written on top of the records below it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; epoch 2; noop 2 / noop / lead 3; noop 2      | 1 a; 2 b cp=9:3 | [6]
        D; noop 2 / noop / epoch 2; noop 3              | 1 a; 2 b cp=9:2 | []
        D; noop 2 / noop / lead 2; noop; epoch 3; noop  | 1 a; 2 b cp=8:2 | [6]
        D; noop 2 / noop / lead 2; noop; epoch 3; noop  | 1 a; 2 b cp=9:3 | []
        """)
    void aCheckpointProvesTheCommonPastUnlessAContradictionLiesBetween(String logs, String copies, String ends) {
        assertEquals(ends, Replayed.ends(branchOfNode1(replay(logs, copies)), ProofKind.CHECKPOINT).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 4 / noop / lead 2; noop                 | 1 a 7-9; 2 b cp=8:1      | [8]
        D; noop 2; lead 2; noop 3                       | 1 8-10; 2 0-6 cp=5:1     | []
        D; noop 2 / noop 3 / topic t; noop 2 / lead 2   | 1 a; 4 b 6-9 cp=9:1; 2 c | []
        """)
    void aCheckpointOfAnotherBranchNeedsARecordInCommon(String logs, String copies, String ends) {
        assertEquals(ends, Replayed.ends(branchOfNode1(replay(logs, copies)), ProofKind.CHECKPOINT).toString());
    }

    /** Both proofs have an assumption that Kafka can break, so together they do not show a split quorum. */
    @Test
    void aBrokerEventIsDroppedIfAVoterChangeContradictsIt() {
        CaptureHistory history = replay("D; lead 2 / noop 4; voters 1 2 3 4; voters 1 2 3 4 5"
            + " / lead 3; noop; broker 6 epoch 7; unfence 6 epoch 7", "1 a; 2 b 6-9");
        assertFalse(history.conflict());
        assertEquals(List.of(), endsOnAllBranches(history, ProofKind.BROKER_EVENT));
    }

    @Test
    void aBrokerEventIsDroppedIfALaterCaptureShowsThatAnotherLeaderAssignedTheSameBrokerEpoch() {
        CaptureHistory history = replay("D; lead 2; noop / noop 2; broker 5 epoch 8; unfence 5 epoch 8"
            + " / lead 3; noop; broker 5 epoch 8", "14 a in=2023-11-14; 14 b 7-9 in=2023-11-15");
        assertEquals(List.of(), endsOnAllBranches(history, ProofKind.BROKER_EVENT));
    }

    @ParameterizedTest
    @CsvSource({"kraft 2", "lead 2"})
    void aLostBranchWithoutAVoterChangeHasNoSpansOfItsOwn(String lost) {
        CaptureHistory history = replay("static 1 2 3; lead 1; mv 21; kraft 1 + voters 1 2 3; voters 1 2 / " + lost
            + " / lead 2 epoch 3; noop", "1 a; 2 b");
        assertEquals(List.of(), branchOfNode1(history).spans());
    }

    @Test
    void aChangeAtTheForkListsItsCopiesOnEveryBranch() {
        CaptureHistory history = replay("D / voters 1 2 3 4; noop / voters 1 2 3 4; lead 2 / lead 3 epoch 3; noop",
            "1 a; 2 b; 3 c");
        assertEquals(List.of("node1", "node2"), lastSpanOfNode1(history).copies());
    }

    /** The checkpoint of node 3 has a higher offset and a higher epoch than the change, so it could have followed it. */
    @Test
    void aLostChangeCitesOnlyTheBranchesThatExcludeIt() {
        VoterSpan span = lastSpanOfNode1(
            replay("D / voters 1 2 / lead 2; noop; lead 3; noop 4", "1 a; 2 b 0-6; 3 b 8-11 cp=8:3"));
        assertEquals(Optional.of(Status.LOST), span.status());
        assertEquals(List.of(ProofKind.EPOCH_DATA), span.proofs());
    }

    /** A gap hides the fork. The log start of node 2 proves only the records below the change at offset 4. */
    @Test
    void aChangeThatOnlyAnotherBranchProvesCitesTheProofsThatCoverIt() {
        VoterSpan span = lastSpanOfNode1(
            replay("D; voters 1 2; noop 2 / noop 3 / lead 2; noop 2", "1 a; 2 b 0-5 8-10 cp=10:2 epochs=1:4"));
        assertEquals(Optional.of(Status.PROVEN), span.status());
        assertEquals(List.of(ProofKind.CHECKPOINT), span.proofs());
    }
}
