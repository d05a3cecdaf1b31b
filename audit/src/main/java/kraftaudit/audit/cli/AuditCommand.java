package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.MetadataVersions;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.Severity;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.NextCommand;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.evidence.Difference;
import kraftaudit.audit.evidence.Verification;
import kraftaudit.audit.files.ArchiveRefused;
import kraftaudit.audit.files.Archives;
import kraftaudit.audit.files.CompliancePackage;
import kraftaudit.audit.files.Manifest;
import kraftaudit.audit.files.OutputFolder;
import kraftaudit.audit.files.RunFacts;
import kraftaudit.audit.period.PeriodTables;
import kraftaudit.audit.process.ProgressLine;
import kraftaudit.audit.report.AnswersText;
import kraftaudit.audit.report.AuditCsv;
import kraftaudit.audit.report.AuditText;
import kraftaudit.audit.report.CaptureSummary;
import kraftaudit.audit.report.CapturesReport;
import kraftaudit.audit.report.Documents;
import kraftaudit.audit.report.Json;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.PeriodSection;
import kraftaudit.audit.report.Sarif;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.start.UpgradeChecks;
import kraftaudit.audit.timeline.ClusterLanes;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.audit.upgrades.Release;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The main job. */
@Command(addMethodSubcommands = false, name = "audit",
    header = "what is wrong, why, and what to do first", synopsisHeading = "Usage: ",
    customSynopsis = "kraft-audit audit [options] PATH...",
    description = {"", "Checks everything in the PATHs. Prints the most urgent diagnosis, a plan, the committed voters",
        "and what was not examined. --details adds the proofs, every rule and the files.", ""},
    footer = {"", "Examples:", "  kraft-audit audit /captures/incident-42",
    "  kraft-audit audit --stopped --format json node1 node2 node3",
        "  kraft-audit audit --fail-on violation --profile my-profile.json node1",
        "  kraft-audit audit --at 02:13 /captures/incident-42",
        "  kraft-audit audit --output case-42 --case \"Case 42\" --examiner \"A. Turing\" incident-42.tar.gz",
        "  kraft-audit audit --since 2026-10-01 --until 2026-12-31 --with-access --output q4 /captures",
        "  kraft-audit audit --each --jobs 8 --format csv /captures > all.csv"})
final class AuditCommand extends CaptureCommand {
    /** The lowest severity that leads to exit code 1. */
    enum FailOn {
        VIOLATION, IRREGULAR, NOTE, NEVER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean failsOn(Severity worst) {
            return this != NEVER && worst.atLeast(Severity.valueOf(name()));
        }
    }

    /** The formats for stdout. */
    enum Format {
        TEXT, CSV, JSON, SARIF;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Instant started = Instant.now();

    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "text",
        description = "${COMPLETION-CANDIDATES} (default text)")
    private Format format = Format.TEXT;

    @Option(names = "--details", description = "text: also show proofs, every rule, and files that were not used")
    private boolean details;

    @Option(names = {"-o", "--output"}, paramLabel = "DIR",
        description = "write a case folder there: the report in every form, and a manifest with the SHA-256 "
            + "of every file")
    private Optional<Path> folder = Optional.empty();

    @Option(names = "--overwrite", description = "--output: DIR may hold files; those of the case folder are replaced")
    private boolean overwrite;

    @Option(names = "--with-state",
        description = "--output: also write state.csv, the cluster's metadata at the end of the log or the period")
    private boolean withState;

    @Option(names = "--with-changes", description =
        "--output: also write changes.csv and changes.txt, every change of the cluster's metadata")
    private boolean withChanges;

    @Option(names = "--with-access", description = "--output: also write access.csv, who could do what from when until when")
    private boolean withAccess;

    @Mixin
    private AuthorizerOptions authorizer = new AuthorizerOptions();

    @Option(names = "--case", paramLabel = "NAME", description = "--output: name of the case, for the first page of the report")
    private Optional<String> caseName = Optional.empty();

    @Option(names = "--examiner", paramLabel = "NAME", description = "--output: who runs the audit, for the first page of the "
        + "report")
    private Optional<String> examiner = Optional.empty();

