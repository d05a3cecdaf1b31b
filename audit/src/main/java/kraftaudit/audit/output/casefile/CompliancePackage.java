package kraftaudit.audit.output.casefile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.evidence.Evidence;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.WithNotice;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.repair.FixProgram;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.views.audit.AuditCsv;
import kraftaudit.audit.views.audit.AuditText;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.audit.Sarif;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.check.CheckDocument;
import kraftaudit.audit.views.check.Checked;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.incidents.IncidentsCsv;
import kraftaudit.audit.views.incidents.PostMortemMarkdown;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.exports.TimelineCsv;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.audit.views.voters.ChangesDocument;
import kraftaudit.audit.views.voters.QuorumDocument;

/** An audit in every format, as a folder that can be attached to a case. */
public final class CompliancePackage {
    private static final String GAPS = "gaps.csv";
    private static final double TIMELINE_WIDTH = 1400;

    private CompliancePackage() {
    }

    /** Writes the package of a period whose verdicts are decided already. */
    public static String writeWith(List<ClusterVerdict> verdicts, OutputFolder folder, String prefix, PeriodTables period,
        AuditReport report, Set<Table> more, int exitCode, RunFacts facts) throws OutputRefused {
        CaseWriter writer = new CaseWriter(folder, prefix, period.capture(), facts);
        Set<String> streamed = new HashSet<>(Set.of(GAPS, Evidence.TABLE, Evidence.CHECKSUMS, CaseWriter.MANIFEST));
        more.forEach(table -> streamed.addAll(table.files.keySet()));
        List<Manifest.Output> evidence = writer.evidence(period.csvRaw());
        Map<String, String> outputs;
        try {
            outputs = outputs(period, report, clusters(period, report, verdicts), facts.caseFile(), streamed,
                evidence.get(0).sha256());
        } catch (IOException failed) {
            throw OutputRefused.system(folder.unfinished(), failed);
        }
        List<Manifest.Output> listed = new ArrayList<>();
        for (Map.Entry<String, String> output : outputs.entrySet()) {
            listed.add(writer.write(output.getKey(), output.getValue()));
        }
        if (outputs.containsKey(Script.NAME)) {
            listed.add(writer.write(FixProgram.jar().name(), FixProgram.bytes()));
        }
        listed.add(writer.stream(GAPS, out -> period.acrossGenerations().gaps(out)));
        listed.addAll(evidence);
        for (Table table : more) {
            for (Map.Entry<String, Tabulated> file : table.files.entrySet()) {
                listed.add(writer.stream(file.getKey(), out -> file.getValue().write(period, out)));
            }
        }
        return writer.finish(listed, Words.verdict(report), exitCode);
    }

    /**
     * Writes only what an auditor needs: the report on the verdicts, its tables, and the files for {@code verify}.
     *
     * @return the SHA-256 of the manifest
     */
    public static String writeVerdicts(List<ClusterVerdict> verdicts, OutputFolder folder, String prefix, CaptureInput capture,
        boolean csvRaw, int exitCode, RunFacts facts) throws OutputRefused, IOException {
        CaseWriter writer = new CaseWriter(folder, prefix, capture, facts);
        List<Manifest.Output> listed = new ArrayList<>(writer.evidence(csvRaw));
        CheckDocument check = CheckDocument.of(verdicts.stream().map(Checked::of).toList());
        String html = AuditHtml.ofVerdicts(verdicts, capture, facts.caseFile(), listed.get(0).sha256());
        listed.add(writer.write("report.html", html));
        CsvForm form = CsvForm.of(csvRaw, capture.capture());
        for (Map.Entry<String, String> table : check.tables(form).entrySet()) {
            listed.add(writer.write(table.getKey(), table.getValue()));
        }
        return writer.finish(listed, check.verdict().name(), exitCode);
    }

    private static List<ClusterCase> clusters(PeriodTables period, AuditReport report, List<ClusterVerdict> verdicts) {
        return IntStream.range(0, verdicts.size()).mapToObj(i -> ClusterCase.of(report.clusters().get(i), verdicts.get(i),
            Optional.of(period.accounts().get(i)).filter(account -> !account.isWhole()).map(PeriodAccount::offsets))).toList();
    }

    /** Tables that can be long and are written only if asked for. */
    public enum Table {
        STATE(Map.of("state.csv", PeriodTables::state)),
        CHANGES(new TreeMap<>(Map.of("changes.csv", PeriodTables::changes, "changes.txt", PeriodTables::sentences))),
        ACCESS(Map.of("access.csv", PeriodTables::access));

