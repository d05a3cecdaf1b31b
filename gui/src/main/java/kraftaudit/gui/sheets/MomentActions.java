package kraftaudit.gui.sheets;

import java.io.IOException;
import java.util.Optional;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.views.describe.DescribeText;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.Digits;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.reader.capture.SystemReason;

/** The sheets that open for the cursor or the selection: the description of the quorum, a recovery, and a note. */
public record MomentActions(Explorer explorer, ClusterViewModel model, WindowServices services) {
    /** Shows what the command {@code describe} prints for the selected moment. */
    public void describe() {
        SelectedMoment moment = model.moment().get();
        String option = switch (moment) {
            case SelectedMoment.HighWatermark asked -> " --at " + asked.value();
            case SelectedMoment.Time time -> " --at " + Times.shown(time.millis());
            case SelectedMoment.End _ -> "";
        };
        services.queries().execute(() -> {
            String text = description(moment);
            Platform.runLater(() -> services.sheets().show("describe", "describe" + option, Sheets.text("description", text),
                null));
        });
    }

    /** Reads the log, so it is not for the window's thread. */
    private String description(SelectedMoment moment) {
        ClusterReport report = explorer.reportOn(MomentAnswer.of(moment, explorer.analysis()).generation());
        try {
            return switch (moment) {
                case SelectedMoment.HighWatermark asked -> DescribeText.at(report, asked.value());
                case SelectedMoment.Time time -> DescribeText.atTime(report, time.millis());
                case SelectedMoment.End _ -> DescribeText.present(report);
            };
        } catch (IOException gone) {
            return "The log cannot be read any more: " + SystemReason.of(gone);
        }
    }

    /** Plans a recovery from the copy whose lane the user has selected, otherwise from the best copy. */
    public void recover() {
        Optional<String> copy = model.selected().get()
            .filter(item -> model.lane(item).filter(lane -> lane.group() == Group.COPIES).isPresent())
            .map(item -> item.locator().copy()).filter(name -> model.report().cluster().copy(name).isPresent());
        new RecoverSheet(services, explorer.capture(), model.report().cluster(), copy).show();
    }

    /** Asks for a note at the cursor; an empty text deletes the note. */
    public void note() {
        SelectedMoment at = model.lastingMoment();
        TextField text = new TextField(model.notes().stream().filter(n -> n.at().equals(at)).findFirst().map(Session.Note::text)
            .orElse(""));
        text.setId("note");
        text.setPrefColumnCount(40);
        text.setAccessibleText("Note");
        Button keep = new Button("Save the note");
        keep.setDefaultButton(true);
        keep.setOnAction(e -> {
            services.sheets().close();
            model.note(at, text.getText());
        });
        services.sheets().show("write-note", "Note at " + Digits.moment(at, model.whole()), text, text, keep);
    }
}
