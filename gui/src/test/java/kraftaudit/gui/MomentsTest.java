package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.Action;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** Proofs, pins, notes, keys and the search all mean the selected moment. */
@Slow
@ExtendWith(ApplicationExtension.class)
class MomentsTest {
    private static final String TESTS = "../audit/src/test/";

    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"));
    }

    private void press(Action action) {
        opened.run(() -> Actions.run(action, opened.window()));
    }

    private List<Hit> search(String text) {
        CaptureView view = opened.view();
        return Hit.of(view.exploration().explorer(), view.model().viewport().get(), text, () -> false).stream()
            .filter(hit -> hit.text().startsWith("go to high watermark")).toList();
    }

    /** Only the text logs show the lost change. Another record has its offset now. */
    @Test
    void theProofAndThePinOfALostChangeAreItsOwn() {
        ClusterViewModel model = opened.open("voter-changes.tar.xz").model();
        Item lost = model.selected().get().orElseThrow();
        press(Action.WHY);
        assertFalse(opened.shows("proofs", ": lost. No copy has its record.").contains("is final"));
        press(Action.PIN);
        assertEquals(lost.timestampFrom(), opened.get(() -> model.placeOf(model.pin().get().orElseThrow())));
    }

    /** No record was written between 11:02:14 and 11:02:49. */
    @Test
    void twoNotesInOneOutageKeepTheirTimes() {
        List<Path> capture = List.of(Path.of(TESTS, "resources/account/broker-dies-without-quorum.tar.xz"));
        ClusterViewModel model = opened.open(capture).model();
        List<Session.Note> notes = Stream.of("2027-01-08T11:02:20Z", "2027-01-08T11:02:40Z")
            .map(time -> new Session.Note(new SelectedMoment.Time(Instant.parse(time).toEpochMilli()), "paged " + time)).toList();
        for (Session.Note note : notes) {
            opened.run(() -> model.select(note.at(), Optional.empty()));
            press(Action.NOTE);
            TextField text = (TextField) opened.node("note");
            opened.run(() -> {
                text.setText(note.text());
                text.getParent().lookupAll(".button").stream().map(Button.class::cast).filter(Button::isDefaultButton)
                    .forEach(Button::fire);
            });
        }
        press(Action.CLOSE_TAB);
        assertEquals(notes, List.copyOf(opened.open(capture).model().notes()));
    }

    /** The backup ends at 365. The log went on to 447 with the voters 2, 3 and 4, and after the restore to 403. */
    @Test
    void aHighWatermarkIsFoundInEachLogThatHadIt() {
        CaptureView view = opened.open(List.of(Path.of(TESTS, "histories/restore-old-side-current.tar.xz"))).view();
        String restore = " the restore at 2027-01-01 19:46:32Z";
        assertEquals(List.of("go to high watermark 300"), search("300").stream().map(Hit::text).toList());
        assertEquals(List.of("go to high watermark 400, before" + restore, "go to high watermark 400, since" + restore),
            search("400").stream().map(Hit::text).toList());
        List<Hit> undone = search("430");
        assertEquals(1, undone.size());
        opened.run(() -> undone.getFirst().show().accept(view));
        opened.shows("cursor", "At high watermark 430 of another log, the committed voters were 2, 3, 4");
        press(Action.NEXT_RECORD);
        opened.shows("cursor", "At high watermark 431 of another log, the committed voters were 2, 3, 4");
        press(Action.WHY);
        opened.shows("proofs", "The record at offset 430 is");
    }

    @Test
    void aKeyStaysInTheLogOfTheSelectedTime() {
        ClusterViewModel model = opened.open(List.of(Path.of(TESTS, "histories/restore-old-side-current.tar.xz"))).model();
        opened.run(() -> model.goToTime(Instant.parse("2027-01-01T19:46:22Z").toEpochMilli(), Optional.empty()));
        opened.shows("cursor", "the committed voters were 2, 3, 4");
        press(Action.NEXT_RECORD);
        opened.shows("cursor", "of another log, the committed voters were 2, 3, 4");
    }
}
