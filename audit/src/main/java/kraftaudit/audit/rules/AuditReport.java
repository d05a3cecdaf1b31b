package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Witnessed;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.record.Profile;

/**
 * The result of one audit.
 *
 * @param capture  every file seen
 * @param profile  says which record key and level KIP-1262 uses
 * @param clusters in the order of their first copies
 * @param shared   outcomes of the rules about the whole capture, in the order of the catalogue
 * @param files    the state of the files before and after they were read
 * @param findings every finding, root cause first
 */
public record AuditReport(Capture capture, Profile profile, List<ClusterReport> clusters, List<RuleOutcome> shared,
    Witnessed files, List<Finding> findings) {
    public AuditReport {
        clusters = List.copyOf(clusters);
        shared = List.copyOf(shared);
        findings = List.copyOf(findings);
    }

    /** Collects the findings of all outcomes. */
    public AuditReport(Capture capture, Profile profile, List<ClusterReport> clusters, List<RuleOutcome> shared,
        Witnessed files) {
        this(capture, profile, clusters, shared, files, Audit.findingsOf(outcomes(clusters, shared)));
    }

    /** Every outcome: first those of each cluster, then those of the whole capture. */
    public List<RuleOutcome> outcomes() {
        return outcomes(clusters, shared);
    }

    private static List<RuleOutcome> outcomes(List<ClusterReport> clusters, List<RuleOutcome> shared) {
        List<RuleOutcome> outcomes = new ArrayList<>();
        clusters.forEach(cluster -> outcomes.addAll(cluster.outcomes()));
        outcomes.addAll(shared);
        return List.copyOf(outcomes);
    }

    /** The findings about the whole capture, root cause first. */
    public List<Finding> sharedFindings() {
        return Audit.findingsOf(shared);
    }

    /** The cluster id for the rules about the whole capture: that of the only cluster, or empty if there are several. */
    public String sharedClusterId() {
        return clusters.size() == 1 ? clusters.get(0).clusterId() : "";
    }

    /** The worst severity; empty if nothing was found. */
    public Optional<Severity> worst() {
        return findings().stream().map(Finding::severity).min(Severity::compareTo);
    }

    /** Number of findings of a severity. */
    public long count(Severity severity) {
        return findings().stream().filter(f -> f.severity() == severity).mapToLong(Finding::count).sum();
    }

    /** Number of outcomes of a kind. */
    public long count(Class<? extends Outcome> kind) {
        return outcomes().stream().filter(o -> kind.isInstance(o.outcome())).count();
    }

    /** Number of copies. */
    public int copies() {
        return clusters.stream().mapToInt(c -> c.cluster().copies().size()).sum();
    }

    /** Whether a rule itself failed, which is a bug of this program. */
    public boolean hasDefect() {
        return outcomes().stream().anyMatch(o -> o.outcome() instanceof Outcome.Undecided undecided && undecided.defect());
    }

    /** One generation by itself, for rules to be applied to. */
    public CaptureInput alone(Analysis generation) {
        return new CaptureInput(capture, List.of(generation.cluster()), profile, generation.schemas(),
            files, List.of(generation), generation.textLogs());
    }
}
