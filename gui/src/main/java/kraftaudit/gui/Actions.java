package kraftaudit.gui;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.lanes.Gestures;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Drawer;

/** What each {@link Action} does in a window. */
final class Actions {
    static final Map<Action, Consumer<MainWindow>> WORK = work();

    private Actions() {
    }

    static void run(Action action, MainWindow window) {
        WORK.get(action).accept(window);
    }

    private static Map<Action, Consumer<MainWindow>> work() {
        Map<Action, Consumer<MainWindow>> work = new EnumMap<>(Action.class);
        work.put(Action.NEARER, lanes(g -> g.zoom(1 / Gestures.ZOOM)));
        work.put(Action.FARTHER, lanes(g -> g.zoom(Gestures.ZOOM)));
        work.put(Action.LEFT, lanes(g -> g.pan(-0.1)));
        work.put(Action.RIGHT, lanes(g -> g.pan(0.1)));
        work.put(Action.EVERYTHING, model(ClusterViewModel::fit));
        work.put(Action.SELECTION, lanes(Gestures::fill));
        work.put(Action.AXIS, model(ClusterViewModel::otherAxis));
        work.put(Action.ENLARGE, view(CaptureView::enlargeTables));
        work.put(Action.BACK, model(ClusterViewModel::back));
        work.put(Action.FORWARD, model(ClusterViewModel::forward));
        work.put(Action.PAGE_UP, view(v -> v.timeline().scrollPage(-1)));
        work.put(Action.PAGE_DOWN, view(v -> v.timeline().scrollPage(1)));
        work.put(Action.SEARCH, w -> w.tools().search());
        work.put(Action.PLAN, view(CaptureView::plan));
        work.put(Action.PERIOD, MainWindow::choosePeriod);
        work.put(Action.VERDICT, MainWindow::showVerdict);
        work.put(Action.WHOLE_CLUSTER, view(v -> v.exploration().narrow(Scope.ALL)));
        work.put(Action.EARLIER_LOGS, w -> w.tab().ifPresent(CaptureTab::offerLogs));
        work.put(Action.NEXT_CHANGE, view(v -> v.voterSteps().step(true)));
        work.put(Action.PREVIOUS_CHANGE, view(v -> v.voterSteps().step(false)));
        work.put(Action.NEXT_EVENT, model(m -> m.showNeighbour(true, false)));
        work.put(Action.PREVIOUS_EVENT, model(m -> m.showNeighbour(false, false)));
        work.put(Action.NEXT_FINDING, model(m -> m.showNeighbour(true, true)));
        work.put(Action.PREVIOUS_FINDING, model(m -> m.showNeighbour(false, true)));
        work.put(Action.NEXT_RECORD, model(m -> m.step(1)));
        work.put(Action.PREVIOUS_RECORD, model(m -> m.step(-1)));
        work.put(Action.TEN_ON, model(m -> m.step(10)));
        work.put(Action.TEN_BACK, model(m -> m.step(-10)));
        work.put(Action.SELECT, lanes(Gestures::selectInCurrentRow));
        work.put(Action.CHRONOLOGY, view(v -> v.open(Drawer.Section.CHRONOLOGY)));
        work.put(Action.VOTERS, view(v -> v.open(Drawer.Section.VOTERS)));
        work.put(Action.LINES, view(v -> v.open(Drawer.Section.LINES)));
        work.put(Action.PARTITIONS, view(v -> v.open(Drawer.Section.PARTITIONS)));
        work.put(Action.CHANGES, view(v -> v.open(Drawer.Section.CHANGES)));
        work.put(Action.LOG_EVENTS, view(v -> v.open(Drawer.Section.LOGS)));
        work.put(Action.COPIES, view(v -> v.open(Drawer.Section.COPIES)));
        work.put(Action.ACCESS, view(v -> v.open(Drawer.Section.ACCESS)));
        work.put(Action.STATE, view(v -> v.open(Drawer.Section.STATE)));
        work.put(Action.RECORD, view(v -> v.drawer().toggle(Drawer.Section.RECORD)));
        work.put(Action.METADATA, view(v -> v.drawer().toggle(Drawer.Section.METADATA)));
        work.put(Action.WHY, view(v -> v.drawer().toggle(Drawer.Section.WHY)));
        work.put(Action.PIN, model(ClusterViewModel::pinHere));
        work.put(Action.NOTE, view(view -> view.actions().note()));
        work.put(Action.DESCRIBE, view(view -> view.actions().describe()));
        work.put(Action.RECOVER, view(view -> view.actions().recover()));
        work.put(Action.PREVIOUS_LANE, lanes(g -> g.currentRow(-1)));
        work.put(Action.NEXT_LANE, lanes(g -> g.currentRow(1)));
        work.put(Action.FOLD, lanes(Gestures::foldCurrent));
        work.put(Action.LANE_UP, lanes(g -> g.move(-1)));
        work.put(Action.LANE_DOWN, lanes(g -> g.move(1)));
        work.put(Action.PIN_LANE, lanes(Gestures::pinCurrent));
        work.put(Action.HIDE_LANE, lanes(Gestures::hideCurrent));
        work.put(Action.ALL_LANES, lanes(Gestures::showAll));
        work.put(Action.COPY_PLACE, view(v -> v.details().copyLocator()));
        work.put(Action.COPY_TEXT, view(v -> v.details().copyText()));
        work.put(Action.COPY_JSON, view(v -> v.details().copyJson()));
        work.put(Action.OPEN_FOLDER, MainWindow::openFolder);
        work.put(Action.OPEN_FILES, MainWindow::openFiles);
        work.put(Action.OPEN_SESSION, MainWindow::openSession);
        work.put(Action.RELOAD, MainWindow::reload);
        work.put(Action.SAVE, MainWindow::saveSession);
        work.put(Action.EXPORT, w -> w.tools().showExports());
        work.put(Action.LARGER, w -> w.textScale(w.remembered().textScale() * 1.1));
        work.put(Action.SMALLER, w -> w.textScale(w.remembered().textScale() / 1.1));
        work.put(Action.USUAL_SIZE, w -> w.textScale(1));
        work.put(Action.THEME, w -> w.theme(w.palette() == Palette.DARK ? Palette.LIGHT : Palette.DARK));
        work.put(Action.CLOSE_TAB, MainWindow::closeTab);
        work.put(Action.NEXT_TAB, w -> w.nextTab(1));
        work.put(Action.PREVIOUS_TAB, w -> w.nextTab(-1));
        work.put(Action.NEXT_PANE, view(v -> v.focusNextPane(1)));
        work.put(Action.PREVIOUS_PANE, view(v -> v.focusNextPane(-1)));
        work.put(Action.HELP, MainWindow::showHelp);
        return Collections.unmodifiableMap(work);
    }

    private static Consumer<MainWindow> view(Consumer<CaptureView> work) {
        return window -> window.view().ifPresent(work);
    }

    private static Consumer<MainWindow> model(Consumer<ClusterViewModel> work) {
        return view(v -> work.accept(v.model()));
    }

    private static Consumer<MainWindow> lanes(Consumer<Gestures> work) {
        return view(v -> work.accept(v.gestures()));
    }
}
