package kraftaudit.audit.faults;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.incidents.Unrecorded;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.replay.account.nodes.Absence;

/**
 * A fault, or several of one kind, as the values of a command have it.
 *
 * @param time negative if the command gives none
 */
public record Told(String kind, List<Integer> nodes, State state, long time) {
    /** What is said of its end. */
    public enum State {
        LASTS, OVER, OPEN
    }

    /** A shutdown is no fault. */
    boolean namesFault() {
        return !kind.equals("NOT_SHOWN") && !kind.equals("STOPPED");
    }

    static Told of(Diagnosis diagnosis) {
        State state = switch (diagnosis.urgency()) {
            case ACT_NOW, DOWN, AT_RISK -> State.LASTS;
            case OVER -> State.OVER;
            case LOST, UNCERTAIN -> State.OPEN;
        };
        return new Told(diagnosis.causeKind().name(), diagnosis.causeNodes(), state, diagnosis.time().orElse(-1));
    }

    private static Told of(Absence absence) {
        return new Told(absence.blame().kind().name(), absence.blame().nodes(), absence.lasts() ? State.LASTS : State.OVER,
            absence.from());
    }

    /** What {@code incidents} tells: within its incidents, and beside them. */
    static List<Told> byIncidents(Analysis analysis) {
        Stream<Told> within = ChosenIncidents.of(analysis).incidents().stream().filter(incident -> !incident.planned())
            .flatMap(incident -> incident.absences().stream()).filter(absence -> !absence.isCausedByLeader()).map(Told::of);
        Stream<Told> beside = Unrecorded.of(analysis).stream().map(fault -> new Told(fault.blame().kind().name(),
            fault.blame().nodes(), fault.lasts() ? State.LASTS : State.OVER, fault.time()));
        return Stream.concat(within, beside).toList();
    }

    static List<Told> byLogs(CaptureInput capture) {
        ChosenLogs logs = ChosenLogs.of(capture.textLogs(), capture.analyses(),
            ChosenLogs.Filter.between(Long.MIN_VALUE, Long.MAX_VALUE));
        // Processes that vanish together name each other, and each has an entry.
        return logs.trouble().stream().map(trouble -> new Told(trouble.blame().kind().name(),
            trouble.blame().nodes().size() > 1 ? List.of(trouble.node().nodeId().orElseThrow()) : trouble.blame().nodes(),
            state(trouble), -1)).toList();
    }

    /** As among the diagnoses, a loss or a doubt has no end. */
    private static State state(LogTrouble trouble) {
        return switch (trouble.kind()) {
            case TRUNCATED, TAILS_CUT, UNRECOGNIZED -> State.OPEN;
            default -> trouble.lasts() ? State.LASTS : State.OVER;
        };
    }

    @Override
    public String toString() {
        return state + " " + kind + nodes + (time < 0 ? "" : " " + History.clock(time));
    }
}
