package kraftaudit.gui.panes;

import java.util.List;
import java.util.Map;
import javafx.collections.ListChangeListener;
import kraftaudit.gui.explore.Happening;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.explore.Span;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.Column;
import kraftaudit.gui.widgets.Links;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.gui.widgets.WindowServices;

/** The first table: what happened, in the order of time and with the user's notes. A row leads to its record or its line. */
public final class ChronologyTable {
    private ChronologyTable() {
    }

    public static RowTable<Happening> of(Exploration exploration, WindowServices services, Links links) {
        ClusterViewModel model = exploration.model();
        Column<Happening> source = new Column<>("Source", Happening::shortSource, null, Happening::source, true);
        RowTable<Happening> table = new RowTable<>("chronology", "event", List.of(Column.time("Time", Happening::time),
            Column.text("What happened", Happening::what), Column.text("Basis", Happening::basis), source),
            services.queries(), services);
        table.onRow(row -> exploration.goTo(new SelectedMoment.Time(row.time())), row -> {
            row.record().ifPresent(links::record);
            row.line().ifPresent(links::line);
        }, _ -> false);
        table.opensBy(source);
        Runnable fill = () -> {
            Story story = exploration.subject().get();
            Map<Long, List<String>> notes = model.notesByTime();
            Span period = exploration.period();
            table.show(() -> new RowTable.Rows<>(Happening.withNotes(Happening.of(story, exploration.explorer()), notes).stream()
                .filter(row -> story.account().isPresent() || period.overlapsTimes(row.time(), row.time())).toList(),
                story.account().isPresent() ? "of the incident" : period.isAll() ? "in the whole capture" : "in the period"));
        };
        exploration.subject().addListener((_, _, _) -> fill.run());
        exploration.verdicts().shown().addListener((_, _, _) -> fill.run());
        model.notes().addListener((ListChangeListener<Session.Note>) _ -> fill.run());
        model.moment().subscribe(_ -> table.followLast(Happening::time, model.cursorTime()));
        fill.run();
        return table;
    }
}
