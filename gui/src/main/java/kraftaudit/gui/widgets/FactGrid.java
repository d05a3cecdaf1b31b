package kraftaudit.gui.widgets;

import javafx.scene.control.Label;

/** Labels for facts. */
public final class FactGrid {
    private FactGrid() {
    }

    /** For a label, which has one font and so cannot set a command as code. */
    public static String unmarked(String sentence) {
        return sentence.replaceAll("`([^`]+)`", "$1");
    }

    /** A label that wraps. */
    public static Label text(String words, String style) {
        Label label = new Label(CanvasPen.printable(words));
        label.setWrapText(true);
        label.getStyleClass().add(style);
        label.setMinWidth(0);
        return label;
    }
}
