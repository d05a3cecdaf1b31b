package kraftaudit.gui;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kraftaudit.audit.views.timeline.Palette;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.model.ClusterViewModel;

/** The actions that have a key. The keyboard, the tool bar, the menus and the help sheet all read this table. */
enum Action {
    NEARER(Page.LOOK, "zoom in at the pointer", lanes(g -> g.zoom(1 / Gestures.ZOOM)), "W"),
    FARTHER(Page.LOOK, "zoom out", lanes(g -> g.zoom(Gestures.ZOOM)), "S"),
    LEFT(Page.LOOK, "move left", lanes(g -> g.pan(-0.1)), "A"),
    RIGHT(Page.LOOK, "move right", lanes(g -> g.pan(0.1)), "D"),
    EVERYTHING(Page.LOOK, "show everything", model(ClusterViewModel::fit), "0", "Home"),
    SELECTION(Page.LOOK, "zoom to the measured range or the selection", lanes(Gestures::fill), "Z"),
    AXIS(Page.LOOK, "switch between time and high watermarks", model(ClusterViewModel::otherAxis), "T"),
    ENLARGE(Page.LOOK, "make the tables larger or smaller", view(CaptureView::enlargeTables), "B"),
    BACK(Page.LOOK, "go back to the previous view", model(ClusterViewModel::back), "Alt+Left", "Backspace"),
    FORWARD(Page.LOOK, "go forward to the next view", model(ClusterViewModel::forward), "Alt+Right"),
    PAGE_UP(Page.LOOK, "scroll the lanes up", view(v -> v.timeline().scrollPage(-1)), "Page Up"),
    PAGE_DOWN(Page.LOOK, "scroll the lanes down", view(v -> v.timeline().scrollPage(1)), "Page Down"),

    SEARCH(Page.FIND, "search for a topic, a time or any words", w -> w.tools().search(), "/", "G", "Ctrl+F"),
    PLAN(Page.FIND, "read the whole plan", view(CaptureView::plan), "Shift+P"),
    PERIOD(Page.LOOK, "choose the period", MainWindow::choosePeriod, "Q"),
    VERDICT(Page.LOOK, "show the controls, and export the report", MainWindow::showVerdict, "Shift+Q"),
    WHOLE_CLUSTER(Page.FIND, "show the whole cluster again", view(v -> v.exploration().narrow(Scope.ALL)), "X"),
    EARLIER_LOGS(Page.FIND, "open a log from before a restore by itself", w -> w.tab().ifPresent(CaptureTab::offerLogs), "U"),
    NEXT_CHANGE(Page.FIND, "next voter change", view(v -> v.voterSteps().step(true)), "J"),
    PREVIOUS_CHANGE(Page.FIND, "previous voter change", view(v -> v.voterSteps().step(false)), "Shift+J"),
    NEXT_EVENT(Page.FIND, "next event", model(m -> m.showNeighbour(true, false)), "E"),
    PREVIOUS_EVENT(Page.FIND, "previous event", model(m -> m.showNeighbour(false, false)), "Shift+E"),
    NEXT_FINDING(Page.FIND, "next finding", model(m -> m.showNeighbour(true, true)), "F"),
    PREVIOUS_FINDING(Page.FIND, "previous finding", model(m -> m.showNeighbour(false, true)), "Shift+F"),
    NEXT_RECORD(Page.FIND, "next record", model(m -> m.step(1)), "Right"),
    PREVIOUS_RECORD(Page.FIND, "previous record", model(m -> m.step(-1)), "Left"),
    TEN_ON(Page.FIND, "ten records on", model(m -> m.step(10)), "Shift+Right"),
    TEN_BACK(Page.FIND, "ten records back", model(m -> m.step(-10)), "Shift+Left"),
    SELECT(Page.FIND, "select the item at the cursor in this lane", lanes(Gestures::selectInCurrentRow), "Enter"),
    VOTERS(Page.FIND, "list the committed voters", view(v -> v.open(Drawer.Section.VOTERS)), "V"),
    LINES(Page.FIND, "read the text logs at the cursor", view(v -> v.open(Drawer.Section.LINES)), "O"),
    PARTITIONS(Page.FIND, "list the affected partitions", view(v -> v.open(Drawer.Section.PARTITIONS)), "1"),
    CHANGES(Page.FIND, "list the changes", view(v -> v.open(Drawer.Section.CHANGES)), "2"),
    LOG_EVENTS(Page.FIND, "list the events of the text logs", view(v -> v.open(Drawer.Section.LOGS)), "3"),
    COPIES(Page.FIND, "rank the copies", view(v -> v.open(Drawer.Section.COPIES)), "4"),
    ACCESS(Page.FIND, "show who has access", view(v -> v.open(Drawer.Section.ACCESS)), "5"),
    STATE(Page.FIND, "show the state at the cursor", view(v -> v.open(Drawer.Section.STATE)), "6"),
    RECORD(Page.FIND, "show the record and its bytes", view(v -> v.drawer().toggle(Drawer.Section.RECORD)), "R"),
    METADATA(Page.FIND, "show topics, configs and ACLs", view(v -> v.drawer().toggle(Drawer.Section.METADATA)), "M"),
    WHY(Page.FIND, "show the proofs", view(v -> v.drawer().toggle(Drawer.Section.WHY)), "Y"),
    PIN(Page.FIND, "pin this moment to compare with it", model(ClusterViewModel::pinHere), "P"),
    NOTE(Page.FIND, "write a note here", view(view -> view.actions().note()), "N"),
    DESCRIBE(Page.FIND, "show what describe prints for this moment", view(view -> view.actions().describe()), "I"),
    RECOVER(Page.FIND, "plan a recovery of the quorum", view(view -> view.actions().recover()), "Ctrl+B"),

