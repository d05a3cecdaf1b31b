package kraftaudit.gui.widgets;

import atlantafx.base.controls.ModalPane;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Shows sheets over the window instead of dialogs, one at a time. Escape or a click next to the sheet closes it. */
public final class Sheets {
    /** Height of the title, the buttons and the margins of a sheet. */
    private static final double AROUND = 150;
    private static final double WIDEST = 1290;

    private final ModalPane pane = new ModalPane();
    private Node focusBefore;

    public Sheets() {
        pane.usePredefinedTransitionFactories(null);
        // Without a graphics card, a sheet that zooms in leaves a copy of itself in the corner of the window.
        pane.setInTransitionFactory(null);
        pane.setId("sheets");
        pane.setFocusTraversable(false);
        pane.setAccessibleText("Sheet over the window");
        pane.displayProperty().addListener((of, old, now) -> {
            if (!now) {
                pane.setContent(null);
                if (focusBefore != null) {
                    focusBefore.requestFocus();
                }
            }
        });
    }

    /** The layer above everything else. */
    public Node pane() {
        return pane;
    }

    public boolean isShown() {
        return pane.isDisplay();
    }

    public void close() {
        pane.hide();
    }

    /**
     * Shows a sheet with a title, some content and buttons below it.
     *
     * @param first gets the focus; null for the Close button
     */
    public void show(String id, String title, Node content, Node first, Button... buttons) {
        Label head = FactGrid.text(title, "problem-title");
        Button close = Controls.button("Close", this::close);
        close.setCancelButton(true);
        HBox row = new HBox(8, buttons);
        row.getChildren().add(close);
        row.setAlignment(Pos.CENTER_RIGHT);
        VBox sheet = new VBox(14, head, content, row);
        sheet.setId(id);
        show(sheet, first == null ? close : first);
    }

    /** Shows a sheet as it is. */
    public void show(Region sheet, Node first) {
        if (!isShown()) {
            focusBefore = pane.getScene().getFocusOwner();
        }
        sheet.getStyleClass().add("dialog-sheet");
        sheet.setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        pane.show(sheet);
        // Before it is drawn: a sheet that moves later can leave parts of itself on the screen.
        pane.applyCss();
        pane.layout();
        // Later, so that the character of the key that opened the sheet does not end up in a text field.
        Platform.runLater(first::requestFocus);
    }

    /** Makes the content of a sheet wide, and as high as it needs and the window allows. */
    public void fit(ScrollPane scroll) {
        scroll.prefWidthProperty().bind(Bindings.min(WIDEST, pane.getScene().widthProperty().subtract(60)));
        scroll.setPrefHeight(Region.USE_COMPUTED_SIZE);
        scroll.prefViewportHeightProperty().bind(((Region) scroll.getContent()).heightProperty().add(2));
        scroll.maxHeightProperty().bind(pane.getScene().heightProperty().subtract(AROUND));
    }

    /** Shows formatted text that can be longer than the window is high. */
    public static ScrollPane page(String id, Node content) {
        ScrollPane scroll = new ScrollPane(content);
        scroll.setId(id);
        scroll.setAccessibleText("Text");
        scroll.getStyleClass().add("page");
        scroll.setPrefSize(860, 480);
        readable(scroll);
        return scroll;
    }

    /** Makes text wrap at the width of a pane and scroll with the keys. The pane follows the focus. */
    public static void readable(ScrollPane scroll) {
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setFocusTraversable(true);
        scroll.addEventFilter(KeyEvent.KEY_RELEASED, e -> {
            Node owner = scroll.getScene().getFocusOwner();
            Bounds inView = scroll.sceneToLocal(owner.localToScene(owner.getBoundsInLocal()));
            boolean hidden = inView.getMinY() < 0 || inView.getMaxY() > scroll.getHeight();
            if (e.getCode() == KeyCode.TAB && hidden && owner != scroll) {
                scrollTo(scroll, scroll.getContent().sceneToLocal(owner.localToScene(0, 0)).getY() - scroll.getHeight() / 2);
            }
        });
    }

    /** Puts a height of the content at the upper edge, as far as that goes. */
    public static void scrollTo(ScrollPane scroll, double y) {
        double hidden = scroll.getContent().getLayoutBounds().getHeight() - scroll.getViewportBounds().getHeight();
        scroll.setVvalue(hidden <= 0 ? 0 : Math.max(0, Math.min(1, y / hidden)));
    }

    /** A text area for what a command prints, to read and to copy. */
    public static TextArea text(String id, String words) {
        TextArea text = new TextArea(words);
        text.setId(id);
        text.setEditable(false);
        text.setAccessibleText("Output of the command");
        text.setPrefSize(860, 480);
        text.getStyleClass().add("mono");
        return text;
    }
}
