package kraftaudit.gui;

import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Cell;

/** Keeps lists and tables from showing half of a row at their upper or lower edge. */
final class WholeRows {
    /** So many pixels of a row are only its padding. */
    private static final double PADDING = 4;

    private WholeRows() {
    }

    /** A row that is selected, or too high to share the view with others, is always shown. */
    static void hideIfCut(Cell<?> row) {
        // The parent of a row holds the rows, and its parent clips them.
        ObservableValue<Double> view = row.parentProperty().flatMap(Node::parentProperty).flatMap(Node::layoutBoundsProperty)
            .map(Bounds::getHeight).orElse(0.0);
        row.opacityProperty().bind(Bindings.createDoubleBinding(() -> {
            boolean cut = row.getLayoutY() < -PADDING || row.getLayoutY() + row.getHeight() > view.getValue() + PADDING;
            return cut && !row.isSelected() && row.getHeight() < view.getValue() / 2 ? 0.0 : 1.0;
        }, view, row.layoutYProperty(), row.heightProperty(), row.selectedProperty()));
    }
}
