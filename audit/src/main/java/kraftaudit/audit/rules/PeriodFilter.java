package kraftaudit.audit.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Incident;

/**
 * Selects the findings of a period. The rules always judge the whole history, so a period cannot change a conclusion. What has no
 * date, such as damage to a file, belongs to every period.
 */
final class PeriodFilter {

    private final Analysis period;
    private final Set<RootCause> incidents;
    private boolean omitsLaterTrouble;

    PeriodFilter(Analysis period) {
        this.period = period;
        incidents = period.incidents().stream().map(RootCause::of).collect(Collectors.toSet());
    }

    /** The analysis for the report, once all findings have passed. */
    Analysis reported() {
        return omitsLaterTrouble ? period.precedingTrouble() : period;
    }

    /** @param during when the fault was present, if its rule knows more than the finding shows */
    boolean keeps(Finding finding, Optional<Interval> during) {
        List<Assessment> assessments = finding.assessments();
        if (assessments.stream().anyMatch(one -> forbidsStart(one) || isOfChosenIncident(one))) {
            return true;
        }
        List<Interval> times = during.map(List::of).orElseGet(() -> times(finding));
        if (times.stream().anyMatch(period.times()::overlaps)) {
            return true;
        }
        omitsLaterTrouble |= assessments.stream().anyMatch(PeriodFilter::needsAction);
        return false;
    }

    private static boolean forbidsStart(Assessment assessment) {
        return assessment.urgency() == Urgency.ACT_NOW || assessment.actions().stream().map(Action::type)
            .anyMatch(type -> type.holdsBack() || type == Action.Type.KEEP_DOWN);
    }

    private boolean isOfChosenIncident(Assessment assessment) {
        return assessment.rootCauses().stream()
            .map(root -> root instanceof RootCause.LossIn loss ? RootCause.of(loss.incident()) : root)
            .anyMatch(incidents::contains);
    }

    /** Lost messages belong to the time of their loss. A lost change of the metadata is open until somebody repeats it. */
    private static boolean needsAction(Assessment assessment) {
        return assessment.urgency() == Urgency.LOST ? assessment.partitions().isEmpty() : assessment.urgency().isPressing();
    }

    private List<Interval> times(Finding finding) {
        boolean ofIncident = finding.assessments().stream().anyMatch(one -> one.incident().isPresent());
        if (finding.severity() == Severity.VIOLATION && !ofIncident) {
            return List.of(Interval.ALWAYS);
        }
        long written = finding.where().timestamp().orElse(-1);
        if (finding.assessments().stream().allMatch(Assessment::isLook)) {
            boolean isEvent = finding.severity() == Severity.NOTE && Set.of(Family.E, Family.V).contains(finding.rule().family());
            return List.of(isEvent ? Interval.at(written) : Interval.ALWAYS);
        }
        return finding.assessments().stream().flatMap(one -> time(one, written).stream()).toList();
    }

    /** Empty if it begins and ends with its incident. */
    private Optional<Interval> time(Assessment assessment, long written) {
        return switch (assessment.rootCause()) {
            case RootCause.OfIncident _, RootCause.LossIn _ -> {
                Incident incident = assessment.incident().orElseThrow();
                boolean outlastsIncident = needsAction(assessment) && !incident.lasts();
                yield outlastsIncident ? Optional.of(Interval.since(incident.began())) : Optional.empty();
            }
            case RootCause.Shared root when root == RootCause.Shared.NODES_DOWN || root == RootCause.Shared.FAILED_ELECTIONS -> {
                yield Optional.of(Interval.since(period.last().timestamp()));
            }
            case RootCause.Shared _, RootCause.OfRule _, RootCause.OfLateCommits _, RootCause.OfFault _, RootCause.Look _,
                RootCause.Unreplicated _, RootCause.Own _, RootCause.OfStall _,
                RootCause.OfAccount _ -> Optional.of(assessment.urgency() == Urgency.OVER
                    ? Interval.at(assessment.time().orElse(written)) : Interval.since(assessment.time().orElse(-1)));
        };
    }
}
