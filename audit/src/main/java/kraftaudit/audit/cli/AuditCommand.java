package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.cli.shell.ProgressLine;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.casefile.CompliancePackage;
import kraftaudit.audit.output.casefile.Manifest;
import kraftaudit.audit.output.casefile.PeriodSection;
import kraftaudit.audit.output.casefile.PeriodTables;
import kraftaudit.audit.output.casefile.RunFacts;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.rules.start.UpgradeChecks;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.verdict.compliance.ComplianceWords;
import kraftaudit.audit.views.audit.AnswersText;
import kraftaudit.audit.views.audit.AuditCsv;
import kraftaudit.audit.views.audit.AuditText;
import kraftaudit.audit.views.audit.CaptureSummary;
import kraftaudit.audit.views.audit.CapturesReport;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.audit.Sarif;
import kraftaudit.audit.views.check.Checked;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.reader.settings.Release;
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
        "  kraft-audit audit --since -26h --max-age 26h --strict --fail-on uncertain /captures",
        "  kraft-audit audit --output case-42 --case \"Case 42\" --examiner \"Platform team\" incident-42.tar.gz",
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

    @Mixin
    private CaseOptions caseFolder = new CaseOptions();

    @Mixin
    private TableOptions extras = new TableOptions();

    @Mixin
    private AuthorizerOptions authorizer = new AuthorizerOptions();

    @Option(names = "--each", description =
        "audit every folder and archive directly below a PATH as a capture of its own, and print one row for each; one that "
        + "fails does not stop the others; --jobs sets how many run at a time")
    private boolean each;

    @Option(names = "--upgrade-to", paramLabel = "RELEASE",
        description = "also report what blocks an upgrade to this Kafka release, such as 4.4")
    private Optional<String> upgrade = Optional.empty();

    @Mixin
    private PeriodOptions period = new PeriodOptions();

    @Option(names = "--fail-on", paramLabel = "SEVERITY",
        description = "exit 1 for findings of this severity and above, or for diagnoses of this urgency and above: "
            + "${COMPLETION-CANDIDATES} (by default for irregular and at-risk, for a warning not to start, and if nothing was "
            + "examined)")
    private Optional<AuditThreshold> failOn = Optional.empty();

    @Mixin
    private EvidenceOptions evidence = new EvidenceOptions();

    @Mixin
    private VerdictOptions verdict = new VerdictOptions();

    @Override
    public Formats formats() {
        return new Formats(AuditCsv.TABLE.header(),
            Map.of("audit", Documents.AuditDocument.class, "captures", CapturesReport.CapturesDocument.class,
                "manifest", Manifest.class, "settings", SettingsDocument.class), List.of(
            "SARIF 2.1.0: a result for each finding with the bytes it is about, every rule, every file with its SHA-256.",
            "--output DIR: report.txt, report.html, columns.html, outcomes.csv (the CSV), findings.csv (only the findings, with "
                + "a column locator), incidents.csv, coverage.csv, gaps.csv, "
                + "controls.csv, quorum-history.csv, witnesses.csv, voter-changes.csv, "
                + "diagnoses.csv, plan.csv, quorum.csv, access-changes.csv, evidence.csv, evidence.sha256, "
                + "voters.csv, timeline.csv, report.json, report.sarif, timeline.svg, manifest.json, manifest.sha256; "
                + "with text logs logs.csv, with --with-access access.csv, "
                + "with --with-state state.csv, with --with-changes changes.csv and changes.txt. Everything but the manifest is "
                + "the same for the same input, version and date. With --each: captures/NAME/ holds a case folder for each "
                + "capture; summary.txt, summary.csv, summary.json, outcomes.csv and findings.csv cover all of them, with a "
                + "column capture."));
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
        if (authorizer.isGiven() && !extras.tables().contains(CompliancePackage.Table.ACCESS)) {
            throw new WrongUsage("--super-users and --allow-everyone require --with-access");
        }
        if (caseFolder.isGiven() && format != Format.TEXT) {
            throw new WrongUsage("--output writes every format; --format " + format + " applies only to standard output");
        }
        if (each && format == Format.SARIF) {
            throw new WrongUsage("--each: SARIF describes a single capture; --output writes one for each");
        }
        if (verdict.isGiven() && (!caseFolder.isGiven() || each)) {
            throw new WrongUsage("--expect-voters and --accept require --output for one capture; `kraft-audit check` takes both");
        }
        verdict.request(period);
        extras.check(caseFolder);
        caseFolder.check();
    }

    @Override
    CaptureInput load(Capture capture, Pipe.Settings settings, boolean hashes) throws WrongUsage {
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
    int run() throws Exception {
        if (each) {
            return each(settings());
        }
        if (!caseFolder.isGiven()) {
            return super.run();
        }
        List<Path> paths = input().paths();
        try (OutputFolder writing = caseFolder.open(paths); Archives archives = input().archives()) {
            Audited audited = audited(paths, archives, settings(), Optional.of(writing), "");
            Page page = new Page(output().style()).line(0, 2, Answers.of(audited.report()).headline());
            audited.periods().forEach(section -> page.line(0, 2, section.summary()));
            page.line(0, 2, "Compliance verdict: " + Checked.verdictOf(audited.verdicts()) + ". "
                + ComplianceWords.summary(audited.verdicts().stream().map(Checked::compliance).toList()));
            writing.commit();
            tellOfMissing(caseFolder.warnings());
            print(page.line(0, 2, "written to " + caseFolder.path() + "; SHA-256 of its manifest.json: " + audited.hash())
                .toString());
            return audited.code();
        }
    }

    /** @param hash of the manifest; empty if none was written */
    private record Audited(AuditReport report, int code, String hash, List<PeriodSection> periods, List<Checked> verdicts) {
    }

    /**
     * Audits one capture, and writes its package if there is an output folder.
     *
     * @param archives must stay open while the report is used, because making the plan reads the copies again
     */
    private Audited audited(List<Path> paths, Archives archives, Pipe.Settings settings, Optional<OutputFolder> writing,
        String prefix) throws Exception {
        RunFacts facts = caseFolder.facts(spec(), started, paths);
        CaptureInput capture = load(CaptureFinder.findGiven(archives.given(paths)), settings, writing.isPresent());
        PeriodTables chosen = chosen(capture);
        AuditReport report = Rules.check(chosen.narrowed());
        int code = exitCode(chosen, report, () -> Answers.of(report));
        if (writing.isEmpty()) {
            return new Audited(report, code, "", chosen.sections(), List.of());
        }
        ComplianceRequest request = verdict.request(period);
        List<ClusterVerdict> verdicts = ComplianceCheck.all(period.isGiven() ? ComplianceCheck.applyRules(capture) : report,
            request);
        List<Checked> checked = Checked.all(report, verdicts);
        VerdictOptions.refuseUnknownIds(request, checked);
        String hash = CompliancePackage.writeWith(verdicts, writing.get(), prefix, chosen, report, extras.tables(), code, facts);
        return new Audited(report, code, hash, chosen.sections(), checked);
    }

    private PeriodTables chosen(CaptureInput capture) throws IOException, WrongUsage {
        period.refuseReversed(capture.clusters());
        return period.tables(capture, authorizer.given(), output().csvRaw());
    }

    // ---- many captures ----

    private int each(Pipe.Settings settings) throws Exception {
        List<EachCapture.Named> captures = EachCapture.find(input().paths(), false);
        remark(() -> "found " + captures.size() + " captures");
        if (!caseFolder.isGiven()) {
            List<CaptureSummary> summaries = summaries(captures, settings, Optional.empty());
            print(switch (format) {
                case TEXT, SARIF -> CapturesReport.text(summaries, output().style());
                case CSV -> CapturesReport.outcomes(summaries);
                case JSON -> Json.write(CapturesReport.document(summaries));
            });
            return EachCapture.exitCode(summaries);
        }
        try (OutputFolder writing = caseFolder.open(input().paths())) {
            List<CaptureSummary> summaries = summaries(captures, settings, Optional.of(writing));
            writing.write("outcomes.csv", CapturesReport.outcomes(summaries));
            writing.write("findings.csv", CapturesReport.findings(summaries));
            writing.write("summary.csv", CapturesReport.csv(summaries, output().csvRaw()));
            writing.write("summary.json", Json.write(CapturesReport.document(summaries)));
            writing.write("summary.txt", CapturesReport.text(summaries, Style.PLAIN));
            writing.commit();
            print(new Page(output().style()).line(0, 2, CapturesReport.verdict(summaries))
                .line(0, 2, "written to " + caseFolder.path() + ": the summary, and the case folder of each under captures/")
                .toString());
            return EachCapture.exitCode(summaries);
        }
    }

    private List<CaptureSummary> summaries(List<EachCapture.Named> captures, Pipe.Settings settings,
        Optional<OutputFolder> writing) throws Exception {
        Pipe.Settings alone = new Pipe.Settings(settings.profile(), settings.schemas(), settings.options(), 1);
        Set<String> redacted = new ConcurrentSkipListSet<>();
        List<CaptureSummary> summaries;
        try (ProgressLine line = new ProgressLine(spec().commandLine().getErr(), System::nanoTime)) {
            summaries = EachCapture.audit(captures, settings.threads(), output().csvRaw(), capture -> {
                try (Archives archives = input().archives()) {
                    Audited audited = audited(List.of(capture.path()), archives, alone, writing, capture.folder());
                    RedactedCopy.notice(audited.report().capture())
                        .ifPresent(notice -> redacted.add(capture.name() + ": " + notice));
                    return CaptureSummary.of(capture.name(), audited.report(), audited.code(), output().csvRaw());
                }
            }, done -> {
                if (output().progress()) {
                    line.captures(done, captures.size());
                }
            });
        }
        if (format == Format.CSV) {
            // The other formats have the notice in each capture's headline.
            redacted.forEach(this::warnAlways);
        }
        return summaries;
    }

    /** Text logs alone have only the text, and settings alone also JSON. */
    @Override
    Capture find(Archives archives) throws WrongUsage, ArchiveRefused, NothingFound {
        if (format == Format.TEXT) {
            return CaptureFinder.findWithTextLogsOrSettings(archives.given(input().paths()));
        }
        try {
            return super.find(archives);
        } catch (NothingFound noDirectory) {
            Capture rest = CaptureFinder.findWithTextLogsOrSettings(archives.given(input().paths()));
            if (rest.others().stream().noneMatch(file -> file.kind() == FileKind.SERVER_SETTINGS)) {
                throw noDirectory;
            }
            if (format == Format.JSON) {
                return rest;
            }
            throw new NothingFound(input().paths().stream().map(path -> path + ": no log directory in it, and the answer for "
                + "settings alone exists only as text and JSON").toList());
        }
    }

    @Override
    int answer(CaptureInput capture) throws WrongUsage, IOException {
        if (capture.capture().directories().isEmpty()) {
            SettingsAlone alone = SettingsAlone.of(capture, upgrade.flatMap(Release::parse));
            print(format == Format.JSON ? json(alone.document())
                : WithoutDirectories.text(capture, alone, period, details, output().style()));
            if (alone.nodes().isEmpty() || failOn.isEmpty()) {
                return ExitCode.INPUT;
            }
            return evidence.isGiven() || failOn.get().isReachedBy(alone.worst()) ? ExitCode.FINDINGS : ExitCode.NOTHING;
        }
        PeriodTables chosen = chosen(capture);
        AuditReport report = Rules.check(chosen.narrowed());
        Optional<Answers> shown = Optional.of(report).filter(any -> format == Format.TEXT)
            .map(any -> PlanFolder.answers(report, Optional.empty()));
        print(switch (format) {
            case TEXT -> text(report, shown.orElseThrow());
            case CSV -> AuditCsv.render(report, output().csvRaw());
            case JSON -> json(Documents.audit(report, readingOptions()));
            case SARIF -> Sarif.render(report, readingOptions());
        });
        return exitCode(chosen, report, () -> shown.orElseGet(() -> Answers.of(report)));
    }

    private String text(AuditReport report, Answers answers) throws WrongUsage {
        String paths = NextCommand.paths(input().paths(), readingOptions());
        return details ? AuditText.render(report, answers, paths, output().style())
            : AnswersText.render(answers, paths, output().style());
    }

    private int exitCode(PeriodTables chosen, AuditReport report, Supplier<Answers> answers) throws IOException {
        List<String> unmet = evidence.unmet(chosen, report, period.request(), started);
        tellOfMissing(unmet);
        tellOfMissing(evidence.warnings(report, started));
        int code = ExitCode.of(report, failOn, answers);
        return code == ExitCode.NOTHING && !unmet.isEmpty() ? ExitCode.FINDINGS : code;
    }
}
