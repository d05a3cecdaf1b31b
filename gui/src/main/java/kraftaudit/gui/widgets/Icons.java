package kraftaudit.gui.widgets;

import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Tooltip;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Palette;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Icons of buttons, and small pictures of the signs in the timeline. */
public final class Icons {
    private static final double SIZE = 14;

    private Icons() {
    }

    /** Gives a button an icon, and a name for the tooltip and for screen readers. */
    public static <T extends ButtonBase> T button(T button, Feather icon, String name) {
        FontIcon graphic = new FontIcon(icon);
        graphic.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        button.setGraphic(graphic);
        button.setTooltip(new Tooltip(name));
        button.setAccessibleText(name);
        return button;
    }

    public static Node sign(Symbol symbol, Palette palette) {
        Canvas canvas = new Canvas(SIZE + 4, SIZE + 2);
        symbol.draw(new CanvasPen(canvas.getGraphicsContext2D(), palette), 0, 2, SIZE + 4, SIZE - 2);
        return canvas;
    }

    /** A look as the timeline draws it. */
    public static Node sign(Look look, Palette palette) {
        Item item = new Item(Kind.NOTE, -1, -1, -1, -1, Optional.empty(), "",
            Locator.offset("", -1));
        Canvas canvas = new Canvas(SIZE, SIZE);
        double inset = look.form().isMark() ? 2 : 1;
        new CanvasPen(canvas.getGraphicsContext2D(), palette)
            .shape(inset, inset + (look.form().isMark() ? 0 : 1), SIZE - 2 * inset,
            SIZE - 2 * inset - (look.form().isMark() ? 0 : 2), look, item, 1);
        return canvas;
    }
}
