package kraftaudit.audit.drill;

import static kraftaudit.audit.drill.FaultJudge.Mistake.CALLED_OVER;
import static kraftaudit.audit.drill.FaultJudge.Mistake.MISDATED;
import static kraftaudit.audit.drill.FaultJudge.Mistake.SAID_TO_LAST;
import static kraftaudit.audit.drill.FaultJudge.Mistake.TOLD_TWICE;
import static kraftaudit.audit.drill.FaultJudge.Mistake.UNTOLD;
import static kraftaudit.audit.faults.Told.State.LASTS;
import static kraftaudit.audit.faults.Told.State.OVER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import kraftaudit.audit.drill.FaultJudge.Mistake;
import kraftaudit.audit.drill.Truth.Injected;
import kraftaudit.audit.faults.Heard.Command;
import kraftaudit.audit.faults.Told;
import org.junit.jupiter.api.Test;

/** Node 1 is killed and comes back, and then node 2 freezes for good. */
class FaultJudgeTest {
    private static final Injected KILL = new Injected("BROKER_KILLED", "KILLED", List.of(1), 100_000, 100_000, false);
    private static final Injected FREEZE = new Injected("BROKER_FROZEN", "FROZEN", List.of(2), 200_000, 200_000, true);
    private static final Told KILLED = told("KILLED", 1, OVER, 101_000);
    private static final Told FROZEN = told("FROZEN", 2, LASTS, 199_000);

    private static Told told(String kind, int node, Told.State state, long time) {
        return new Told(kind, List.of(node), state, time);
    }

    private static Truth truth(Injected... faults) {
        return new Truth("4.4.0", "combined, static", List.of(faults), List.of(3), List.of());
    }

    private static FaultJudge audit(Told... told) {
        return new FaultJudge(truth(KILL, FREEZE), Command.AUDIT, List.of(told));
    }

    private static List<Set<Mistake>> mistakes(FaultJudge judge) {
        return judge.truth().faults().stream().map(judge::mistakes).toList();
    }

    @Test
    void rightAnswersPass() {
        FaultJudge judge = audit(KILLED, FROZEN, told("STOPPED", 3, OVER, 50_000));
        assertEquals(List.of(Set.of(), Set.of()), mistakes(judge));
        assertEquals(List.of(), judge.invented());
    }

    @Test
    void aFaultToldTwiceFails() {
        for (Told again : List.of(KILLED, told("KILLED", 1, OVER, -1), told("NOT_SHOWN", 1, OVER, 105_000))) {
            assertEquals(List.of(Set.of(TOLD_TWICE), Set.of()), mistakes(audit(KILLED, again, FROZEN)), again::toString);
        }
    }

    @Test
    void aMissedFaultFails() {
        assertEquals(List.of(Set.of(UNTOLD), Set.of()), mistakes(audit(FROZEN)));
    }

    @Test
    void anotherNodeOrKindIsMissedAndInvented() {
        for (Told wrong : List.of(told("KILLED", 3, OVER, 100_000), told("DISK_FULL", 1, OVER, 100_000))) {
            assertEquals(List.of(Set.of(UNTOLD), Set.of()), mistakes(audit(wrong, FROZEN)));
            assertEquals(List.of(wrong), audit(wrong, FROZEN).invented());
        }
    }

    @Test
    void aLastingFaultThatIsCalledOverFailsUnderAnyKind() {
        assertEquals(Set.of(CALLED_OVER), audit(KILLED, told("FROZEN", 2, OVER, 200_000)).mistakes(FREEZE));
        assertEquals(Set.of(UNTOLD, CALLED_OVER), audit(KILLED, told("NOT_SHOWN", 2, OVER, 205_000)).mistakes(FREEZE));
    }

    @Test
    void aCuredFaultThatIsSaidToLastFails() {
        assertEquals(Set.of(SAID_TO_LAST), audit(told("KILLED", 1, LASTS, 100_000), FROZEN).mistakes(KILL));
        Told alarm = told("NOT_SHOWN", 1, LASTS, 100_000);
        assertEquals(List.of(alarm), new FaultJudge(truth(KILL), Command.AUDIT, List.of(KILLED, alarm)).invented());
    }

    @Test
    void aWrongTimeFails() {
        for (long time : List.of(96_000L, 109_000L)) {
            assertEquals(Set.of(MISDATED), audit(told("KILLED", 1, OVER, time), FROZEN).mistakes(KILL));
        }
    }

    @Test
    void aWrongTimeIsChargedToItsOwnFault() {
        Truth twice = truth(KILL, new Injected("BROKER_KILLED", "KILLED", List.of(1), 300_000, 300_000, false));
        assertEquals(List.of(Set.of(), Set.of(MISDATED)),
            mistakes(new FaultJudge(twice, Command.INCIDENTS, List.of(KILLED, told("KILLED", 1, OVER, 320_000)))));
    }

    @Test
    void onlyIncidentsHasToListEachRepeat() {
        Truth twice = truth(KILL, new Injected("BROKER_KILLED", "KILLED", List.of(1), 300_000, 300_000, false));
        assertEquals(List.of(Set.of(), Set.of()), mistakes(new FaultJudge(twice, Command.AUDIT, List.of(KILLED))));
        assertEquals(List.of(Set.of(), Set.of(UNTOLD)), mistakes(new FaultJudge(twice, Command.INCIDENTS, List.of(KILLED))));
    }
}
