package kraftaudit.gui.sheets;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TitledPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Icons;
import kraftaudit.gui.widgets.Sheets;

/** The sheet of keys and signs. */
public final class Help {
    private static final List<String[]> MOUSE =
        List.of(new String[] {"wheel", "zoom"}, new String[] {"drag", "move"},
        new String[] {"drag on the ruler", "measure a range"}, new String[] {"wheel on the names", "scroll the lanes"},
        new String[] {"right click", "menu of actions"});

    private static final List<Action> FIRST = List.of(Action.SEARCH, Action.PLAN, Action.NEXT_CHANGE, Action.LINES,
        Action.NEARER, Action.FARTHER, Action.SELECTION, Action.EVERYTHING, Action.AXIS, Action.WHOLE_CLUSTER);

    private static final int SIGNS_IN_A_ROW = 2;

    private Help() {
    }

    public static void show(Sheets sheets, Palette palette) {
        GridPane mouse = grid("Mouse");
        MOUSE.forEach(line -> line(mouse, line[0], line[1]));
        GridPane first = grid("Ten keys to begin with");
        FIRST.forEach(action -> line(first, action.keys(), action.words()));
        TitledPane others = new TitledPane("All other keys", new FlowPane(32, 16,
            new VBox(16, keys(Action.Page.LOOK), keys(Action.Page.LANES)), keys(Action.Page.FIND), keys(Action.Page.REST)));
        others.setId("other-keys");
        others.setAnimated(false);
        others.setExpanded(false);
        ScrollPane scroll = new ScrollPane(new VBox(16, new HBox(64, first, mouse), signs(palette), others));
        scroll.setFitToWidth(true);
        scroll.setFocusTraversable(true);
        sheets.fit(scroll);
        scroll.setAccessibleText("Keys and signs");
        sheets.show("help", "Keys and signs", scroll, scroll);
    }

    private static GridPane grid(String title) {
        GridPane grid = new GridPane();
        grid.setHgap(14);
        grid.setVgap(4);
        grid.add(Controls.label(title, "section"), 0, 0, 2, 1);
        return grid;
    }

    private static void line(GridPane grid, String keys, String words) {
        Label key = Controls.label(keys, "key");
        Label what = new Label(words);
        // Otherwise a narrow window would cut them off rather than scroll.
        key.setMinWidth(Region.USE_PREF_SIZE);
        what.setMinWidth(Region.USE_PREF_SIZE);
        grid.addRow(grid.getRowCount(), key, what);
    }

    private static GridPane keys(Action.Page page) {
        GridPane grid = grid(page.title());
        for (Action action : Action.values()) {
            if (action.page() == page && !FIRST.contains(action)) {
                line(grid, action.keys(), action.words());
            }
        }
        return grid;
    }

    /** The legend explains the few other signs of the copies and the records, once those lanes are open. */
    public static GridPane signs(Palette palette) {
        GridPane grid = grid("Signs");
        List<HBox> signs = new ArrayList<>();
        for (Symbol symbol : Symbol.values()) {
            if (!symbol.words().isEmpty()) {
                signs.add(sign(Icons.sign(symbol, palette), symbol.words(), meaning(symbol)));
            }
        }
        signs.add(sign(Icons.sign(Look.UNPROVEN, palette), Look.UNPROVEN.words(),
            "no file shows that it was committed"));
        int rows = signs.size() / SIGNS_IN_A_ROW;
        for (int i = 0; i < signs.size(); i++) {
            grid.add(signs.get(i), i / rows, 1 + i % rows);
        }
        return grid;
    }

    private static HBox sign(Node picture, String name, String meaning) {
        return Controls.row(8, picture, Controls.label(name, "strong"), Controls.label(meaning, "small"));
    }

    private static String meaning(Symbol symbol) {
        return switch (symbol) {
            case CHANGING -> "the change took effect in this period";
            case LEADER -> "of the quorum";
            case VOTER -> "a controller's role, or a broker in service";
            case OBSERVER -> "a controller that does not vote";
            case DOWN -> "also a quorum or partitions without a leader";
            case WENT_DOWN -> "at an unknown time in this period";
            case DEGRADED -> "not following, fenced, or below min ISR";
            case RESTARTED -> "and was back by the end of this period";
            case ROUTINE -> "an orderly stop or start";
            case UNKNOWN -> "the files do not show it";
            case FAILED -> "a failed check, a restore, a wipe or a split";
            case ADDED -> "a committed voter change; a minus is a removal";
            case LOST -> "a change that the next leader did not have";
            case ABORTED -> "a voter change that wrote no record";
            case PROBLEM -> "a finding, a logged error or an unclean leader";
            case EVENT -> "a note, a metadata change, a start or a stop";
            case INCIDENT -> "shaded behind all lanes";
            case STALL -> "records waited for a majority";
            case UNDECIDED -> "a voter change with an open outcome";
            case REMOVED, COMMITTED, STALLED, UNDONE, PASSED, SPLIT, PLAIN, CROWDED -> "";
        };
    }
}
