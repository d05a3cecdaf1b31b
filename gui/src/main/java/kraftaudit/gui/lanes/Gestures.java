package kraftaudit.gui.lanes;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Cursor;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.LaneOrder;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Controls;

/** Handles the mouse on the {@link TimelinePane}, and the actions that work on it. {@link Action} has their keys. */
public final class Gestures {
    public static final double ZOOM = 1.25;
    private static final double CLICK = 3;

    private enum Drag { NONE, PAN, RANGE, ROW }

    private final TimelinePane pane;
    private final ClusterViewModel model;
    private final LaneOrder lanes;
    private final Consumer<Action> run;
    private final ContextMenu menu = new ContextMenu();
    private Drag drag = Drag.NONE;
    private double pressX;
    private double pressY;
    private double lastX;
    private double lastY;
    private double pointerX = Double.NaN;
    private boolean moved;
    private Optional<Row> pressedRow = Optional.empty();

    /**
     * @param run runs the action that was chosen in the menu
     */
    public Gestures(TimelinePane pane, Consumer<Action> run) {
        this.run = run;
        this.pane = pane;
        this.model = pane.model();
        this.lanes = new LaneOrder(model);
        listen(pane.canvas());
    }

    private void listen(Canvas canvas) {
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
        canvas.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::dragged);
        canvas.addEventHandler(MouseEvent.MOUSE_RELEASED, this::released);
        canvas.addEventHandler(MouseEvent.MOUSE_MOVED, this::moved);
        canvas.addEventHandler(MouseEvent.MOUSE_EXITED, e -> {
            pointerX = Double.NaN;
            pane.hideCard();
        });
        canvas.addEventHandler(ScrollEvent.SCROLL, this::wheel);
        canvas.addEventHandler(ZoomEvent.ZOOM, e -> model.zoom(x(e.getX()) - TimelinePane.GUTTER, 1 / e.getZoomFactor()));
    }

    private double x(double screen) {
        return screen / pane.textScale();
    }

    // ---- mouse ----

    private void pressed(MouseEvent e) {
        pane.requestFocus();
        menu.hide();
        pressX = x(e.getX());
        pressY = x(e.getY());
        lastX = pressX;
        lastY = pressY;
        moved = false;
        pane.hideCard();
        if (e.getButton() == MouseButton.SECONDARY) {
            menu(e);
            return;
        }
        pressedRow = pane.lineAt(pressX, pressY).flatMap(Layout.Line::row);
        drag = pressY < TimelinePane.RULER ? Drag.RANGE : pressX < TimelinePane.GUTTER ? Drag.ROW : Drag.PAN;
    }

    private void dragged(MouseEvent e) {
        double x = x(e.getX());
        double y = x(e.getY());
        moved |= Math.hypot(x - pressX, y - pressY) > CLICK;
        if (!moved) {
            return;
        }
        switch (drag) {
            case PAN -> {
                model.pan(lastX - x);
                pane.scrollBy(lastY - y);
                pane.setCursor(Cursor.CLOSED_HAND);
            }
            case RANGE -> pane.measure(Optional.of(Measure.between(model.viewport().get(), pressX - TimelinePane.GUTTER,
                x - TimelinePane.GUTTER)));
            case ROW -> pane.setCursor(Cursor.V_RESIZE);
            case NONE -> {
            }
        }
        lastX = x;
        lastY = y;
    }

    private void released(MouseEvent e) {
        double x = x(e.getX());
        double y = x(e.getY());
        Drag done = drag;
        drag = Drag.NONE;
        pane.setCursor(Cursor.DEFAULT);
        if (e.getButton() != MouseButton.PRIMARY) {
            return;
        }
        if (moved && done == Drag.ROW) {
            pane.lineAt(x, y).flatMap(Layout.Line::row).ifPresent(target -> pressedRow.ifPresent(row -> lanes.drop(row, target)));
        } else if (!moved && done != Drag.NONE) {
            pane.measure(Optional.empty());
            clicked(x, y, e.getClickCount());
        }
    }

    private void clicked(double x, double y, int count) {
        boolean isOnHeading = pane.lineAt(x, y).filter(line -> line.row().isEmpty()).isPresent();
        if (x < TimelinePane.GUTTER && y >= TimelinePane.RULER || isOnHeading) {
            pane.lineAt(x, y).ifPresent(line -> {
                pane.currentRow(model.layout().get().lines().indexOf(line));
                if (line.row().map(model::opens).orElse(true) || count == 2) {
                    fold(line);
                }
            });
            return;
        }
        Optional<Item> item = pane.hit(x, y).map(LaneItem::item);
        SelectedMoment moment = model.momentAt(x - TimelinePane.GUTTER);
        if (item.isPresent() && item.get().kind().isMark() && !moment.equals(SelectedMoment.END)) {
            model.show(item.get());
        } else {
            // On a bar the cursor goes to the clicked place, not to the start of the bar.
            model.select(moment, item);
        }
        if (item.isPresent() && count == 2) {
            fillWithSelection();
        }
    }

    private void moved(MouseEvent e) {
        pointerX = x(e.getX());
        pane.showCard(pointerX, x(e.getY()));
    }

    private void wheel(ScrollEvent e) {
        if (e.getDeltaX() != 0 && Math.abs(e.getDeltaX()) > Math.abs(e.getDeltaY())) {
            model.pan(-e.getDeltaX());
        } else if (e.getDeltaY() != 0 && (x(e.getX()) < TimelinePane.GUTTER || e.isAltDown())) {
            pane.scrollBy(-e.getDeltaY());
        } else if (e.getDeltaY() != 0) {
            model.zoom(x(e.getX()) - TimelinePane.GUTTER, Math.pow(ZOOM, -e.getDeltaY() / 40));
        }
        e.consume();
    }

    // ---- keys ----

    public void zoom(double factor) {
        model.zoom(zoomX(), factor);
    }

    /** @param part of the width; negative to the left */
    public void pan(double part) {
        model.pan(part * pane.plotWidth());
    }

    public void currentRow(int by) {
        pane.currentRow(pane.currentRow() + by);
    }

    public void foldCurrent() {
        pane.currentLine().ifPresent(this::fold);
    }

    private void fold(Layout.Line line) {
        lanes.fold(line);
        if (line.row().isEmpty() && line.folded()) {
            pane.reveal(line.group());
        }
    }

    public void hideCurrent() {
        pane.currentLine().flatMap(Layout.Line::row).ifPresent(row -> lanes.hide(row, true));
    }

    public void pinCurrent() {
        pane.currentLine().flatMap(Layout.Line::row).ifPresent(lanes::pin);
    }

    /** Keys zoom at the pointer, otherwise at the cursor, otherwise in the middle. */
    private double zoomX() {
        if (!Double.isNaN(pointerX) && pointerX >= TimelinePane.GUTTER) {
            return pointerX - TimelinePane.GUTTER;
        }
        double cursor = model.viewport().get().x(model.cursorPlace());
        return cursor >= 0 && cursor <= pane.plotWidth() ? cursor : pane.plotWidth() / 2;
    }

    /** Zooms to the range that is marked on the ruler, or else to the selected item. */
    public void fill() {
        Viewport view = model.viewport().get();
        pane.measure().ifPresentOrElse(marked -> model.range(view.x(marked.from()), view.x(marked.to())),
            this::fillWithSelection);
        pane.measure(Optional.empty());
    }

    /** Zooms to the selected item, with a small margin. */
    public void fillWithSelection() {
        model.selected().get().filter(Item::isPlaced).ifPresent(item -> model.lane(item).ifPresent(lane -> {
            Axis axis = model.viewport().get().axis();
            double from = model.viewport().get().x(lane.from(item, axis));
            double to = model.viewport().get().x(lane.to(item, axis));
            double around = Math.max((to - from) / 4, 6);
            model.range(from - around, to + around);
        }));
    }

    /** Selects the item at the cursor in the current row. */
    public void selectInCurrentRow() {
        long h = model.cursor().get();
        pane.currentLine().flatMap(Layout.Line::row)
            .ifPresent(row -> row.lanes().stream()
            .flatMap(lane -> lane.between(Axis.OFFSET, Math.max(0, h - 1), Math.max(0, h - 1)).stream())
            .filter(item -> item.offsetFrom() <= h - 1 && h - 1 < Math.max(item.offsetTo(), item.offsetFrom() + 1))
            .reduce((a, b) -> b).ifPresent(item -> model.selected().set(Optional.of(item))));
    }

    // ---- arranging rows ----

    /** Shows a menu of actions for the item under the pointer and for its lane. */
    private void menu(MouseEvent e) {
        menu.getItems().clear();
        if (pressX >= TimelinePane.GUTTER) {
            clicked(pressX, pressY, 1);
            offer(Action.RECORD, Action.WHY, Action.SELECTION, Action.COPY_PLACE, Action.PIN, Action.NOTE, Action.RECOVER);
        }
        pane.lineAt(pressX, pressY).filter(line -> line.row().isPresent()).ifPresent(line -> {
            pane.currentRow(model.layout().get().lines().indexOf(line));
            if (!menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            offer(Action.FOLD, Action.PIN_LANE, Action.LANE_UP, Action.LANE_DOWN, Action.HIDE_LANE, Action.ALL_LANES);
        });
        if (!menu.getItems().isEmpty()) {
            menu.show(pane, e.getScreenX(), e.getScreenY());
        }
    }

    private void offer(Action... actions) {
        for (Action action : actions) {
            menu.getItems().add(Controls.item(action.title(), () -> run.accept(action)));
        }
    }

    public void showAll() {
        lanes.reset();
    }

    /** Moves the current row up or down; it stays the current one. */
    public void move(int by) {
        pane.currentLine().flatMap(Layout.Line::row).ifPresent(row -> {
            lanes.move(row, by);
            List<Layout.Line> lines = model.layout().get().lines();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).row().filter(r -> r.key().equals(row.key())).isPresent()) {
                    pane.currentRow(i);
                }
            }
        });
    }
}
