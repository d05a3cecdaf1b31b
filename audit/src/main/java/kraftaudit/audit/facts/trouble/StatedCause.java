package kraftaudit.audit.facts.trouble;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.print.English;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;

/**
 * What a node's own text log says about its part in an incident: how its process ended, why it did not start again, or what it
 * reported while it stalled or lost a log directory.
 *
 * @param summary a clause that begins with the node
 * @param line    the line that states it
 */
public record StatedCause(int node, LogTime time, String summary, LogLine line) {
    /** The causes of an incident, in the order of time. */
    public static List<StatedCause> of(Incident incident) {
        return of(incident, true);
    }

    private static List<StatedCause> of(Incident incident, boolean withKills) {
        return incident.absences().stream().flatMap(absence -> of(absence, withKills).stream()).distinct()
            .sorted(Comparator.comparing(StatedCause::time)).toList();
    }

    /** What the process reported or how it ended, and the first start that failed while the node was away. */
    private static List<StatedCause> of(Absence absence, boolean withKills) {
        int node = absence.node();
        List<StatedCause> causes = new ArrayList<>();
        absence.reported().ifPresent(event -> causes.add(new StatedCause(node, event.first(),
            "node " + node + " reported at " + LogWords.time(event.first()) + ": " + LogWords.event(event), event.line())));
        absence.ending().filter(ending -> withKills && ending.kind() == Ending.Kind.VANISHED || ending.stated().isPresent())
            .ifPresent(ending -> causes.add(of(node, ending, "")));
        failedStart(absence).ifPresent(causes::add);
        return causes;
    }

    /** The error with which its process halted, or else the first start that failed. */
    public static Optional<StatedCause> error(Absence absence) {
        return absence.ending().filter(Ending::isFailure).map(halt -> of(absence.node(), halt, ""))
            .or(() -> failedStart(absence).filter(any -> absence.isStated()));
    }

    private static Optional<StatedCause> failedStart(Absence absence) {
        List<Ending> failed = absence.failedStarts();
        String more = failed.size() < 2 ? "" : "; " + English.count(failed.size() - 1L, "more start") + " failed";
        return failed.stream().findFirst().map(first -> of(absence.node(), first, more));
    }

    private static StatedCause of(int node, Ending ending, String more) {
        return new StatedCause(node, ending.at(), "node " + node + " " + LogWords.endingAt(ending) + more,
            ending.cause().map(LogEvent::line).orElse(ending.line()));
    }

    /** The summary with its file and line. */
    public String words() {
        return summary + " (" + line + ")";
    }

    /** Rows of a name and a value, to follow the other facts of an incident. */
    public static List<List<String>> facts(Incident incident, int most) {
        return rows(of(incident), most);
    }

    /**
     * The same without the processes that just vanished, for a page whose chronology has those. Several incidents of the records
     * can cite one line, and the last of them has counted the most failed starts.
     */
    public static List<List<String>> errors(List<Incident> incidents, int most) {
        Map<LogLine, StatedCause> byLine = new HashMap<>();
        incidents.stream().sorted(Comparator.comparingLong(incident -> incident.from().offset()))
            .flatMap(incident -> of(incident, false).stream()).forEach(cause -> byLine.put(cause.line(), cause));
        return rows(byLine.values().stream().sorted(Comparator.comparing(StatedCause::time).thenComparingInt(StatedCause::node)
            .thenComparingLong(cause -> cause.line().number())).toList(), most);
    }

    private static List<List<String>> rows(List<StatedCause> causes, int most) {
        List<List<String>> rows = new ArrayList<>();
        causes.stream().limit(most).forEach(cause -> rows.add(List.of(rows.isEmpty() ? "Text log" : "", cause.words())));
        if (causes.size() > most) {
            rows.add(List.of("", "and " + English.count(causes.size() - (long) most, "more line")
                + "; `kraft-audit logs` has all"));
        }
        return rows;
    }
}
