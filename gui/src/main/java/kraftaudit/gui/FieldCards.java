package kraftaudit.gui;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.account.Glance;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;

/** The fields below the headline, side by side. A longer value gets a wider card, and the details pane has all of it. */
final class FieldCards extends GridPane {
    /** In characters. */
    private static final int NARROWEST = 22;
    private static final int WIDEST = 60;
    private static final int MOST_LINES = 3;

    FieldCards() {
        setId("brief");
        setHgap(8);
        setMinHeight(USE_PREF_SIZE);
        managedProperty().bind(Bindings.isNotEmpty(getChildren()));
    }

    void show(List<Glance.Field> fields) {
        getChildren().clear();
        getColumnConstraints().clear();
        double all = fields.stream().mapToInt(FieldCards::weight).sum();
        for (Glance.Field field : fields) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(100 * weight(field) / all);
            add(card(field), getColumnConstraints().size(), 0);
            getColumnConstraints().add(column);
        }
    }

    private static int weight(Glance.Field field) {
        int heading = 3 * (field.name().length() + field.note().length()) / 2;
        return Math.clamp(Math.max(field.value().length(), heading) + 6, NARROWEST, WIDEST);
    }

    private static Node card(Glance.Field field) {
        Label value = new Label(CanvasPen.printable(FactGrid.unmarked(field.value()))) {
            /** Every layout of the window asks again, for the same few widths. */
            private final Map<List<Object>, Double> heights = new HashMap<>();

            @Override
            protected double computePrefHeight(double width) {
                return heights.computeIfAbsent(List.of(width, getFont(), getSkin() == null),
                    _ -> Math.min(super.computePrefHeight(width), getFont().getSize() * 1.25 * MOST_LINES));
            }
        };
        value.setWrapText(true);
        value.getStyleClass().add("strong");
        value.setTooltip(new Tooltip(value.getText()));
        BorderPane head = new BorderPane();
        head.setLeft(Controls.label(field.name(), "small"));
        head.setRight(Controls.label(field.note(), "small"));
        VBox card = new VBox(head, value);
        card.getStyleClass().add("field-card");
        card.setMinWidth(0);
        return card;
    }
}
