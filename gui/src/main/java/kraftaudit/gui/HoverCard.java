package kraftaudit.gui;

import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import kraftaudit.audit.report.Glossary;
import kraftaudit.audit.timeline.Fact;
import kraftaudit.audit.timeline.Item;
import kraftaudit.audit.timeline.Kind;
import kraftaudit.audit.timeline.Picture;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.Status;

/** The card at the pointer that describes the item under it. */
final class HoverCard extends VBox {
    private static final double AWAY = 16;

    private final Label title = FactGrid.text("", "strong");
    private final Label when = Controls.label("", "mono");
    private final Label where = FactGrid.text("", "small");
    private final Label meaning = FactGrid.text("", "small");
    private final Label hint = Controls.label("Click: select · Double click: zoom in · Right click: menu", "hint");

    HoverCard() {
        getStyleClass().add("card");
        setId("card");
        title.setMaxWidth(340);
        where.setMaxWidth(340);
        meaning.setMaxWidth(340);
        meaning.managedProperty().bind(meaning.textProperty().isNotEmpty());
        getChildren().addAll(title, when, where, meaning, hint);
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
        String label = item.label().isEmpty() ? item.kind().words() : item.label();
        title.setText(CanvasPen.printable(item.kind() == Kind.VOTERS ? "Voters " + label : label));
        String place = item.isPlaced() ? hit.lane().where(item) : "";
        when.setText(time.map(its -> times(item, its, atEnd) + "\n").orElse("") + place);
        where.setText(CanvasPen.printable(hit.row().name() + item.status().map(status -> " · " + status).orElse("")));
        meaning.setText(term(item).flatMap(Glossary::find).map(text -> text.replaceFirst("(?s)(?<=\\.) .*", "")).orElse(""));
        setVisible(true);
        applyCss();
        autosize();
        double right = x + AWAY + getWidth();
        double below = y + AWAY + getHeight();
        relocate(right > getParent().getLayoutBounds().getWidth() ? Math.max(0, x - AWAY - getWidth()) : x + AWAY,
            below > getParent().getLayoutBounds().getHeight() ? Math.max(0, y - AWAY - getHeight()) : y + AWAY);
    }

    private static String times(Item item, Measure time, boolean atEnd) {
        String from = TimeWords.second((long) time.from());
        if (item.kind().isMark()) {
            return from;
        }
        return "from    " + from + "\nuntil   " + TimeWords.second((long) time.to()) + (atEnd ? ", where the log ends" : "")
            + "\nlength  " + (atEnd ? "at least " : "") + TimeWords.lasted(time.length());
    }

    /** The word that a newcomer may not know. */
    private static Optional<String> term(Item item) {
        return switch (item.kind()) {
            case FENCED -> item.fact() instanceof Fact.Phase broker ? Optional.of(broker.phase().name()) : Optional.empty();
            case LEADERLESS -> Optional.of("partition leaders");
            case SILENCE -> Optional.of("silence");
            case UNCLEAN_LEADER -> Optional.of(item.kind().words());
            default -> item.status().filter(status -> status != Status.PROVEN).map(Status::name);
        };
    }
}
