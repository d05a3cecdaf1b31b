package kraftaudit.audit.files;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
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
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.FileState;
import kraftaudit.audit.Triage;
import kraftaudit.audit.Witnessed;
import kraftaudit.audit.access.AccessChangesCsv;
import kraftaudit.audit.advice.Script;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.answers.NextCommand;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.casefile.ClusterCase;
import kraftaudit.audit.casefile.Reading;
import kraftaudit.audit.check.CheckDocument;
import kraftaudit.audit.check.Checked;
import kraftaudit.audit.compliance.ClusterVerdict;
import kraftaudit.audit.compliance.ComplianceCheck;
import kraftaudit.audit.evidence.Evidence;
import kraftaudit.audit.incidents.ChosenIncidents;
import kraftaudit.audit.incidents.IncidentsCsv;
import kraftaudit.audit.period.PeriodAccount;
import kraftaudit.audit.period.PeriodTables;
import kraftaudit.audit.quorum.AskedFor;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.repair.FixProgram;
import kraftaudit.audit.report.AuditCsv;
import kraftaudit.audit.report.AuditHtml;
import kraftaudit.audit.report.AuditText;
import kraftaudit.audit.report.CaseFile;
import kraftaudit.audit.report.Documents;
import kraftaudit.audit.report.Json;
import kraftaudit.audit.report.PeriodSection;
import kraftaudit.audit.report.Product;
import kraftaudit.audit.report.RulesReport;
import kraftaudit.audit.report.Sarif;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.report.TimelineCsv;
import kraftaudit.audit.report.Times;
import kraftaudit.audit.report.TriageTables;
import kraftaudit.audit.report.Words;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.timeline.Axis;
import kraftaudit.audit.timeline.ClusterLanes;
import kraftaudit.audit.timeline.Palette;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.audit.timeline.TimelineSvg;
import kraftaudit.audit.voters.ChangesDocument;
import kraftaudit.audit.voters.QuorumDocument;
import kraftaudit.reader.Hashes;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.Authorizer;

/** An audit in every format, as a folder that can be attached to a case. */
public final class CompliancePackage {
    private static final String MANIFEST = "manifest.json";
    private static final String GAPS = "gaps.csv";
    private static final double TIMELINE_WIDTH = 1400;

    private CompliancePackage() {
    }

    /**
     * Writes the package.
     *
     * @param capture read with hashes
     * @param prefix  what the names in the folder begin with; empty or ending in {@code /}
     * @param csvRaw  whether CSV text that a spreadsheet would take for a formula is left as it is
     * @param more    tables to add to those of every package
     * @return the SHA-256 of the manifest
     */
    public static String write(OutputFolder folder, String prefix, CaptureInput capture, AuditReport report, boolean csvRaw,
        Set<Table> more, int exitCode, RunFacts facts) throws OutputRefused {
        PeriodTables whole;
        try {
            whole = PeriodTables.of(capture, List.of(), Authorizer.UNKNOWN, csvRaw);
        } catch (IOException failed) {
            throw OutputRefused.system(folder.unfinished(), failed);
        }
        return write(folder, prefix, whole, report, more, exitCode, facts);
    }

    /**
     * Writes the package of a period.
     *
     * @param report of {@link PeriodTables#narrowed}
     */
    public static String write(OutputFolder folder, String prefix, PeriodTables period, AuditReport report, Set<Table> more,
        int exitCode, RunFacts facts) throws OutputRefused {
        AuditReport whole = ComplianceCheck.applyRules(period.capture());
        List<ClusterVerdict> verdicts = new ArrayList<>();
        try {
            for (PeriodAccount account : period.accounts()) {
                QuorumTable history = QuorumTable.of(whole.clusters().get(verdicts.size()));
                verdicts.add(ComplianceCheck.of(whole, history, request(account.period())));
            }
        } catch (IOException failed) {
            throw OutputRefused.system(folder.unfinished(), failed);
        }
        return writeWith(verdicts, folder, prefix, period, report, more, exitCode, facts);
    }

