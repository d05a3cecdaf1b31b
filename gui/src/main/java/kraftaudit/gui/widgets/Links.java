package kraftaudit.gui.widgets;

import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.rules.Rule;
import kraftaudit.replay.textlog.LogLine;

/** Where the details pane can send the user. */
public interface Links {
    void open(Drawer.Section section);

    /** Shows the record at a place. */
    void record(Locator place);

    /** Shows a line of a text log. */
    void line(LogLine line);

    /** Shows the page of a rule. */
    void rule(Rule rule);

    /** Shows the plan on a sheet that is wide enough for its commands. */
    void plan();

    void run(Action action);
}
