package kraftaudit.gui.panes;

import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Soon;
import kraftaudit.replay.textlog.LogLine;

/** Connects the page of the text logs with the rest of the view: it follows the cursor, and opens the line of an event. */
public final class LinesAtCursor {
    private final ClusterViewModel model;
    private final LogLinesPage page;
    /** The time of the cursor when the page last followed it, or moved it. */
    private long followed = Long.MIN_VALUE;

    /** @param reveal brings the page to the front */
    public LinesAtCursor(Exploration exploration, Runnable reveal) {
        model = exploration.model();
        page = new LogLinesPage(exploration.explorer().lines(), () -> exploration.landmarks().evidence(exploration.story().get()),
            line -> {
                exploration.inspect(new Focus.OfLine(line));
                followed = model.cursorTime();
            });
        Soon follow = new Soon(this::follow);
        model.moment().addListener((of, old, now) -> follow.ask());
        follow.ask();
        // The same event can be opened twice in a row, which is no change.
        exploration.focus().addListener(any -> {
            if (exploration.focus().get() instanceof Focus.OfLog logged && logged.opensLine()) {
                open(logged.entry().row().line());
                reveal.run();
            }
        });
    }

    public LogLinesPage page() {
        return page;
    }

    public void open(LogLine line) {
        followed = model.cursorTime();
        page.open(line);
    }

    private void follow() {
        if (model.cursorTime() != followed) {
            followed = model.cursorTime();
            page.show(followed);
        }
    }
}
