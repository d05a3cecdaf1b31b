package kraftaudit.gui.widgets;

import javafx.application.Platform;

/** Does some work once after the current event, however often it is asked for. One choice changes several values. */
public final class Soon {
    private final Runnable work;
    private boolean due;

    public Soon(Runnable work) {
        this.work = work;
    }

    public void ask() {
        if (!due) {
            due = true;
            Platform.runLater(() -> {
                due = false;
                work.run();
            });
        }
    }
}