    /** Writes the package of a period whose verdicts are decided already. */
    @SuppressWarnings("exports")
    public static String writeWith(List<ClusterVerdict> verdicts, OutputFolder folder, String prefix, PeriodTables period,
        AuditReport report, Set<Table> more, int exitCode, RunFacts facts) throws OutputRefused {
        CaptureInput capture = period.capture();
        Map<String, byte[]> outputs = new LinkedHashMap<>();
        Set<String> streamed = new HashSet<>(Set.of(GAPS, Evidence.TABLE, Evidence.CHECKSUMS, MANIFEST));
        more.forEach(table -> streamed.addAll(table.files.keySet()));
        Evidence evidence = new Evidence(capture.files());
        Manifest.Output evidenceList = write(folder, prefix, Evidence.TABLE,
            (tabulated, out) -> evidence.table(period.csvRaw(), out), period);
        try {
            outputs(period, report, clusters(period, report, verdicts), facts.caseFile(), streamed, evidenceList.sha256())
                .forEach((name, text) -> outputs.put(name, text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException failed) {
            throw OutputRefused.system(folder.unfinished(), failed);
        }
        if (outputs.containsKey(Script.NAME)) {
            outputs.put(FixProgram.jar().name(), FixProgram.bytes());
        }
        List<Manifest.Output> listed = new ArrayList<>(
            outputs.entrySet().stream().map(e -> output(e.getKey(), e.getValue())).toList());
        listed.add(write(folder, prefix, GAPS, PeriodTables::gaps, period));
        listed.add(evidenceList);
        listed.add(write(folder, prefix, Evidence.CHECKSUMS,
            (tabulated, out) -> evidence.checksums(facts.inputs(), facts.archives(), out), period));
        for (Table table : more) {
            for (Map.Entry<String, Tabulated> file : table.files.entrySet()) {
                listed.add(write(folder, prefix, file.getKey(), file.getValue(), period));
            }
        }
        byte[] manifest = Json.write(manifest(capture, report, exitCode, facts, listed)).getBytes(StandardCharsets.UTF_8);
        Manifest.Output last = output(MANIFEST, manifest);
        StringBuilder hashes = new StringBuilder();
        Stream.concat(Stream.of(last), listed.stream())
            .forEach(o -> hashes.append(o.sha256()).append("  ").append(o.name()).append('\n'));
        for (Map.Entry<String, byte[]> output : outputs.entrySet()) {
            folder.write(prefix + output.getKey(), output.getValue());
        }
        folder.write(prefix + MANIFEST, manifest);
        folder.write(prefix + "manifest.sha256", hashes.toString().getBytes(StandardCharsets.UTF_8));
        return last.sha256();
    }

    private static List<ClusterCase> clusters(PeriodTables period, AuditReport report, List<ClusterVerdict> verdicts) {
        return IntStream.range(0, verdicts.size()).mapToObj(i -> ClusterCase.of(report.clusters().get(i), verdicts.get(i),
            Optional.of(period.accounts().get(i)).filter(account -> !account.isWhole()).map(PeriodAccount::offsets))).toList();
    }

    /** The question that a program asks by giving a part of the log. */
    private static ComplianceRequest request(Period period) {
        Duration exact = Duration.ofMillis(1);
        boolean byTime = period.timeFrom().isPresent();
        long from = period.timeFrom().orElse(period.from());
        long to = byTime ? period.timeTo().orElse(Long.MAX_VALUE) : period.to();
        Moment since = byTime ? new Moment.Time(Instant.ofEpochMilli(from), exact) : new Moment.Offset(from);
        Moment until = byTime ? new Moment.Time(Instant.ofEpochMilli(to - 1), exact) : new Moment.Offset(to);
        return new ComplianceRequest(Optional.of(since).filter(given -> from > 0),
            Optional.of(until).filter(given -> to < Long.MAX_VALUE), List.of(), Optional.empty());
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

    /** Writes a file that may be too long for memory. */
    private static Manifest.Output write(OutputFolder folder, String prefix, String name, Tabulated table, PeriodTables period)
        throws OutputRefused {
        folder.write(prefix + name, stream -> {
            Writer out = new OutputStreamWriter(stream, StandardCharsets.UTF_8);
            try {
                table.write(period, text -> append(out, text));
            } catch (UncheckedIOException failed) {
                throw failed.getCause();
            }
            out.flush();
        });
        Path file = folder.unfinished().resolve(prefix + name);
        try {
            return new Manifest.Output(name, Files.size(file), Hashes.sha256(file, bytes -> { }));
        } catch (IOException failed) {
            throw OutputRefused.system(file, failed);
        }
    }

    private static void append(Writer out, String text) {
        try {
            out.write(text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The files that are the same, byte for byte, in every run on the same input and with the same date. */
    private static Map<String, String> outputs(PeriodTables period, AuditReport report, List<ClusterCase> clusters,
        CaseFile caseFile, Set<String> otherFiles, String evidenceHash) throws IOException {
        CaptureInput capture = period.narrowed();
        boolean csvRaw = period.csvRaw();
        List<Timeline> timelines = new ArrayList<>();
        for (PeriodAccount account : period.accounts()) {
            Timeline whole = ClusterLanes.of(capture, report.clusters().get(timelines.size()));
            timelines.add(account.isWhole() ? whole : whole.within(account.period()));
        }
        Map<String, String> outputs = new LinkedHashMap<>();
        outputs.put("report.txt", period.sections().stream().map(PeriodSection::text).collect(Collectors.joining())
            + AuditText.render(report, NextCommand.paths(List.of(), caseFile.options()), Style.PLAIN));
        CheckDocument check = CheckDocument.of(clusters.stream().map(ClusterCase::verdict).map(Checked::of).toList());
        outputs.put("controls.csv", check.controlsCsv(csvRaw));
        outputs.put("quorum-history.csv", check.historyCsv(csvRaw));
        QuorumDocument quorum = QuorumDocument.of(clusters.stream().map(ClusterCase::table).toList(), AskedFor.ALL);
        outputs.put("quorum.csv", QuorumDocument.csv(quorum.rows(), csvRaw));
        if (!quorum.otherBranches().isEmpty()) {
            outputs.put("quorum-branches.csv", QuorumDocument.csv(quorum.otherBranches(), csvRaw));
        }
        outputs.put("voter-changes.csv", ChangesDocument.of(clusters.stream().map(ClusterCase::table).toList()).csv(csvRaw));
        outputs.put("access-changes.csv", AccessChangesCsv.render(clusters, csvRaw));
        Triage triage = Answers.of(report).readWith(caseFile.options()).triage();
        outputs.put("diagnoses.csv", TriageTables.diagnosesCsv(triage, csvRaw));
        outputs.put("plan.csv", TriageTables.planCsv(triage, csvRaw));
        if (capture.analyses().stream().anyMatch(analysis -> analysis.upgrade().isPresent())) {
            triage.script().ifPresent(script -> outputs.put(Script.NAME, script));
        }
        outputs.put("coverage.csv", period.coverage());
        outputs.put("outcomes.csv", AuditCsv.render(report, csvRaw));
        outputs.put("findings.csv", AuditCsv.findings(report, csvRaw));
        outputs.put("incidents.csv", IncidentsCsv.render(capture.analyses().stream()
            .map(ChosenIncidents::of).toList(), csvRaw));
        if (!capture.textLogs().files().isEmpty()) {
            outputs.put("logs.csv", period.logs());
        }
        outputs.put("voters.csv", period.voters());
        outputs.put("timeline.csv", TimelineCsv.render(timelines, csvRaw));
        outputs.put("report.json", Json.write(Documents.audit(report, caseFile.options())));
        outputs.put("report.sarif", Sarif.render(report, caseFile.options()));
        outputs.put("timeline.svg", TimelineSvg.svg(timelines, Axis.OFFSET, TIMELINE_WIDTH, Palette.LIGHT));
        outputs.put("columns.html", AuditHtml.columns(Stream.concat(outputs.keySet().stream(), otherFiles.stream())
            .collect(Collectors.toSet())));
        Set<String> files = Stream.concat(outputs.keySet().stream(), otherFiles.stream()).collect(Collectors.toSet());
        outputs.put("report.html", AuditHtml.ofCaseFolder(report, timelines, caseFile, period.sections(), clusters, files,
            Optional.of(evidenceHash)));
        return outputs;
    }

    private static Manifest.Output output(String name, byte[] bytes) {
        return new Manifest.Output(name, bytes.length, Hashes.sha256(bytes));
    }

    // ---- the manifest ----

    private static Manifest manifest(CaptureInput capture, AuditReport report, int exitCode, RunFacts facts,
        List<Manifest.Output> outputs) {
        Manifest.RuleSet rules = new Manifest.RuleSet(Rules.ALL.size(),
            Hashes.sha256(RulesReport.csv(true).getBytes(StandardCharsets.UTF_8)));
        List<Manifest.Input> inputs = facts.inputs().stream()
            .map(path -> input(path, Optional.ofNullable(facts.archives().get(path)))).toList();
        Manifest.Run run = new Manifest.Run(facts.commandLine(), Path.of("").toAbsolutePath().toString(), time(facts.started()),
            time(Instant.now()), ZoneId.systemDefault().getId(), System.getProperty("java.version"),
            System.getProperty("java.vendor"), System.getProperty("java.vm.name"), System.getProperty("os.name"),
            System.getProperty("os.version"), System.getProperty("os.arch"));
        return new Manifest(Manifest.SCHEMA_VERSION, new Manifest.Tool(Product.THIS.name(), Product.THIS.version(), build()),
            rules, Documents.profile(report.profile()), run, facts.caseName(), facts.examiner(), Words.verdict(report),
            exitCode, inputs, files(capture.files()), outputs);
    }

    private static String time(Instant instant) {
        return Times.iso(instant.toEpochMilli()).orElse(instant.toString());
    }

    private static Manifest.Input input(Path path, Optional<FileState> archive) {
        String real;
        try {
            real = path.toRealPath().toString();
        } catch (IOException gone) {
            real = path.toAbsolutePath().toString();
        }
        return new Manifest.Input(path.toString(), real, archive.isPresent(), archive.map(FileState::length),
            archive.map(a -> time(a.modified())), archive.flatMap(FileState::sha256),
            archive.flatMap(a -> a.later(path, bytes -> { }).sha256()));
    }

    private static List<Manifest.InputFile> files(Witnessed witnessed) {
        Map<CapturedFile, String> changed = witnessed.changed();
        List<Manifest.InputFile> files = new ArrayList<>();
        for (int i = 0; i < witnessed.files().size(); i++) {
            CapturedFile file = witnessed.files().get(i);
            Optional<FileState> before = Optional.of(witnessed.before().get(i)).filter(s -> s.problem().isEmpty());
            Optional<FileState> after = Optional.of(witnessed.after().get(i)).filter(s -> s.problem().isEmpty());
            files.add(new Manifest.InputFile(file.name(), file.kind().name(), Reading.of(file) != Reading.NOTHING,
                Words.why(file),
                before.map(FileState::length), before.map(s -> time(s.modified())), before.flatMap(FileState::sha256),
                after.flatMap(FileState::sha256), changed.containsKey(file)));
        }
        return files;
    }

    /** The jars of the modules reader, replay and audit. */
    private static List<Manifest.Output> build() {
        List<Manifest.Output> jars = new ArrayList<>();
        for (Class<?> part : List.of(Event.class, CaptureHistory.class, CompliancePackage.class)) {
            try {
                Optional<URL> place = Optional.ofNullable(part.getProtectionDomain().getCodeSource())
                    .map(CodeSource::getLocation);
                if (place.isPresent()) {
                    Path jar = Path.of(place.get().toURI());
                    if (Files.isRegularFile(jar)) {
                        jars.add(new Manifest.Output(jar.getFileName().toString(), Files.size(jar),
                            Hashes.sha256(jar, bytes -> { })));
                    }
                }
            } catch (IOException | URISyntaxException | RuntimeException notFromJars) {
                // Then only the version says what this is.
            }
        }
        return jars;
    }
}