    @Option(names = "--date", paramLabel = "YYYY-MM-DD", converter = DateConverter.class,
        description = "--output: date of the audit, for the report (default: that of SOURCE_DATE_EPOCH, or else today, in UTC)")
    private Optional<LocalDate> date = Optional.empty();

    @Option(names = "--each", description =
        "audit every folder and archive directly below a PATH as a capture of its own, and print one row for each; one that "
        + "fails does not stop the others; --jobs sets how many run at a time")
    private boolean each;

    @Option(names = "--upgrade-to", paramLabel = "RELEASE",
        description = "also say what stands in the way of this release of Kafka, such as 4.4")
    private Optional<String> upgrade = Optional.empty();

    @Mixin
    private PeriodOptions period = new PeriodOptions();

    @Option(names = "--fail-on", paramLabel = "SEVERITY", defaultValue = "irregular",
        description = "exit 1 for findings of this severity and above: ${COMPLETION-CANDIDATES} (default irregular)")
    private FailOn failOn = FailOn.IRREGULAR;

    @Override
    public List<String> columns() {
        return AuditCsv.HEADER;
    }

    @Override
    public Map<String, Class<?>> documents() {
        return Map.of("audit", Documents.AuditDocument.class, "captures", CapturesReport.CapturesDocument.class,
            "manifest", Manifest.class);
    }

    @Override
    public List<String> others() {
        return List.of(
            "SARIF 2.1.0: a result for each finding with the bytes it is about, every rule, every file with its SHA-256.",
            "--output DIR: report.txt, report.html, columns.html, outcomes.csv (the CSV), findings.csv (only the findings, with "
                + "a column locator), incidents.csv, coverage.csv, gaps.csv, "
                + "diagnoses.csv, plan.csv, quorum.csv, access-changes.csv, evidence.csv, evidence.sha256, "
                + "voters.csv, timeline.csv, report.json, report.sarif, timeline.svg, manifest.json, manifest.sha256; "
                + "with text logs logs.csv, with --with-access access.csv, "
                + "with --with-state state.csv, with --with-changes changes.csv and changes.txt. Everything but the manifest is "
                + "the same for the same input, version and date. With --each: captures/NAME/ holds a case folder for each "
                + "capture; summary.txt, summary.csv, summary.json, outcomes.csv and findings.csv cover all of them, with a "
                + "column capture.");
    }

    @Override
    void check() throws WrongUsage {
        period.check();
        if (upgrade.isPresent() && upgrade.flatMap(Release::parse).filter(to -> UpgradeChecks.levelOf(to).isPresent())
            .isEmpty()) {
            throw new WrongUsage("--upgrade-to: expected a release of Kafka from 3.0 to "
                + Release.parse(MetadataVersions.name(MetadataVersions.highestKnown())).orElseThrow() + ", got '" + upgrade.get()
                + "'");
        }
        if (period.isGiven() && folder.isEmpty() && (format != Format.TEXT || details || each)) {
            throw new WrongUsage("--at, --since and --until go with the short report or --output; `kraft-audit timeline` has "
                + "them for every format");
        }
        if (authorizer.isGiven() && !withAccess) {
            throw new WrongUsage("--super-users and --allow-everyone go with --with-access");
        }
        if (folder.isPresent()) {
            InputOptions.named("--output", folder.get().toString());
        }
        if (folder.isPresent() && format != Format.TEXT) {
            throw new WrongUsage("--output writes every format; --format " + format + " goes with stdout");
        }
        if (each && format == Format.SARIF) {
            throw new WrongUsage("--each: SARIF describes a single capture; --output writes one for each");
        }
        if (!tables().isEmpty() && folder.isEmpty()) {
            String table = tables().iterator().next().name().toLowerCase(Locale.ROOT);
            throw new WrongUsage("--with-" + table + " goes with --output; `kraft-audit " + table + "` prints it");
        }
        if (date.isPresent() && folder.isEmpty()) {
            throw new WrongUsage("--date goes with --output");
        }
        if (date.isEmpty() && folder.isPresent()) {
            date = DateConverter.ofEpoch(System.getenv("SOURCE_DATE_EPOCH"));
        }
        if ((overwrite || caseName.isPresent() || examiner.isPresent()) && folder.isEmpty()) {
            throw new WrongUsage((overwrite ? "--overwrite" : caseName.isPresent() ? "--case" : "--examiner")
                + " goes with --output");
        }
    }

