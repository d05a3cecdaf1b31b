package kraftaudit.gui.lanes;

import java.util.List;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.ScrollBar;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Ending;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Picture;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.gui.explore.ItemFacts;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Digits;
import kraftaudit.gui.widgets.Soon;

/** Draws lanes, ruler, cursor and selection on one canvas. {@link Gestures} handles the mouse and the keys. */
public final class TimelinePane extends Region {
    public static final double GUTTER = 180;
    static final double MARGIN = 14;
    public static final double RULER = Picture.RULER;

    private final ClusterViewModel model;
    private final Canvas canvas = new Canvas();
    private final ScrollBar scroll = new ScrollBar();
    private final HoverCard card;
    private CanvasPen pen;
    private Palette palette = Palette.LIGHT;
    private double textScale = 1;
    private final Soon redraw = new Soon(this::draw);
    private Optional<Measure> measure = Optional.empty();
    private int currentRow = -1;
    private Ending ending;
    private double endingWidth;
    private LanesInView inView;
    /** Whether the selection still has to be scrolled into view, because the pane had no size or other lanes. */
    private boolean revealing;

    public TimelinePane(ClusterViewModel model, HoverCard card) {
        this.model = model;
        this.card = card;
        findEnding(model.whole());
        fit();
        model.timeline().addListener((of, old, now) -> findEnding(now));
        scroll.setOrientation(Orientation.VERTICAL);
        scroll.setFocusTraversable(false);
        getChildren().addAll(canvas, scroll, card);
        setFocusTraversable(true);
        getStyleClass().add("timeline-pane");
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setAccessibleHelp("Timeline. Left and right move the cursor, E and F go to the next event and finding, question mark "
            + "shows all keys.");
        pen = new CanvasPen(canvas.getGraphicsContext2D(), palette);
        for (Observable of : new Observable[] {model.viewport(), model.layout(), model.timeline(), model.cursor(), model.pin(),
            model.selected(), model.moment(), model.notes(), scroll.valueProperty(), focusedProperty()}) {
            of.addListener(any -> redraw.ask());
        }
        model.layout().addListener((of, old, now) -> {
            fit();
            requestLayout();
        });
        model.selected().addListener((of, old, now) -> {
            revealing = true;
            requestLayout();
        });
        Runnable tell = () -> setAccessibleText(spoken());
        model.selected().addListener(any -> tell.run());
        model.moment().addListener(any -> tell.run());
        tell.run();
    }

    private void findEnding(Timeline timeline) {
        ending = model.report().cluster().main().map(main -> Ending.of(timeline, main.held().endOffset())).orElse(Ending.NONE);
        endingWidth = ending.width();
    }

    private String spoken() {
        return "Timeline, cursor at " + Digits.moment(model.moment().get(), model.whole())
            + model.selected().get().map(item -> ", selected: " + item.text()).orElse("");
    }

    public ClusterViewModel model() {
        return model;
    }

    public void theme(Palette next) {
        palette = next;
        pen = new CanvasPen(canvas.getGraphicsContext2D(), palette);
        redraw.ask();
    }

    /** Scales text and lanes; 1 is the usual size. */
    public void textScale(double scale) {
        textScale = scale;
        requestLayout();
    }

    public double textScale() {
        return textScale;
    }

    // ---- geometry ----

    /** Width of the lanes without their names, in pixels. */
    public double plotWidth() {
        return Math.max(50, canvas.getWidth() / textScale - GUTTER - MARGIN - endingWidth);
    }

    private double viewHeight() {
        return canvas.getHeight() / textScale - RULER;
    }

    private void fit() {
        inView = new LanesInView(model.layout().get(), model::isAnswer, viewHeight());
    }

    /** The lanes in view. */
    public Picture picture() {
        return picture(inView.layout(scroll.getValue()));
    }

    /** All open lanes, also those that would have to be scrolled into view. The headings of closed groups are only controls. */
    public Picture wholePicture() {
        return picture(model.layout().get().only(line -> line.row().isPresent() || !line.folded()));
    }

    private Picture picture(Layout layout) {
        return new Picture(model.timeline().get(), layout, model.viewport().get(), GUTTER, ending);
    }

    public Optional<LaneItem> hit(double x, double y) {
        return y < RULER ? Optional.empty() : picture().hit(x, y - RULER);
    }

    Optional<Layout.Line> lineAt(double x, double y) {
        return y < RULER ? Optional.empty() : inView.at(x, y - RULER, scroll.getValue());
    }

    void scrollBy(double pixels) {
        scroll.setValue(Math.max(0, Math.min(scroll.getMax(), scroll.getValue() + pixels)));
    }

    public void scrollPage(int pages) {
        scrollBy(pages * Math.max(40, inView.scrollingHeight() - 40));
    }

    /** Scrolls the row of an item into view. */
    private void reveal(Item item) {
        model.lane(item).ifPresent(lane -> model.layout().get().lines().stream()
            .filter(line -> line.row().map(row -> row.lanes().contains(lane)).orElse(false)).findFirst().ifPresent(this::reveal));
    }

    /** Scrolls as many rows of a group into view as fit below its heading. */
    void reveal(Group group) {
        layout();
        List<Layout.Line> lines = model.layout().get().lines().stream().filter(line -> line.group() == group).toList();
        lines.stream().reduce((earlier, later) -> later).ifPresent(this::reveal);
        lines.stream().filter(line -> line.row().isEmpty()).findFirst().ifPresent(this::reveal);
    }

    private void reveal(Layout.Line line) {
        if (viewHeight() >= 40) {
            scroll.setValue(Math.min(scroll.getMax(), inView.scrolledTo(line, scroll.getValue())));
        }
    }

