package kraftaudit.gui.widgets;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import kraftaudit.audit.views.loglines.LineFilter;
import kraftaudit.audit.views.loglines.LinePosition;
import kraftaudit.audit.views.loglines.LogLines;
import kraftaudit.audit.views.loglines.MaskedLine;
import kraftaudit.audit.views.loglines.Progress;
import kraftaudit.reader.threads.SecondThread;

/** Asks {@link LogLines} outside the window's thread. A new question cancels the one before it. */
public final class LineReader {
    /** Lines on each side of the place that was asked for. */
    public static final int LINES = 100;

    private final LogLines lines;
    private final ReadOnlyDoubleWrapper progress = new ReadOnlyDoubleWrapper(-1);
    private final AtomicLong asked = new AtomicLong();
    private volatile boolean closed;

    /** Runs on a thread of its own. */
    public interface Question<T> {
        T ask(LogLines lines, Progress progress) throws IOException;
    }

    /**
     * Starts to index the files, so that the first question has a quick answer.
     *
     * @param ready gets the first lines on the window's thread when that is done
     */
    public LineReader(LogLines lines, Consumer<List<MaskedLine>> ready) {
        this.lines = lines;
        if (!lines.sources().isEmpty()) {
            start(() -> {
                try {
                    // Only the index reports its progress, to a question that waits for it.
                    lines.prepare(watched(() -> closed, () -> true));
                    List<MaskedLine> first = lines
                        .around(LinePosition.at(0), LineFilter.ALL, LINES, watched(() -> closed, () -> false)).later();
                    later(() -> !closed, () -> ready.accept(first));
                } catch (IOException | CancellationException stopped) {
                    // A question meets the same file again, and reports it.
                }
            });
        }
    }

    private static void start(Runnable work) {
        SecondThread.daemons("read text logs").newThread(work).start();
    }

    /** From 0 to 1, in steps of a percent. It only has a meaning while a question is open. */
    public ReadOnlyDoubleProperty progress() {
        return progress.getReadOnlyProperty();
    }

    /** One of the two consumers is called on the window's thread, unless the question is cancelled. */
    public <T> void ask(Question<T> question, Consumer<T> answered, Consumer<IOException> failed) {
        long number = asked.incrementAndGet();
        BooleanSupplier isCurrent = () -> !closed && number == asked.get();
        progress.set(0);
        start(() -> {
            Runnable outcome;
            try {
                T answer = question.ask(lines, watched(() -> !isCurrent.getAsBoolean(), isCurrent));
                outcome = () -> answered.accept(answer);
            } catch (IOException gone) {
                outcome = () -> failed.accept(gone);
            } catch (CancellationException stopped) {
                return;
            }
            later(isCurrent, outcome);
        });
    }

    private static void later(BooleanSupplier isCurrent, Runnable work) {
        Platform.runLater(() -> {
            if (isCurrent.getAsBoolean()) {
                work.run();
            }
        });
    }

    private Progress watched(BooleanSupplier isCancelled, BooleanSupplier isCurrent) {
        return new Progress() {
            private int shown;

            @Override
            public void reached(double share) {
                int percent = (int) (100 * share);
                if (percent != shown) {
                    shown = percent;
                    later(isCurrent, () -> progress.set(percent / 100.0));
                }
            }

            @Override
            public boolean isCancelled() {
                return isCancelled.getAsBoolean();
            }
        };
    }

    public void cancel() {
        asked.incrementAndGet();
    }

    public void close() {
        closed = true;
    }
}
