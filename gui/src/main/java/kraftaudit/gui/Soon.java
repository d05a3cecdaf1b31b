package kraftaudit.gui;

import javafx.application.Platform;

/** Does some work once after the current event, however often it is asked for. One choice changes several values. */
final class Soon {
    private final Runnable work;
    private boolean due;

    Soon(Runnable work) {
        this.work = work;
    }

    void ask() {
        if (!due) {
            due = true;
            Platform.runLater(() -> {
                due = false;
                work.run();
            });
        }
    }
}
