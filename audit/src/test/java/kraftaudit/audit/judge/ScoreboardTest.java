package kraftaudit.audit.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.judge.Account.Cause;
import kraftaudit.audit.judge.Account.Incident;
import kraftaudit.audit.judge.Account.LinkFact;
import kraftaudit.audit.judge.Account.LossFact;
import kraftaudit.audit.judge.Account.NodeFact;
import kraftaudit.audit.judge.Account.NodeState;
import kraftaudit.audit.judge.Account.PartitionFact;
import kraftaudit.audit.judge.Account.PartitionState;
import kraftaudit.audit.judge.Account.QuorumFact;
import kraftaudit.audit.judge.Account.QuorumState;
import kraftaudit.audit.judge.Ruling.Outcome;
import kraftaudit.audit.judge.Scoreboard.Claim;
import kraftaudit.audit.judge.Truth.Answer;
import kraftaudit.audit.judge.Truth.Fault;
import kraftaudit.audit.judge.Truth.Kind;
import kraftaudit.audit.judge.Truth.Life;
import kraftaudit.audit.judge.Truth.Logs;
import kraftaudit.audit.judge.Truth.Loss;
import kraftaudit.audit.judge.Truth.Partition;
import kraftaudit.audit.judge.Truth.Stretch;
import kraftaudit.audit.judge.Truth.Writes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;

/**
 * Spoils a right account in one way at a time. In its history, broker 11 is cut off from the other brokers from second 20 to 80,
 * and controller 3 is dead from second 30 to 50, which harms nobody.
 */
class ScoreboardTest {
    private static final NodeFact CUT = node(11, NodeState.CUT_OFF, between(18, 22), between(79, 82));
    private static final PartitionFact WAITS = orders(PartitionState.WAITS, between(19, 21), between(59, 61));
    private static final PartitionFact REFUSES = orders(PartitionState.REFUSES, between(59, 61), between(80, 82));
    private static final When ANY_TIME = new When(null, null);
    private static final LossFact LOSS = new LossFact("orders-0", "UNREPLICATED", true, 10L, 13L, 4L, 11, ANY_TIME);
    private static final Incident INCIDENT = incident(11, NodeState.CUT_OFF);
    private static final List<Record> RIGHT = List.of(CUT, WAITS, REFUSES, LOSS, INCIDENT,
        node(3, NodeState.DEAD, between(29, 32), between(51, 52)),
        new LinkFact(List.of(11, 12), between(15, 25), between(80, 81)),
        new QuorumFact(QuorumState.NONE_TO_SPARE, between(29, 32), between(53, 55)));

    private static Truth truth(boolean healthy) {
        return truth(healthy, new Fault(Kind.KILL, 3, List.of(), 0, at(30), at(50)), 2);
    }

    private static Truth truth(boolean healthy, Fault second, int lost) {
        return new Truth("4.4.0", 1, "made up", healthy, List.of(1, 2, 3), List.of(11, 12, 13),
            List.of(new Partition("orders-0", List.of(11, 12), 2), new Partition("orders-1", List.of(12, 13), 2)),
            between(0, 100), between(98, 100),
            List.of(new Fault(Kind.CUT_FROM_BROKERS, 11, List.of(12, 13), 0, at(20), at(80)), second),
            List.of(new Life(3, "4.4.0", between(50, 53), null, List.of())), List.of(), List.of(), List.of(), List.of(),
            List.of(new Stretch(between(29, 31), at(54))),
            List.of(new Writes("orders-0", Answer.TIMED_OUT, 11, false, between(20, 21), at(60)),
                new Writes("orders-0", Answer.REFUSED, 11, false, at(60), at(81))),
            List.of(new Loss("orders-0", 11, lost, List.of(10L, 12L), List.of(11L, 13L), 0, between(20, 22))));
    }

    @Test
    void theRightAccountMeetsEveryTarget() {
        assertEquals(List.of(), board(false, RIGHT).missed());
        assertEquals(RIGHT.size(), score(false, RIGHT).rulings(Outcome.TRUE).size());
    }

    @Test
    void anEmptyAccountIsNotFalseButMissesEverything() {
        assertEquals(List.of(Claim.OUTAGES_COVERED, Claim.ENDS_CLOSE, Claim.LOSSES_NAMED, Claim.CAUSES_NAMED),
            board(false, List.of()).missed());
    }

