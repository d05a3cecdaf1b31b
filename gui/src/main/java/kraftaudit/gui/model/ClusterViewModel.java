package kraftaudit.gui.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.beans.property.LongProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleLongProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Layout;
import kraftaudit.audit.views.timeline.Planned;
import kraftaudit.audit.views.timeline.Row;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.Viewport;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;

/**
 * The state that the panes of one cluster share: the visible range, the cursor, the selection, the order of lanes. The panes
 * listen to it and change it; it does not know them.
 */
public final class ClusterViewModel {
    /** The value of cursor and pin when they are not set. */
    public static final long NONE = -1;
    private static final double FIRST_WIDTH = 1000;

    /** A view that the user can go back to. */
    private record Place(Viewport viewport, long cursor, Optional<Item> selected, OptionalLong time) {
    }

    private final ClusterReport report;
    private final Timeline whole;
    /** What the filter is applied to: all of the timeline, or the history of a part of the cluster. */
    private Timeline base;
    private Function<Item, OptionalLong> cursorOf =
        item -> item.isPlaced() ? OptionalLong.of(item.offsetFrom() + 1) : OptionalLong.empty();
    private Map<Item, List<Item>> companions = Map.of();
    private final ObjectProperty<OptionalLong> askedTime = new SimpleObjectProperty<>(OptionalLong.empty());
    private final Rows rows;
    private final Planned planned;
    private final ReadOnlyObjectWrapper<Timeline> timeline;
    private final ObjectProperty<Viewport> viewport;
    private final ObjectProperty<Layout.Choice> choice;
    private final ReadOnlyObjectWrapper<Layout> layout = new ReadOnlyObjectWrapper<>();
    private final ObjectProperty<Filter> filter = new SimpleObjectProperty<>(Filter.ALL);
    private final LongProperty cursor = new SimpleLongProperty(NONE);
    private final LongProperty pin = new SimpleLongProperty(NONE);
    private final ObjectProperty<Optional<Item>> selected = new SimpleObjectProperty<>(Optional.empty());
    private final ObservableList<Session.Note> notes = FXCollections.observableArrayList();
    private final NavigationHistory<Place> trail = new NavigationHistory<>();
    private final ReadOnlyBooleanWrapper hasBack = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper hasForward = new ReadOnlyBooleanWrapper();

