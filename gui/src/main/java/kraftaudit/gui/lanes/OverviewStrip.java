package kraftaudit.gui.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Soon;

/**
 * A narrow strip with the whole axis and its most important events. Unless all of it is visible, a frame around the visible part
 * can be dragged.
 */
public final class OverviewStrip extends Region {
    private static final double HEIGHT = 24;
    private static final double EDGE = 6;
    /** Among this many incidents, those that are many times shorter than the longest are a thin line, so that it stands out. */
    private static final int MANY = 30;
    private static final int MINOR = 5;

    private enum Grip { NONE, MOVE, LEFT, RIGHT }

    private final ClusterViewModel model;
    private final TimelinePane pane;
    private final Canvas canvas = new Canvas();
    private Palette palette = Palette.LIGHT;
    private final Soon redraw = new Soon(this::draw);
    private Grip grip = Grip.NONE;
    private double last;
    private List<Mark> marks = List.of();
    private List<Bar> bars = List.of();
    private Viewport marksOver;
    private Timeline marksOf;

    public OverviewStrip(ClusterViewModel model, TimelinePane pane) {
        this.model = model;
        this.pane = pane;
        getChildren().add(canvas);
        setMinHeight(HEIGHT);
        setPrefHeight(HEIGHT);
        setMaxHeight(HEIGHT);
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setAccessibleText("Overview of the whole timeline");
        model.viewport().addListener(any -> redraw.ask());
        model.timeline().addListener(any -> redraw.ask());
        model.moment().addListener(any -> redraw.ask());
        model.selected().addListener(any -> redraw.ask());
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
        canvas.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::dragged);
        canvas.addEventHandler(MouseEvent.MOUSE_RELEASED, e -> grip = Grip.NONE);
        canvas.addEventHandler(MouseEvent.MOUSE_MOVED, e -> setCursor(switch (grip(e.getX())) {
            case LEFT, RIGHT -> Cursor.H_RESIZE;
            case MOVE -> Cursor.OPEN_HAND;
            case NONE -> Cursor.DEFAULT;
        }));
    }

    public void theme(Palette next) {
        palette = next;
        redraw.ask();
    }

    private double left() {
        return TimelinePane.GUTTER * pane.textScale();
    }

    private Viewport all() {
        return Viewport.all(model.whole(), model.viewport().get().axis(), Math.max(10, pane.plotWidth() * pane.textScale()));
    }

    private double x(double place) {
        return left() + all().x(place);
    }

    // ---- dragging ----

    private Grip grip(double x) {
        double from = x(model.viewport().get().from());
        double to = x(model.viewport().get().to());
        if (to - from > 4 * EDGE && Math.abs(x - from) < EDGE) {
            return Grip.LEFT;
        }
        if (to - from > 4 * EDGE && Math.abs(x - to) < EDGE) {
            return Grip.RIGHT;
        }
        return x >= from - EDGE && x <= to + EDGE ? Grip.MOVE : Grip.NONE;
    }

    private void pressed(MouseEvent e) {
        grip = grip(e.getX());
        if (grip == Grip.NONE) {
            // A click outside of the frame centres it at the pointer.
            move(all().place(e.getX() - left()) - (model.viewport().get().from() + model.viewport().get().to()) / 2);
            grip = Grip.MOVE;
        }
        last = e.getX();
    }

    private void dragged(MouseEvent e) {
        Viewport now = model.viewport().get();
        double by = (e.getX() - last) * all().grain();
        switch (grip) {
            case MOVE -> move(by);
            case LEFT -> set(Math.min(now.from() + by, now.to() - model.limits().least()), now.to());
            case RIGHT -> set(now.from(), Math.max(now.to() + by, now.from() + model.limits().least()));
            case NONE -> {
            }
        }
        last = e.getX();
    }

    private void move(double by) {
        Viewport now = model.viewport().get();
        model.viewport().set(now.pan(by / now.grain(), model.limits()));
    }

    private void set(double from, double to) {
        Viewport now = model.viewport().get();
        model.viewport().set(now.between(now.x(from), now.x(to), model.limits()));
    }

    // ---- drawing ----

    @Override
    protected void layoutChildren() {
        canvas.setWidth(Math.max(1, getWidth()));
        canvas.setHeight(HEIGHT);
        redraw.ask();
    }

    /** Draws immediately. */
    public void draw() {
        GraphicsContext gc = canvas.getGraphicsContext2D();
        gc.setFill(Color.web(palette.background()));
        gc.fillRect(0, 0, canvas.getWidth(), canvas.getHeight());
        Viewport all = all();
        gc.setFill(Color.web(palette.fill(Look.LOG), 0.5));
        gc.fillRoundRect(left(), 5, all.width(), 16, 6, 6);
        Map<Look, Color> colours = new EnumMap<>(Look.class);
        for (Mark mark : marks(all)) {
            gc.setFill(colours.computeIfAbsent(mark.look(), this::colour));
            if (mark.isGrave()) {
                gc.fillRect(mark.x() - 2, 5, 5, 16);
            } else {
                gc.fillRect(mark.x() - 1, 9, 2, 8);
            }
        }
        for (Bar bar : bars) {
            gc.setFill(Color.web(bar.symbol().colour(palette == Palette.DARK)));
            gc.fillRect(bar.left(), bar.isMinor() ? 18 : 7, bar.width(), bar.isMinor() ? 2 : 12);
        }
        double from = x(model.viewport().get().from());
        double to = x(model.viewport().get().to());
        if (to - from < all.width() - 1) {
            gc.setFill(Color.web(palette.stroke(Look.PENDING), 0.12));
            gc.fillRect(from, 3, to - from, 20);
            gc.setStroke(Color.web(palette.stroke(Look.PENDING)));
            gc.setLineWidth(2);
            gc.strokeRoundRect(from, 3, Math.max(3, to - from), 20, 5, 5);
        }
        double at = x(model.cursorPlace());
        gc.setStroke(Color.web(palette.text()));
        gc.setLineWidth(1);
        gc.strokeLine(at, 3, at, 23);
    }

    private Color colour(Look look) {
        return Color.web(look == Look.OBSERVER ? palette.detail() : palette.stroke(look));
    }

    /** At most one mark for each pixel and look. They are collected once for a width and then drawn many times. */
    private List<Mark> marks(Viewport all) {
        if (!all.equals(marksOver) || marksOf != model.timeline().get()) {
            Set<Mark> gathered = new LinkedHashSet<>();
            for (Lane lane : model.timeline().get().lanes()) {
                for (Item item : lane.items()) {
                    if (item.isPlaced() && isShown(item) && !item.isRoutine()) {
                        gathered.add(new Mark(Math.round(left() + all.x(lane.from(item, all.axis()))), item.kind() == Kind.EPOCH
                            ? Look.OBSERVER : Look.of(item, 0)));
                    }
                }
            }
            // Grave marks are drawn last, on top of the others.
            marks = gathered.stream().sorted(Comparator.comparing(Mark::isGrave)).toList();
            bars = bars(all);
            marksOver = all;
            marksOf = model.timeline().get();
        }
        return marks;
    }

    /** The incidents with their lengths, and the times that no copy covers. */
    private List<Bar> bars(Viewport all) {
        List<Bar> found = new ArrayList<>();
        for (Lane lane : model.timeline().get().lanes()) {
            boolean isOfVoters = lane.subject().isMain(Subject.Type.VOTER_SETS);
            long longest = !lane.shows(IncidentFigure.class) ? 0
                : lane.items().stream().mapToLong(item -> item.timestampTo() - item.timestampFrom()).max().orElse(0);
            for (Item item : isOfVoters || lane.shows(IncidentFigure.class) ? lane.items() : List.<Item>of()) {
                double from = all.x(lane.from(item, all.axis()));
                double width = Math.max(EDGE / 2, all.x(lane.to(item, all.axis())) - from);
                if (lane.figure(item).orElse(null) instanceof IncidentFigure strip) {
                    found.add(new Bar(left() + from, width, Accounts.didHarm(strip.incident()) ? Symbol.DOWN : Symbol.DEGRADED,
                        lane.items().size() > MANY && item.timestampTo() - item.timestampFrom() < longest / MINOR));
                } else if (item.kind() == Kind.UNKNOWN && !(item.fact() instanceof Fact.Changing) && width > EDGE) {
                    found.addFirst(new Bar(left() + from, width, Symbol.UNKNOWN, false));
                }
            }
        }
        return found;
    }

    private record Bar(double left, double width, Symbol symbol, boolean isMinor) {
    }

    private record Mark(double x, Look look) {
        boolean isGrave() {
            return look == Look.LOST || look == Look.DAMAGE || look == Look.VIOLATION || look == Look.IRREGULAR
                 || look == Look.LOGGED_ERROR;
        }
    }

    private static boolean isShown(Item item) {
        return switch (item.kind()) {
            case VIOLATION, IRREGULAR, NOTE, EPOCH, VOTERS, DEAD_BRANCH, DAMAGE, GAP, CLUSTER_ID,
                LOGGED_ERROR, CHECK_PASSED, CHECK_FAILED -> true;
            default -> false;
        };
    }
}