    @Test
    void aNodeFactNeedsTheNodeTheStateBothTimesAndThePeers() {
        assertFalseFact(CUT, node(12, NodeState.CUT_OFF, CUT.from(), CUT.until()));
        assertFalseFact(CUT, node(11, NodeState.FROZEN, CUT.from(), CUT.until()));
        assertFalseFact(CUT, node(11, NodeState.CUT_OFF, between(21, 30), CUT.until()));
        assertFalseFact(CUT, node(11, NodeState.CUT_OFF, between(10, 19), CUT.until()));
        assertFalseFact(CUT, node(11, NodeState.CUT_OFF, CUT.from(), between(70, 79)));
        assertFalseFact(CUT, node(11, NodeState.CUT_OFF, CUT.from(), null));
        assertFalseFact(CUT, new NodeFact(11, CUT.states(), List.of(1, 12), CUT.from(), CUT.until()));
        assertEquals(List.of(), missedWith(CUT, new NodeFact(11, Set.of(NodeState.CUT_OFF, NodeState.DEAD), List.of(12),
            new When(null, at(60).latest()), new When(at(60).earliest(), null))));
    }

    @Test
    void aWorkingLinkOrQuorumIsNotDown() {
        assertFalseFact(null, new LinkFact(List.of(12, 13), between(15, 25), between(80, 81)));
        assertFalseFact(null, new QuorumFact(QuorumState.NO_COMMITS, at(30), at(50)));
        assertFalseFact(null, new QuorumFact(QuorumState.NONE_TO_SPARE, at(20), at(54)));
    }

    @Test
    void aPartitionFactNeedsThePartitionAndTheState() {
        assertFalseFact(WAITS,
            new PartitionFact(List.of("orders-0", "orders-1"), WAITS.state(), true, WAITS.from(), WAITS.until()));
        assertFalseFact(WAITS, orders(PartitionState.NO_LEADER, WAITS.from(), WAITS.until()));
        assertFalseFact(REFUSES, orders(PartitionState.WAITS, REFUSES.from(), REFUSES.until()));
    }

    @Test
    void anOutageThatIsDatedLateIsFalseAndNotCovered() {
        assertEquals(List.of(Claim.NO_FALSE_FACT, Claim.OUTAGES_COVERED, Claim.ENDS_CLOSE),
            missedWith(WAITS, orders(PartitionState.WAITS, at(40), WAITS.until())));
        assertEquals(List.of(Claim.OUTAGES_COVERED, Claim.ENDS_CLOSE), missedWith(WAITS, null));
    }

    @Test
    void aWideIntervalIsTrueButDoesNotWin() {
        List<Record> wide = replaced(WAITS, orders(PartitionState.WAITS, between(5, 50), WAITS.until()));
        assertEquals(List.of(Claim.ENDS_CLOSE), board(false, wide).missed());
        assertEquals(14_000, score(false, wide).excessMs() - score(false, RIGHT).excessMs());
        assertTrue(score(false, wide).widthsMs(Account::partitions).contains(45_000L));
    }

    @Test
    void whatIsTooShortToSeeIsNeitherTrueNorFalseDuringAFault() {
        When moment = When.between(at(25).first(), at(25).first() + 100);
        List<Record> facts = replaced(null,
            new PartitionFact(List.of("orders-1"), PartitionState.NO_LEADER, true, moment, moment));
        assertEquals(1, score(false, facts).rulings(Outcome.UNOBSERVED).size());
        assertFalseFact(null, new PartitionFact(List.of("orders-1"), PartitionState.NO_LEADER, true, at(5), at(5)));
    }

    @Test
    void aLossNeedsItsOffsetsItsCountAndItsLeader() {
        assertEquals(List.of(Claim.LOSSES_NAMED), missedWith(LOSS, null));
        assertFalseFact(LOSS, new LossFact("orders-0", "UNREPLICATED", true, 9L, 13L, null, 11, ANY_TIME));
        assertFalseFact(LOSS, new LossFact("orders-0", "UNREPLICATED", true, 11L, 13L, null, 11, ANY_TIME));
        assertFalseFact(LOSS, new LossFact("orders-0", "UNREPLICATED", true, 10L, 13L, 5L, 11, ANY_TIME));
        assertFalseFact(LOSS, new LossFact("orders-0", "UNREPLICATED", true, 10L, 13L, 1L, 11, ANY_TIME));
        assertFalseFact(LOSS, new LossFact("orders-0", "UNREPLICATED", true, 10L, 13L, 4L, 12, ANY_TIME));
        assertFalseFact(LOSS, new LossFact("orders-0", "UNREPLICATED", true, 10L, 13L, 4L, 11, When.between(0, 1)));
        assertFalseFact(null, new LossFact("orders-1", "UNREPLICATED", true, null, null, null, null, ANY_TIME));
    }

