package kraftaudit.gui.panes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Hyperlink;
import javafx.util.Duration;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.ChangeEntry;
import kraftaudit.gui.explore.Excerpt;
import kraftaudit.gui.explore.LogEntry;
import kraftaudit.gui.explore.PartitionEntry;
import kraftaudit.gui.explore.Span;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Column;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.gui.widgets.Links;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.textlog.LogLevel;

/** The tables of partitions, changes and log events. They follow the scope, the selection and the range in view. */
public final class Tables {
    /** The tables wait this long for a drag or a zoom to end. */
    private static final Duration CALM = Duration.millis(80);

    /** What the tables were last asked for. An excerpt is compared by identity: it can have very many rows. */
    private record Asked(Excerpt excerpt, Story story, Span span) {
        boolean isSame(Asked other) {
            return excerpt == other.excerpt && story.equals(other.story) && span.equals(other.span);
        }
    }

    private final Exploration exploration;
    private final RowTable<PartitionEntry> partitions;
    private final RowTable<ChangeEntry> changes;
    private final RowTable<LogEntry> logs;
    private final BooleanProperty narrowed = new SimpleBooleanProperty();
    private Optional<Asked> asked = Optional.empty();

    public Tables(Exploration exploration, WindowServices services, Links links) {
        this.exploration = exploration;
        long filesEnd = Accounts.of(exploration.explorer().analysis()).filesEnd();
        partitions = new RowTable<>("partitions", "partition", partitionColumns(filesEnd), services.queries(), services);
        partitions.onRow(row -> exploration.inspect(new Focus.OfPartition(row)),
            row -> row.since().ifPresent(since -> links.record(Locator.offset("", since.offset()))),
            row -> false);
        changes = new RowTable<>("changes", "change", changeColumns(exploration), services.queries(), services);
        changes.onRow(row -> exploration.inspect(new Focus.OfChange(row)), row -> links.record(row.locator()),
            row -> row.status() == Status.LOST);
        logs = ofLogs(services);
        logs.onRow(row -> exploration.inspect(new Focus.OfLog(row, false)), row -> exploration.inspect(new Focus.OfLog(row)),
            Tables::isError);
        List.of(partitions, changes, logs).forEach(table -> table.add(showAll()));

        PauseTransition calm = new PauseTransition(CALM);
        calm.setOnFinished(e -> refresh());
        exploration.model().viewport().addListener((of, old, now) -> calm.playFromStart());
        exploration.story().addListener((of, old, now) -> {
            List.of(partitions, changes, logs).forEach(RowTable::clearSelection);
            refresh();
        });
        exploration.excerpt().addListener(any -> refresh());
        ClusterViewModel model = exploration.model();
        model.moment().subscribe(_ -> {
            long time = model.cursorTime();
            partitions.followFirst(row -> row.isTroubledAt(time));
            logs.followLast(row -> row.row().first().utc().orElse(Long.MAX_VALUE), time);
        });
        model.cursor().subscribe(end -> changes.followLast(row -> row.at().offset(), end.longValue() - 1));
        exploration.verdicts().shown().addListener((of, old, now) -> refresh());
        refresh();
    }

    static RowTable<LogEntry> ofLogs(WindowServices services) {
        return new RowTable<>("log-events", "log event", logColumns(), services.queries(), services);
    }

    static boolean isError(LogEntry entry) {
        return entry.row().level().compareTo(LogLevel.ERROR) >= 0;
    }

    public RowTable<PartitionEntry> partitions() {
        return partitions;
    }

    public RowTable<ChangeEntry> changes() {
        return changes;
    }

    public RowTable<LogEntry> logs() {
        return logs;
    }

    private Hyperlink showAll() {
        Hyperlink link = Controls.link("Show all", exploration::showAll, "small");
        link.visibleProperty().bind(narrowed);
        link.managedProperty().bind(narrowed);
        return link;
    }

