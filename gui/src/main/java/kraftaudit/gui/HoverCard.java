package kraftaudit.gui;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Picture;

/** The card at the pointer that describes the item under it. */
final class HoverCard extends VBox {
    private static final double AWAY = 16;
    private static final int LONGEST = 70;

    private final Label title = FactGrid.text("", "strong");
    private final GridPane fields = new GridPane();
    private final VoterChanges changes;

    HoverCard(VoterChanges changes) {
        this.changes = changes;
        getStyleClass().add("card");
        setId("card");
        title.setMaxWidth(340);
        fields.setHgap(10);
        fields.setVgap(2);
        getChildren().addAll(title, fields);
        setManaged(false);
        setMouseTransparent(true);
        setVisible(false);
    }

    /**
     * Shows an item beside a point.
     *
     * @param time  empty if the log has no times
     * @param atEnd whether it reaches the end of the log, so that its own end is not known
     */
    void show(Picture.Hit hit, Optional<Measure> time, boolean atEnd, double x, double y) {
        Item item = hit.item();
        Optional<Figure> figure = hit.lane().figure(item);
        title.setText(shortened(figure.map(Figure::title).orElseGet(() -> title(item))));
        fields.getChildren().clear();
        for (Figure.Field field : figure.map(Figure::fields).orElseGet(() -> fields(hit, time, atEnd))) {
            fields.addRow(fields.getRowCount(), Controls.label(field.name(), "small"), new Label(shortened(field.value())));
        }
        setVisible(true);
        applyCss();
        autosize();
        double right = x + AWAY + getWidth();
        double below = y + AWAY + getHeight();
        relocate(right > getParent().getLayoutBounds().getWidth() ? Math.max(0, x - AWAY - getWidth()) : x + AWAY,
            below > getParent().getLayoutBounds().getHeight() ? Math.max(0, y - AWAY - getHeight()) : y + AWAY);
    }

    private static String title(Item item) {
        String label = item.label().isEmpty() ? item.kind().words() : item.label();
        return item.kind() == Kind.VOTERS ? "Voters " + label : label;
    }

    /** The details pane has the whole text. */
    private static String shortened(String text) {
        String clause = text.split("; ", 2)[0];
        int space = clause.lastIndexOf(' ', LONGEST);
        return CanvasPen.printable(clause.length() > LONGEST ? clause.substring(0, space > 0 ? space : LONGEST) + " …" : clause);
    }

    private List<Figure.Field> fields(Picture.Hit hit, Optional<Measure> time, boolean atEnd) {
        Item item = hit.item();
        List<Figure.Field> fields = new ArrayList<>();
        time.ifPresent(its -> fields.addAll(Figure.Field.period((long) its.from(),
            (long) (item.kind().isMark() ? its.from() : its.to()), atEnd)));
        fields.addAll(changes.fieldsOf(hit.lane(), item));
        return fields;
    }
}