    @Override
    CaptureInput load(Capture capture, Pipe.Settings settings, boolean hashes) {
        CaptureInput loaded = super.load(capture, settings, hashes);
        return upgrade.flatMap(Release::parse).map(loaded::upgradingTo).orElse(loaded);
    }

    /** SARIF names the hash of every file. */
    @Override
    boolean hashes() {
        return format == Format.SARIF;
    }

    @Override
    boolean tellsUnread() {
        return true;
    }

    @Override
    boolean drawsProgress() {
        return super.drawsProgress() && !each;
    }

    @Override
    int run(Pipe.Settings settings) throws Exception {
        if (each) {
            return each(settings);
        }
        if (folder.isEmpty()) {
            return super.run(settings);
        }
        List<Path> paths = input().paths();
        try (OutputFolder writing = OutputFolder.open(folder.get(), overwrite, paths)) {
            Audited audited = audited(paths, settings, Optional.of(writing), "");
            writing.commit();
            if (overwrite) {
                tellOfMissing(leftOver(folder.get()));
            }
            Page page = new Page(output().style()).line(0, 2, Answers.of(audited.report()).headline());
            audited.periods().forEach(section -> page.line(0, 2, section.summary()));
            print(page.line(0, 2, "written to " + folder.get()
                + "; SHA-256 of its manifest.json: " + audited.hash())
                .toString());
            return audited.code();
        }
    }

    /** Files that the folder had before are kept, such as a table that only an earlier audit was asked for. */
    private static List<String> leftOver(Path written) throws IOException {
        List<String> names = Verification.of(written, Optional.empty(), Optional.empty()).differences().stream()
            .filter(difference -> difference.change() == Difference.Change.ADDED).map(Difference::name).toList();
        return names.isEmpty() ? List.of()
            : List.of("the folder also holds files that are not from this audit, and `verify` will "
            + "report them as added until you move them out: " + String.join(", ", names));
    }

    /** @param hash of the manifest; empty if none was written */
    private record Audited(AuditReport report, int code, String hash, List<PeriodSection> periods) {
    }

    /** Audits one capture, and writes its package if there is an output folder. */
    private Audited audited(List<Path> paths, Pipe.Settings settings, Optional<OutputFolder> writing, String prefix)
        throws Exception {
        try (Archives archives = input().archives()) {
            List<String> args = new ArrayList<>(spec().root().commandLine().getParseResult().originalArgs());
            if (spec().parent() == null) {
                args.add(0, spec().name());
            }
            Set<Path> packed = writing.isPresent() ? paths.stream().filter(Archives::isArchive).collect(Collectors.toSet())
                : Set.of();
            RunFacts facts = RunFacts.begin(args, started, paths, caseName, examiner, packed).dated(date)
                .readWith(readingOptions());
            CaptureInput capture = load(CaptureFinder.findGiven(archives.given(paths)), settings, writing.isPresent());
            List<Period> periods = period.isGiven() ? period.of(capture.clusters()) : List.of();
            if (periods.stream().anyMatch(one -> one.timeFrom().orElse(0) >= one.timeTo().orElse(1) || one.from() > one.to())) {
                throw new WrongUsage("the period ends before it begins");
            }
            PeriodTables chosen = PeriodTables.of(capture, periods, authorizer.given(), output().csvRaw());
            AuditReport report = Rules.check(chosen.narrowed());
            int code = exitCode(report, failOn);
            String hash = writing.isEmpty() ? ""
                : CompliancePackage.write(writing.get(), prefix, chosen, report, tables(), code, facts);
            return new Audited(report, code, hash, chosen.sections());
        }
    }

    private Set<CompliancePackage.Table> tables() {
        Set<CompliancePackage.Table> tables = EnumSet.noneOf(CompliancePackage.Table.class);
        if (withState) {
            tables.add(CompliancePackage.Table.STATE);
        }
        if (withChanges) {
            tables.add(CompliancePackage.Table.CHANGES);
        }
        if (withAccess) {
            tables.add(CompliancePackage.Table.ACCESS);
        }
        return tables;
    }

    // ---- many captures ----

