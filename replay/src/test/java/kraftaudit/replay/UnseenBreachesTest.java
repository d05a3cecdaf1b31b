package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;

/** Proofs name the assumptions that Kafka can break without a trace, unless the log shows that they hold. */
class UnseenBreachesTest {
    private static final WrittenLog BORN = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 2");

    private static NodeDirectory node(WrittenLog log, int id) {
        return log.node("id", id, 1);
    }

    private static List<Assumption> assumed(CaptureHistory history, ProofKind kind, long endOffset) {
        return history.main().orElseThrow().proofs().stream().filter(p -> p.kind() == kind && p.endOffset() == endOffset)
            .findFirst()
            .orElseThrow(() -> new AssertionError(kind + " at " + endOffset + " among " + history.main().get().proofs()))
            .assumptions();
    }

    private static List<Assumption> assumed(WrittenLog log, ProofKind kind, long endOffset) {
        return assumed(Replayed.nodes(ReplayOptions.NONE, node(log, 2)), kind, endOffset);
    }

    // ---- two leaders, one broker epoch ----

    /**
     * Node 1 leads epoch 2 and is cut off, but still takes the registration of broker 5 and its request for producer ids.
     * Node 2 leads epoch 3 from the same log end, assigns the same number 10 to broker 5, and commits. Then the broker sends
     * node 1 a request with that number.
     */
    @Test
    void aReplacedLeadersCopyAloneProvesItsRegistrationOnACondition() {
        WrittenLog shared = BORN.then("lead 1; noop");
        assertEquals(10, shared.endOffset());
        WrittenLog stale = shared.then("noop; broker 5 epoch 11; ids 5 epoch 11");
        assertTrue(assumed(stale, ProofKind.BROKER_EVENT, 12).contains(Assumption.ONE_BROKER_EPOCH));
        WrittenLog successor = shared.then("lead 2; broker 5 epoch 11; noop");
        CaptureHistory both = Replayed.nodes(ReplayOptions.NONE, node(stale, 1), node(successor, 2));
        assertFalse(both.conflict());
        assertEquals(Status.LOST, both.status(11, 2), "the successor's proofs exclude it");
        assertEquals(Status.UNPROVEN, both.status(11, 3), "nobody asked the successor under the number");
    }

    /** Both leaders got a request under the number. Their copies show that they gave it twice, so it proves neither. */
    @Test
    void aNumberThatTwoCopiesShowGivenTwiceProvesNothing() {
        WrittenLog shared = BORN.then("lead 1; noop");
        CaptureHistory both = Replayed.nodes(ReplayOptions.NONE,
            node(shared.then("noop 4; broker 5 epoch 14; ids 5 epoch 14"), 1),
            node(shared.then("lead 2; noop 3; broker 5 epoch 14; ids 5 epoch 14"), 2));
        assertFalse(both.conflict());
        assertEquals(Status.LOST, both.status(14, 2), "the successor's first record is proven");
        assertEquals(Status.UNPROVEN, both.status(14, 3));
    }

    /**
     * A successor that has everything below the number begins its own epoch at the number, and assigns the next one at the
     * earliest.
     */
    @Test
    void aNumberThatFollowsWhatIsProvenIsNobodyElses() {
        WrittenLog log = BORN.then("lead 2");
        long number = log.endOffset();
        assertEquals(List.of(Assumption.NOT_EDITED),
            assumed(log.then("broker 5 epoch " + number + "; ids 5 epoch " + number), ProofKind.BROKER_EVENT, number + 1));
        // One number after the other: each proven registration settles the next one.
        WrittenLog chain = log.then("broker 5 epoch " + number + "; ids 5 epoch " + number + "; broker 6 epoch " + (number + 1));
        assertFalse(Replayed.ends(Replayed.nodes(ReplayOptions.NONE, node(chain, 2)).main().orElseThrow(), ProofKind.BROKER_EVENT)
            .contains(number + 3));
        WrittenLog known = log.then("broker 5 epoch " + number + " + broker 6 epoch " + (number + 1) + "; ids 5 epoch " + number
            + "; ids 6 epoch " + (number + 1));
        assertEquals(List.of(Assumption.NOT_EDITED), assumed(known, ProofKind.BROKER_EVENT, number + 2));
    }

    /** Before 3.6 a leader counts from the last committed offset, so the number can be that of its own LeaderChange. */
    @Test
    void beforeKafka36TheRecordAtTheNumberItselfHasToBeProven() {
        WrittenLog log = WrittenLog.of("static 1 2 3; lead 1; mv 11; noop; lead 2; broker 5 epoch 3; ids 5 epoch 3");
        NodeDirectory node = log.node("id", 2, 2).staticQuorumState(2, 2, List.of(1, 2, 3));
        assertTrue(assumed(Replayed.nodes(ReplayOptions.NONE, node), ProofKind.BROKER_EVENT, 5)
            .contains(Assumption.ONE_BROKER_EPOCH));
        WrittenLog newer = WrittenLog.of("static 1 2 3; lead 1; mv 12; noop; lead 2; broker 5 epoch 3; ids 5 epoch 3");
        assertFalse(assumed(Replayed.nodes(ReplayOptions.NONE, newer.node("id", 2, 2).staticQuorumState(2, 2, List.of(1, 2, 3))),
            ProofKind.BROKER_EVENT, 5).contains(Assumption.ONE_BROKER_EPOCH));
    }

