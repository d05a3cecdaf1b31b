package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.casefile.CompliancePackage;
import kraftaudit.audit.output.casefile.RunFacts;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.views.check.CheckDocument;
import kraftaudit.audit.views.check.CheckText;
import kraftaudit.audit.views.check.Checked;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.collect.RedactedCopy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verdict for a compliance file or a pipeline. */
@Command(addMethodSubcommands = false, name = "check", header = "a compliance verdict: PASS, FAIL or INCOMPLETE",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit check [options] PATH...",
    description = {"", "Checks the quorum's history, the cluster id and the metadata files, and gives one verdict.",
        "Exits with 0 for PASS, and with 1 for FAIL or INCOMPLETE.", ""},
    footer = {"", "Examples:", "  kraft-audit check /captures/today", "  kraft-audit check --expect-voters 1,2,4 /captures/today",
        "  kraft-audit check --since 2026-10-01 --until 2026-12-31 --output q4 /captures",
        "  kraft-audit check --each --max-age 26h /clusters"})
final class CheckCommand extends CaptureCommand {
    @Mixin
    private FormatOption format = new FormatOption();

    @Mixin
    private PeriodOptions period = new PeriodOptions();

    @Mixin
    private VerdictOptions verdict = new VerdictOptions();

    @Option(names = "--max-age", paramLabel = "DURATION", converter = EvidenceOptions.AgeConverter.class,
        description = "INCOMPLETE if the newest metadata record, or that of half the voters, is older than this, such as 26h, "
            + "by this machine's clock")
    private Optional<Duration> maxAge = Optional.empty();

    @Option(names = "--history", description = "print the history of the quorum instead of the controls; JSON always has both")
    private boolean history;

    @Option(names = "--each", description = "check every folder and archive directly below a PATH on its own, and print one "
        + "table; one that cannot be read is INCOMPLETE")
    private boolean each;

    @Mixin
    private CaseOptions report = new CaseOptions();

    private final Instant started = Instant.now();
    /** With --output: where the reports go, the facts about the capture that is being read, and the hashes of the manifests. */
    private Optional<OutputFolder> folder = Optional.empty();
    private Optional<RunFacts> facts = Optional.empty();
    private final Map<String, String> manifests = new LinkedHashMap<>();

    @Override
    public Formats formats() {
        return new Formats(CheckDocument.CONTROLS.header(), Map.of("check", CheckDocument.class),
            List.of("With --history the columns are " + String.join(", ", CheckDocument.HISTORY.header()) + ".",
                "With --each, the tables also have a column capture.",
                "--output DIR: report.html, controls.csv, quorum-history.csv and witnesses.csv, and for verify evidence.csv, "
                    + "evidence.sha256, manifest.json and manifest.sha256. With --each, captures/NAME/ has these for each "
                    + "capture."));
    }

    @Override
    void check() throws WrongUsage {
        period.check();
        report.check();
        request();
    }

    private ComplianceRequest request() throws WrongUsage {
        ComplianceRequest request = verdict.request(period);
        return maxAge.map(request::withMaxAge).orElse(request);
    }

    @Override
    boolean tellsUnread() {
        return true;
    }

    @Override
    String commandForEach() {
        return "check";
    }

    @Override
    boolean drawsProgress() {
        return super.drawsProgress() && !each;
    }

    @Override
    Capture find(Archives archives) throws WrongUsage, ArchiveRefused, NothingFound {
        return CaptureFinder.findGiven(archives.givenAsSeries(input().paths(), input().jobs()));
    }

    @Override
    boolean hashes() {
        return report.isGiven();
    }

    @Override
    int run() throws Exception {
        if (!report.isGiven()) {
            return each ? finish(checkedEach(settings())) : super.run();
        }
        try (OutputFolder opened = report.open(input().paths())) {
            folder = Optional.of(opened);
            if (each) {
                return finish(checkedEach(settings()));
            }
            facts = facts(input().paths());
            return super.run();
        }
    }

    /** They include the hashes of archives, which are taken before those are read. */
    private Optional<RunFacts> facts(List<Path> paths) throws IOException {
        return report.isGiven() ? Optional.of(report.facts(spec(), started, paths)) : Optional.empty();
    }

    private List<Checked> checkedEach(Pipe.Settings settings) throws Exception {
        List<Checked> all = new ArrayList<>();
        for (EachCapture.Named capture : EachCapture.find(input().paths(), true)) {
            checkedAlone(capture, settings).forEach(cluster -> all.add(cluster.in(capture.name())));
        }
        if (folder.isPresent()) {
            for (Map.Entry<String, String> table : CheckDocument.of(all).tables(csvForm()).entrySet()) {
                folder.get().write(table.getKey(), table.getValue());
            }
        }
        return all;
    }

