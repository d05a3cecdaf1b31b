package kraftaudit.gui.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.QuorumView;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Spotlight;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.OtherLogs;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.replay.Branch;

/**
 * The state that the panes of one cluster share: the visible range, the cursor, the selection, the order of lanes. The panes
 * listen to it and change it; it does not know them.
 */
public final class ClusterViewModel {
    /** Stands for no high watermark. */
    static final long NONE = -1;
    private static final double FIRST_WIDTH = 1000;

    /** A view that the user can go back to. */
    private record Place(Viewport viewport, SelectedMoment moment, long cursor, Optional<Item> selected) {
    }

    private final ClusterReport report;
    private final Timeline whole;
    /** What the filter is applied to: all of the timeline, or the history of a part of the cluster. */
    private Timeline base;
    private Function<Item, OptionalLong> holdsAt = item -> OptionalLong.empty();
    private Map<Item, List<Item>> companions = Map.of();
    private final ReadOnlyObjectWrapper<SelectedMoment> moment = new ReadOnlyObjectWrapper<>(SelectedMoment.END);
    private final Rows rows;
    private final ReadOnlyObjectWrapper<Timeline> timeline;
    private final ObjectProperty<Viewport> viewport;
    private final ObjectProperty<Layout.Choice> choice;
    private final ReadOnlyObjectWrapper<Layout> layout = new ReadOnlyObjectWrapper<>();
    private final ObjectProperty<Filter> filter = new SimpleObjectProperty<>(Filter.ALL);
    private final ReadOnlyLongWrapper cursor = new ReadOnlyLongWrapper();
    private final ReadOnlyObjectWrapper<Optional<SelectedMoment.HighWatermark>> inOtherLog =
        new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ObjectProperty<Optional<SelectedMoment>> pin = new SimpleObjectProperty<>(Optional.empty());
    private final OtherLogs otherLogs;
    private final ObjectProperty<Unfolded> unfolded = new SimpleObjectProperty<>(Unfolded.NONE);
    private final ObjectProperty<Optional<Item>> selected = new SimpleObjectProperty<>(Optional.empty());
    private final ObservableList<Session.Note> notes = FXCollections.observableArrayList();
    private NavigationHistory<Place> trail = new NavigationHistory<>();
    private final ReadOnlyBooleanWrapper hasBack = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper hasForward = new ReadOnlyBooleanWrapper();

    public ClusterViewModel(ClusterReport report, Timeline whole) {
        this.report = report;
        this.whole = whole;
        base = whole;
        otherLogs = new OtherLogs(report.analysis());
        timeline = new ReadOnlyObjectWrapper<>(whole);
        rows = new Rows(report, whole);
        choice = new SimpleObjectProperty<>(rows.usual());
        viewport = new SimpleObjectProperty<>(Viewport.all(whole, whole.hasTimes() ? Axis.TIME : Axis.OFFSET, FIRST_WIDTH));
        choice.addListener((of, old, now) -> lay());
        cursor.set(logEnd());
        filter.addListener((of, old, now) -> narrow(base));
        lay();
    }

    private void lay() {
        layout.set(rows.layout(timeline.get(), filter.get(), choice.get()));
    }

    /** Shows other lanes on the same axis, such as those of one topic; {@link #whole} goes back to all. */
    public void narrow(Timeline part) {
        base = part;
        timeline.set(filter.get().equals(Filter.ALL) ? part : part.filtered(filter.get()));
        lay();
    }

    /** The same, with other rows on top. */
    public void narrow(Timeline part, Spotlight spotlight) {
        rows.spotlight(spotlight);
        narrow(part);
    }

    public ObjectProperty<Unfolded> unfolded() {
        return unfolded;
    }

    public ClusterReport report() {
        return report;
    }

    /** The timeline without any filter. */
    public Timeline whole() {
        return whole;
    }

    /** The timeline with only the items that pass the filter. */
    public ReadOnlyObjectProperty<Timeline> timeline() {
        return timeline.getReadOnlyProperty();
    }

    public ObjectProperty<Viewport> viewport() {
        return viewport;
    }

    public ObjectProperty<Layout.Choice> choice() {
        return choice;
    }