    @Test
    void aPossibleLossIsNamedAndOneTooManyIsCounted() {
        assertEquals(List.of(), missedWith(LOSS,
            new LossFact("orders-0", "UNREPLICATED", false, null, null, null, null, ANY_TIME)));
        assertEquals(1, score(false, replaced(null,
            new LossFact("orders-1", "UNREPLICATED", false, null, null, null, null, ANY_TIME))).needlessLosses());
    }

    @Test
    void onlyAFewMessagesInAnOrderlyHandoverNeedNoReport() {
        Fault stop = new Fault(Kind.STOP, 11, List.of(), 0, between(20, 23), at(50));
        assertEquals(List.of(), new Played(truth(false, stop, 2)).losses());
        assertEquals(1, new Played(truth(false, stop, 9)).losses().size());
        assertEquals(1, new Played(truth(false, new Fault(Kind.STOP, 12, List.of(), 0, stop.from(), at(50)), 2)).losses().size());
    }

    @Test
    void aCauseHasToBeTheFaultThatMadeTheDifference() {
        List<Claim> wrong = List.of(Claim.NO_FALSE_FACT, Claim.CAUSES_NAMED);
        assertEquals(wrong, missedWith(INCIDENT, incident(12, NodeState.CUT_OFF)));
        assertEquals(wrong, missedWith(INCIDENT, incident(11, NodeState.DEAD)));
        assertEquals(wrong, missedWith(INCIDENT, incident(3, NodeState.DEAD)));
        assertEquals(List.of(Claim.CAUSES_NAMED), missedWith(INCIDENT,
            new Incident(1, at(20), at(81), new Cause("NOT_SHOWN", List.of(), Set.of()), List.of())));
        assertFalseFact(INCIDENT,
            new Incident(1, at(20), at(81), INCIDENT.cause(), List.of(new Cause("NONE_TO_SPARE", List.of(2), Set.of()))));
    }

    @Test
    void anIncidentOrALossInAHealthyHistoryIsAnAlarm() {
        assertEquals(List.of(), board(true, List.of(CUT)).missed().stream().filter(Claim.NO_ALARM::equals).toList());
        assertTrue(board(true, List.of(INCIDENT)).missed().contains(Claim.NO_ALARM));
        assertTrue(board(true, List.of(LOSS)).missed().contains(Claim.NO_ALARM));
    }

    @Test
    void theJsonIsReadWithOpenBoundsAndWithoutUnknownStates() {
        String json = """
            {"nodes": [{"node": 11, "states": ["%s"], "basis": "LOGGED", "until": null,
              "from": {"earliest": null, "latest": "1970-01-01T00:17:00Z"}}]}""";
        assertEquals(List.of(node(11, NodeState.DEAD, new When(null, at(20).latest()), null)),
            Account.parse(json.formatted("DEAD")).nodes());
        assertThrows(JacksonException.class, () -> Account.parse(json.formatted("ASLEEP")));
    }

    @Test
    void theTruthIsReadAsItWasWritten(@TempDir Path history) {
        truth(false).write(history);
        assertEquals(truth(false), Truth.read(history));
    }

    private static void assertFalseFact(Record right, Record wrong) {
        assertEquals(1, score(false, replaced(right, wrong)).rulings(Outcome.FALSE).size(), wrong.toString());
        assertTrue(missedWith(right, wrong).contains(Claim.NO_FALSE_FACT));
    }

    private static List<Claim> missedWith(Record right, Record other) {
        return board(false, replaced(right, other)).missed();
    }

    private static List<Record> replaced(Record right, Record other) {
        List<Record> facts = new ArrayList<>(RIGHT);
        facts.remove(right);
        facts.add(other);
        return facts;
    }

    private static Scoreboard board(boolean healthy, List<Record> facts) {
        return new Scoreboard(Logs.SHORT, List.of(score(healthy, facts)));
    }

    private static Score score(boolean healthy, List<Record> facts) {
        return new Score("made-up", new Played(truth(healthy)), new Account(only(facts, NodeFact.class),
            only(facts, LinkFact.class), only(facts, QuorumFact.class), only(facts, PartitionFact.class),
            only(facts, LossFact.class), only(facts, Incident.class)));
    }

    private static <T> List<T> only(List<Record> facts, Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static NodeFact node(int node, NodeState state, When from, When until) {
        return new NodeFact(node, Set.of(state), List.of(), from, until);
    }

    private static PartitionFact orders(PartitionState state, When from, When until) {
        return new PartitionFact(List.of("orders-0"), state, true, from, until);
    }

    private static Incident incident(int node, NodeState state) {
        return new Incident(1, at(20), at(81), new Cause("NODE", List.of(node), Set.of(state)), List.of());
    }

    private static When at(int second) {
        return between(second, second);
    }

    private static When between(int first, int last) {
        return When.between(1000L * (1000 + first), 1000L * (1000 + last));
    }
}