        private final Map<String, Tabulated> files;

        Table(Map<String, Tabulated> files) {
            this.files = files;
        }
    }

    private interface Tabulated {
        void write(PeriodTables period, Consumer<String> out) throws IOException;
    }

    /** The files that are the same, byte for byte, in every run on the same input and with the same date. */
    private static Map<String, String> outputs(PeriodTables period, AuditReport report, List<ClusterCase> clusters,
        CaseFile caseFile, Set<String> otherFiles, String evidenceHash) throws IOException {
        CaptureInput capture = period.narrowed();
        CsvForm form = CsvForm.of(period.csvRaw(), capture.capture());
        List<Timeline> timelines = new ArrayList<>();
        for (PeriodAccount account : period.accounts()) {
            Timeline whole = ClusterLanes.of(capture, report.clusters().get(timelines.size()));
            timelines.add(account.isWhole() ? whole : whole.within(account.period()));
        }
        Map<String, String> outputs = new LinkedHashMap<>();
        outputs.put("report.txt", period.sections().stream().map(PeriodSection::text).collect(Collectors.joining())
            + AuditText.render(report, Answers.of(report), NextCommand.paths(List.of(), caseFile.options()), Style.PLAIN));
        CheckDocument check = CheckDocument.of(ClusterCase.counting(clusters).stream().map(Checked::of).toList());
        outputs.putAll(check.tables(form));
        QuorumDocument quorum = QuorumDocument.of(clusters.stream().map(ClusterCase::table).toList(), AskedFor.ALL);
        outputs.put("quorum.csv", QuorumDocument.TABLE.csv(form, quorum.rows().stream()));
        if (!quorum.otherBranches().isEmpty()) {
            outputs.put("quorum-branches.csv", QuorumDocument.TABLE.csv(form, quorum.otherBranches().stream()));
        }
        outputs.put("voter-changes.csv", ChangesDocument.TABLE.csv(form,
                ChangesDocument.of(clusters.stream().map(ClusterCase::table).toList()).changes().stream()));
        outputs.put("access-changes.csv", AccessChangesCsv.render(clusters, form));
        Triage triage = Answers.of(report).readWith(caseFile.options()).triage();
        outputs.put("diagnoses.csv", TriageTables.diagnosesCsv(triage, form));
        outputs.put("plan.csv", TriageTables.PLAN.csv(form, triage.plan().stream()));
        if (capture.analyses().stream().anyMatch(analysis -> analysis.upgrade().isPresent())) {
            triage.script().ifPresent(script -> outputs.put(Script.NAME, script));
        }
        outputs.put("coverage.csv", period.acrossGenerations().coverage());
        outputs.put("outcomes.csv", AuditCsv.render(report, form.isRaw()));
        outputs.put("findings.csv", AuditCsv.findings(report, form.isRaw()));
        List<ChosenIncidents> incidents = period.forIncidents().narrowed().analyses().stream().map(ChosenIncidents::of).toList();
        outputs.put("incidents.csv", IncidentsCsv.render(incidents, form));
        if (incidents.stream().anyMatch(cluster -> !cluster.accounts().isEmpty())) {
            outputs.put("post-mortems.md", PostMortemMarkdown.render(incidents));
        }
        if (!capture.textLogs().files().isEmpty()) {
            outputs.put("logs.csv", period.logs());
        }
        outputs.put("voters.csv", period.acrossGenerations().voters());
        outputs.put("timeline.csv", TimelineCsv.render(timelines, form));
        outputs.put("report.json", Json.write(WithNotice.of(Documents.audit(report, caseFile.options()),
            form.isOfRedactedCopy())));
        outputs.put("report.sarif", Sarif.render(report, caseFile.options()));
        outputs.put("timeline.svg",
            TimelineSvg.svg(timelines, Axis.OFFSET, TIMELINE_WIDTH, Palette.LIGHT, form.isOfRedactedCopy()));
        outputs.put("columns.html", ColumnsHtml.render(Stream.concat(outputs.keySet().stream(), otherFiles.stream())
                .collect(Collectors.toSet())));
        Set<String> files = Stream.concat(outputs.keySet().stream(), otherFiles.stream()).collect(Collectors.toSet());
        outputs.put("report.html", AuditHtml.ofCaseFolder(report, timelines, caseFile, period.sections(), clusters, files,
            Optional.of(evidenceHash)));
        return outputs;
    }
}
