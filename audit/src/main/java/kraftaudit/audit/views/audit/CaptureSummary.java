package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.diagnosis.Sources;

/**
 * The summary of one capture. When many captures are audited, it is kept and the full report is not.
 *
 * @param capture  name of the capture
 * @param problem  why it could not be audited, in one line; empty if it was
 * @param exitCode exit code of {@code audit} for this capture alone
 * @param clusters one for each cluster
 * @param findings in report order
 * @param outcomes its rows for the combined CSV of outcomes, with a header
 * @param found    its rows for the combined CSV of findings, with a header
 */
public record CaptureSummary(String capture, String problem, int exitCode, List<Cluster> clusters,
    List<Documents.FindingDocument> findings, String outcomes, String found) {
    /**
     * One row of the summary. Findings about the whole capture count for each of its clusters.
     *
     * @param verdict    the highest severity found, or {@code NOTHING BROKEN}
     * @param endOffset  of the main branch, exclusive; 0 if there is no log
     * @param provenEnd  everything below is proven
     * @param lastVoters of the main branch, with their status
     * @param committedVoters as on the first screen of the audit
     * @param recoverFrom the copy to recover from, as on that screen
     * @param folders    of its copies
     * @param headline   of that screen
     * @param diagnoses  the most urgent first
     */
    public record Cluster(String clusterId, String verdict, long violations, long irregular, long notes, long undecided,
        int copies, long endOffset, long provenEnd, String lastVoters, String committedVoters, String recoverFrom, String folders,
        String headline, List<DiagnosisEntry> diagnoses, List<PlanStep> plan) {
        /** That of its first diagnosis. */
        Optional<Urgency> urgency() {
            return diagnoses.stream().findFirst().map(DiagnosisEntry::urgency);
        }
    }

    /** The summary of an audited capture. */
    public static CaptureSummary of(String capture, AuditReport report, int exitCode, boolean csvRaw) {
        Answers answers = Answers.of(report);
        return new CaptureSummary(capture, "", exitCode,
            IntStream.range(0, report.clusters().size()).mapToObj(index -> cluster(report, answers, index)).toList(),
            report.findings().stream().map(Documents::finding).toList(),
            AuditCsv.ofCapture(AuditCsv.TABLE, capture, csvRaw, AuditCsv.outcomeRows(report)),
            AuditCsv.ofCapture(AuditCsv.FINDINGS, capture, csvRaw, AuditCsv.findingRows(report)));
    }

    /** The summary of a capture that could not be audited. */
    public static CaptureSummary failed(String capture, String problem, int exitCode, boolean csvRaw) {
        AuditCsv.Row row = new AuditCsv.Row("", Optional.empty(), Optional.empty(), problem);
        return new CaptureSummary(capture, problem, exitCode, List.of(), List.of(),
            AuditCsv.ofCapture(AuditCsv.TABLE, capture, csvRaw, Stream.of(row)),
            AuditCsv.ofCapture(AuditCsv.FINDINGS, capture, csvRaw, Stream.empty()));
    }

    private static Cluster cluster(AuditReport report, Answers all, int index) {
        ClusterReport cluster = report.clusters().get(index);
        List<Finding> findings = new ArrayList<>(cluster.findings());
        findings.addAll(report.sharedFindings());
        String verdict = findings.stream().map(Finding::severity).min(Severity::compareTo).map(Enum::name)
            .orElse("NOTHING BROKEN");
        ClusterAnswers answers = all.clusters().get(index);
        List<DiagnosisEntry> diagnoses = TriageTables.entries(all.triage()).stream()
            .filter(one -> one.clusterId().isEmpty() || one.clusterId().equals(cluster.clusterId())).toList();
        String headline = report.clusters().size() == 1 ? all.headline() : diagnoses.stream().findFirst()
            .map(DiagnosisEntry::summary).orElseGet(() -> Sources.allClear(all.triage().examined().stream()
                .filter(one -> one.clusterId().equals(cluster.clusterId())).toList(), Answers.undecided(List.of(answers))));
        long undecided = cluster.outcomes().stream().filter(o -> o.outcome() instanceof Outcome.Undecided).count();
        return new Cluster(cluster.clusterId(), verdict, count(findings, Severity.VIOLATION), count(findings, Severity.IRREGULAR),
            count(findings, Severity.NOTE), undecided, cluster.cluster().copies().size(),
            cluster.cluster().main().map(b -> b.held().endOffset()).orElse(0L),
            cluster.cluster().main().map(b -> b.provenEnd()).orElse(0L), VotersText.last(cluster.cluster()),
            answers.committedVoters().answer(),
            answers.recoverFrom().answer(), String.join(" ",
            cluster.cluster().copies().stream().map(copy -> copy.id().label()).toList()), headline, diagnoses,
            all.triage().plan().stream().filter(step -> step.clusterId().equals(cluster.clusterId())).toList());
    }

    private static long count(List<Finding> findings, Severity severity) {
        return findings.stream().filter(f -> f.severity() == severity).count();
    }
}
