package kraftaudit.gui.exports;

import java.util.List;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.WindowServices;

/** The parts of a view that an {@link Export} reads. */
public interface Exported {
    TimelinePane timeline();

    Exploration exploration();

    /** The sentences above an exported picture: what it is about, and what it leaves out. */
    List<String> captions();

    WindowServices services();
}
