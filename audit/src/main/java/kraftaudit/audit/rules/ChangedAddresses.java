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
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.CauseKind;
import kraftaudit.replay.nodes.WrongAddress;

/** The part of H10 about a start with a changed address that did not work. No single line of a text log says so. */
final class ChangedAddresses {
    private ChangedAddresses() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        for (WrongAddress wrong : WrongAddress.of(input.textLogs())) {
            boolean lasts = wrong.corrected().isEmpty();
            String found = "node " + wrong.node() + " started at " + LogWords.time(wrong.process().first()) + " with a changed "
                + wrong.key() + ", and " + (wrong.key().equals(WrongAddress.ADVERTISED) ? "other brokers could not connect to it"
                    : "could not reach the controllers");
            List<Integer> ids = List.of(wrong.node());
            Assessment assessment = Assessment.of(lasts ? Urgency.DOWN : Urgency.OVER, wrong, IncidentWords.sentence(found)
                    + wrong.corrected().map(time -> " It was running with another value at " + LogWords.time(time) + ".")
                    .orElse(""))
                .joining(symptoms(input.analysis(), wrong)).as(Assessment.Role.CAUSE).about(ids)
                .at(wrong.process().first().millis()).blaming(new Blame(CauseKind.SETTING, ids))
                .shownBy(List.of(wrong.calls().line().toString())).because("See " + wrong.calls().line() + ".");
            verdict.broken(lasts ? Severity.IRREGULAR : Severity.NOTE, Where.nowhere(), "", "",
                found + " (" + wrong.calls().line() + ")", List.of(!lasts ? assessment : assessment.needs(Action.of(
                    Action.Type.CHECK, ids, "Set " + wrong.key()
                        + " to an address that the other brokers can reach, and restart."))));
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