    public ClusterViewModel(ClusterReport report, Timeline whole) {
        this.report = report;
        this.whole = whole;
        base = whole;
        timeline = new ReadOnlyObjectWrapper<>(whole);
        rows = new Rows(report, whole);
        planned = Planned.of(whole, report.cluster().main().map(main -> main.held().endOffset()).orElse(0L));
        choice = new SimpleObjectProperty<>(rows.usual());
        viewport = new SimpleObjectProperty<>(Viewport.all(whole, whole.hasTimes() ? Axis.TIME : Axis.OFFSET, FIRST_WIDTH));
        choice.addListener((of, old, now) -> lay());
        cursor.addListener((of, old, now) -> askedTime.set(OptionalLong.empty()));
        selected.addListener((of, old, now) -> askedTime.set(OptionalLong.empty()));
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

    /** What somebody wanted to happen. */
    public Planned planned() {
        return planned;
    }

    /** All rows in their usual order, also hidden ones. */
    public List<Row> rows() {
        return rows.of(whole, choice.get());
    }

    /** Whether a row stands for others, which a click shows or hides. */
    public boolean opens(Row row) {
        return rows.opens(row);
    }

    /** Whether a row is one of those that are always on top: the voters and the cluster id check. */
    public boolean isAnswer(Row row) {
        return rows.isAnswer(row);
    }

    /** Sets the high watermark to which {@link #show} moves the cursor for an item; empty leaves the cursor where it is. */
    public void placeCursorBy(Function<Item, OptionalLong> where) {
        cursorOf = where;
    }

    /** Shows all rows in their usual order. */
    public void arrangeAsUsual() {
        choice.set(rows.usual());
    }

    public ObjectProperty<Filter> filter() {
        return filter;
    }

    /** High watermark under the cursor, or {@link #NONE}. */
    public LongProperty cursor() {
        return cursor;
    }

    /**
     * The time of the cursor, if it was put at a time and not at a record. The high watermark was then at most that of the
     * cursor. Moving the cursor or the selection clears it.
     */
    public ObjectProperty<OptionalLong> askedTime() {
        return askedTime;
    }

    /** High watermark of the pinned moment, or {@link #NONE}. */
    public LongProperty pin() {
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
        jump(Viewport.all(whole, viewport.get().axis(), viewport.get().width()), cursor.get(), selected.get());
    }

    public void range(double x1, double x2) {
        jump(viewport.get().between(x1, x2, limits()), cursor.get(), selected.get());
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

    /** Selects an item, scrolls to it and puts the cursor right after its first record. Its row is opened. */
    public void show(Item item) {
        lane(item).ifPresent(lane -> choice.set(rows.showing(lane, choice.get())));
        OptionalLong wanted = cursorOf.apply(item);
        long h = wanted.isPresent() ? clamped(wanted.getAsLong()) : cursor.get();
        if (!item.isPlaced()) {
            jump(wanted.isPresent() ? viewport.get().showing(place(h), limits()) : viewport.get(), h, Optional.of(item));
            return;
        }
        double place = lane(item).map(lane -> lane.from(item, viewport.get().axis()))
            .orElse(whole.place(viewport.get().axis(), item.offsetFrom()));
        Viewport view = viewport.get().showing(place, limits());
        boolean hasOnlyTime = item.locator().isEmpty() && item.timestampFrom() >= 0 && !item.kind().isFailure();
        // The high watermark behind the record of a delayed change belongs to a later time.
        boolean isDelayed = lane(item).flatMap(lane -> lane.figure(item))
            .filter(figure -> figure instanceof ChangeFigure mark && mark.stall().isPresent()).isPresent();
        if (hasOnlyTime || isDelayed) {
            jump(at(view, item.timestampFrom(), Optional.of(item)));
        } else {
            jump(new Place(view, h, Optional.of(item), OptionalLong.empty()));
        }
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

    /** Moves the cursor to a time, in milliseconds since 1970, and scrolls to it. */
    public void goToTime(long time, Optional<Item> selection) {
        Viewport view = viewport.get();
        jump(at(view.showing(view.axis() == Axis.TIME ? time : whole.clock().offsetAt(time), limits()), time, selection));
    }

    /** The cursor is an estimate until the log has been read at that time. */
    private Place at(Viewport view, long time, Optional<Item> selection) {
        Clock clock = selection.flatMap(this::lane).map(Lane::clock).orElse(whole.clock());
        return new Place(view, clamped((long) clock.offsetAt(time) + 1), selection, OptionalLong.of(time));
    }

    /** Moves the cursor to a high watermark and scrolls to it. */
    public void go(long highWatermark) {
        long h = clamped(highWatermark);
        jump(viewport.get().showing(place(h), limits()), h, Optional.empty());
    }

    /** Moves the cursor by a number of records; the view follows. */
    public void step(long by) {
        long from = cursor.get() == NONE ? Math.round(whole.offset(viewport.get().axis(), viewport.get().from())) : cursor.get();
        long next = clamped(from + by);
        // On another branch the selected item goes along, since without it the cursor belongs to the main branch.
        boolean stays = selected.get().filter(item -> item.offsetFrom() < next && next <= item.offsetTo()).flatMap(this::lane)
            .filter(lane -> lane.clock() != whole.clock()).isPresent();
        boolean onOtherBranch = branchAtCursor().filter(branch -> !branch.isMain())
            .filter(branch -> branch.forkOffset().orElse(0) < next && next <= branch.held().endOffset()).isPresent();
        boolean fromMark = selected.get().filter(item -> item.kind().isMark()).isPresent();
        if (!stays && !(fromMark && onOtherBranch)) {
            selected.set(Optional.empty());
        }
        cursor.set(next);
        viewport.set(viewport.get().showing(place(cursor.get()), limits()));
    }

    public long clamped(long highWatermark) {
        return Math.max(0, Math.min(highWatermark, whole.offsetTo()));
    }

    /** The high watermark at a pixel of the view. */
    public long highWatermarkAt(double x) {
        return highWatermarkAt(x, whole.clock());
    }

    /** The high watermark at a pixel of a bar, which can belong to another branch. */
    public long highWatermarkAt(double x, Lane lane, Item bar) {
        return Math.max(bar.offsetFrom() + 1,
            Math.min(highWatermarkAt(x, lane.clock()), Math.max(bar.offsetTo(), bar.offsetFrom() + 1)));
    }

    private long highWatermarkAt(double x, Clock clock) {
        Viewport now = viewport.get();
        return clamped(now.axis() == Axis.OFFSET ? (long) Math.ceil(now.place(x))
            : (long) Math.floor(clock.offsetAt(now.place(x))) + 1);
    }

    /** The pixel of a high watermark in the view. */
    public double x(long highWatermark) {
        return viewport.get().x(place(highWatermark));
    }

    /** The place of a high watermark on the current axis: that of the last record below it. */
    private double place(long highWatermark) {
        Axis axis = viewport.get().axis();
        return whole.place(axis, axis == Axis.OFFSET ? Math.max(0, highWatermark - 0.5) : highWatermark - 1);
    }

    /** The place of the cursor on the current axis. On the axis of time it uses the branch of the selected item. */
    public double cursorPlace() {
        return viewport.get().axis() == Axis.OFFSET ? place(cursor.get()) : timeAtCursor();
    }

    private double timeAtCursor() {
        if (askedTime.get().isPresent()) {
            return askedTime.get().getAsLong();
        }
        long h = cursor.get();
        Optional<Item> item = selected.get().filter(Item::isPlaced);
        Optional<Lane> lane = item.flatMap(this::lane);
        if (lane.isPresent() && item.get().offsetFrom() + 1 == h) {
            return lane.get().from(item.get(), Axis.TIME);
        }
        return clockAtCursor().timeAt(h - 1);
    }

    /** The marks of a controller's lane can belong to any branch. */
    private Clock clockAtCursor() {
        Optional<List<String>> aside = branchAtCursor().filter(branch -> !branch.isMain()).map(Branch::copies);
        return whole.lanes().stream().filter(lane -> aside.isPresent() && lane.subject().onlyOn().equals(aside)).findFirst()
            .or(() -> selected.get().filter(Item::isPlaced).flatMap(this::lane)).map(Lane::clock)
            .filter(clock -> !clock.isEmpty()).orElse(whole.clock());
    }

    /** Time of the last record below the cursor in milliseconds since 1970; -1 if unknown. */
    public long cursorTime() {
        return cursor.get() <= 0 || !whole.hasTimes() ? -1 : (long) timeAtCursor();
    }

    /** The branch at the cursor: that of the selected item, since copies can hold different records at one offset. */
    public Optional<Branch> branchAtCursor() {
        Optional<String> copy = selected.get().map(item -> item.locator().copy());
        return report.cluster().branches().stream().filter(branch -> copy.filter(branch.copies()::contains).isPresent()
            && cursor.get() > branch.forkOffset().orElse(-1)).findFirst().or(() -> report.cluster().main());
    }

    /** Commit status of the last record before the cursor; empty if no copy holds it. */
    public Optional<Status> statusAtCursor() {
        long offset = cursor.get() - 1;
        OptionalInt epoch = branchAtCursor().map(branch -> branch.held().epochAt(offset)).orElse(OptionalInt.empty());
        return epoch.isPresent() ? Optional.of(report.cluster().status(offset, epoch.getAsInt())) : Optional.empty();
    }

    /** Whether the log has exactly this time at the cursor. Between records whose times are known it is estimated. */
    public boolean isCursorTimeKnown() {
        if (askedTime.get().isPresent()) {
            return true;
        }
        long offset = cursor.get() - 1;
        Optional<Item> item = selected.get().filter(Item::isPlaced);
        Clock clock = clockAtCursor();
        return item.filter(its -> its.offsetFrom() == offset && its.timestampFrom() >= 0).isPresent() || clock.isKnown(offset);
    }

    private void jump(Viewport to, long h, Optional<Item> item) {
        boolean stays = h == cursor.get() && item.equals(selected.get());
        jump(new Place(to, h, item, stays ? askedTime.get() : OptionalLong.empty()));
    }

    private void jump(Place next) {
        Place now = here();
        // The first view has no previous one.
        if (!now.equals(next) && now.cursor() != NONE) {
            trail.leave(now);
        }
        set(next);
    }

    private Place here() {
        return new Place(viewport.get(), cursor.get(), selected.get(), askedTime.get());
    }

    private void set(Place place) {
        Viewport next = place.viewport().over(viewport.get().width());
        if (!next.equals(viewport.get())) {
            viewport.set(next);
        }
        cursor.set(place.cursor());
        selected.set(place.selected());
        askedTime.set(place.time());
        hasBack.set(trail.hasBack());
        hasForward.set(trail.hasForward());
    }

    public void back() {
        trail.back(here()).ifPresent(this::set);
    }

    public void forward() {
        trail.forward(here()).ifPresent(this::set);
    }

    /** Pins the moment under the cursor, or removes the pin if it is there already. */
    public void pinHere() {
        pin.set(pin.get() == cursor.get() ? NONE : cursor.get());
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
        if (findings) {
            List<Lane> lanes = timeline.get().lanes().stream().filter(lane -> lane.group() == Group.FINDINGS).toList();
            return new Neighbours(lanes, item -> item.kind().isFinding()).of(selected.get(), cursor.get(), forward);
        }
        Predicate<Item> isEvent = item -> !item.kind().isFinding() && item.isPlaced() && Neighbours.isEvent(item);
        if (viewport.get().axis() == Axis.OFFSET) {
            return new Neighbours(shownLanes(), isEvent).of(selected.get(), cursor.get(), forward);
        }
        return new NeighboursInTime(shownLanes(), isEvent, whole.timeFrom(), whole.timeTo())
            .of(selected.get(), cursorTime(), forward);
    }

    /** Selects the next or previous event or finding, if there is one. */
    public void showNeighbour(boolean ahead, boolean findings) {
        neighbour(ahead, findings).ifPresent(this::show);
    }

    private List<Lane> shownLanes() {
        return layout.get().lines().stream().flatMap(line -> line.row().stream()).filter(row -> !row.hasCurve())
            .flatMap(row -> row.lanes().stream()).toList();
    }

    // ---- sessions ----

    public Session session(List<java.nio.file.Path> paths, int cluster) {
        return SavedView.of(this, paths, cluster);
    }

    public void restore(Session session) {
        SavedView.restore(session, this);
    }
}