    private int each(Pipe.Settings settings) throws Exception {
        List<EachCapture.Named> captures = EachCapture.find(input().paths());
        remark(() -> "found " + captures.size() + " captures");
        if (folder.isEmpty()) {
            List<CaptureSummary> summaries = summaries(captures, settings, Optional.empty());
            print(switch (format) {
                case TEXT, SARIF -> CapturesReport.text(summaries, output().style());
                case CSV -> CapturesReport.outcomes(summaries);
                case JSON -> Json.write(CapturesReport.document(summaries));
            });
            return EachCapture.exitCode(summaries);
        }
        try (OutputFolder writing = OutputFolder.open(folder.get(), overwrite, input().paths())) {
            List<CaptureSummary> summaries = summaries(captures, settings, Optional.of(writing));
            writing.write("outcomes.csv", CapturesReport.outcomes(summaries));
            writing.write("findings.csv", CapturesReport.findings(summaries));
            writing.write("summary.csv", CapturesReport.csv(summaries, output().csvRaw()));
            writing.write("summary.json", Json.write(CapturesReport.document(summaries)));
            writing.write("summary.txt", CapturesReport.text(summaries, Style.PLAIN));
            writing.commit();
            print(new Page(output().style()).line(0, 2, CapturesReport.verdict(summaries)).line(0, 2, "written to " + folder.get()
                + ": the summary, and the case folder of each under captures/").toString());
            return EachCapture.exitCode(summaries);
        }
    }

    private List<CaptureSummary> summaries(List<EachCapture.Named> captures, Pipe.Settings settings,
        Optional<OutputFolder> writing) throws Exception {
        Pipe.Settings alone = new Pipe.Settings(settings.profile(), settings.schemas(), settings.options(), 1);
        try (ProgressLine line = new ProgressLine(spec().commandLine().getErr(), System::nanoTime)) {
            return EachCapture.audit(captures, settings.threads(), output().csvRaw(), capture -> {
                Audited audited = audited(List.of(capture.path()), alone, writing, "captures/" + capture.name() + "/");
                return CaptureSummary.of(capture.name(), audited.report(), audited.code(), output().csvRaw());
            }, done -> {
                if (output().progress()) {
                    line.captures(done, captures.size());
                }
            });
        }
    }

    /** Only the text has a form for text logs and settings alone. */
    @Override
    Capture find(Archives archives) throws WrongUsage, ArchiveRefused, NothingFound {
        return format == Format.TEXT ? CaptureFinder.findWithTextLogsOrSettings(archives.given(input().paths()))
            : super.find(archives);
    }

    @Override
    int answer(CaptureInput capture) throws WrongUsage, IOException {
        if (capture.capture().directories().isEmpty()) {
            print(WithoutDirectories.text(capture, upgrade.flatMap(Release::parse), period, details, output().style()));
            return ExitCode.INPUT;
        }
        AuditReport report = Rules.check(capture);
        print(switch (format) {
            case TEXT -> text(capture, report);
            case CSV -> AuditCsv.render(report, output().csvRaw());
            case JSON -> Json.write(Documents.audit(report, readingOptions()));
            case SARIF -> Sarif.render(report, readingOptions());
        });
        return exitCode(report, failOn);
    }

    private String text(CaptureInput capture, AuditReport report) throws WrongUsage, IOException {
        if (period.isGiven()) {
            List<Timeline> timelines = report.clusters().stream().map(cluster -> ClusterLanes.of(capture, cluster)).toList();
            return AnswersText.render(Answers.of(report), timelines, period.of(capture.clusters()), output().style());
        }
        String paths = NextCommand.paths(input().paths(), readingOptions());
        return details ? AuditText.render(report, paths, output().style())
            : AnswersText.render(Answers.of(report), paths, output().style());
    }

    /** The most serious reason decides: a rule that failed itself, then a capture without a readable log, then findings. */
    static int exitCode(AuditReport report, FailOn failOn) {
        if (report.hasDefect()) {
            return ExitCode.FAULT;
        }
        if (lacksEveryLog(report.clusters().stream().map(ClusterReport::cluster).toList())) {
            return ExitCode.INPUT;
        }
        return report.worst().filter(failOn::failsOn).isPresent() ? ExitCode.FINDINGS : ExitCode.NOTHING;
    }
}
