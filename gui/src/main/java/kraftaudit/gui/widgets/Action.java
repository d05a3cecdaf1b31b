package kraftaudit.gui.widgets;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The actions that have a key. The keyboard, the tool bar, the menus and the help sheet all read this table. */
public enum Action {
    NEARER(Page.LOOK, "zoom in at the pointer", "W"),
    FARTHER(Page.LOOK, "zoom out", "S"),
    LEFT(Page.LOOK, "move left", "A"),
    RIGHT(Page.LOOK, "move right", "D"),
    EVERYTHING(Page.LOOK, "show everything", "0", "Home"),
    SELECTION(Page.LOOK, "zoom to the measured range or the selection", "Z"),
    AXIS(Page.LOOK, "switch between time and high watermarks", "T"),
    ENLARGE(Page.LOOK, "make the tables larger or smaller", "B"),
    BACK(Page.LOOK, "go back to the previous view", "Alt+Left", "Backspace"),
    FORWARD(Page.LOOK, "go forward to the next view", "Alt+Right"),
    PAGE_UP(Page.LOOK, "scroll the lanes up", "Page Up"),
    PAGE_DOWN(Page.LOOK, "scroll the lanes down", "Page Down"),

    SEARCH(Page.FIND, "search for a topic, a time or any words", "/", "G", "Ctrl+F"),
    PLAN(Page.FIND, "read the whole plan", "Shift+P"),
    PERIOD(Page.LOOK, "choose the period", "Q"),
    VERDICT(Page.LOOK, "show the controls, and export the report", "Shift+Q"),
    WHOLE_CLUSTER(Page.FIND, "show the whole cluster again", "X"),
    EARLIER_LOGS(Page.FIND, "open a log from before a restore by itself", "U"),
    NEXT_CHANGE(Page.FIND, "next voter change", "J"),
    PREVIOUS_CHANGE(Page.FIND, "previous voter change", "Shift+J"),
    NEXT_EVENT(Page.FIND, "next event", "E"),
    PREVIOUS_EVENT(Page.FIND, "previous event", "Shift+E"),
    NEXT_FINDING(Page.FIND, "next finding", "F"),
    PREVIOUS_FINDING(Page.FIND, "previous finding", "Shift+F"),
    NEXT_RECORD(Page.FIND, "next record", "Right"),
    PREVIOUS_RECORD(Page.FIND, "previous record", "Left"),
    TEN_ON(Page.FIND, "ten records on", "Shift+Right"),
    TEN_BACK(Page.FIND, "ten records back", "Shift+Left"),
    SELECT(Page.FIND, "select the item at the cursor in this lane", "Enter"),
    CHRONOLOGY(Page.FIND, "read the chronology", "7"),
    VOTERS(Page.FIND, "list the committed voters", "V"),
    LINES(Page.FIND, "read the text logs at the cursor", "O"),
    PARTITIONS(Page.FIND, "list the affected partitions", "1"),
    CHANGES(Page.FIND, "list the changes", "2"),
    LOG_EVENTS(Page.FIND, "list the events of the text logs", "3"),
    COPIES(Page.FIND, "rank the copies", "4"),
    ACCESS(Page.FIND, "show who has access", "5"),
    STATE(Page.FIND, "show the state at the cursor", "6"),
    RECORD(Page.FIND, "show the record and its bytes", "R"),
    METADATA(Page.FIND, "show topics, configs and ACLs", "M"),
    WHY(Page.FIND, "show the proofs", "Y"),
    PIN(Page.FIND, "pin this moment to compare with it", "P"),
    NOTE(Page.FIND, "write a note here", "N"),
    DESCRIBE(Page.FIND, "show what describe prints for this moment", "I"),
    RECOVER(Page.FIND, "plan a recovery of the quorum", "Ctrl+B"),

    PREVIOUS_LANE(Page.LANES, "lane above", "Up"),
    NEXT_LANE(Page.LANES, "lane below", "Down"),
    FOLD(Page.LANES, "fold or unfold the lane", "Space"),
    LANE_UP(Page.LANES, "move the lane up", "Ctrl+Up"),
    LANE_DOWN(Page.LANES, "move the lane down", "Ctrl+Down"),
    PIN_LANE(Page.LANES, "keep the lane at the top", "K"),
    HIDE_LANE(Page.LANES, "hide the lane", "H"),
    ALL_LANES(Page.LANES, "show all lanes in their usual order", "L"),

    COPY_PLACE(Page.REST, "copy the locator for the command line", "C"),
    COPY_TEXT(Page.REST, "copy as text", "Ctrl+C"),
    COPY_JSON(Page.REST, "copy as JSON", "Ctrl+Shift+C"),
    OPEN_FOLDER(Page.REST, "open a folder", "Ctrl+O"),
    OPEN_FILES(Page.REST, "open files", "Ctrl+Shift+O"),
    OPEN_SESSION(Page.REST, "open a session", "Ctrl+Alt+O"),
    RELOAD(Page.REST, "load the capture again", "Ctrl+R", "F5"),
    SAVE(Page.REST, "save the session", "Ctrl+S"),
    EXPORT(Page.REST, "export", "Ctrl+E"),
    LARGER(Page.REST, "larger text", "Ctrl+Plus"),
    SMALLER(Page.REST, "smaller text", "Ctrl+Minus"),
    USUAL_SIZE(Page.REST, "reset the text size", "Ctrl+0"),
    THEME(Page.REST, "switch between light and dark", "Ctrl+L"),
    CLOSE_TAB(Page.REST, "close the tab", "Ctrl+W"),
    NEXT_TAB(Page.REST, "next tab", "Ctrl+Tab"),
    PREVIOUS_TAB(Page.REST, "previous tab", "Ctrl+Shift+Tab"),
    NEXT_PANE(Page.REST, "next pane", "F6"),
    PREVIOUS_PANE(Page.REST, "previous pane", "Shift+F6"),
    HELP(Page.REST, "show all keys and symbols", "?", "F1");

    /** A section of the help sheet. */
    public enum Page {
        LOOK("View"), FIND("Find and inspect"), LANES("Lanes"), REST("Files and window");

        private final String title;

        Page(String title) {
            this.title = title;
        }

        public String title() {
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
    private final List<String> keys;

    Action(Page page, String words, String... keys) {
        this.page = page;
        this.words = words;
        this.keys = List.of(keys);
    }

    /** The action for a key such as {@code Ctrl+Shift+O}. */
    public static Optional<Action> of(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }

    public Page page() {
        return page;
    }

    /** What the action does, in lower case. */
    public String words() {
        return words;
    }

    /** All its keys. */
    public String keys() {
        return String.join(", ", keys);
    }

    /** The text for menus and tooltips, such as {@code Save the session (Ctrl+S)}. */
    public String title() {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + " (" + keys.get(0) + ")";
    }
}
