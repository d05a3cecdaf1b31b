package kraftaudit.gui;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kraftaudit.audit.quorum.QuorumLine;
import kraftaudit.audit.quorum.QuorumLines;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Branch;

/** The central table as a page of the drawer. The row at the cursor is selected, and choosing a row moves the cursor there. */
final class VotersTable {
    private VotersTable() {
    }

    static RowTable<QuorumLine> of(Exploration exploration, WindowServices services) {
        RowTable<QuorumLine> table = new RowTable<>("voters", "row", List.of(
            Column.time("From", QuorumLine::from),
            Column.text("High watermarks", QuorumLine::highWatermarks).orderedBy(Comparator.comparingLong(VotersTable::first)),
            Column.text("Voters", QuorumLine::voters),
            Column.text("Proof", QuorumLine::proof),
            Column.text("Cluster id check", QuorumLine::check),
            Column.text("What changed", QuorumLine::change)), services.queries(), services.saver());
        Consumer<QuorumLine> go = line -> line.aside().ifPresentOrElse(
            change -> exploration.inspect(new Focus.OfTransition(change)), () -> exploration.goTo(first(line) - 1));
        table.onRow(go, go, QuorumLine::isTrouble);

        ClusterViewModel model = exploration.model();
        List<QuorumLine> lines = exploration.explorer().table().map(QuorumLines::all).orElse(List.of());
        String proven = model.report().cluster().main().map(QuorumWords::provenUpTo).orElse("");
        table.show(() -> new RowTable.Rows<>(lines, "in the whole capture. " + proven));
        Runnable follow = () -> table.follow(atCursor(lines, model));
        model.cursor().addListener((of, old, now) -> follow.run());
        model.selected().addListener((of, old, now) -> follow.run());
        return table;
    }

    private static long first(QuorumLine line) {
        return line.aside().map(change -> change.offset() + 1).orElseGet(() -> line.row().orElseThrow().first().orElse(0));
    }

    /** On a lost branch that is its latest change before the cursor, if it has one. */
    private static Optional<QuorumLine> atCursor(List<QuorumLine> lines, ClusterViewModel model) {
        long h = model.cursor().get();
        List<String> aside = model.branchAtCursor().filter(branch -> !branch.isMain()).map(Branch::holders).orElse(List.of());
        return lines.stream().filter(line -> first(line) <= h)
            .filter(line -> line.aside().filter(change -> !Collections.disjoint(change.holders(), aside)).isPresent())
            .reduce((earlier, later) -> later)
            .or(() -> lines.stream().filter(line -> line.row().filter(row -> row.holds(h)).isPresent())
                .max(Comparator.comparing(line -> line.row().flatMap(QuorumRow::facts).map(facts -> facts.voters().branch())
                    .equals(model.branchAtCursor()))));
    }
}