    private List<Checked> checkedAlone(EachCapture.Named capture, Pipe.Settings settings) throws WrongUsage, OutputRefused {
        List<Path> paths = List.of(capture.path());
        try (Archives archives = input().archives()) {
            facts = facts(paths);
            return checked(load(CaptureFinder.findGiven(archives.givenAsSeries(paths, settings.threads())), settings, hashes()),
                capture.folder());
        } catch (NothingFound nothing) {
            return List.of(Checked.unreadable(String.join("; ", nothing.lines())));
        } catch (ArchiveRefused refused) {
            return List.of(Checked.unreadable(refused.getMessage()));
        } catch (IOException unreadable) {
            return List.of(Checked.unreadable(SystemReason.of(unreadable)));
        } catch (UncheckedIOException unreadable) {
            return List.of(Checked.unreadable(SystemReason.of(unreadable.getCause())));
        } catch (OutOfMemoryError tooLarge) {
            return List.of(Checked.unreadable(Failures.heapTooSmall() + ".",
                "To give Java 4 GiB, " + Failures.LARGER_HEAP + " and check again."));
        }
    }

    @Override
    int answer(CaptureInput capture) throws WrongUsage, IOException, OutputRefused {
        tellOfMissing(period.repetitions(capture));
        return finish(checked(capture, ""));
    }

    /** @param prefix of the names of its report's files */
    private List<Checked> checked(CaptureInput capture, String prefix) throws WrongUsage, IOException, OutputRefused {
        period.refuseReversed(capture.clusters());
        AuditReport findings = ComplianceCheck.applyRules(capture);
        List<ClusterVerdict> verdicts = ClusterVerdict.counting(ComplianceCheck.all(findings, request()));
        List<Checked> clusters = Checked.all(findings, verdicts);
        if (folder.isPresent() && !verdicts.isEmpty()) {
            int code = ExitCode.of(Checked.verdictOf(clusters), capture);
            manifests.put(prefix + "manifest.json", CompliancePackage.writeVerdicts(verdicts, folder.get(), prefix, capture,
                output().csvRaw(), code, facts.orElseThrow()));
        }
        return clusters;
    }

    private int finish(List<Checked> clusters) throws WrongUsage, IOException, OutputRefused {
        VerdictOptions.refuseUnknownIds(request(), clusters);
        List<String> written = folder.isPresent() ? commit(folder.get()) : List.of();
        CheckDocument document = CheckDocument.of(clusters);
        if (each && format.format() != FormatOption.Format.TEXT) {
            clusters.stream().filter(Checked::isOfRedactedCopy).flatMap(cluster -> cluster.capture().stream()).distinct()
                .forEach(name -> warnAlways(name + ": " + RedactedCopy.NOTICE));
        }
        print(switch (format.format()) {
            case TEXT -> text(clusters) + lastLines(written);
            case CSV -> history ? document.historyCsv(csvForm()) : document.controlsCsv(csvForm());
            case JSON -> json(document);
        });
        if (format.format() != FormatOption.Format.TEXT) {
            tellOfMissing(written);
        }
        return ExitCode.of(Checked.verdictOf(clusters));
    }

    /** Returns sentences about what was written. */
    private List<String> commit(OutputFolder finished) throws IOException, OutputRefused {
        if (manifests.isEmpty() && !each) {
            return List.of("No report was written, because no copy could be read.");
        }
        finished.commit();
        if (!each) {
            tellOfMissing(report.warnings());
        }
        List<String> sentences = new ArrayList<>(List.of("Wrote " + English.and(Stream.of(each ? "captures" : "report.html",
            "controls.csv", "quorum-history.csv", "witnesses.csv").map(report.path()::resolve).toList()) + "."));
        manifests.forEach((name, hash) -> sentences.add("SHA-256 of " + name + ": " + hash));
        return sentences;
    }

    private Page lastLines(List<String> written) {
        Page page = new Page(output().style());
        if (!written.isEmpty()) {
            page.blank();
            written.forEach(sentence -> page.line(0, 2, sentence));
        } else if (!history && !each) {
            page.blank().line(0, 2, "--history shows the voters over time, with every change and gap.");
        }
        return page;
    }

    private String text(List<Checked> clusters) throws WrongUsage {
        CheckText text = new CheckText(output().style());
        if (history) {
            return text.history(clusters);
        }
        if (each) {
            return text.overview(clusters);
        }
        List<Path> paths = input().paths();
        return text.controls(clusters, bounds -> commandWith(paths, bounds));
    }

    /** This command with other bounds, and with the given options that affect the verdict. */
    private String commandWith(List<Path> paths, List<String> bounds) {
        List<String> words = new ArrayList<>(readingOptions());
        for (String name : List.of("--zone", "--expect-voters", "--accept", "--max-age", "--since", "--until")) {
            String given = isGiven("--at") && List.of("--since", "--until").contains(name) ? "--at" : name;
            if (isGiven(given) && !bounds.contains(name)) {
                spec().findOption(given).originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
            }
        }
        words.addAll(bounds);
        return new NextCommand("check", "").line(NextCommand.paths(paths, words));
    }
}
