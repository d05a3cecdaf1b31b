package kraftaudit.gui;

import java.util.List;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TitledPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.figures.Symbol;
import kraftaudit.audit.timeline.Look;
import kraftaudit.audit.timeline.Palette;
import kraftaudit.audit.timeline.TimelineSvg;

/** The sheet of keys and signs. */
final class Help {
    private static final List<String[]> MOUSE =
        List.of(new String[] {"wheel", "zoom"}, new String[] {"drag", "move"},
        new String[] {"drag on the ruler", "measure a range"}, new String[] {"wheel on the names", "scroll the lanes"},
        new String[] {"right click", "menu of actions"});

    private static final List<Action> FIRST = List.of(Action.SEARCH, Action.PLAN, Action.VOTERS, Action.NEXT_FINDING,
        Action.NEARER, Action.FARTHER, Action.SELECTION, Action.EVERYTHING, Action.AXIS, Action.WHOLE_CLUSTER);

    private static final int SIGNS_IN_A_ROW = 6;

    private Help() {
    }

    static void show(Sheets sheets, Palette palette) {
        GridPane mouse = grid("Mouse");
        MOUSE.forEach(line -> line(mouse, line[0], line[1]));
        GridPane first = grid("Ten keys to begin with");
        FIRST.forEach(action -> line(first, action.keys(), action.words()));
        TitledPane others = new TitledPane("All other keys", new HBox(32,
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

    private static GridPane signs(Palette palette) {
        GridPane grid = grid("Signs");
        int count = 0;
        for (Symbol symbol : Symbol.values()) {
            if (!symbol.words().isEmpty()) {
                grid.add(Controls.row(8, Icons.sign(symbol, palette), new Label(symbol.words())), count % SIGNS_IN_A_ROW,
                    1 + count / SIGNS_IN_A_ROW);
                count++;
            }
        }
        for (Look look : Look.values()) {
            if (look.form() != Look.Form.HIDDEN && !Set.of(Look.NEXT_EPOCH, Look.CREATED, Look.DELETED).contains(look)) {
                HBox line = Controls.row(8, Icons.sign(look, palette), new Label(TimelineSvg.words(look)));
                grid.add(line, count % SIGNS_IN_A_ROW, 1 + count / SIGNS_IN_A_ROW);
                count++;
            }
        }
        return grid;
    }
}
