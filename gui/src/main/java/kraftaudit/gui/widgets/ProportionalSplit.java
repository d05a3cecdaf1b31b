package kraftaudit.gui.widgets;

import java.util.function.DoubleUnaryOperator;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;

/** Two panes that keep their shares when the window is resized. JavaFX would take the same number of pixels from each. */
public final class ProportionalSplit extends SplitPane {
    private double laidOutLength;
    private DoubleUnaryOperator mostOfFirst = length -> length;

    /** @param share of the first pane, from 0 to 1 */
    public ProportionalSplit(Orientation orientation, double share, Node first, Node second) {
        super(first, second);
        setOrientation(orientation);
        setDividerPositions(share);
        setMinSize(0, 0);
    }

    /** Limits the pixels that the first pane gets when the size changes, given those of both. The user can still give it more. */
    public void limitFirst(DoubleUnaryOperator pixels) {
        mostOfFirst = pixels;
    }

    @Override
    protected void layoutChildren() {
        double[] shares = getDividerPositions();
        super.layoutChildren();
        double length = getOrientation() == Orientation.HORIZONTAL ? getWidth() : getHeight();
        if (length != laidOutLength) {
            laidOutLength = length;
            setDividerPositions(length > 0 ? Math.min(shares[0], mostOfFirst.applyAsDouble(length) / length) : shares[0]);
        }
    }
}
