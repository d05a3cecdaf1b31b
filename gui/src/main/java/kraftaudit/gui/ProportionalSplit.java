package kraftaudit.gui;

import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;

/** Two panes that keep their shares when the window is resized. JavaFX would take the same number of pixels from each. */
final class ProportionalSplit extends SplitPane {
    private double laidOutLength;

    /** @param share of the first pane, from 0 to 1 */
    ProportionalSplit(Orientation orientation, double share, Node first, Node second) {
        super(first, second);
        setOrientation(orientation);
        setDividerPositions(share);
        setMinSize(0, 0);
    }

    @Override
    protected void layoutChildren() {
        double[] shares = getDividerPositions();
        super.layoutChildren();
        double length = getOrientation() == Orientation.HORIZONTAL ? getWidth() : getHeight();
        if (length != laidOutLength) {
            laidOutLength = length;
            setDividerPositions(shares);
        }
    }
}
