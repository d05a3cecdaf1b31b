package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;

/** What to do about a node that was killed, froze or was cut off, apart from starting it. */
final class AbsenceSteps {
    private AbsenceSteps() {
    }

    static List<Action> whileAway(Absence absence, Analysis analysis) {
        List<Integer> ids = List.of(absence.culprit());
        Optional<String> specific = Optional.of(absence).filter(own -> own.cause() == CauseKind.CUT_OFF)
            .flatMap(own -> NodeFacts.knownComplaint(analysis, own.culprit())).flatMap(LogWords::adviceFor);
        Action check = Action.of(Action.Type.CHECK, ids, specific.orElse(AbsenceWords.advice(absence)));
        if (absence.isHeldBack()) {
            return List.of(check, Action.of(Action.Type.FOLLOW_UP, ids, "If the link cannot be made faster, raise "
                + "controller.quorum.request.timeout.ms and controller.quorum.fetch.timeout.ms, for example to 30000. They apply "
                + "from the next start on."));
        }
        if (absence.cause() != CauseKind.FROZEN || absence.isCausedByLeader() || absence.hasWoken()) {
            return List.of(check);
        }
        return List.of(check, Action.of(Action.Type.CHECK, ids, "If Kafka stays frozen, kill it. Before you restart this node, "
            + "collect the files once more and repeat the audit."));
    }

    static Action askWhetherRunning(List<Integer> ids) {
        return Action.of(Action.Type.CHECK, ids, "See whether Kafka is running. If it is not, repeat the audit with --stopped="
            + ids.stream().map(String::valueOf).collect(Collectors.joining(",")) + " to learn whether a start is safe.");
    }

    static Action afterwards(Absence absence) {
        return Action.of(Action.Type.FOLLOW_UP, List.of(absence.culprit()), AbsenceWords.advice(absence));
    }
}
