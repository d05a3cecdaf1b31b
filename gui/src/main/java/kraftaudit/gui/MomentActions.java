package kraftaudit.gui;

import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.describe.DescribeText;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.reader.capture.SystemReason;

/** The sheets that open for the cursor or the selection: the description of the quorum, a recovery, and a note. */
record MomentActions(CaptureInput capture, ClusterViewModel model, WindowServices services) {
    /** Shows what the command {@code describe} prints for the moment under the cursor. */
    void describe() {
        long h = model.cursor().get();
        OptionalLong time = model.askedTime().get();
        if (time.isPresent()) {
            services.queries().execute(() -> {
                String text = descriptionAt(time.getAsLong());
                Platform.runLater(() -> showDescription(Times.local(time).orElse(""), text));
            });
        } else if (h != ClusterViewModel.NONE) {
            showDescription(Long.toString(h), DescribeText.at(model.report(), h));
        }
    }

    private void showDescription(String moment, String text) {
        services.sheets().show("describe", "describe --at " + moment, Sheets.text("description", text), null);
    }

    /** Reads the log, so it is not for the window's thread. */
    private String descriptionAt(long time) {
        if (Generations.isOfEarlierLog(model.report().analysis(), time)) {
            return "That time is not in this log. Choose the earlier one.";
        }
        try {
            return DescribeText.atTime(model.report(), time);
        } catch (IOException gone) {
            return "The log cannot be read any more: " + SystemReason.of(gone);
        }
    }

    /** Plans a recovery from the copy whose lane the user has selected, otherwise from the best copy. */
    void recover() {
        Optional<String> copy = model.selected().get()
            .filter(item -> model.lane(item).filter(lane -> lane.group() == Group.COPIES).isPresent())
            .map(item -> item.locator().copy()).filter(name -> model.report().cluster().copy(name).isPresent());
        new RecoverSheet(services, capture, model.report().cluster(), copy).show();
    }

    /** Asks for a note at the cursor; an empty text deletes the note. */
    void note() {
        long h = model.cursor().get();
        if (h == ClusterViewModel.NONE) {
            return;
        }
        TextField text = new TextField(model.notes().stream().filter(n -> n.offset() == h).findFirst().map(Session.Note::text)
            .orElse(""));
        text.setId("note");
        text.setPrefColumnCount(40);
        text.setAccessibleText("Note");
        Button keep = new Button("Save the note");
        keep.setDefaultButton(true);
        keep.setOnAction(e -> {
            services.sheets().close();
            note(h, text.getText());
        });
        services.sheets().show("write-note", "Note at high watermark " + Names.number(h), text, text, keep);
    }

    void note(long h, String text) {
        model.notes().removeIf(n -> n.offset() == h);
        if (!text.isBlank()) {
            model.notes().add(new Session.Note(h, text.strip()));
            model.notes().sort(Comparator.comparingLong(Session.Note::offset));
        }
    }
}
