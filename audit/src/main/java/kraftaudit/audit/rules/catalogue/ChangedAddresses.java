package kraftaudit.audit.rules.catalogue;

import java.util.List;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.Stories;
import kraftaudit.audit.facts.trouble.Tale;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.WrongAddress;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.textlog.LogTime;

/** The part of H10 about a start with a changed address that did not work. No single line of a text log says so. */
final class ChangedAddresses {

    private ChangedAddresses() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        for (WrongAddress wrong : input.analysis().absences().wrongAddresses()) {
            boolean lasts = wrong.corrected().isEmpty();
            List<Integer> ids = List.of(wrong.node());
            Tale story = Stories.of(wrong, Nodes.of(input.analysis()).name(ids));
            Assessment assessment = Assessment.of(lasts ? Urgency.DOWN : Urgency.OVER,
                RootCause.own(ChangedAddresses.class, wrong), story.summary())
                .joining(symptoms(input.analysis(), wrong)).as(Assessment.Role.CAUSE).about(ids)
                .at(wrong.process().first().millis()).blaming(wrong.blame(wrong.node()))
                .shownBy(List.of(wrong.calls().line().toString())).because(story.rest().orElseThrow())
                .needs(lasts ? List.of(Action.of(Action.Type.CHANGE_SETTING, ids, Stories.CORRECT_ADDRESS)) : List.of());
            verdict.brokenDuring(wrong.interval(), lasts ? Severity.IRREGULAR : Severity.NOTE, Where.nowhere(),
                story.headline() + " (" + wrong.calls().line() + ")", List.of(assessment));
        }
    }

    /** The incidents that began with replicas falling behind while it lasted. A second fault that goes on stays apart. */
    private static List<RootCause> symptoms(Analysis analysis, WrongAddress wrong) {
        long until = wrong.corrected().map(LogTime::millis).orElse(Long.MAX_VALUE);
        return analysis.unplanned().stream()
            .filter(incident -> incident.absences().stream().noneMatch(Absence::isFault))
            .filter(incident -> incident.episodes().get(0).trigger().type() == Cause.Type.ISR_SHRANK
                || incident.type() == Incident.Type.REPLICAS_OUT_OF_SYNC)
            .filter(incident -> incident.from().timestamp() > wrong.process().first().millis() && incident.from()
                .timestamp() < until)
            .map(RootCause::of).toList();
    }
}
