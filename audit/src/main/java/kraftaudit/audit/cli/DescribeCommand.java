package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.QuorumFindings;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.describe.DescribeCsv;
import kraftaudit.audit.views.describe.DescribeDocuments;
import kraftaudit.audit.views.describe.DescribeText;
import kraftaudit.audit.views.describe.Described;
import kraftaudit.replay.quorum.describe.Describe;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What DescribeQuorum with committed voters would have answered. */
@Command(addMethodSubcommands = false, name = "describe",
    header = "the quorum at one moment, with its current and committed voters", synopsisHeading = "Usage: ",
    customSynopsis = "kraft-audit describe [options] PATH...",
    description = {"", "What DescribeQuorum with committed voters (KIP-1204) would have answered, in the layout of",
        "kafka-metadata-quorum. By default it answers for the end of the log, as far as that is known to be committed.",
        "Use --at for another moment.", ""},
    footer = {"", "Examples:", "  kraft-audit describe /captures/incident-42",
    "  kraft-audit describe --at 100 --status node1 node2 node3"})
final class DescribeCommand extends CaptureCommand {
    @Mixin
    private FormatOption format = new FormatOption();
    @Mixin
    private AtOption at = new AtOption();

    @Option(names = "--status", description = "text: leader, high watermark and voters, as Kafka prints them")
    private boolean status;

    @Option(names = "--replication", description = "text: the table of nodes, as Kafka prints it")
    private boolean replication;

    @Override
    public Formats formats() {
        return new Formats(DescribeCsv.TABLE.header(), Map.of("describe", DescribeDocuments.DescribeDocument.class));
    }

    @Override
    int answer(CaptureInput present) throws WrongUsage, IOException {
        ChosenGenerations chosen = at.choose(present);
        CaptureInput capture = chosen.capture();
        tellOfMissing(chosen.notes());
        tellOfMissing(at.mistakenOption(chosen.capture().clusters()));
        OptionalLong high = at.highWatermark(capture.clusters(),
            capture.clusters().stream().mapToLong(Describe::highest).max().orElse(0));
        List<Described> described = new ArrayList<>();
        List<ClusterReport> reports = QuorumFindings.of(capture).clusters();
        for (Described cluster : Described.of(reports, high)) {
            OptionalLong time = at.time(cluster.cluster());
            described.add(time.isPresent() ? cluster.atTime(time.getAsLong(), cluster.analysis()) : cluster);
        }
        tellOfMissing(at.outside(reports));
        tellOfMissing(at.withinSecond(reports));
        print(switch (format.format()) {
            case TEXT -> text(described, high, capture);
            case CSV -> DescribeCsv.render(described, csvForm());
            case JSON -> json(DescribeDocuments.describe(described, high));
        });
        return ExitCode.NOTHING;
    }

    private String text(List<Described> described, OptionalLong high, CaptureInput capture) {
        Page page = new Page(output().style());
        DescribeText.Part part = status == replication ? DescribeText.Part.BOTH : status ? DescribeText.Part.STATUS
            : DescribeText.Part.REPLICATION;
        List<Described> shown = high.isEmpty() ? described : described.stream().filter(d -> !d.answers().isEmpty()).toList();
        if (shown.isEmpty()) {
            described.forEach(none -> page.line(0, 2,
                QuorumWords.noHighWatermark(none.analysis().quorum(), high.orElseThrow())));
        }
        for (int i = 0; i < shown.size(); i++) {
            if (i > 0) {
                page.blank();
            }
            String generation = BreakWords.which(capture.analysis(shown.get(i).cluster()));
            if (!generation.isEmpty() && (part == DescribeText.Part.BOTH || shown.size() > 1)) {
                page.line(0, 2, Words.cluster(shown.get(i).cluster()) + generation).blank();
            }
            DescribeText.render(page, shown.get(i), part, shown.size() > 1 && generation.isEmpty(),
                Split.sentences(capture.analysis(shown.get(i).cluster())));
        }
        return page.toString();
    }
}