    // ---- the row that keys act on ----

    /** Index of the current line in the layout; -1 for none. */
    int currentRow() {
        return currentRow;
    }

    public void currentRow(int index) {
        int count = model.layout().get().lines().size();
        currentRow = count == 0 ? -1 : Math.max(0, Math.min(count - 1, index));
        if (currentRow >= 0) {
            reveal(model.layout().get().lines().get(currentRow));
        }
        redraw.ask();
    }

    Optional<Layout.Line> currentLine() {
        return currentRow >= 0 && currentRow < model.layout().get().lines().size()
            ? Optional.of(model.layout().get().lines().get(currentRow)) : Optional.empty();
    }

    // ---- the range on the ruler ----

    /** The range that is marked on the axis in view. */
    public Optional<Measure> measure() {
        return measure.filter(marked -> marked.axis() == model.viewport().get().axis());
    }

    void measure(Optional<Measure> marked) {
        measure = marked;
        redraw.ask();
    }

    // ---- drawing ----

    @Override
    protected void layoutChildren() {
        double bar = scroll.prefWidth(-1);
        canvas.setWidth(Math.max(1, getWidth() - bar));
        canvas.setHeight(Math.max(1, getHeight()));
        fit();
        double hidden = Math.max(0, inView.wholeHeight() - viewHeight());
        scroll.setMax(hidden);
        scroll.setVisibleAmount(hidden <= 0 ? 1 : hidden * viewHeight() / inView.wholeHeight());
        scroll.setVisible(hidden > 0);
        scroll.setUnitIncrement(30);
        scroll.setBlockIncrement(Math.max(30, inView.scrollingHeight() - 40));
        scroll.setValue(Math.min(scroll.getValue(), hidden));
        double scrolling = Math.max(1, inView.scrollingHeight() * textScale);
        scroll.resizeRelocate(getWidth() - bar, getHeight() - scrolling, bar, scrolling);
        model.widen(plotWidth());
        if (revealing && viewHeight() >= 40) {
            revealing = false;
            model.toReveal().forEach(this::reveal);
        }
        redraw.ask();
    }

    /** Draws immediately. The benchmark measures this method. */
    public void draw() {
        GraphicsContext gc = canvas.getGraphicsContext2D();
        draw(canvas, pen, textScale, picture());
        // A drawing that was asked for can run after another capture has replaced this pane.
        if (isFocused() && getScene() != null && getScene().getRoot().getPseudoClassStates().contains(Controls.KEYS)) {
            // As in window.css for the other panes: it has to be visible from a metre away.
            gc.setStroke(Color.web(palette == Palette.DARK ? "#1f6feb" : "#0969da"));
            gc.setLineWidth(3);
            gc.strokeRect(1.5, 1.5, canvas.getWidth() - 3, canvas.getHeight() - 3);
        }
    }

    private void draw(Canvas on, CanvasPen pen, double scale, Picture picture) {
        GraphicsContext gc = on.getGraphicsContext2D();
        gc.save();
        gc.setFill(Color.web(palette.background()));
        gc.fillRect(0, 0, on.getWidth(), on.getHeight());
        gc.scale(scale, scale);
        double width = on.getWidth() / scale;
        double height = on.getHeight() / scale;
        pen.begin();
        gc.save();
        gc.beginPath();
        gc.rect(0, RULER - 3, width, height - RULER + 3);
        gc.clip();
        Overlay overlay = new Overlay(gc, pen, model, palette, picture.layout());
        double lanesEnd = RULER + picture.layout().height();
        currentLine().filter(line -> isFocused()).ifPresent(line -> overlay.currentRow(line, width));
        picture.rows(pen, RULER, RULER, height);
        overlay.openers();
        overlay.selection(picture);
        gc.restore();
        picture.ruler(pen, RULER);
        overlay.notes();
        model.pin().get().ifPresent(pin -> overlay.cursor(model.viewport().get().x(model.placeOf(pin)), "pin",
            palette.stroke(Look.PENDING), true, lanesEnd));
        overlay.cursor(model.viewport().get().x(model.cursorPlace()),
            Digits.moment(model.moment().get(), model.whole()), palette.text(), false, lanesEnd);
        measure().ifPresent(marked -> overlay.measure(marked, lanesEnd));
        gc.restore();
    }

    // ---- what is under the pointer ----

    public void showCard(double x, double y) {
        Optional<Row> named = lineAt(x, y).flatMap(Layout.Line::row).filter(row -> x < GUTTER && !row.detail().isEmpty());
        if (named.filter(row -> !row.hasCurve()).isPresent()) {
            // The names of many copies do not fit beside a lane.
            card.show(named.get().title() + ", " + named.get().detail(), x * textScale, y * textScale);
            return;
        }
        Optional<LaneItem> hit = hit(x, y);
        boolean isOnChart = x >= GUTTER && x <= GUTTER + plotWidth()
            && lineAt(x, y).flatMap(Layout.Line::row).filter(Row::hasCurve).isPresent();
        if (isOnChart || hit.filter(on -> new ItemFacts(model.whole(), on.lane(), on.item()).isOfAnswer()).isPresent()) {
            card.show(model.momentAt(x - GUTTER), hit, x * textScale, y * textScale);
        } else {
            hit.ifPresentOrElse(item -> card.show(item, x * textScale, y * textScale), card::hide);
        }
    }

    void hideCard() {
        card.hide();
    }

    /** The canvas, which receives the mouse events. */
    public Canvas canvas() {
        return canvas;
    }
}
