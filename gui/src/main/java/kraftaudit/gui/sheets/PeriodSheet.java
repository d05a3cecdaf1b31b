package kraftaudit.gui.sheets;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.print.Zone;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Verdicts;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Icons;
import kraftaudit.gui.widgets.Sheets;
import org.kordamp.ikonli.feather.Feather;

/** Asks for the period of the verdict, the tables and the case folders. */
public final class PeriodSheet {
    private final Exploration exploration;
    private final Sheets sheets;
    private final Runnable done;
    private final TextField since = new TextField();
    private final TextField until = new TextField();
    private final Label problem = FactGrid.text("", "check-fail");

    /** @param done runs when the verdict for the new period is shown */
    public PeriodSheet(Exploration exploration, Sheets sheets, Runnable done) {
        this.exploration = exploration;
        this.sheets = sheets;
        this.done = done;
    }

    public void show() {
        FlowPane presets = new FlowPane(8, 8);
        ChosenPeriod.presets(exploration.model().whole(), Zone.current())
            .forEach((name, period) -> presets.getChildren().add(preset(name, period)));
        presets.getChildren().add(Controls.button("Range on screen",
            () -> choose(ChosenPeriod.of(exploration.model().viewport().get(), Zone.current()))));
        presets.setId("presets");

        ChosenPeriod now = exploration.verdicts().period();
        since.setText(now.since());
        until.setText(now.until());
        since.setPromptText("the beginning");
        until.setPromptText("the end");
        Button apply = Controls.button("Apply", () -> choose(new ChosenPeriod(since.getText().strip(), until.getText().strip())));
        apply.setId("apply-period");
        apply.setDefaultButton(true);
        HBox typed = Controls.row(8, Controls.naming("From", "since", since), since, Controls.naming("Until", "until", until),
            until, apply);

        problem.setId("period-problem");
        Label hint = FactGrid.text("Presets such as the last day count back from the end of the log. You can type a date, "
            + "a time such as Dec 17 17:45 or -15m, or an offset. A last date includes its whole day.", "small");
        VBox content = new VBox(12, presets, typed, hint, problem);
        content.setPrefWidth(620);
        sheets.show("period-sheet", "Period of the verdict, the tables and the reports", content, presets.getChildren().get(0));
    }

    /** The one that is in use is marked. */
    private Button preset(String name, ChosenPeriod period) {
        Button button = Controls.button(name, () -> choose(period));
        ComplianceRequest request = exploration.verdicts().shown().get().request();
        if (request.equals(period.in(request, Zone.current(), Explorer.latestDate(exploration.model().whole())))) {
            Icons.button(button, Feather.CHECK, name + ", the chosen period").getStyleClass().add("accent");
        }
        return button;
    }

    private void choose(ChosenPeriod period) {
        Verdicts verdicts = exploration.verdicts();
        ComplianceRequest request;
        try {
            request = period.in(verdicts.shown().get().request(), Zone.current(),
                Explorer.latestDate(exploration.model().whole()));
        } catch (IllegalArgumentException unreadable) {
            problem.setText(CanvasPen.printable("That is not a time: " + unreadable.getMessage() + "."));
            return;
        }
        problem.setText("");
        verdicts.ask(request, () -> {
            exploration.showPeriod();
            // The user may have gone on to something else in the meantime.
            if (problem.getScene() != null) {
                done.run();
            }
        }, problem::setText);
    }
}
