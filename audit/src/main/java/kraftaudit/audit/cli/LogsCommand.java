package kraftaudit.audit.cli;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.audit.views.logs.Explanation;
import kraftaudit.audit.views.logs.LogRow;
import kraftaudit.audit.views.logs.LogsDocument;
import kraftaudit.audit.views.logs.LogsText;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What Kafka's text logs say. */
@Command(addMethodSubcommands = false, name = "logs",
    header = "why a node stopped or failed to start, according to server.log",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit logs [options] PATH...",
    description = {"", "Shows when each Kafka process started, which release it ran, and how and why it ended.",
        "A PATH is server.log or another Kafka log, the output of docker, kubectl or journalctl, a folder or",
        "an archive of these, or - for standard input. No raw line and no secret is shown.", ""},
    footer = {"", "Examples:", "  kraft-audit logs /var/log/kafka", "  docker compose logs --timestamps | kraft-audit logs -",
        "  kraft-audit logs --since -1h --node 2 --format csv /captures/incident-42"})
final class LogsCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;

    @Mixin
    private PeriodOptions period;

    @Option(names = {"--node", "--broker"}, paramLabel = "ID", split = ",", converter = InputOptions.NodeIdConverter.class,
        description = "only the logs of these nodes")
    private List<Integer> nodes = List.of();

    @Option(names = "--kind", paramLabel = "KIND", split = ",",
        description = "only these values of the column kind, such as PROCESS_END, DENIED or UNRECOGNIZED")
    private List<String> kinds = List.of();

    @Option(names = {"--name", "--topic"}, paramLabel = "GLOB",
        description = "only events that name this topic or partition, which can have * and ? in it")
    private Optional<String> topic = Optional.empty();

    @Option(names = "--principal", paramLabel = "NAME", description = "only requests of this user, such as alice or User:alice")
    private Optional<String> principal = Optional.empty();

    @Option(names = "--details", description = "text: every event on its own line, including routine warnings")
    private boolean details;

    @Option(names = "--fail-on", paramLabel = "SEVERITY", defaultValue = "never",
        description = "exit 1 at or above this: ${COMPLETION-CANDIDATES} (default never). A node that is down or blocked is "
            + "irregular, and an earlier problem is a note")
    private AuditCommand.FailOn failOn;

    private List<KnownMessage> pasted = List.of();

    @Override
    public Formats formats() {
        return new Formats(LogsDocument.TABLE.header(), Map.of("logs", LogsDocument.class));
    }

    @Override
    void check() throws WrongUsage {
        period.check();
        period.times(Instant.EPOCH);
        List<String> known = Stream.concat(Stream.of(LogRow.START, LogRow.END, LogEvent.UNRECOGNIZED),
            Catalogue.builtIn().listings().stream().map(listing -> listing.known().id())).toList();
        for (String kind : wantedKinds()) {
            if (!known.contains(kind)) {
                throw new WrongUsage("--kind: '" + kind + "' is not a kind of event" + Suggestions.didYouMean(kind, known));
            }
        }
    }

    private Set<String> wantedKinds() {
        return kinds.stream().map(kind -> kind.strip().toUpperCase(Locale.ROOT).replace('-', '_')).collect(Collectors.toSet());
    }

    @Override
    int run() throws Exception {
        try (Archives archives = input().archives()) {
            Capture found;
            try {
                found = CaptureFinder.findWithTextLogs(archives.given(input().paths()));
            } catch (ArchiveRefused noLog) {
                return explain(archives.pasted().filter(Explanation::isMessage)
                    .filter(text -> format.format() == FormatOption.Format.TEXT).orElseThrow(() -> noLog));
            }
            boolean wantsOnlyWords = format.format() == FormatOption.Format.TEXT && failOn == AuditCommand.FailOn.NEVER;
            Optional<String> withoutTimes = archives.pasted().filter(Explanation::isMessage).filter(Explanation::lacksTimes);
            if (withoutTimes.isPresent() && wantsOnlyWords && input().paths().size() == 1) {
                explain(withoutTimes.get());
                return ExitCode.NOTHING;
            }
            pasted = archives.pasted().filter(Explanation::isExcerpt).map(Explanation::find).orElse(List.of());
            if (found.textLogs().isEmpty()) {
                throw new NothingFound(input().paths().stream().map(path -> path + ": no text log in it; Kafka writes server.log "
                    + "to the folder logs of its installation, or to standard output in a container").toList());
            }
            CaptureInput capture = load(found, settings(), false);
            tellOfMissing(Rules.unread(capture).stream().toList());
            return answer(capture);
        }
    }

    /** Pasted lines without a time or a level cannot be read as a log, but the catalogue can still explain them. */
    private int explain(String text) {
        List<KnownMessage> known = Explanation.find(text);
        Page page = new Page(output().style());
        Explanation.write(page, text, known);
        print(page.toString());
        return known.isEmpty() ? ExitCode.INPUT : ExitCode.NOTHING;
    }

    @Override
    int answer(CaptureInput capture) throws WrongUsage {
        TextLogs logs = capture.textLogs();
        PeriodOptions.Times times = times(period, logs);
        ChosenLogs chosen = ChosenLogs.of(logs, capture.analyses(), new ChosenLogs.Filter(times.from(), times.until(),
            Set.copyOf(nodes), wantedKinds(), topic.map(LogsCommand::glob), principal));
        if (format.format() == FormatOption.Format.TEXT) {
            Page page = new Page(output().style());
            LogsText.write(page, chosen, details, pasted);
            print(page.toString());
        } else {
            LogsDocument document = LogsDocument.of(chosen);
            print(format.format() == FormatOption.Format.CSV ? document.csv(csvForm()) : json(document));
            tellOfMissing(LogsText.gaps(logs.files()));
        }
        if (logs.nodes().isEmpty() && logs.files().stream().allMatch(file -> file.lines() == 0 || file.hasMuchUnread())) {
            return ExitCode.INPUT;
        }
        boolean fails = chosen.trouble().stream().anyMatch(trouble -> failOn.failsOn(trouble.severity()));
        return fails ? ExitCode.FINDINGS : ExitCode.NOTHING;
    }

    /** The period, with relative times counted from the last line of the logs. */
    static PeriodOptions.Times times(PeriodOptions period, TextLogs logs) throws WrongUsage {
        return period.times(Instant.ofEpochMilli(logs.nodes().stream().mapToLong(node -> node.last().millis()).max().orElse(0)));
    }

    private static Predicate<String> glob(String glob) {
        return Pattern.compile(Pattern.quote(glob).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q")).asMatchPredicate();
    }
}
