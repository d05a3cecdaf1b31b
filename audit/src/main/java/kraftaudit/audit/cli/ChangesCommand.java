package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.replicas.Import;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.facts.words.MigrationWords;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.verdict.table.GenerationPeriod;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.changes.ChangeRow;
import kraftaudit.audit.views.changes.ChangesText;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.FoldedChanges;
import kraftaudit.audit.views.changes.MissingLog;
import kraftaudit.audit.views.changes.OutageRow;
import kraftaudit.audit.views.changes.OutageText;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.state.Kind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What changed in the cluster. */
@Command(addMethodSubcommands = false, name = "changes", header = "each change of a topic, setting or ACL, before and after",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit changes [options] PATH...",
    description = {"", "Every change of topics, partitions, settings, ACLs, quotas, users, nodes and features, with the",
        "value before and after. Routine or related changes share a line; --details lists each.",
        "The log does not record who made a change. JSON has one document per line.", ""},
    footer = {"", "Examples:", "  kraft-audit changes --since 02:10 --until 02:25 /captures/incident-42",
        "  kraft-audit changes --kind config --name orders node1", "  kraft-audit changes --net --since -1d node1"})
final class ChangesCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;
    @Mixin
    private MetadataFilter wanted;

    @Mixin
    private PeriodOptions period;

    @Option(names = "--net", description = "only the difference between --since and --until")
    private boolean net;

    @Option(names = "--outages", description =
        "only the times when partitions had no working leader, "
        + "or fewer replicas in sync than min.insync.replicas, and what ended them")
    private boolean outages;

    @Option(names = "--details", description = "text: one line for every change")
    private boolean details;

    @Override
    public Formats formats() {
        return new Formats(ChangeRow.TABLE.header(), Map.of("changes", ChangeRow.class, "outages", OutageRow.class));
    }

    @Override
    void check() throws WrongUsage {
        period.check();
        if (net && outages) {
            throw new WrongUsage("--net and --outages cannot be combined");
        }
        Wanted only = wanted.wanted();
        if (outages && (only.principal().isPresent() || !only.kinds().isEmpty() && !only.kinds().contains(Kind.PARTITION))) {
            throw new WrongUsage("--outages is about partitions: choose them with --name or --broker");
        }
    }

    @Override
    boolean readsTextLogs() {
        return outages;
    }

    @Override
    int answer(CaptureInput capture) throws IOException {
        PrintWriter out = spec().commandLine().getOut();
        Rows<OutageRow> outageRows = rows(format, OutageRow.TABLE);
        Rows<ChangeRow> changeRows = rows(format, ChangeRow.TABLE);
        for (GenerationPeriod share : period.shares(capture)) {
            CaptureHistory cluster = share.generation().cluster();
            Period part = share.period().withGap(cluster);
            ClusterChanges changes = new ClusterChanges(capture, cluster, wanted.wanted(), part);
            List<String> missing = Stream.of(share.notes().stream(),
                MissingLog.split(cluster, "the changes of both are listed, each with the copies that contain it.").stream(),
                MissingLog.outside(cluster, part.timeFrom(), part.timeTo()).stream(),
                MissingLog.sentences(cluster, part.from(), part.to()).stream(),
                outages ? CoverageWords.ofHealth(capture.analysis(cluster).coverage().within(part.from(), part.to()),
                    capture.analysis(cluster).health().assumedMinIsr()).stream() : Stream.<String>empty()).flatMap(some -> some)
                    .toList();
            if (format.format() == FormatOption.Format.TEXT) {
                text(changes, out, capture.analysis(cluster), part, missing);
            } else {
                tellOfMissing(missing);
                write(cluster, changes, outageRows, changeRows);
            }
        }
        (outages ? outageRows : changeRows).flush();
        return ExitCode.NOTHING;
    }

    private void write(CaptureHistory cluster, ClusterChanges changes, Rows<OutageRow> outageRows, Rows<ChangeRow> rows)
        throws IOException {
        if (outages) {
            changes.outages(outage -> outageRows.addAll(Stream.of(OutageRow.of(cluster, outage))));
        } else if (net) {
            changes.net().forEach(change -> rows.addAll(ChangeRow.of(cluster, change)));
        } else {
            changes.each(change -> rows.addAll(ChangeRow.of(cluster, change)));
        }
    }

    private void text(ClusterChanges changes, PrintWriter out, Analysis analysis, Period part, List<String> missing)
        throws IOException {
        long start = analysis.cluster().main().map(main -> main.held().startOffset()).orElse(0L);
        String head = Words.cluster(analysis.cluster()) + ", " + Period.ofOffsets(Math.max(start, part.from()), part.to()).text()
            + part.times();
        Page page = new Page(output().style()).line(0, 2, head);
        missing.forEach(sentence -> page.line(0, 2, sentence));
        if (outages) {
            OutageText text = new OutageText(details);
            ClusterChanges.Outages found = changes.outages(text);
            if (found.partitions()) {
                text.write(found, page);
            } else if (!analysis.precedesImport()) {
                page.line(0, 2, wanted.wanted().isAll() ? "There were no partitions." : "No partition matches these options.");
            }
            out.print(page);
            return;
        }
        if (wanted.wanted().principal().isPresent()) {
            page.line(0, 2, "What changed for this principal. The log does not record who made a change.");
        }
        out.print(page);
        ChangesText text = new ChangesText(out::print, output().style(), details, analysis.profile().levels());
        Import.of(analysis.cluster()).ifPresent(text::mark);
        if (net) {
            text.net(changes.net());
        } else if (details || !wanted.wanted().isAll()) {
            changes.groups(text);
        } else {
            FoldedChanges folded = new FoldedChanges(text, analysis, part);
            changes.groups(folded);
            folded.finish().ifPresent(sentence -> out.print(new Page(output().style()).line(0, 2, sentence)));
        }
        if (text.groups() == 0 && analysis.precedesImport()) {
            out.print(new Page(output().style()).line(0, 2, MigrationWords.STILL_IN_ZOOKEEPER));
        } else if (text.groups() == 0 && analysis.coverage().within(part.from(), part.to()).holes().stream()
            .anyMatch(hole -> hole.reason() == Coverage.Reason.GAP)) {
            out.print(new Page(output().style()).line(0, 2, "No change was found in the copied records."));
        } else if (text.groups() == 0) {
            out.print(new Page(output().style())
                .line(0, 2, wanted.wanted().isAll() ? "Nothing changed." : "Nothing that matches these options changed."));
        }
    }
}