    PREVIOUS_LANE(Page.LANES, "lane above", lanes(g -> g.currentRow(-1)), "Up"),
    NEXT_LANE(Page.LANES, "lane below", lanes(g -> g.currentRow(1)), "Down"),
    FOLD(Page.LANES, "fold or unfold the lane", lanes(Gestures::foldCurrent), "Space"),
    LANE_UP(Page.LANES, "move the lane up", lanes(g -> g.move(-1)), "Ctrl+Up"),
    LANE_DOWN(Page.LANES, "move the lane down", lanes(g -> g.move(1)), "Ctrl+Down"),
    PIN_LANE(Page.LANES, "keep the lane at the top", lanes(Gestures::pinCurrent), "K"),
    HIDE_LANE(Page.LANES, "hide the lane", lanes(Gestures::hideCurrent), "H"),
    ALL_LANES(Page.LANES, "show all lanes in their usual order", lanes(Gestures::showAll), "L"),

    COPY_PLACE(Page.REST, "copy the locator for the command line", view(v -> v.details().copyLocator()), "C"),
    COPY_TEXT(Page.REST, "copy as text", view(v -> v.details().copyText()), "Ctrl+C"),
    COPY_JSON(Page.REST, "copy as JSON", view(v -> v.details().copyJson()), "Ctrl+Shift+C"),
    OPEN_FOLDER(Page.REST, "open a folder", MainWindow::openFolder, "Ctrl+O"),
    OPEN_FILES(Page.REST, "open files", MainWindow::openFiles, "Ctrl+Shift+O"),
    OPEN_SESSION(Page.REST, "open a session", MainWindow::openSession, "Ctrl+Alt+O"),
    RELOAD(Page.REST, "load the capture again", MainWindow::reload, "Ctrl+R", "F5"),
    SAVE(Page.REST, "save the session", MainWindow::saveSession, "Ctrl+S"),
    EXPORT(Page.REST, "export", w -> w.tools().showExports(), "Ctrl+E"),
    LARGER(Page.REST, "larger text", w -> w.textScale(w.remembered().textScale() * 1.1), "Ctrl+Plus"),
    SMALLER(Page.REST, "smaller text", w -> w.textScale(w.remembered().textScale() / 1.1), "Ctrl+Minus"),
    USUAL_SIZE(Page.REST, "reset the text size", w -> w.textScale(1), "Ctrl+0"),
    THEME(Page.REST, "switch between light and dark",
        w -> w.theme(w.palette() == Palette.DARK ? Palette.LIGHT : Palette.DARK), "Ctrl+L"),
    CLOSE_TAB(Page.REST, "close the tab", MainWindow::closeTab, "Ctrl+W"),
    NEXT_TAB(Page.REST, "next tab", w -> w.nextTab(1), "Ctrl+Tab"),
    PREVIOUS_TAB(Page.REST, "previous tab", w -> w.nextTab(-1), "Ctrl+Shift+Tab"),
    NEXT_PANE(Page.REST, "next pane", view(v -> v.focusNextPane(1)), "F6"),
    PREVIOUS_PANE(Page.REST, "previous pane", view(v -> v.focusNextPane(-1)), "Shift+F6"),
    HELP(Page.REST, "show all keys and symbols", MainWindow::showHelp, "?", "F1");

    /** A section of the help sheet. */
    enum Page {
        LOOK("View"), FIND("Find and inspect"), LANES("Lanes"), REST("Files and window");

        private final String title;

        Page(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    private static final Map<String, Action> BY_KEY = new HashMap<>();

    static {
        for (Action action : values()) {
            for (String key : action.keys) {
                if (BY_KEY.put(key, action) != null) {
                    throw new IllegalStateException(key + " has two meanings");
                }
            }
        }
    }

    private final Page page;
    private final String words;
    private final Consumer<MainWindow> work;
    private final List<String> keys;

    Action(Page page, String words, Consumer<MainWindow> work, String... keys) {
        this.page = page;
        this.words = words;
        this.work = work;
        this.keys = List.of(keys);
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

    /** The action for a key such as {@code Ctrl+Shift+O}. */
    static Optional<Action> of(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }

    void run(MainWindow window) {
        work.accept(window);
    }

    Page page() {
        return page;
    }

    /** What the action does, in lower case. */
    String words() {
        return words;
    }

    /** All its keys. */
    String keys() {
        return String.join(", ", keys);
    }

    /** The text for menus and tooltips, such as {@code Save the session (Ctrl+S)}. */
    String title() {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + " (" + keys.get(0) + ")";
    }
}
