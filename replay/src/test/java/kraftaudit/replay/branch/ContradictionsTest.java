package kraftaudit.replay.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.Status;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.Control;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;

/** Logs that contradict their own later records. In each of these, a record was once called proven although it was lost. */
class ContradictionsTest {
    private static final String ID = "a-cluster";

    private static NodeDirectory fixed(WrittenLog log, int id, int epoch, long... rolls) {
        return log.directory(rolls).identity(ID, id, WrittenVoter.directory(id, 1)).staticQuorumState(2, epoch, List.of(1, 2, 3));
    }

    private static NodeDirectory cleaned(NodeDirectory node, long endOffset, int epoch) {
        return node.checkpoint(endOffset, epoch,
            Checkpoints.of(epoch, WrittenLog.START, List.of(Control.header(WrittenLog.START)),
            List.of(new byte[][] {DataValues.metadataVersion(11)})));
    }

    /**
     * Node 1 led epoch 5 alone. The logs of the others begin at offset 1, so no two copies hold offset 0. That the logs diverge
     * at offset 1 does not show that they are equal below it.
     */
    @Test
    void logsThatPartWhereTheOtherBeginsShareNothingForSure() {
        WrittenLog dead = WrittenLog.of("static 1 2 3; lead 1 epoch 5; mv 11; noop 3");
        WrittenLog kept = WrittenLog.of("static 1 2 3; at 1 epoch 7; lead 2; mv 11; noop 8");
        CaptureHistory history = Replayed.nodes(Replayed.STOPPED, fixed(dead, 1, 14), cleaned(fixed(kept, 2, 14), 2, 8),
            cleaned(fixed(kept, 3, 14), 2, 8));
        assertFalse(history.conflict());
        assertTrue(Replayed.ends(history.main().orElseThrow(), ProofKind.WHOLE_QUORUM).contains(kept.endOffset()),
            "what 2 and 3 hold stays");
        assertEquals(Status.UNPROVEN, history.status(0, 5));
        assertEquals(Status.LOST, history.status(1, 5));
    }

    /**
     * While node 2 was being copied, between its first and second segment, it truncated the record of epoch 2 and fetched
     * those of epochs 3 and 4.
     */
    private static NodeDirectory ofTwoTimes(boolean withEpochs) {
        WrittenLog before = WrittenLog.of("static 1 2 3; lead 1; mv 12; noop; lead 1");
        WrittenLog after = before.upTo(3).then("lead 3 epoch 3; lead 3; noop 4");
        NodeDirectory node = fixed(after, 2, 4, 4).segment(0, before.bytes());
        return withEpochs ? node : node.leaderEpochs(List.of(new long[] {4, 4}));
    }

    @Test
    void segmentsOfTwoTimesAreNotOneLog() {
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE, ofTwoTimes(true));
        assertEquals(List.of(4L), history.main().orElseThrow().contradictions(),
            "epoch 3 stood below, by leader-epoch-checkpoint");
        assertEquals(List.of(Status.PROVEN, Status.UNPROVEN, Status.UNPROVEN, Status.PROVEN, Status.UNPROVEN),
            List.of(history.status(0, 1), history.status(2, 1), history.status(3, 2), history.status(4, 4), history.status(5, 4)),
            "the start of epochs 1 and 4 by their data");
    }

    @Test
    void aCheckpointsNameOrAnotherCopyTellsItToo() {
        assertEquals(Status.PROVEN, Replayed.nodes(ReplayOptions.NONE, ofTwoTimes(false)).status(3, 2),
            "no file here tells otherwise");
        assertEquals(Status.UNPROVEN, Replayed.nodes(ReplayOptions.NONE, cleaned(ofTwoTimes(false), 4, 3)).status(3, 2));
        WrittenLog other = WrittenLog.of("static 1 2 3; lead 1; mv 12; noop; lead 3 epoch 3; lead 3; noop 4");
        assertEquals(Status.UNPROVEN, Replayed.nodes(ReplayOptions.NONE, ofTwoTimes(false), fixed(other, 3, 4)).status(3, 2));
    }

    /** No epoch begins with data, so the new segment was written above other records. */
    @Test
    void anEpochThatBeginsWithDataProvesNothingBelow() {
        WrittenLog before = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; mv 12; noop 4; voters 1 2 3@new.example:9099");
        WrittenLog after = before.upTo(4).then("lead 3 epoch 3; voters 1 2 3@new.example:9099; noop 5; "
            + "voters 1 2@new.example:9099 3@new.example:9099; noop");
        long roll = before.endOffset();
        NodeDirectory node = after.directory(roll).identity(ID, 2, WrittenVoter.directory(2, 1)).segment(0, before.bytes())
            .leaderEpochs(List.of(new long[] {1, 0}));
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE, node);
        assertEquals(List.of(roll), history.main().orElseThrow().contradictions());
        assertEquals(Status.UNPROVEN, history.status(roll - 1, 1), "the change of the old segment");
    }
}
