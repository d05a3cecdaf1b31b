package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.QuorumFindings;
import kraftaudit.audit.verdict.compliance.WholeHistory;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.verdict.table.QuorumAnswers;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.audit.VotersText;
import kraftaudit.audit.views.voters.ChangeListText;
import kraftaudit.audit.views.voters.ChangesDocument;
import kraftaudit.audit.views.voters.QuorumDocument;
import kraftaudit.audit.views.voters.QuorumText;
import kraftaudit.audit.views.voters.VotersCsv;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.quorum.describe.Describe;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Committed voters at every high watermark. */
@Command(addMethodSubcommands = false, name = "voters", header = "who the committed voters were at each high watermark",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit voters [options] PATH...",
    description = {"", "The committed voters and the cluster id check at every high watermark; --at for a single one.",
        "High watermark h means that every record at an offset below h is committed.", ""},
    footer = {"", "Examples:", "  kraft-audit voters /captures/incident-42",
    "  kraft-audit voters --at 120 --format csv node1 node2 node3", "  kraft-audit voters --at 02:13 /captures/incident-42",
    "  kraft-audit voters --changes /captures/incident-42"})
final class VotersCommand extends CaptureCommand {
    @Mixin
    private FormatOption format = new FormatOption();
    @Mixin
    private AtOption at = new AtOption();

    @Option(names = "--table", description = "print the table of quorum.csv, which also has a row for each new metadata.version")
    private boolean table;

    @Option(names = "--changes", description = "list every change of the voters: committed, lost, aborted, stalled or "
        + "undecided")
    private boolean changes;

    @Option(names = "--branches",
        description = "with --table in CSV: add the rows of lost branches, and of both sides of a split")
    private boolean branches;
    @Mixin
    private FailOnOption failOn = new FailOnOption();
    @Option(names = "--details", description = "text: also show each voter's address and each proof, with its file and position")
    private boolean details;

    @Override
    public Formats formats() {
        return new Formats(VotersCsv.TABLE.header(), Map.of("voters", Documents.VotersDocument.class, "quorum",
                QuorumDocument.class,
            "voter-changes", ChangesDocument.class),
            List.of("With --table the columns are " + String.join(", ", QuorumDocument.TABLE.header())
            + ", and the schema is `kraft-audit schema quorum`.",
                "With --changes they are " + String.join(", ", ChangesDocument.TABLE.header())
                    + ", and the schema is `kraft-audit schema voter-changes`."));
    }

    @Override
    void check() throws WrongUsage {
        if (changes && (table || branches || isGiven("--at"))) {
            throw new WrongUsage("--changes lists the changes of all times and branches; leave out --at, --table and --branches");
        }
    }

    @Override
    Capture find(Archives archives) throws WrongUsage, ArchiveRefused, NothingFound {
        return CaptureFinder.findGiven(archives.givenAsSeries(input().paths(), input().jobs()));
    }

    @Override
    int answer(CaptureInput present) throws WrongUsage, IOException {
        ChosenGenerations chosen = at.choose(present);
        CaptureInput capture = isGiven("--at") ? chosen.capture() : Generations.all(present);
        tellOfMissing(chosen.notes());
        tellOfMissing(at.mistakenOption(present.clusters()));
        OptionalLong high = at.highWatermark(capture.clusters(),
            capture.clusters().stream().mapToLong(Describe::highest).max().orElse(0));
        AuditReport report = QuorumFindings.of(chosen.capture());
        tellOfMissing(at.outside(report.clusters()));
        tellOfMissing(at.beforeChange(capture.clusters()));
        List<QuorumTable> tables = tables(report);
        AskedFor asked = at.asked(report.clusters(), high);
        tellOfMissing(at.withinSecond(report.clusters()));
        List<Finding> failing = failOn.failing(() -> Stream.concat(tables.stream().flatMap(whole -> whole.findings(asked)),
            report.sharedFindings().stream()));
        if (format.format() != FormatOption.Format.TEXT) {
            tellOfMissing(asked.then().stream().filter(then -> then.change().isPresent())
                .map(then -> "The committed voters at that time were " + AnswerWords.withReason(then) + ".").toList());
            tellOfMissing(QuorumText.whyItFails(failing));
            tellOfMissing(tables.stream().flatMap(whole -> whole.breaks().stream()).filter(event -> event.kind().isSuccession())
                .map(BreakWords::sentence).toList());
        }
        print(changes ? changes(capture, tables, failing) : switch (format.format()) {
            case TEXT -> text(capture, new QuorumText(output().style(), asked, table, details).of(tables, failing), asked);
            case CSV -> table ? csv(QuorumDocument.of(tables, asked), high)
                : VotersCsv.asked(capture, asked, output().csvRaw());
            case JSON -> json(table ? QuorumDocument.of(tables, asked) : document(capture, report, asked));
        });
        return failOn.exitCode(failing::stream);
    }

    private static Documents.VotersDocument document(CaptureInput capture, AuditReport report, AskedFor asked) {
        return Documents.voters(capture, asked,
            report.clusters().stream().flatMap(cluster -> asked.answers(cluster).stream()).map(QuorumAnswers::at).toList());
    }

    private String changes(CaptureInput capture, List<QuorumTable> tables, List<Finding> failing) {
        if (format.format() == FormatOption.Format.TEXT) {
            Page page = ChangeListText.of(tables, output().style());
            QuorumText.whyItFails(failing).forEach(line -> page.line(0, 2, line));
            return details ? text(capture, page, AskedFor.ALL) : page.toString();
        }
        ChangesDocument document = ChangesDocument.of(tables);
        if (format.format() == FormatOption.Format.JSON) {
            return json(document);
        }
        tellOfMissing(document.coverage());
        return ChangesDocument.TABLE.csv(csvForm(), document.changes().stream());
    }

    private String text(CaptureInput capture, Page page, AskedFor asked) {
        if (asked.isBeyondRows()) {
            return page.toString();
        }
        return details ? page.blank() + VotersText.render(capture, asked::on, output().style())
            : page.line(0, 2, "--details shows each proof with its file and position, and what it assumes.").toString();
    }

    private String csv(QuorumDocument document, OptionalLong highWatermark) {
        List<QuorumDocument.Row> rows = new ArrayList<>(document.rows());
        if (branches || highWatermark.isPresent()) {
            rows.addAll(document.otherBranches());
        }
        return QuorumDocument.TABLE.csv(csvForm(), rows.stream());
    }

    private List<QuorumTable> tables(AuditReport report) throws IOException {
        List<QuorumTable> tables = new ArrayList<>();
        for (ClusterReport cluster : report.clusters()) {
            tables.add(isGiven("--at") ? QuorumTable.of(cluster) : WholeHistory.of(report, QuorumTable.of(cluster)));
        }
        return tables;
    }
}