    public ReadOnlyObjectProperty<Layout> layout() {
        return layout.getReadOnlyProperty();
    }

    /** All rows in their usual order, also hidden ones. */
    public List<Row> rows() {
        return rows.of(whole, choice.get());
    }

    /** Whether a row stands for others, which a click shows or hides. */
    public boolean opens(Row row) {
        return rows.opens(row) || row.has(Subject.Type.TOPIC) || row.isOfPartitions() && !row.detail().isEmpty();
    }

    public boolean isOpen(Row row) {
        return row.isOfPartitions() ? unfolded.get().isOpen(row.name()) : !choice.get().folded().contains(row.key());
    }

    /** Whether a row is one of those that are always on top: the voters and the cluster id check. */
    public boolean isAnswer(Row row) {
        return rows.isAnswer(row);
    }

    /** Names the items that hold at a high watermark of their own, and not where they are drawn. */
    public void placeCursorBy(Function<Item, OptionalLong> highWatermark) {
        holdsAt = highWatermark;
    }

    /** Shows all rows in their usual order. */
    public void arrangeAsUsual() {
        choice.set(rows.usual());
    }

    public ObjectProperty<Filter> filter() {
        return filter;
    }

    /** The one moment that all panes answer for. */
    public ReadOnlyObjectProperty<SelectedMoment> moment() {
        return moment.getReadOnlyProperty();
    }

    /**
     * The place of the selected moment among the records of the shown log: the offset after the last one. It does not say
     * that the high watermark had got so far.
     */
    public ReadOnlyLongProperty cursor() {
        return cursor.getReadOnlyProperty();
    }

    /** The same, if the moment belongs to a log that a restore or a wipe has replaced, or to the one that replaced it. */
    public ReadOnlyObjectProperty<Optional<SelectedMoment.HighWatermark>> inOtherLog() {
        return inOtherLog.getReadOnlyProperty();
    }

    public OtherLogs otherLogs() {
        return otherLogs;
    }

    /** Corrects the place of a time, which is an estimate until the log has been read. A selected record keeps its place. */
    public void logEndedAt(Analysis log, long end) {
        if (log != report.analysis()) {
            inOtherLog.set(Optional.of(otherLogs.in(log, end)));
        } else if (selected.get().filter(item -> item.offsetFrom() + 1 == cursor.get()).isEmpty()) {
            cursor.set(clamped(end));
        }
    }

    public ObjectProperty<Optional<SelectedMoment>> pin() {
        return pin;
    }

    public ObjectProperty<Optional<Item>> selected() {
        return selected;
    }

    public ObservableList<Session.Note> notes() {
        return notes;
    }

