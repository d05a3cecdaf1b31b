package kraftaudit.gui.selection;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javafx.application.Platform;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.SelectedMoment;

/** Gets the answers for moments, and keeps the window's thread from reading files. Only the latest question is answered. */
public final class MomentReader {
    private final Analysis shown;
    private final Executor queries;
    private final AtomicLong asked = new AtomicLong();

    MomentReader(Analysis shown, Executor queries) {
        this.shown = shown;
        this.queries = queries;
    }

    /** @param show gets the answer on the window's thread. For a time, it first gets one that is still awaited */
    public void ask(SelectedMoment moment, Consumer<MomentAnswer> show) {
        long question = asked.incrementAndGet();
        if (!(moment instanceof SelectedMoment.Time)) {
            show.accept(MomentAnswer.of(moment, shown));
            return;
        }
        show.accept(MomentAnswer.awaited(moment, shown));
        queries.execute(() -> {
            if (question == asked.get()) {
                MomentAnswer answer = MomentAnswer.of(moment, shown);
                Platform.runLater(() -> {
                    if (question == asked.get()) {
                        show.accept(answer);
                    }
                });
            }
        });
    }

    /** Drops the answer that is still being read. */
    public void cancel() {
        asked.incrementAndGet();
    }
}
