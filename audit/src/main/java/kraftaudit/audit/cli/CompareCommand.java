package kraftaudit.audit.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.compare.Compare;
import kraftaudit.audit.views.compare.CompareCsv;
import kraftaudit.audit.views.compare.CompareDocuments;
import kraftaudit.audit.views.compare.CompareText;
import kraftaudit.audit.views.compare.Comparison;
import kraftaudit.reader.record.Schemas;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Compares copies. */
@Command(addMethodSubcommands = false, name = "compare", header = "where copies diverge, and which to recover from",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit compare [options] PATH...",
    description = {"", "Shows where copies diverge, what each branch holds, and which copy to recover from and why.", ""},
    footer = {"", "Examples:", "  kraft-audit compare /captures/incident-42",
    "  kraft-audit compare --format json node1 node2 node3"})
final class CompareCommand extends CaptureCommand {
    @Mixin
    private FormatOption format = new FormatOption();

    @Override
    public Formats formats() {
        return new Formats(CompareCsv.TABLE.header(), Map.of("compare", CompareDocuments.CompareDocument.class));
    }

    @Override
    int answer(CaptureInput capture) throws WrongUsage {
        tellOfMissing(BreakWords.leftOut(capture, _ -> Optional.empty()));
        Schemas schemas = capture.schemas().with(capture.profile());
        List<Comparison> clusters = Rules.checkCheckpoints(capture).stream()
            .map(report -> Compare.compare(report, schemas)).toList();
        List<Comparison.Unrelated> unrelated = Compare.unrelated(capture.clusters());
        print(switch (format.format()) {
            case TEXT -> text(clusters, unrelated);
            case CSV -> CompareCsv.render(clusters, unrelated, csvForm());
            case JSON -> json(CompareDocuments.compare(clusters, unrelated));
        });
        return ExitCode.NOTHING;
    }

    private String text(List<Comparison> clusters, List<Comparison.Unrelated> unrelated) {
        Page page = new Page(output().style());
        CompareText.render(page, clusters, unrelated);
        return page.toString();
    }
}
