package kraftaudit.audit.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.English;
import kraftaudit.audit.Outcome;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.analysis.Urgency;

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
