package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Outcome;

/** A rule that throws may have been about to forbid a start, so no plan goes on without it. */
final class FailedRules {
    private FailedRules() {
    }

    static Optional<Assessment> of(AuditReport report, ClusterReport cluster) {
        List<String> failed = Stream.concat(cluster.outcomes().stream(), report.shared().stream())
            .filter(result -> result.outcome() instanceof Outcome.Undecided undecided && undecided.defect())
            .map(result -> result.rule().id()).toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        String rules = (failed.size() == 1 ? "rule " : "rules ") + English.and(failed);
        return Optional.of(Assessment.of(Urgency.ACT_NOW, FailedRules.class, "Do not start any node yet: kraft-audit itself "
            + "failed in " + rules + ", so it cannot tell whether a start is safe.")
            .needs(Action.of(Action.Type.HOLD, "Do not start any node that is down, and keep all the files that you copied. "
                + "Report the error that this command shows, and repeat the audit with a release that fixes it.").tool("audit",
                "--details")));
    }
}