    private void refresh() {
        Excerpt excerpt = exploration.excerpt().get();
        Story story = exploration.story().get();
        Viewport viewport = exploration.model().viewport().get();
        Span period = exploration.period();
        Span inView = Span.of(exploration.model().whole(), viewport);
        boolean showsAll = inView.isAll() || !period.isAll() && inView.includes(period);
        Span span = showsAll ? period : inView.within(period);
        Asked now = new Asked(excerpt, story, span);
        if (exploration.awaitsExcerpt() || asked.filter(now::isSame).isPresent()) {
            return;
        }
        asked = Optional.of(now);
        narrowed.set(!story.isNone() || !showsAll);
        String scope = excerpt.scope().isAll() ? "" : "of " + excerpt.scope().words() + " ";
        String whole = period.isAll() ? "in the whole capture" : "in the period";
        String part = range(viewport) + (period.isAll() ? "" : ", within the period");
        String range = showsAll ? whole : part;
        partitions.show(() -> new RowTable.Rows<>(excerpt.partitions(story, span), scope + about(story, span, range)));
        String ofChanges = excerpt.changes().isPresent() ? scope + range
            : exploration.unreadable().map(why -> "can be shown: " + why).orElse("yet: the log is being read …");
        long began = story.diagnosis().map(diagnosis -> diagnosis.time().orElse(0))
            .or(() -> story.incident().map(incident -> incident.began())).orElse(0L);
        changes.show(() -> new RowTable.Rows<>(excerpt.changes(span), ofChanges, row -> row.at().timestamp() >= began));
        boolean hasLogs = !exploration.explorer().report().textLogs().nodes().isEmpty();
        String ofLogs = hasLogs ? scope + range : "can be shown: the capture has no text logs such as server.log";
        logs.show(() -> new RowTable.Rows<>(excerpt.logs(span), ofLogs, entry -> entry.row().first().millis() >= began));
    }

    private static String range(Viewport viewport) {
        if (viewport.axis() == Axis.TIME) {
            return "from " + Times.period((long) viewport.from(), (long) viewport.to());
        }
        return "at high watermarks " + Names.number((long) viewport.from()) + " to " + Names.number((long) viewport.to());
    }

    private static String about(Story story, Span span, String range) {
        if (story.offset().isPresent()) {
            return "with problems after offset " + Names.number(story.offset().getAsLong());
        }
        if (story.isNone()) {
            return "with problems " + range;
        }
        return "in the selected " + (story.diagnosis().isPresent() ? "diagnosis" : "incident")
            + (span.isAll() ? "" : ", " + range);
    }

    private static List<Column<PartitionEntry>> partitionColumns(long filesEnd) {
        return List.of(
            Column.text("Partition", PartitionEntry::name).orderedBy(PartitionEntry.BY_NAME),
            Column.<PartitionEntry>text("Urgency",
                    row -> row.urgency().map(Urgency::label).orElse(row.routine() ? "routine" : ""))
                .orderedBy(Comparator.comparingInt(PartitionEntry::rank)),
            Column.<PartitionEntry>text("Trouble", row -> row.allTrouble(filesEnd))
                .orderedBy(Comparator.<PartitionEntry>comparingLong(row -> row.milliseconds(Episode.Type.OFFLINE))
                    .thenComparingLong(row -> row.milliseconds(Episode.Type.BELOW_MIN_ISR))),
            Column.time("Since", PartitionEntry::began),
            Column.text("Replicas (log end)", PartitionEntry::replicas),
            Column.text("Messages", PartitionEntry::messages)
                .orderedBy(Comparator.comparingLong(PartitionEntry::messagesAtLeast)
                    .thenComparingLong(PartitionEntry::truncated)));
    }

    private static List<Column<ChangeEntry>> changeColumns(Exploration exploration) {
        return List.of(
            Column.time("Time", row -> row.at().timestamp()),
            Column.number("Offset", row -> row.at().offset()),
            Column.text("Status", row -> EntryWords.status(row, exploration.explorer().present())),
            Column.text("Change", ChangeEntry::words));
    }

    private static List<Column<LogEntry>> logColumns() {
        return List.of(
            new Column<>("Time", LogEntry::time, Comparator.comparing(entry -> entry.row().first()),
                entry -> Times.iso(entry.row().first().utc()).orElseGet(entry::time), false),
            Column.text("Node", LogEntry::nodeName)
                .orderedBy(Comparator.comparingInt(entry -> entry.node().nodeId().orElse(Integer.MAX_VALUE))),
            Column.<LogEntry>text("Level", entry -> entry.row().level().name())
                .orderedBy(Comparator.comparing(entry -> entry.row().level())),
            Column.number("Count", entry -> entry.row().count()),
            Column.text("Event", entry -> entry.row().summary()),
            Column.<LogEntry>text("Where", entry -> entry.row().line().toString())
                .orderedBy(Comparator.<LogEntry, String>comparing(entry -> entry.row().line().file())
                    .thenComparingLong(entry -> entry.row().line().number())));
    }
}
