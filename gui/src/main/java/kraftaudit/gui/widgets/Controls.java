package kraftaudit.gui.widgets;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.feather.Feather;

/** Makes the controls that many panes have. */
public final class Controls {
    /** Set on the window while the keyboard is in use: only then a frame shows which pane has the focus. */
    public static final PseudoClass KEYS = PseudoClass.getPseudoClass("keys");

    private Controls() {
    }

    public static Label label(String words, String... styles) {
        Label label = new Label(words);
        label.getStyleClass().addAll(styles);
        return label;
    }

    /** The label of a field. It gives the field its id, and its name for a screen reader. */
    public static Label naming(String words, String id, TextField field) {
        field.setId(id);
        field.setAccessibleText(words);
        Label label = new Label(words);
        label.setLabelFor(field);
        label.setMinWidth(Label.USE_PREF_SIZE);
        return label;
    }

    public static Button button(String words, Runnable action) {
        Button button = new Button(words);
        button.setOnAction(e -> action.run());
        return button;
    }

    /** A button that shows only its icon. */
    public static Button flat(Feather icon, String name, Runnable action) {
        Button button = Icons.button(button("", action), icon, name);
        button.getStyleClass().add("flat");
        return button;
    }

    public static MenuItem item(String words, Runnable action) {
        MenuItem item = new MenuItem(words);
        item.setMnemonicParsing(false);
        item.setOnAction(e -> action.run());
        return item;
    }

    /** A link that does not look visited after a click. */
    public static Hyperlink link(String words, Runnable action, String... styles) {
        Hyperlink link = new Hyperlink(CanvasPen.printable(words));
        link.getStyleClass().addAll(styles);
        link.setMnemonicParsing(false);
        link.setOnAction(e -> {
            link.setVisited(false);
            action.run();
        });
        return link;
    }

    /** Side by side, and centred on one line. */
    public static HBox row(double spacing, Node... parts) {
        HBox row = new HBox(spacing, parts);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
