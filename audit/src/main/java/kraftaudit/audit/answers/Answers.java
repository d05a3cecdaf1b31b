package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Family;
import kraftaudit.audit.Severity;
import kraftaudit.replay.Status;

/**
 * What people want to know first, in the words that every output uses: the text report, {@code report.html}, JSON and the window.
 *
 * @param headline one sentence about what matters most, with a full stop
 * @param worst    the highest severity found; empty if nothing was found
 * @param clusters the answers for each cluster, with its findings
 * @param shared   findings about the capture as a whole; if it holds only one cluster, they are listed with the cluster
 * @param told     the changes of the voters that the headline names
 */
public record Answers(String headline, Optional<Severity> worst, List<ClusterAnswers> clusters, List<FindingLine> shared,
    List<Transition> told) {
    public Answers {
        clusters = List.copyOf(clusters);
        shared = List.copyOf(shared);
        told = List.copyOf(told);
    }

    /** With a headline that names no change of the voters. */
    public Answers(String headline, Optional<Severity> worst, List<ClusterAnswers> clusters, List<FindingLine> shared) {
        this(headline, worst, clusters, shared, List.of());
    }

    /** The answers of an audit. */
    public static Answers of(AuditReport report) {
        boolean alone = report.clusters().size() == 1;
        List<ClusterAnswers> clusters = new ArrayList<>();
        for (ClusterReport cluster : report.clusters()) {
            List<String> rules = (alone ? report.outcomes() : cluster.outcomes()).stream().filter(o -> !o.undecided().isEmpty())
                .filter(o -> o.rule().family() != Family.H)
                .map(o -> o.rule().id()).toList();
            clusters.add(ClusterAnswers.of(cluster, report, rules,
                FindingLine.of(alone ? report.findings() : cluster.findings())));
        }
        Headline headline = Headline.of(report, clusters);
        return new Answers(headline.text(), report.worst(), clusters, alone ? List.of()
            : FindingLine.of(report.sharedFindings()), headline.changes());
    }

    /** How bad the headline is. A lost change and an urgent restart are trouble too; empty if all is well. */
    public Optional<Severity> tone() {
        boolean trouble = clusters.stream().anyMatch(cluster ->
            cluster.findings().stream().anyMatch(finding -> finding.ruleId().equals(Headline.MISSED_VOTERS))
            || cluster.lastChange().change().filter(change -> change.status() == Status.LOST).isPresent());
        return trouble && !worst.equals(Optional.of(Severity.VIOLATION)) ? Optional.of(Severity.IRREGULAR)
            : worst.or(() -> isAllClear() ? Optional.empty() : Optional.of(Severity.NOTE));
    }

    /** Whether everything was examined and decided, with no incident and nothing worse than a note. */
    public boolean isAllClear() {
        return worst.orElse(Severity.NOTE) == Severity.NOTE && clusters.stream().allMatch(cluster ->
            cluster.lastChange().isDecided()
            && cluster.overview().incidents().isEmpty() && cluster.overview().coverage().isComplete());
    }
}
