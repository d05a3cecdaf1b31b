package kraftaudit.gui;

import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** Grids of names and values. */
final class FactGrid {
    private FactGrid() {
    }

    /** Creates a grid with three columns: name, value and details. */
    static GridPane grid() {
        GridPane grid = new GridPane();
        grid.setHgap(12);
        grid.setVgap(4);
        ColumnConstraints name = new ColumnConstraints();
        name.setMinWidth(90);
        ColumnConstraints value = new ColumnConstraints();
        value.setMinWidth(90);
        ColumnConstraints more = new ColumnConstraints();
        more.setHgrow(Priority.ALWAYS);
        more.setMinWidth(0);
        grid.getColumnConstraints().addAll(name, value, more);
        return grid;
    }

    /** Adds a row with all three columns. */
    static void row(GridPane grid, String name, Node value, Node more) {
        int at = grid.getRowCount();
        Label label = text(name, "small");
        GridPane.setValignment(label, VPos.TOP);
        GridPane.setValignment(value, VPos.TOP);
        grid.add(label, 0, at);
        grid.add(value, 1, at);
        grid.add(more, 2, at);
    }

    /** Adds a row whose value also takes the column for details. */
    static void wide(GridPane grid, String name, Node value) {
        int at = grid.getRowCount();
        Label label = text(name, "small");
        GridPane.setValignment(label, VPos.TOP);
        grid.add(label, 0, at);
        grid.add(value, 1, at, 2, 1);
    }

    /** For a label, which has one font and so cannot set a command as code. */
    static String unmarked(String sentence) {
        return sentence.replaceAll("`([^`]+)`", "$1");
    }

    /** A label that wraps. */
    static Label text(String words, String style) {
        Label label = new Label(CanvasPen.printable(words));
        label.setWrapText(true);
        label.getStyleClass().add(style);
        label.setMinWidth(0);
        return label;
    }
}
