package kraftaudit.audit.rules;

import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.words.AbsenceWords;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.CauseKind;

/** What to do about a node that was killed, froze or was cut off, apart from starting it. */
final class AbsenceSteps {
    private AbsenceSteps() {
    }

    static List<Action> whileAway(Absence absence) {
        List<Integer> ids = List.of(absence.culprit());
        Action check = Action.of(Action.Type.CHECK, ids, AbsenceWords.advice(absence.cause()));
        if (absence.cause() != CauseKind.FROZEN || absence.isCausedByLeader()) {
            return List.of(check);
        }
        return List.of(check, Action.of(Action.Type.CHECK, ids, "If Kafka stays frozen, kill it. Before you start it again, "
            + "collect the files once more and repeat the audit."));
    }

    static Action askWhetherRunning(List<Integer> ids) {
        return Action.of(Action.Type.CHECK, ids, "See whether Kafka is running. If it is not, repeat the audit with --stopped="
            + ids.stream().map(String::valueOf).collect(Collectors.joining(",")) + " to learn whether a start is safe.");
    }

    static Action afterwards(Absence absence) {
        return Action.of(Action.Type.FOLLOW_UP, List.of(absence.culprit()), AbsenceWords.advice(absence.cause()));
    }

    /** For a node that is back. The step names the event, because the headline may be about another one. */
    static Action precaution(CauseKind cause, List<Integer> ids) {
        return Action.of(Action.Type.FOLLOW_UP, ids, switch (cause) {
            case KILLED -> "Kafka was killed earlier. Check whether the kernel's OOM killer, a liveness probe, a stop timeout "
                + "or a reboot caused that.";
            case POWER_LOSS -> "There are signs of a past power loss. Find out why the machine went down.";
            case FROZEN -> "Kafka froze earlier. Check the host, the garbage collector and the disk for long pauses.";
            case CUT_OFF -> "Kafka was cut off from the other nodes earlier. Check the network in both directions.";
            case DISK_FULL -> "The disk filled up earlier. Check how much space is free now.";
            default -> AbsenceWords.advice(cause);
        });
    }
}
