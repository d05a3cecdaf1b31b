package kraftaudit.gui;

import javafx.scene.control.Label;

/** Labels for facts. */
final class FactGrid {
    private FactGrid() {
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
