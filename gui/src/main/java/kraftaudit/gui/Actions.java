package kraftaudit.gui;

import java.util.function.Consumer;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.lanes.Gestures;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Drawer;

/** What each {@link Action} does in a window. */
final class Actions {
    private Actions() {
    }

    static void run(Action action, MainWindow window) {
        workOf(action).accept(window);
    }

    private static Consumer<MainWindow> workOf(Action action) {
        return switch (action) {
            case NEARER -> lanes(g -> g.zoom(1 / Gestures.ZOOM));
            case FARTHER -> lanes(g -> g.zoom(Gestures.ZOOM));
            case LEFT -> lanes(g -> g.pan(-0.1));
            case RIGHT -> lanes(g -> g.pan(0.1));
            case EVERYTHING -> model(ClusterViewModel::fit);
            case SELECTION -> lanes(Gestures::fill);
            case AXIS -> model(ClusterViewModel::otherAxis);
            case ENLARGE -> view(CaptureView::enlargeTables);
            case BACK -> model(ClusterViewModel::back);
            case FORWARD -> model(ClusterViewModel::forward);
            case PAGE_UP -> view(v -> v.timeline().scrollPage(-1));
            case PAGE_DOWN -> view(v -> v.timeline().scrollPage(1));
            case SEARCH -> w -> w.tools().search();
            case PLAN -> view(CaptureView::plan);
            case PERIOD -> MainWindow::choosePeriod;
            case VERDICT -> MainWindow::showVerdict;
            case WHOLE_CLUSTER -> view(v -> v.exploration().narrow(Scope.ALL));
            case EARLIER_LOGS -> w -> w.tab().ifPresent(CaptureTab::offerLogs);
            case NEXT_CHANGE -> view(v -> v.voterSteps().step(true));
            case PREVIOUS_CHANGE -> view(v -> v.voterSteps().step(false));
            case NEXT_EVENT -> model(m -> m.showNeighbour(true, false));
            case PREVIOUS_EVENT -> model(m -> m.showNeighbour(false, false));
            case NEXT_FINDING -> model(m -> m.showNeighbour(true, true));
            case PREVIOUS_FINDING -> model(m -> m.showNeighbour(false, true));
            case NEXT_RECORD -> model(m -> m.step(1));
            case PREVIOUS_RECORD -> model(m -> m.step(-1));
            case TEN_ON -> model(m -> m.step(10));
            case TEN_BACK -> model(m -> m.step(-10));
            case SELECT -> lanes(Gestures::selectInCurrentRow);
            case VOTERS -> view(v -> v.open(Drawer.Section.VOTERS));
            case LINES -> view(v -> v.open(Drawer.Section.LINES));
            case PARTITIONS -> view(v -> v.open(Drawer.Section.PARTITIONS));
            case CHANGES -> view(v -> v.open(Drawer.Section.CHANGES));
            case LOG_EVENTS -> view(v -> v.open(Drawer.Section.LOGS));
            case COPIES -> view(v -> v.open(Drawer.Section.COPIES));
            case ACCESS -> view(v -> v.open(Drawer.Section.ACCESS));
            case STATE -> view(v -> v.open(Drawer.Section.STATE));
            case RECORD -> view(v -> v.drawer().toggle(Drawer.Section.RECORD));
            case METADATA -> view(v -> v.drawer().toggle(Drawer.Section.METADATA));
            case WHY -> view(v -> v.drawer().toggle(Drawer.Section.WHY));
            case PIN -> model(ClusterViewModel::pinHere);
            case NOTE -> view(view -> view.actions().note());
            case DESCRIBE -> view(view -> view.actions().describe());
            case RECOVER -> view(view -> view.actions().recover());
            case PREVIOUS_LANE -> lanes(g -> g.currentRow(-1));
            case NEXT_LANE -> lanes(g -> g.currentRow(1));
            case FOLD -> lanes(Gestures::foldCurrent);
            case LANE_UP -> lanes(g -> g.move(-1));
            case LANE_DOWN -> lanes(g -> g.move(1));
            case PIN_LANE -> lanes(Gestures::pinCurrent);
            case HIDE_LANE -> lanes(Gestures::hideCurrent);
            case ALL_LANES -> lanes(Gestures::showAll);
            case COPY_PLACE -> view(v -> v.details().copyLocator());
            case COPY_TEXT -> view(v -> v.details().copyText());
            case COPY_JSON -> view(v -> v.details().copyJson());
            case OPEN_FOLDER -> MainWindow::openFolder;
            case OPEN_FILES -> MainWindow::openFiles;
            case OPEN_SESSION -> MainWindow::openSession;
            case RELOAD -> MainWindow::reload;
            case SAVE -> MainWindow::saveSession;
            case EXPORT -> w -> w.tools().showExports();
            case LARGER -> w -> w.textScale(w.remembered().textScale() * 1.1);
            case SMALLER -> w -> w.textScale(w.remembered().textScale() / 1.1);
            case USUAL_SIZE -> w -> w.textScale(1);
            case THEME -> w -> w.theme(w.palette() == Palette.DARK ? Palette.LIGHT : Palette.DARK);
            case CLOSE_TAB -> MainWindow::closeTab;
            case NEXT_TAB -> w -> w.nextTab(1);
            case PREVIOUS_TAB -> w -> w.nextTab(-1);
            case NEXT_PANE -> view(v -> v.focusNextPane(1));
            case PREVIOUS_PANE -> view(v -> v.focusNextPane(-1));
            case HELP -> MainWindow::showHelp;
        };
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
