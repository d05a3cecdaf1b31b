package kraftaudit.gui.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.gui.explore.AnswerFields;
import kraftaudit.gui.explore.ItemFacts;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.MomentReader;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Digits;
import kraftaudit.gui.widgets.FactGrid;

/** The card at the pointer. It describes the item there, or gives the answer for that moment. */
public final class HoverCard extends VBox {
    private static final double AWAY = 16;
    private static final double WIDEST = 380;
    /** The details pane has the whole text. */
    private static final int LONGEST = 280;

    private final Label title = FactGrid.text("", "strong");
    private final GridPane fields = new GridPane();
    private final Exploration exploration;
    private final MomentReader reader;

    public HoverCard(Exploration exploration) {
        this.exploration = exploration;
        reader = exploration.reader();
        getStyleClass().add("card");
        setId("card");
        title.setMaxWidth(WIDEST);
        fields.setHgap(10);
        fields.setVgap(2);
        getChildren().addAll(title, fields);
        setManaged(false);
        setMouseTransparent(true);
        setVisible(false);
    }

    void hide() {
        reader.cancel();
        setVisible(false);
    }

    void show(String words, double x, double y) {
        reader.cancel();
        show(words, List.of(), x, y);
    }

    /** Shows an item beside a point. */
    void show(LaneItem hit, double x, double y) {
        reader.cancel();
        ItemFacts facts = new ItemFacts(exploration.model().whole(), hit.lane(), hit.item());
        show(facts.title(), facts.fields(), x, y);
    }

    /** Shows the answer for a moment. The previous one stays until it has been read. */
    void show(SelectedMoment moment, Optional<LaneItem> bar, double x, double y) {
        Timeline timeline = exploration.model().whole();
        reader.ask(moment, found -> {
            List<Figure.Field> all = new ArrayList<>(AnswerFields.of(found));
            if (!all.isEmpty()) {
                bar.flatMap(hit -> exploration.explorer().quorumMarks().effectOf(hit.item())).ifPresent(all::add);
                show("At " + Digits.moment(moment, timeline), all, x, y);
            }
        });
    }

    private void show(String heading, List<Figure.Field> all, double x, double y) {
        title.setText(shortened(heading));
        fields.getChildren().clear();
        for (Figure.Field field : all) {
            Label name = Controls.label(field.name(), "small");
            name.setMinWidth(USE_PREF_SIZE);
            Label value = FactGrid.text(shortened(field.value()), "plain");
            value.setMaxWidth(WIDEST);
            fields.addRow(fields.getRowCount(), name, value);
        }
        setVisible(true);
        applyCss();
        resize(prefWidth(-1), prefHeight(prefWidth(-1)));
        double right = x + AWAY + getWidth();
        double below = y + AWAY + getHeight();
        relocate(right > getParent().getLayoutBounds().getWidth() ? Math.max(0, x - AWAY - getWidth()) : x + AWAY,
            below > getParent().getLayoutBounds().getHeight() ? Math.max(0, y - AWAY - getHeight()) : y + AWAY);
    }

    private static String shortened(String text) {
        int space = text.lastIndexOf(' ', LONGEST);
        return CanvasPen.printable(text.length() > LONGEST ? text.substring(0, space > 0 ? space : LONGEST) + " …" : text);
    }
}
