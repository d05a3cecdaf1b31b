package kraftaudit.gui.selection;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.print.Zone;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.PeriodVerdict;

/** The verdict that a view shows. It is decided again, without loading the capture, when the user asks another question. */
public final class Verdicts {
    private final Explorer explorer;
    private final Executor background;
    private final ReadOnlyObjectWrapper<PeriodVerdict> shown;
    private final ReadOnlyBooleanWrapper isDeciding = new ReadOnlyBooleanWrapper();
    /** The number of the latest request. Answers to earlier ones are dropped. */
    private long asked;
    private ComplianceRequest pending = ComplianceRequest.DEFAULT;

    public Verdicts(Explorer explorer, Executor background) {
        this.explorer = explorer;
        this.background = background;
        shown = new ReadOnlyObjectWrapper<>(explorer.verdict());
    }

    public ReadOnlyObjectProperty<PeriodVerdict> shown() {
        return shown.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty isDeciding() {
        return isDeciding.getReadOnlyProperty();
    }

    /** The request that is being decided, or else the shown one. A change to it does not undo the change before. */
    public ComplianceRequest latest() {
        return isDeciding.get() ? pending : shown.get().request();
    }

    /** The period of the shown verdict, in the zone of the window. */
    public ChosenPeriod period() {
        return ChosenPeriod.of(shown.get().period(), Zone.current());
    }

    /**
     * @param answered runs once the new verdict is shown
     * @param refused  gets the reason if the request does not fit this log; the old verdict then stays
     */
    public void ask(ComplianceRequest request, Runnable answered, Consumer<String> refused) {
        long number = ++asked;
        pending = request;
        isDeciding.set(true);
        background.execute(() -> {
            PeriodVerdict verdict;
            try {
                verdict = explorer.verdict(request);
            } catch (RuntimeException fault) {
                // The thread of the window reports it.
                Platform.runLater(() -> {
                    isDeciding.set(false);
                    throw fault;
                });
                return;
            }
            Platform.runLater(() -> {
                if (number != asked) {
                    return;
                }
                isDeciding.set(false);
                if (verdict.period().isReversed()) {
                    refused.accept("The period ends before it begins.");
                } else {
                    shown.set(verdict);
                    answered.run();
                }
            });
        });
    }
}
