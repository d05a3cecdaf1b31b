package kraftaudit.gui.panes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.verdict.table.QuorumLines;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.gui.explore.PeriodVerdict;
import kraftaudit.gui.explore.QuorumMarks;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Column;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** The central table as a page of the drawer. The row at the cursor is selected, and choosing a row moves the cursor there. */
public final class VotersTable {
    private VotersTable() {
    }

    public static RowTable<QuorumLine> of(Exploration exploration, WindowServices services) {
        Optional<QuorumTable> quorum = exploration.explorer().history();
        List<Column<QuorumLine>> columns = new ArrayList<>(List.of(
            Column.time("From", QuorumLine::from),
            Column.text("High watermarks", QuorumLine::highWatermarks)
                .orderedBy(Comparator.comparingLong(line -> first(line).orElse(0))),
            Column.text("Voters", QuorumLine::voters),
            Column.text("Change", QuorumLine::change),
            Column.text("Outcome", QuorumLine::outcome)));
        if (exploration.explorer().checksClusterId()) {
            columns.add(Column.text("Cluster id check", QuorumLine::check));
        }
        if (quorum.filter(QuorumTable::hasLoggedChanges).isPresent()) {
            columns.add(Column.text("Logged at",
                line -> line.cause().flatMap(QuorumChange::line).map(Object::toString).orElse("")));
        }
        RowTable<QuorumLine> table = new RowTable<>("voters", "row", columns, services.queries(), services);
        QuorumMarks marks = exploration.explorer().quorumMarks();
        Consumer<QuorumLine> go = line -> line.cause().flatMap(marks::markOf).ifPresentOrElse(exploration.model()::show,
            () -> momentOf(line, exploration).ifPresent(exploration::goTo));
        Consumer<QuorumLine> open = line -> line.cause().flatMap(QuorumChange::line).stream()
            .flatMap(cited -> exploration.explorer().references().citedIn(cited.toString()).stream()).findFirst()
            .ifPresentOrElse(entry -> exploration.inspect(new Focus.OfLog(entry)), () -> go.accept(line));
        table.onRow(go, open, QuorumLine::isTrouble);

        ClusterViewModel model = exploration.model();
        ObjectProperty<List<QuorumLine>> shown = new SimpleObjectProperty<>();
        Consumer<PeriodVerdict> fill = verdict -> {
            List<QuorumLine> lines = verdict.history().map(QuorumLines::ofVoters).orElse(List.of());
            shown.set(lines);
            table.show(() -> new RowTable.Rows<>(lines, verdict.isOfEverything() ? "in the whole capture" : "in the period"));
        };
        fill.accept(exploration.verdicts().shown().get());
        exploration.verdicts().shown().addListener((of, old, now) -> fill.accept(now));
        quorum.flatMap(QuorumTable::blindSpot).ifPresent(table::footnote);
        Runnable follow = () -> table.follow(model.selected().get().flatMap(marks::change)
            .flatMap(change -> shown.get().stream().filter(line -> line.cause().equals(Optional.of(change))).findFirst())
            .or(() -> exploration.answer().get().on(model.branchAtCursor()).flatMap(answer -> lineOf(answer, shown.get()))));
        exploration.answer().addListener((of, old, now) -> follow.run());
        model.selected().addListener((of, old, now) -> follow.run());
        follow.run();
        return table;
    }

    /** A line without a high watermark selects its time. */
    private static Optional<SelectedMoment> momentOf(QuorumLine line, Exploration exploration) {
        Analysis shown = exploration.explorer().analysis();
        if (first(line).isPresent()) {
            Analysis log = Generations.analysisOf(shown.lineage().at(line.from()), shown);
            return Optional.of(exploration.model().otherLogs().in(log, first(line).getAsLong()));
        }
        return Optional.<SelectedMoment>of(new SelectedMoment.Time(line.from())).filter(any -> Times.isTime(line.from()));
    }

    /** Empty for a break or an aborted change, which has no place in the log. */
    private static OptionalLong first(QuorumLine line) {
        return line.row().map(QuorumRow::first)
            .orElseGet(() -> line.cause().stream().flatMapToLong(cause -> cause.offset().stream()).map(offset -> offset + 1)
                .findFirst());
    }

    private static Optional<QuorumLine> lineOf(QuorumAnswer answer, List<QuorumLine> lines) {
        return lines.stream().filter(line -> line.row().filter(row -> row.has(answer)).isPresent()).findFirst();
    }
}