    /**
     * A heartbeat takes the same way as the response to the registration. A broker that received the number from a later
     * leader does not contact this one again.
     */
    @Test
    void aHeartbeatWhileOneNodeHasLedEveryEpochNeedsNoCondition() {
        WrittenLog log = BORN.then("broker 5 epoch 8; unfence 5 epoch 8");
        assertEquals(List.of(Assumption.NOT_EDITED), assumed(log, ProofKind.BROKER_EVENT, 9));
        assertTrue(assumed(BORN.then("broker 5 epoch 8; ids 5 epoch 8"), ProofKind.BROKER_EVENT, 9)
            .contains(Assumption.ONE_BROKER_EPOCH), "another channel");
        WrittenLog later = BORN.then("lead 2; noop; broker 5 epoch 10; unfence 5 epoch 10");
        assertTrue(assumed(later, ProofKind.BROKER_EVENT, 11).contains(Assumption.ONE_BROKER_EPOCH),
            "node 1 led before and could lead again");
    }

    @Test
    void aControllersRegistrationTakesForGrantedThatNoOtherLeaderRaisedTheLevel() {
        assertTrue(assumed(BORN.then("controller 1"), ProofKind.BROKER_EVENT, 6).contains(Assumption.ONE_LEVEL_RECORD));
    }

    // ---- a voter change that is queued behind another ----

    @Test
    void anAddedVoterCanHaveBeenPutToASetThatIsNotCommitted() {
        WrittenLog log = BORN.then("voters 1 2 3 4; noop; voters 1 2 3 4 5");
        assertEquals(List.of(Assumption.NOT_EDITED, Assumption.NO_QUEUED_CHANGE), assumed(log, ProofKind.LATER_CHANGE, 9));
    }

    @Test
    void aRemovalFromTheSetBeforeItShowsThatSetCommitted() {
        WrittenLog log = BORN.then("voters 1 2 3 4; noop; voters 1 2 4");
        assertEquals(List.of(Assumption.NOT_EDITED), assumed(log, ProofKind.LATER_CHANGE, 9));
        // Made from {1, 2, 3}: besides removing 3, it would otherwise undo an update of node 3's endpoint.
        WrittenLog either = BORN.then("voters 1 2 3@new.example:9099; noop; voters 1 2");
        assertEquals(List.of(Assumption.NOT_EDITED, Assumption.NO_QUEUED_CHANGE), assumed(either, ProofKind.LATER_CHANGE, 9));
    }

    @Test
    void asOldAsItsEpochASetWasInTheLogWhenTheChangeWasAskedFor() {
        WrittenLog log = BORN.then("voters 1 2 3 4; lead 1; noop; voters 1 2 3 4 5");
        assertEquals(List.of(Assumption.NOT_EDITED), assumed(log, ProofKind.LATER_CHANGE, 10),
            "the start of epoch 2, above the earlier set");
        WrittenLog first = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; voters 1 2 3 4");
        assertEquals(List.of(Assumption.NOT_EDITED), assumed(first, ProofKind.LATER_CHANGE, 3));
    }

    /**
     * {1, 2, 3} becomes {1, 2} and then {1, 2, 4}, both uncommitted. {2, 4} and {1, 3} are majorities of the last and the
     * first set, and have nobody in common.
     */
    @Test
    void aMajorityOfADynamicQuorumTakesForGrantedThatNoChangeWasQueued() {
        WrittenLog log = BORN.then("voters 1 2; voters 1 2 4; noop");
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE, node(log, 2), node(log, 4));
        assertTrue(assumed(history, ProofKind.MAJORITY, log.endOffset()).contains(Assumption.NO_QUEUED_CHANGE));
        WrittenLog fixed = WrittenLog.of("static 1 2 3; lead 1; mv 21; noop 4");
        CaptureHistory two = Replayed.nodes(ReplayOptions.NONE, fixed.node("id", 1, 1).staticQuorumState(1, 1, List.of(1, 2, 3)),
            fixed.node("id", 2, 1).staticQuorumState(1, 1, List.of(1, 2, 3)));
        assertFalse(assumed(two, ProofKind.MAJORITY, fixed.endOffset()).contains(Assumption.NO_QUEUED_CHANGE),
            "a static set does not change");
    }

    // ---- a node that has missed a voters record in its own log ----

    @Test
    void aMajorityTakesForGrantedThatNobodyMissedAVotersRecordYoungerThanTheFirstEpoch() {
        WrittenLog first = BORN.then("voters 1 2 3 4; noop");
        assertFalse(assumed(threeOf(first), ProofKind.MAJORITY, first.endOffset()).contains(Assumption.LATEST_VOTERS),
            "nobody led before");
        WrittenLog later = BORN.then("lead 2; noop; voters 1 2 3 4; noop");
        assertTrue(assumed(threeOf(later), ProofKind.MAJORITY, later.endOffset()).contains(Assumption.LATEST_VOTERS));
    }

    private static CaptureHistory threeOf(WrittenLog log) {
        return Replayed.nodes(ReplayOptions.NONE, node(log, 1), node(log, 2), node(log, 3));
    }

    /**
     * The last two updates are one step apart, and more than one step from the set at the start of their epoch. But each is
     * also one step from the set of epoch 1. A leader that had missed the set at the start of its own epoch would have made
     * both from that one.
     */
    @Test
    void aChangeCanHaveBeenMadeFromASetOfAnOlderEpoch() {
        WrittenLog log = BORN.then("lead 2 + kraft 1 + voters 1 2@b.example:9093 3; noop; voters 1@c.example:9093 2 3; voters "
            + "1@d.example:9093 2 3");
        assertEquals(List.of(Assumption.NOT_EDITED, Assumption.NO_QUEUED_CHANGE, Assumption.LATEST_VOTERS),
            assumed(log, ProofKind.LATER_CHANGE, log.endOffset() - 1));
    }
}
