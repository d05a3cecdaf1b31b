package kraftaudit.gui.exports;

import kraftaudit.gui.lanes.Legend;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.widgets.WindowServices;

/** The parts of a view that an {@link Export} reads. */
public interface Exported {
    TimelinePane timeline();

    Legend legend();

    String headline();

    WindowServices services();
}
