package kraftaudit.audit.rules;

import java.util.List;
import kraftaudit.audit.ClusterInput;
import kraftaudit.audit.Severity;
import kraftaudit.audit.Verdict;
import kraftaudit.audit.Where;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.logs.trouble.LogWords;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.CauseKind;
import kraftaudit.replay.nodes.WrongAddress;

/** The part of H10 about a start with a changed address that did not work. No single line of a text log says so. */
final class ChangedAddresses {
    private static final String ADVICE = "Set advertised.listeners to addresses that the other brokers can reach, and restart.";

    private ChangedAddresses() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        for (WrongAddress wrong : WrongAddress.of(input.textLogs())) {
            boolean lasts = wrong.corrected().isEmpty();
            String found = Nodes.of(input.analysis()).name(List.of(wrong.node())) + " started at "
                + LogWords.time(wrong.process().first())
                + " with a new value for advertised.listeners, and the other brokers could not connect to it";
            List<Integer> ids = List.of(wrong.node());
            List<String> since = wrong.corrected().stream()
                .map(time -> "By " + LogWords.time(time) + ", the node had been restarted with a different value.").toList();
            Assessment assessment = Assessment.of(lasts ? Urgency.DOWN : Urgency.OVER, wrong, IncidentWords.sentence(found))
                .because(since).joining(symptoms(input.analysis(), wrong)).as(Assessment.Role.CAUSE).about(ids)
                .at(wrong.process().first().millis()).blaming(new Blame(CauseKind.SETTING, ids))
                .shownBy(List.of(wrong.calls().line().toString())).because("See " + wrong.calls().line() + ".")
                .needs(lasts ? List.of(Action.of(Action.Type.CHECK, ids, ADVICE)) : List.of());
            verdict.broken(lasts ? Severity.IRREGULAR : Severity.NOTE, Where.nowhere(), "", "",
                found + " (" + wrong.calls().line() + ")", List.of(assessment));
        }
    }

    /** The incidents that began with replicas falling behind while it lasted. */
    private static List<Object> symptoms(Analysis analysis, WrongAddress wrong) {
        long until = wrong.corrected().map(LogTime::millis).orElse(Long.MAX_VALUE);
        return analysis.unplanned().stream()
            .filter(incident -> incident.episodes().get(0).trigger().type() == Cause.Type.ISR_SHRANK)
            .filter(incident -> incident.from().timestamp() > wrong.process().first().millis() && incident.from()
                .timestamp() < until)
            .map(Object.class::cast).toList();
    }
}
