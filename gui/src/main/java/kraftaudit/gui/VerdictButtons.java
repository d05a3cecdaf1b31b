package kraftaudit.gui;

import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.gui.selection.Verdicts;
import kraftaudit.gui.sheets.ComplianceSheet;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Icons;
import org.kordamp.ikonli.feather.Feather;

/** The verdict of {@code check} in the header, and beside it the period that it is for. */
final class VerdictButtons extends HBox {
    private final Button verdict;
    private final Hyperlink period;
    private final Verdicts verdicts;

    VerdictButtons(Verdicts verdicts, Consumer<Action> run) {
        this.verdicts = verdicts;
        verdict = Controls.button("", () -> run.accept(Action.VERDICT));
        verdict.setId("check");
        verdict.setMinWidth(USE_PREF_SIZE);
        period = Controls.link("", () -> run.accept(Action.PERIOD), "small");
        period.setId("period");
        period.setMinWidth(USE_PREF_SIZE);
        period.setTooltip(new Tooltip(Action.PERIOD.title()));
        setAlignment(Pos.CENTER_RIGHT);
        setSpacing(8);
        setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(period, verdict);
        verdicts.shown().addListener((of, old, now) -> follow());
        verdicts.isDeciding().addListener((of, old, now) -> follow());
        follow();
    }

    private void follow() {
        Decision decision = verdicts.shown().get().decision();
        Compliance.Result result = decision.compliance().verdict();
        verdict.setText(ComplianceSheet.title(decision));
        verdict.getStyleClass().removeIf(style -> style.startsWith("check-"));
        verdict.getStyleClass().addAll("check-verdict", ComplianceSheet.style(decision));
        Icons.button(verdict, switch (result) {
            case PASS -> decision.isByStatement() ? Feather.EDIT_3 : Feather.CHECK_CIRCLE;
            case FAIL -> Feather.X_OCTAGON;
            case INCOMPLETE, NOT_APPLICABLE -> Feather.ALERT_TRIANGLE;
        }, verdict.getText() + ". " + Action.VERDICT.title());
        verdict.setDisable(verdicts.isDeciding().get());
        period.setText(verdicts.isDeciding().get() ? "Checking …" : "Period: " + verdicts.period().words());
    }
}
