package kraftaudit.audit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Locator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Opens the timeline window. */
@Command(addMethodSubcommands = false, name = "gui", header = "the audit and the timeline in a window",
    synopsisHeading = "Usage: ",
    customSynopsis = "kraft-audit gui [options] [PATH... [LOCATOR]]",
    description = {"", "Opens the window, which is empty if no PATH is given. Press ? in it to see its keys.",
        "A LOCATOR (node1:offset=1609 or node1:00000000000000000000.log@8543, as other commands and the",
        "window print them) is the place to show first.", ""},
    footer = {"", "Examples:", "  kraft-audit gui /captures/incident-42",
    "  kraft-audit gui /captures/incident-42 node1:offset=54"})
final class GuiCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private InputOptions input;

    @Mixin
    private VerdictOptions verdict;
    @Option(names = "--at", paramLabel = "LOCATOR", description = "the same as a LOCATOR after the PATHs")
    private Optional<String> at = Optional.empty();
    @Option(names = "--since", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the first moment of the period, as for check")
    private Optional<Moment> since = Optional.empty();

    @Option(names = "--until", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the last moment of the period")
    private Optional<Moment> until = Optional.empty();

    @Option(names = "--session", paramLabel = "FILE", description = "open a session that the window saved")
    private Optional<Path> session = Optional.empty();
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "help: -h on one screen, --help in full")
    private boolean help;

    @Override
    public Integer call() throws WrongUsage {
        Optional<Locator> place = at.flatMap(Locator::parse);
        if (at.isPresent() && place.isEmpty()) {
            throw new WrongUsage("--at: expected a locator such as " + PathsAndLocator.EXAMPLES + ", got '" + at.get() + "'");
        }
        if (session.isPresent() && !Files.isReadable(session.get())) {
            throw new WrongUsage("--session: " + session.get() + " cannot be read");
        }
        PathsAndLocator given = PathsAndLocator.of(input.pathsIfAny());
        if (place.isPresent() && given.locator().isPresent()) {
            throw new WrongUsage("expected one locator, got two");
        }
        if (verdict.isGiven() && given.paths().isEmpty()) {
            throw new WrongUsage("--accept and --expect-voters need the PATH that they are about");
        }
        if ((since.isPresent() || until.isPresent()) && given.paths().isEmpty()) {
            throw new WrongUsage("--since and --until need the PATH that they are about");
        }
        ComplianceRequest asked = verdict.request(new PeriodOptions());
        asked = since.map(asked::withSince).orElse(asked);
        asked = until.map(asked::withUntil).orElse(asked);
        Window.Request request = new Window.Request(given.paths(), input.settings(), input.limits(), place.or(given::locator),
            session, CaptureCommand.readingOptions(spec), asked);
        Window window = ServiceLoader.load(Window.class).findFirst()
            .orElseThrow(() -> new WrongUsage("this installation has no window (module kraftaudit.gui)"));
        Optional<String> obstacle = window.obstacle();
        if (obstacle.isPresent()) {
            throw new WrongUsage(obstacle.get());
        }
        return window.open(request);
    }
}
