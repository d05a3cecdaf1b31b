package kraftaudit.gui.widgets;

import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import javafx.beans.binding.Bindings;
import javafx.concurrent.Task;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.threads.SecondThread;

/** Work that reads a capture on a thread of its own, shows its progress, and can be cancelled. */
public abstract class Reading<T> extends Task<T> implements CaptureLoader.Progress {
    private final AtomicLong read = new AtomicLong();
    private volatile long total = -1;

    public final void start() {
        SecondThread.daemons("load").newThread(this).start();
    }

    /** Cancels the work, and deletes what it has left. */
    public abstract void giveUp();

    /** A bar, what is going on, and a button. */
    public final VBox shown(String title, Runnable cancelled) {
        ProgressBar bar = new ProgressBar(0);
        bar.setPrefWidth(320);
        bar.setAccessibleText(title);
        // Below 0 the bar would run to and fro, which takes more of the processor than a small capture.
        bar.progressProperty().bind(Bindings.max(0, progressProperty()));
        Label words = new Label();
        words.textProperty().bind(messageProperty());
        Button cancel = Controls.button("Cancel", cancelled);
        cancel.setId("cancel");
        cancel.setCancelButton(true);
        VBox box = new VBox(14, new Label(title), bar, words, cancel);
        box.setAlignment(Pos.CENTER);
        return box;
    }

    public final void stopIfCancelled() {
        if (isCancelled()) {
            throw new CancellationException();
        }
    }

    @Override
    public final void total(long bytes) {
        stopIfCancelled();
        total = bytes;
    }

    @Override
    public final void read(long bytes) {
        stopIfCancelled();
        long now = read.addAndGet(bytes);
        updateProgress(total <= 0 ? -1 : now, Math.max(1, total));
        updateMessage(now >= total ? "Replaying and auditing" : "Reading " + megabytes(now) + " of " + megabytes(total));
    }

    @Override
    public final void examined(int percent) {
        stopIfCancelled();
        updateProgress(percent, 100);
        updateMessage("Examining the history");
    }

    private static String megabytes(long bytes) {
        return bytes < 1 << 20 ? bytes / 1024 + " KiB" : bytes / (1 << 20) + " MiB";
    }
}
