package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Finding;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.changes.MissingLog;
import kraftaudit.audit.incidents.ChosenIncidents;
import kraftaudit.audit.incidents.IncidentsCsv;
import kraftaudit.audit.incidents.IncidentsDocument;
import kraftaudit.audit.incidents.IncidentsDocument.ClusterIncidents;
import kraftaudit.audit.incidents.IncidentsText;
import kraftaudit.audit.incidents.Unrecorded;
import kraftaudit.audit.report.Json;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.shell.Formats;
import kraftaudit.audit.words.CoverageWords;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.health.Incident;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What went wrong in the cluster. */
@Command(addMethodSubcommands = false, name = "incidents", header =
    "what went wrong in the cluster, worst first",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit incidents [options] PATH...",
    description = {"", "Outages, unclean elections, failed brokers and quorum problems: when each began, what triggered",
        "it, what it affected, what ended it and what changed just before. Routine takes one line.", ""},
    footer = {"", "Examples:", "  kraft-audit incidents --details /captures/incident-42",
        "  kraft-audit incidents --since -1d --topic orders node1", "  kraft-audit incidents --format csv node1 > incidents.csv"})
final class IncidentsCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;

    @Mixin
    private IncidentFilter wanted;

    @Mixin
    private PeriodOptions period;

    @Option(names = "--details", description = "text: the course of each incident, and each piece of routine")
    private boolean details;

    @Mixin
    private FailOnOption failOn;

    @Override
    public Formats formats() {
        return new Formats(IncidentsCsv.HEADER, Map.of("incidents", IncidentsDocument.class));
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
        List<ClusterIncidents> entries = new ArrayList<>();
        Page page = new Page(output().style());
        boolean whole = !period.isGiven() && wanted.isAll();
        for (CaptureHistory cluster : capture.clusters()) {
            Period part = period.of(cluster).withGap(cluster);
            Analysis analysis = capture.analysis(cluster).orThrow();
            ChosenIncidents chosen = wanted.choose(analysis, part);
            List<String> outside = MissingLog.outside(cluster, part.timeFrom(), part.timeTo());
            if (format.format() == FormatOption.Format.TEXT) {
                IncidentsText.write(clusters.isEmpty() ? page : page.blank(), chosen,
                    (period.isGiven() ? part.given() : "") + (wanted.isAll() ? "" : " for these options"),
                    whole ? Unrecorded.sentences(analysis) : List.of(), details);
                outside.forEach(sentence -> page.line(0, 2, sentence));
            } else {
                tellOfMissing(outside);
                tellOfMissing(CoverageWords.ofHealth(chosen.coverage(), chosen.assumedMinIsr()));
            }
            if (format.format() == FormatOption.Format.JSON) {
                entries.add(ClusterIncidents.of(chosen, whole ? Optional.of(Unrecorded.of(analysis)) : Optional.empty()));
            } else if (format.format() == FormatOption.Format.CSV && whole) {
                tellOfMissing(Unrecorded.of(analysis).stream().map(fault -> "in no incident: " + fault.clause()).toList());
            }
            clusters.add(chosen);
        }
        print(switch (format.format()) {
            case TEXT -> page.toString();
            case CSV -> IncidentsCsv.render(clusters, output().csvRaw());
            case JSON -> Json.write(IncidentsDocument.of(entries));
        });
        return failOn.exitCode(() -> findings(capture, clusters));
    }

    /** The findings about the incidents that were shown. */
    private static Stream<Finding> findings(CaptureInput capture, List<ChosenIncidents> clusters) {
        Set<Incident> shown = clusters.stream().flatMap(cluster -> cluster.incidents().stream()).collect(Collectors.toSet());
        return Rules.check(capture).findings().stream()
            .filter(finding -> finding.assessments().stream().flatMap(one -> one.incident().stream()).anyMatch(shown::contains));
    }
}