    public ReadOnlyBooleanProperty hasBack() {
        return hasBack.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty hasForward() {
        return hasForward.getReadOnlyProperty();
    }

    public Viewport.Limits limits() {
        return Viewport.Limits.of(whole, viewport.get().axis());
    }

    // ---- moving ----

    public void zoom(double x, double factor) {
        viewport.set(viewport.get().zoom(x, factor, limits()));
    }

    public void pan(double pixels) {
        viewport.set(viewport.get().pan(pixels, limits()));
    }

    public void widen(double width) {
        if (width > 1) {
            viewport.set(viewport.get().over(width));
        }
    }

    public void fit() {
        look(Viewport.all(whole, viewport.get().axis(), viewport.get().width()));
    }

    public void range(double x1, double x2) {
        look(viewport.get().between(x1, x2, limits()));
    }

    /** Switches the axis and keeps the visible part of the history. */
    public void axis(Axis axis) {
        if (axis == Axis.OFFSET || whole.hasTimes()) {
            viewport.set(viewport.get().on(axis, whole));
        }
    }

    public void otherAxis() {
        axis(viewport.get().axis() == Axis.OFFSET ? Axis.TIME : Axis.OFFSET);
    }

    /** Selects an item and the moment at which it begins, and scrolls to it. Its row is opened. */
    public void show(Item item) {
        Optional<Lane> lane = lane(item);
        lane.ifPresent(its -> choice.set(rows.showing(its, choice.get())));
        SelectedMoment its = momentOf(item);
        Viewport view = viewport.get();
        if (!item.isPlaced()) {
            select(its, Optional.of(item));
            return;
        }
        double place = lane.map(on -> on.from(item, view.axis())).orElse(whole.place(view.axis(), item.offsetFrom()));
        long behind = its instanceof SelectedMoment.HighWatermark reached ? reached.value() : clamped(item.offsetFrom() + 1);
        jump(new Place(view.showing(place, limits()), its, behind, Optional.of(item)));
    }

    /** On the axis of time it is a time, unless the files have none for the item. */
    private SelectedMoment momentOf(Item item) {
        OptionalLong own = holdsAt.apply(item);
        if (own.isEmpty() && (!item.isPlaced() || item.kind().isFailure() && item.offsetFrom() >= logEnd() - 1)) {
            return SelectedMoment.END;
        }
        boolean hasRecord = !item.locator().isEmpty() && item.offsetFrom() < item.offsetTo();
        if (own.isEmpty() && Times.isTime(item.timestampFrom()) && (viewport.get().axis() == Axis.TIME || !hasRecord)) {
            return new SelectedMoment.Time(item.timestampFrom());
        }
        return new SelectedMoment.HighWatermark(clamped(own.orElse(item.offsetFrom() + 1)));
    }

    /** Asks for more items to be scrolled into view with the selected one, as far as there is room. */
    public void showWithSelection(List<Item> items) {
        companions = selected.get().map(item -> Map.of(item, items)).orElse(Map.of());
    }

    /** What to scroll into view, the most important last. */
    public List<Item> toReveal() {
        return selected.get().stream()
            .flatMap(item -> Stream.concat(companions.getOrDefault(item, List.of()).stream(), Stream.of(item))).toList();
    }

    /** Selects a moment, and with it an item or none. The view scrolls to the moment. */
    public void select(SelectedMoment wanted, Optional<Item> item) {
        Place next = at(viewport.get(), wanted, item);
        jump(at(viewport.get().showing(placeOf(wanted, next.cursor()), limits()), wanted, item));
    }

    /** Selects a time, in milliseconds since 1970. */
    public void goToTime(long time, Optional<Item> selection) {
        select(new SelectedMoment.Time(time), selection);
    }

    private Place at(Viewport view, SelectedMoment wanted, Optional<Item> item) {
        return new Place(view, wanted, switch (wanted) {
            case SelectedMoment.Time time -> clamped(clockOf(item).endAt(time.millis()));
            case SelectedMoment.HighWatermark given when given.generation().isEmpty() -> given.value();
            case SelectedMoment.HighWatermark other -> clamped(whole.clock().endAt(timeOf(other)));
            case SelectedMoment.End _ -> logEnd();
        }, item);
    }

    private Clock clockOf(Optional<Item> item) {
        return item.flatMap(this::lane).map(Lane::clock).filter(clock -> !clock.isEmpty()).orElse(whole.clock());
    }

    private long logEnd() {
        return report.cluster().main().map(main -> clamped(main.held().endOffset())).orElse(0L);
    }

    /** Selects a high watermark. */
    public void go(long highWatermark) {
        select(new SelectedMoment.HighWatermark(clamped(highWatermark)), Optional.empty());
    }

    /** Goes to a record of the main branch. That selects its time on the axis of time, if the time is known. */
    public void goToRecord(long offset) {
        if (viewport.get().axis() == Axis.TIME && whole.clock().isKnown(offset)) {
            long time = (long) whole.clock().timeAt(offset);
            jump(new Place(viewport.get().showing(time, limits()), new SelectedMoment.Time(time), clamped(offset + 1),
                Optional.empty()));
        } else {
            go(offset + 1);
        }
    }

    /** Selects the high watermark that is a number of records away; the view follows. */
    public void step(long by) {
        if (inOtherLog.get().isPresent()) {
            SelectedMoment later = otherLogs.moved(inOtherLog.get().get(), by);
            set(at(viewport.get().showing(placeOf(later), limits()), later, Optional.empty()));
            return;
        }
        long next = clamped(cursor.get() + by);
        // On another branch the selected item goes along, since without it the cursor belongs to the main branch.
        boolean stays = selected.get().filter(item -> item.offsetFrom() < next && next <= item.offsetTo()).flatMap(this::lane)
            .filter(lane -> lane.clock() != whole.clock()).isPresent();
        boolean onOtherBranch = branchAtCursor().filter(branch -> !branch.isMain())
            .filter(branch -> branch.forkOffset().orElse(0) < next && next <= branch.held().endOffset()).isPresent();
        boolean fromMark = selected.get().filter(item -> item.kind().isMark()).isPresent();
        Optional<Item> kept = selected.get().filter(item -> stays || fromMark && onOtherBranch);
        set(at(viewport.get().showing(place(next), limits()), new SelectedMoment.HighWatermark(next), kept));
    }

    public long clamped(long highWatermark) {
        return Math.max(0, Math.min(highWatermark, whole.offsetTo()));
    }

    /** The moment at a pixel of the view. The column to the right of the axis stands for the end. */
    public SelectedMoment momentAt(double x) {
        Viewport now = viewport.get();
        if (x > now.width() + Symbol.MARK / 2) {
            return SelectedMoment.END;
        }
        double place = now.place(Math.min(x, now.width()));
        return now.axis() == Axis.TIME ? new SelectedMoment.Time((long) place)
            : new SelectedMoment.HighWatermark(clamped((long) Math.ceil(place)));
    }

    /** The pixel of a high watermark in the view. */
    public double x(long highWatermark) {
        return viewport.get().x(place(highWatermark));
    }

    /** The place of a high watermark on the current axis. */
    private double place(long highWatermark) {
        return viewport.get().axis() == Axis.OFFSET ? Math.max(0, highWatermark - 0.5) : whole.earliestTimeOf(highWatermark);
    }

    /** The place of the selected moment on the current axis. */
    public double cursorPlace() {
        return placeOf(moment.get(), cursor.get());
    }

    /** The place of any moment on the current axis. */
    public double placeOf(SelectedMoment wanted) {
        return placeOf(wanted, cursorOf(wanted));
    }

    long cursorOf(SelectedMoment wanted) {
        return at(viewport.get(), wanted, Optional.empty()).cursor();
    }

    private double placeOf(SelectedMoment wanted, long logEnd) {
        return viewport.get().axis() == Axis.OFFSET ? place(logEnd) : timeOf(wanted);
    }

    /** In milliseconds since 1970. */
    public double timeOf(SelectedMoment wanted) {
        return switch (wanted) {
            case SelectedMoment.HighWatermark given when given.generation().isEmpty() -> whole.earliestTimeOf(given.value());
            case SelectedMoment.HighWatermark other -> otherLogs.timeOf(other);
            case SelectedMoment.Time time -> time.millis();
            case SelectedMoment.End _ -> whole.timeTo();
        };
    }

    /** Where the selected moment is drawn on the axis of time, in milliseconds since 1970; -1 if there are no times. */
    public long cursorTime() {
        return whole.hasTimes() ? (long) timeOf(moment.get()) : -1;
    }

    /** The branch at the cursor: that of the selected item, since copies can hold different records at one offset. */
    public Optional<Branch> branchAtCursor() {
        Optional<String> copy = selected.get().map(item -> item.locator().copy());
        return report.cluster().branches().stream().filter(branch -> copy.filter(branch.copies()::contains).isPresent()
            && cursor.get() > branch.forkOffset().orElse(-1)).findFirst().or(() -> report.cluster().main());
    }

    private void look(Viewport to) {
        jump(new Place(to, moment.get(), cursor.get(), selected.get()));
    }

    /** Makes this view the first one, which has no previous one. */
    public void beginHere() {
        trail = new NavigationHistory<>();
        set(here());
    }

    private void jump(Place next) {
        Place now = here();
        if (!now.equals(next)) {
            trail.leave(now);
        }
        set(next);
    }

    private Place here() {
        return new Place(viewport.get(), moment.get(), cursor.get(), selected.get());
    }

    private void set(Place place) {
        Viewport next = place.viewport().over(viewport.get().width());
        if (!next.equals(viewport.get())) {
            viewport.set(next);
        }
        cursor.set(place.cursor());
        if (!place.moment().equals(moment.get())) {
            inOtherLog.set(otherLogs.placeOf(place.moment()));
        }
        selected.set(place.selected());
        moment.set(place.moment());
        hasBack.set(trail.hasBack());
        hasForward.set(trail.hasForward());
    }

    public void back() {
        trail.back(here()).ifPresent(this::set);
    }

    public void forward() {
        trail.forward(here()).ifPresent(this::set);
    }

    /** Pins the selected moment, or removes the pin if it is there already. */
    public void pinHere() {
        pin.set(Optional.of(lastingMoment()).filter(here -> !pin.get().equals(Optional.of(here))));
    }

    /** The selected moment, for a pin or a note. The end becomes a time, because later copies end later. */
    public SelectedMoment lastingMoment() {
        if (!moment.get().equals(SelectedMoment.END)) {
            return moment.get();
        }
        return whole.hasTimes() ? new SelectedMoment.Time(whole.timeTo()) : new SelectedMoment.HighWatermark(logEnd());
    }

    /** Adds or replaces the note at a moment. An empty text deletes it. */
    public void note(SelectedMoment at, String text) {
        Stream<Session.Note> added = text.isBlank() ? Stream.empty() : Stream.of(new Session.Note(at, text.strip()));
        setNotes(Stream.concat(notes.stream().filter(note -> !note.at().equals(at)), added).toList());
    }

    /** The texts of the notes, by their time in milliseconds since 1970. */
    public Map<Long, List<String>> notesByTime() {
        return notes.stream().collect(Collectors.groupingBy(note -> (long) timeOf(note.at()),
            Collectors.mapping(Session.Note::text, Collectors.toList())));
    }

    public void setNotes(List<Session.Note> all) {
        notes.setAll(all.stream().sorted(Comparator.comparingDouble(note -> timeOf(note.at()))).toList());
    }

    public Optional<Lane> lane(Item item) {
        int at = Lane.indexOf(timeline.get().lanes(), item);
        return at < 0 ? Optional.empty() : Optional.of(timeline.get().lanes().get(at));
    }

    // ---- next and previous ----

    /**
     * The next or previous event in the visible lanes, or the next or previous finding in any lane. The search starts at the
     * selected item, otherwise at the cursor. Events follow in the order of the axis in view.
     */
    Optional<Item> neighbour(boolean forward, boolean findings) {
        // Nothing follows the end, so the search begins again.
        boolean wraps = forward && moment.get().equals(SelectedMoment.END);
        if (findings) {
            List<Lane> lanes = timeline.get().lanes().stream().filter(lane -> lane.group() == Group.FINDINGS).toList();
            return new Neighbours(lanes, item -> item.kind().isFinding())
                .of(selected.get(), wraps ? NONE : cursor.get(), forward);
        }
        List<Lane> shown = QuorumView.lanes(layout.get()).toList();
        Predicate<Item> isEvent = item -> !item.kind().isFinding() && item.isPlaced() && Neighbours.isEvent(item);
        if (viewport.get().axis() == Axis.OFFSET) {
            return new Neighbours(shown, isEvent).of(selected.get(), wraps ? NONE : cursor.get(), forward);
        }
        return new NeighboursInTime(shown, isEvent, whole.timeFrom(), whole.timeTo())
            .of(selected.get(), wraps ? NONE : cursorTime(), forward);
    }

    /** Selects the next or previous event or finding, if there is one. */
    public void showNeighbour(boolean ahead, boolean findings) {
        neighbour(ahead, findings).ifPresent(this::show);
    }

    // ---- sessions ----

    public Session session(List<java.nio.file.Path> paths, int cluster) {
        return SavedView.of(this, paths, cluster);
    }

    public void restore(Session session) {
        SavedView.restore(session, this);
        beginHere();
    }

    /** Selects a saved moment, and leaves the view where it is. */
    void restore(SelectedMoment saved, long place, Optional<Item> item) {
        set(new Place(viewport.get(), saved, saved.equals(SelectedMoment.END) ? logEnd() : place, item));
    }
}
