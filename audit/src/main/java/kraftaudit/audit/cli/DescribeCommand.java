package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.answers.Describe;
import kraftaudit.audit.answers.Described;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.report.DescribeCsv;
import kraftaudit.audit.report.DescribeDocuments;
import kraftaudit.audit.report.DescribeText;
import kraftaudit.audit.report.Json;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.shell.Formats;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What DescribeQuorum with committed voters would have answered. */
@Command(addMethodSubcommands = false, name = "describe",
    header = "what kafka-metadata-quorum describe would have shown, with committed voters", synopsisHeading = "Usage: ",
    customSynopsis = "kraft-audit describe [options] PATH...",
    description = {"", "What DescribeQuorum with committed voters (KIP-1204) would have answered, in the layout of",
        "kafka-metadata-quorum. By default it answers for the highest high watermark that was provably",
        "reached. Use --at for another moment.", ""},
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
        return new Formats(DescribeCsv.HEADER, Map.of("describe", DescribeDocuments.DescribeDocument.class));
    }

    @Override
    boolean readsTextLogs() {
        return false;
    }

    @Override
    boolean showsVoters() {
        return true;
    }

    @Override
    int answer(CaptureInput capture) throws WrongUsage, IOException {
        OptionalLong high = at.highWatermark(capture.clusters(),
            capture.clusters().stream().mapToLong(Describe::highest).max().orElse(0));
        List<Described> described = new ArrayList<>();
        for (Described cluster : Described.of(Rules.checkStrains(capture), high)) {
            OptionalLong time = at.time(cluster.cluster());
            described.add(time.isPresent() ? cluster.atTime(time.getAsLong(), high.orElseThrow()) : cluster);
        }
        tellOfMissing(at.outside(capture.clusters()));
        print(switch (format.format()) {
            case TEXT -> text(described, high);
            case CSV -> DescribeCsv.render(described, output().csvRaw());
            case JSON -> Json.write(DescribeDocuments.describe(described, high));
        });
        return ExitCode.NOTHING;
    }

    private String text(List<Described> described, OptionalLong high) {
        Page page = new Page(output().style());
        DescribeText.Part part = status == replication ? DescribeText.Part.BOTH : status ? DescribeText.Part.STATUS
            : DescribeText.Part.REPLICATION;
        List<Described> shown = high.isEmpty() ? described : described.stream().filter(d -> !d.answers().isEmpty()).toList();
        if (shown.isEmpty()) {
            described.forEach(none -> page.line(0, 2, QuorumWords.noHighWatermark(none.cluster(), high.orElseThrow())));
        }
        for (int i = 0; i < shown.size(); i++) {
            if (i > 0) {
                page.blank();
            }
            DescribeText.render(page, shown.get(i), part, shown.size() > 1);
        }
        return page.toString();
    }
}
