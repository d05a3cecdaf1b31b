package kraftaudit.gui;

import java.util.Comparator;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.report.DescribeText;
import kraftaudit.audit.timeline.Group;
import kraftaudit.audit.words.Names;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;

/** The sheets that open for the cursor or the selection: the description of the quorum, a recovery, and a note. */
record MomentActions(CaptureInput capture, ClusterViewModel model, WindowServices services) {
    /** Shows what the command {@code describe} prints for the moment under the cursor. */
    void describe() {
        long h = model.cursor().get();
        if (h != ClusterViewModel.NONE) {
            services.sheets().show("describe", "describe --at " + h,
                Sheets.text("description", DescribeText.at(model.report(), h)), null);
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
