package kraftaudit.gui;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.RowTable;

/** Runs the {@link Action} of a key. Letters work unless text is being typed, arrow keys only in the timeline. */
record Keyboard(MainWindow window) {
    void press(KeyEvent e) {
        Optional<Action> action = window.sheets().isShown() ? Optional.empty() : Action.of(name(e)).filter(a -> isMeant(e));
        action.ifPresent(a -> {
            Actions.run(a, window);
            e.consume();
        });
    }

    private boolean isMeant(KeyEvent e) {
        Node owner = window.getScene().getFocusOwner();
        if (e.isAltDown()) {
            return true;
        }
        if (owner != null && owner.getStyleClass().contains(RowTable.STYLE) && e.isShortcutDown() && e.getCode() == KeyCode.C) {
            return false;
        }
        if (owner instanceof TextInputControl text) {
            return e.getCode().isFunctionKey()
                || e.isShortcutDown() && e.getCode() != KeyCode.C && !isNavigation(e) || !text.isEditable() && !e.isShortcutDown()
                && !isNavigation(e);
        }
        return !isNavigation(e) || owner instanceof TimelinePane;
    }

    /** Keys that lists, tables and buttons use themselves. */
    private static boolean isNavigation(KeyEvent e) {
        return e.getCode().isNavigationKey() || e.getCode() == KeyCode.ENTER || e.getCode() == KeyCode.SPACE
            || e.getCode() == KeyCode.BACK_SPACE;
    }

    /** The name of the key in {@link Action}. */
    static String name(KeyEvent e) {
        boolean question = "?".equals(e.getText()) || e.getCode() == KeyCode.SLASH && e.isShiftDown();
        if (question || "/".equals(e.getText())) {
            return question ? "?" : "/";
        }
        String key = switch (e.getCode()) {
            case SLASH, DIVIDE -> "/";
            case PLUS, ADD, EQUALS -> "Plus";
            case MINUS, SUBTRACT -> "Minus";
            case NUMPAD0 -> "0";
            default -> e.getCode().getName();
        };
        boolean shift = e.isShiftDown() && !key.equals("Plus");
        return (e.isShortcutDown() ? "Ctrl+" : "") + (e.isAltDown() ? "Alt+" : "") + (shift ? "Shift+" : "") + key;
    }
}
