package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.NextCommand;
import kraftaudit.audit.check.CheckDocument;
import kraftaudit.audit.check.CheckText;
import kraftaudit.audit.check.Checked;
import kraftaudit.audit.compliance.ComplianceCheck;
import kraftaudit.audit.files.ArchiveRefused;
import kraftaudit.audit.files.Archives;
import kraftaudit.audit.report.Json;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.shell.Formats;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.SystemReason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verdict for a compliance file or a pipeline. */
@Command(addMethodSubcommands = false, name = "check", header = "a compliance verdict: PASS, FAIL or INCOMPLETE",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit check [options] PATH...",
    description = {"", "Checks the quorum's history, the cluster id and the metadata files, and gives one verdict.",
        "Exits with 0 for PASS, and with 1 for FAIL or INCOMPLETE.", ""},
    footer = {"", "Examples:", "  kraft-audit check /captures/today", "  kraft-audit check --expect-voters 1,2,4 /captures/today",
        "  kraft-audit check --since 2026-10-01 --until 2026-12-31 --format csv /captures",
        "  kraft-audit check --each --max-age 26h /clusters"})
final class CheckCommand extends CaptureCommand {
    @Mixin
    private FormatOption format = new FormatOption();

    @Mixin
    private PeriodOptions period = new PeriodOptions();

    @Mixin
    private VerdictOptions verdict = new VerdictOptions();

    @Option(names = "--strict", description = "INCOMPLETE if the controllers' server.log does not cover an election of a dynamic "
        + "quorum, because only that shows a voter change which was lost and truncated then")
    private boolean strict;

    @Option(names = "--max-age", paramLabel = "DURATION", converter = EvidenceOptions.AgeConverter.class,
        description = "INCOMPLETE if the newest metadata record is older than this, such as 26h, by this machine's clock")
    private Optional<Duration> maxAge = Optional.empty();

    @Option(names = "--history", description = "print the history of the quorum instead of the controls; JSON always has both")
    private boolean history;

    @Option(names = "--each", description = "check every folder and archive directly below a PATH on its own, and print one "
        + "table; one that cannot be read is INCOMPLETE")
    private boolean each;

    @Override
    public Formats formats() {
        return new Formats(CheckDocument.CONTROLS, Map.of("check", CheckDocument.class),
            List.of("With --history the columns are " + String.join(", ", CheckDocument.HISTORY) + ".",
                "With --each both tables end with a column capture."));
    }

    @Override
    void check() throws WrongUsage {
        period.check();
        request();
    }

    private ComplianceRequest request() throws WrongUsage {
        ComplianceRequest request = verdict.request(period).withStrict(strict);
        return maxAge.map(request::withMaxAge).orElse(request);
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
    Capture find(Archives archives) throws WrongUsage, ArchiveRefused, NothingFound {
        return CaptureFinder.findGiven(archives.givenAsSeries(input().paths(), input().jobs()));
    }

    @Override
    int run(Pipe.Settings settings) throws Exception {
        if (!each) {
            return super.run(settings);
        }
        List<Checked> all = new ArrayList<>();
        for (EachCapture.Named capture : EachCapture.find(input().paths(), true)) {
            checkedAlone(capture.path(), settings).forEach(cluster -> all.add(cluster.in(capture.name())));
        }
        return report(all);
    }

    private List<Checked> checkedAlone(Path path, Pipe.Settings settings) throws WrongUsage {
        try (Archives archives = input().archives()) {
            return checked(load(CaptureFinder.findGiven(archives.givenAsSeries(List.of(path), settings.threads())), settings,
                false));
        } catch (NothingFound nothing) {
            return List.of(Checked.unreadable(String.join("; ", nothing.lines())));
        } catch (ArchiveRefused refused) {
            return List.of(Checked.unreadable(refused.getMessage()));
        } catch (IOException unreadable) {
            return List.of(Checked.unreadable(SystemReason.of(unreadable)));
        }
    }

    @Override
    int answer(CaptureInput capture) throws WrongUsage, IOException {
        return report(checked(capture));
    }

    private List<Checked> checked(CaptureInput capture) throws WrongUsage, IOException {
        AuditReport report = ComplianceCheck.applyRules(capture);
        return Checked.all(report, VerdictOptions.decide(report, request()));
    }

    private int report(List<Checked> clusters) throws WrongUsage {
        VerdictOptions.refuseUnknownIds(request(), clusters);
        CheckDocument document = CheckDocument.of(clusters);
        print(switch (format.format()) {
            case TEXT -> text(clusters);
            case CSV -> history ? document.historyCsv(output().csvRaw()) : document.controlsCsv(output().csvRaw());
            case JSON -> Json.write(document);
        });
        return document.verdict() == Result.PASS ? ExitCode.NOTHING : ExitCode.FINDINGS;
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
        return text.controls(clusters, bounds -> commandWith(paths, bounds))
            + new Page(output().style()).blank().line(0, 2, "--history shows the voters over time, with every change and gap.");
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
        if (strict) {
            words.add("--strict");
        }
        words.addAll(bounds);
        return new NextCommand("check", "").line(NextCommand.paths(paths, words));
    }
}
