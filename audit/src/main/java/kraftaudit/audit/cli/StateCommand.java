package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.cli.shell.MomentNotes;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.words.MigrationWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.changes.KnownMoment;
import kraftaudit.audit.views.changes.MissingLog;
import kraftaudit.audit.views.changes.NothingFits;
import kraftaudit.audit.views.changes.StateRow;
import kraftaudit.audit.views.changes.StateText;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.StateFold;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The cluster's metadata at a moment. */
@Command(addMethodSubcommands = false, name = "state",
    header = "the cluster's metadata at any moment, each value with the record that set it",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit state [options] PATH...",
    description = {"", "Topics, partitions, settings, ACLs, quotas, users, nodes and features at any moment, each with the",
        "record that set it. The log does not record who wrote it. JSON has one document per line.", ""},
    footer = {"", "Examples:", "  kraft-audit state --at 2026-03-01 --kind acl --name payments /captures/incident-42",
        "  kraft-audit state --format csv node1 > state.csv"})
final class StateCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;
    @Mixin
    private MetadataFilter wanted;

    @Option(names = "--at", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the state at this moment (default end)")
    private Moment at = Moment.END;

    @Option(names = "--details", description = "text: a row for every value")
    private boolean details;

    @Override
    public Formats formats() {
        return new Formats(StateRow.TABLE.header(), Map.of("state", StateRow.class));
    }

    @Override
    int answer(CaptureInput present) throws IOException {
        ChosenGenerations chosen = ChosenGenerations.at(at, present);
        CaptureInput capture = chosen.capture();
        at = chosen.moment();
        tellOfMissing(chosen.notes());
        PrintWriter out = spec().commandLine().getOut();
        Rows<StateRow> rows = rows(format, StateRow.TABLE);
        for (CaptureHistory cluster : capture.clusters()) {
            for (Branch main : cluster.main().stream().toList()) {
                try (StateFold fold = capture.analysis(cluster).replay(main, wanted.wanted().needsPartitions())) {
                    KnownMoment moment = KnownMoment.committed(capture.analysis(cluster), at);
                    capture.analysis(cluster).skip(fold, moment.highWatermark());
                    write(capture.analysis(cluster), fold, moment, out, rows);
                }
            }
        }
        rows.flush();
        return ExitCode.NOTHING;
    }

    private static Optional<String> unexamined(ClusterState state) {
        List<String> counts = state.unexamined().entrySet().stream()
            .map(type -> type.getKey() + " (" + English.count(type.getValue(), "record") + ")").toList();
        return counts.isEmpty() ? Optional.empty() : Optional.of("Not examined: " + English.and(counts)
            + ". Their meaning is not fully known, so this state can lack their effects. `kraft-audit dump` shows them.");
    }

    private void write(Analysis analysis, StateFold fold, KnownMoment moment, PrintWriter out, Rows<StateRow> rows) {
        CaptureHistory cluster = analysis.cluster();
        boolean inZooKeeper = Migration.of(fold.state(), analysis.nodes()).filter(Migration::isBeforeImport).isPresent();
        OptionalLong time = moment.time();
        OptionalLong behind = time.isEmpty() ? time : OptionalLong.of(time.getAsLong() + 1);
        String copies = cluster.main().map(main -> String.join(", ", main.copies())).orElse("");
        List<String> missing = Stream.of(
            MissingLog.split(cluster, "this is the state of " + copies + "; give only the others to see theirs.").stream(),
            moment.instead().stream(), MissingLog.outside(cluster, OptionalLong.empty(), behind).stream(),
            MissingLog.sentences(cluster, 0, fold.position()).stream(), unexamined(fold.state()).stream(),
            inZooKeeper ? Stream.of(MigrationWords.STILL_IN_ZOOKEEPER) : MissingLog.doubted(fold.state()).stream())
                .flatMap(some -> some).toList();
        Wanted shown = wanted.wanted();
        if (format.format() != FormatOption.Format.TEXT) {
            tellOfMissing(missing);
            fold.state().entities().filter(shown::wants)
                    .forEach(entity -> rows.addAll(StateRow.of(cluster, entity, moment.committedEnd())));
            return;
        }
        Page page = new Page(output().style()).line(0, 2, Words.cluster(cluster) + " at high watermark "
            + (moment.committedEnd() < Math.min(fold.position(), moment.highWatermark()) ? moment.committedEnd() + " to " : "")
                    + fold.position()
            + (time.isEmpty() ? "" : ", " + Times.second(time.getAsLong())));
        missing.forEach(sentence -> page.line(0, 2, sentence));
        MomentNotes.leavesOut(at, cluster).ifPresent(sentence -> page.line(0, 2, sentence));
        out.print(page);
        if (!new StateText(cluster, out::print, output().style(), details, moment.committedEnd()).write(fold.state(), shown)) {
            Page nothing = new Page(output().style()).line(0, 2, fold.isComplete()
                && !inZooKeeper
                ? "Nothing there matches these options." : "Nothing that is known there matches these options.");
            NothingFits.sentences(fold, shown).forEach(sentence -> nothing.line(0, 2, sentence));
            out.print(nothing);
        }
    }
}
