package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.output.casefile.PeriodAccount;
import kraftaudit.audit.output.casefile.PeriodTables;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.changes.MissingLog;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.incidents.FaultFilter;
import kraftaudit.audit.views.incidents.IncidentsCsv;
import kraftaudit.audit.views.incidents.IncidentsDocument;
import kraftaudit.audit.views.incidents.IncidentsDocument.ClusterIncidents;
import kraftaudit.audit.views.incidents.IncidentsText;
import kraftaudit.audit.views.incidents.PostMortemMarkdown;
import kraftaudit.replay.access.Authorizer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What went wrong in the cluster. */
@Command(addMethodSubcommands = false, name = "incidents", header =
    "each outage in detail, with its trigger and impact, worst first",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit incidents [options] PATH...",
    description = {"", "Outages, unclean elections, failed brokers and quorum problems: when each began, what triggered",
        "it, what it affected, what ended it and what changed just before. Routine events share one line.", ""},
    footer = {"", "Examples:", "  kraft-audit incidents --details /captures/incident-42",
        "  kraft-audit incidents --format markdown /captures/incident-42 > post-mortem.md",
        "  kraft-audit incidents --since -1d --topic orders node1", "  kraft-audit incidents --format csv node1 > incidents.csv"})
final class IncidentsCommand extends CaptureCommand {
    enum Format {
        TEXT, CSV, JSON, MARKDOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "text",
        description = "${COMPLETION-CANDIDATES} (default text)")
    private Format format = Format.TEXT;

    @Mixin
    private IncidentFilter wanted = new IncidentFilter();

    @Mixin
    private PeriodOptions period = new PeriodOptions();

    @Option(names = "--details", description = "text: the whole post-mortem of each incident, and every routine event")
    private boolean details;

    @Mixin
    private FailOnOption failOn = new FailOnOption();

    @Override
    public Formats formats() {
        return new Formats(IncidentsCsv.TABLE.header(), Map.of("incidents", IncidentsDocument.class),
            List.of("Markdown: the post-mortem of each incident, for a ticket."));
    }

    @Override
    void check() throws WrongUsage {
        period.check();
        if (wanted.wanted().principal().isPresent()) {
            throw new WrongUsage("incidents are about nodes and partitions: choose them with --name or --broker");
        }
    }

    @Override
    int answer(CaptureInput capture) throws IOException {
        List<ChosenIncidents> clusters = new ArrayList<>();
        Page page = new Page(output().style());
        PeriodTables periods = period.tables(capture, Authorizer.UNKNOWN, output().csvRaw()).forIncidents();
        FaultFilter filter = wanted.filter();
        CaptureInput narrowed = periods.narrowed();
        for (PeriodAccount account : periods.accounts()) {
            Period part = account.period();
            ChosenIncidents chosen = ChosenIncidents.of(account.narrowed().orThrow(), filter);
            List<String> outside = chosen.endedBy().isPresent() && !period.isGiven() ? List.of()
                : MissingLog.outside(chosen.cluster(), part.timeFrom(), part.timeTo());
            if (format == Format.TEXT) {
                IncidentsText.write(clusters.isEmpty() ? page : page.blank(), chosen,
                    (period.isGiven() ? part.given() : "") + (filter.equals(FaultFilter.ALL) ? "" : " for these options"),
                    details);
                outside.forEach(sentence -> page.line(0, 2, sentence));
            } else {
                tellOfMissing(outside);
                tellOfMissing(CoverageWords.ofHealth(chosen.coverage(), chosen.assumedMinIsr()));
            }
            clusters.add(chosen);
        }
        print(switch (format) {
            case TEXT -> page.toString();
            case MARKDOWN -> PostMortemMarkdown.render(clusters);
            case CSV -> IncidentsCsv.render(clusters, csvForm());
            case JSON -> json(IncidentsDocument.of(clusters.stream().map(ClusterIncidents::of).toList()));
        });
        return failOn.exitCodeFor(() -> severities(Rules.check(narrowed), clusters));
    }

    static Stream<Severity> severities(AuditReport audit, List<ChosenIncidents> shown) {
        return IntStream.range(0, shown.size()).mapToObj(i -> shown.get(i).worst(audit.clusters().get(i)))
            .flatMap(Optional::stream);
    }
}
