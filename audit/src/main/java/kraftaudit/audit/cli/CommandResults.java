package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.output.redact.Judgement;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.QuorumFindings;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.rules.original.OriginalResult;
import kraftaudit.audit.rules.original.OriginalResult.BrokenRule;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.verdict.compliance.WholeHistory;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.logs.ChosenLogs;

/** What the commands report about a whole capture, so that {@code redact} can compare a copy with its original. */
final class CommandResults {
    private CommandResults() {
    }

    static Judgement of(CaptureInput capture) throws IOException {
        List<Severity> ofLogs = distinct(ChosenLogs.of(capture.textLogs(), capture.analyses(),
            ChosenLogs.Filter.between(Long.MIN_VALUE, Long.MAX_VALUE)).trouble().stream().map(trouble -> trouble.severity()));
        if (capture.capture().directories().isEmpty()) {
            return new Judgement(withoutDirectories(capture, ofLogs), Map.of("logs", ofLogs), List.of());
        }
        AuditReport report = Rules.check(capture);
        List<ChosenIncidents> incidents = report.clusters().stream().map(one -> ChosenIncidents.of(one.analysis())).toList();
        Map<String, List<Severity>> severities = Map.of("logs", ofLogs,
            "incidents", distinct(IncidentsCommand.severities(report, incidents)),
            "voters", distinct(ofVoters(capture).stream().map(Finding::severity)),
            "partitions", distinct(report.findings().stream().map(Finding::severity)),
            "disk", distinct(report.findings().stream().filter(DiskCommand::isAboutDisks).map(Finding::severity)));
        return new Judgement(ofAudit(report), severities,
            ComplianceCheck.all(report, ComplianceRequest.DEFAULT).stream().map(ClusterVerdict::compliance).toList());
    }

    /** The worst comes first. */
    private static List<Severity> distinct(Stream<Severity> severities) {
        return severities.distinct().sorted().toList();
    }

    private static List<OriginalResult> ofAudit(AuditReport report) {
        List<OriginalResult> results = new ArrayList<>(Answers.of(report).triage().diagnoses().stream()
            .map(CommandResults::originalOf)
            .toList());
        // Findings that are part of no diagnosis can still decide an exit code.
        report.worst().filter(worst -> results.stream().noneMatch(one -> one.severity().equals(Optional.of(worst))))
            .flatMap(worst -> report.findings().stream().filter(finding -> finding.severity() == worst).findFirst())
            .ifPresent(finding -> results.add(OriginalResult.of("Rule " + finding.ruleId() + " has a finding.",
                new BrokenRule(finding.ruleId(), finding.severity()))));
        return results;
    }

    private static List<Finding> ofVoters(CaptureInput capture) throws IOException {
        AuditReport report = QuorumFindings.of(capture);
        List<Finding> findings = new ArrayList<>(report.sharedFindings());
        for (ClusterReport cluster : report.clusters()) {
            WholeHistory.of(report, QuorumTable.of(cluster)).findings(AskedFor.ALL).forEach(findings::add);
        }
        return findings;
    }

    private static List<OriginalResult> withoutDirectories(CaptureInput capture, List<Severity> ofLogs) {
        SettingsAlone settings = SettingsAlone.of(capture, Optional.empty());
        return Stream.concat(
            settings.worst().filter(any -> !settings.nodes().isEmpty()).stream()
                .map(worst -> OriginalResult.of(settings.answer().headline, new BrokenRule("settings", worst))),
            ofLogs.stream().limit(1)
                .map(worst -> OriginalResult.of("The text logs show a problem.", new BrokenRule("logs", worst)))).toList();
    }

    private static OriginalResult originalOf(Diagnosis diagnosis) {
        return new OriginalResult(diagnosis.clusterId(), diagnosis.urgency(), diagnosis.summary(), diagnosis.findings().stream()
            .map(finding -> new BrokenRule(finding.ruleId(), finding.severity())).distinct().toList(), diagnosis.nodes(),
            diagnosis.partitions(), diagnosis.causeKind().name(), diagnosis.causeNodes());
    }
}
