package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import javafx.scene.control.Hyperlink;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.HexPane;
import kraftaudit.reader.batch.RecordDetail;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** The record pane: fields and bytes, copying, and the links that lead to a record. */
class DetailsTest extends LostVoterChange {
    @Start
    void begin(Stage stage) {
        start(stage);
    }

    @Slow
    @Test
    void fieldsAndBytesAreLinkedBothWays() {
        opened.until(() -> fields().getItems().stream().anyMatch(f -> f.name().equals("voterId") && f.value().equals("4")));
        HexPane hex = (HexPane) opened.node("hex");
        RecordDetail.Field four = opened.get(() -> fields().getItems().stream()
            .filter(f -> f.name().equals("voterId") && f.value().equals("4")).findFirst().orElseThrow());
        opened.run(() -> fields().getSelectionModel().select(four));
        assertTrue(opened.get(() -> hex.isMarkedAt(four.from()) && hex.isMarkedAt(four.to() - 1) && !hex.isMarkedAt(four.to())));
        RecordDetail.Field crc = opened.get(
            () -> fields().getItems().stream().filter(f -> f.name().equals("crc")).findFirst().orElseThrow());
        opened.run(() -> hex.click(crc.from() + 1));
        assertEquals(crc, opened.get(() -> fields().getSelectionModel().getSelectedItem()));
    }

    @Test
    void whatIsCopiedTheCommandLineTakes(FxRobot robot) {
        opened.run(() -> {
            opened.view().timeline().requestFocus();
            model().show(opened.item("voter changes of controller 4", Kind.VOTER_CHANGE));
        });
        opened.until(() -> !fields().getItems().isEmpty());
        robot.push(KeyCode.C);
        opened.settle();
        assertEquals("node1:offset=54", opened.get(() -> Clipboard.getSystemClipboard().getString()));
        robot.push(KeyCode.SHORTCUT, KeyCode.C);
        opened.settle();
        assertTrue(opened.get(() -> Clipboard.getSystemClipboard().getString()).contains("voterId: 4"));
        robot.push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.C);
        opened.settle();
        assertTrue(opened.get(() -> Clipboard.getSystemClipboard().getString()).contains("\"voterId\" : 4"));
    }

    /** Each branch has its own record at offset 54. The locator in the search names the copy. */
    @Slow
    @Test
    void aLocatorThatIsSearchedForShowsItsOwnCopy(FxRobot robot) {
        SearchField field = opened.window().tools().searchField();
        opened.run(() -> {
            model().go(40);
            field.requestFocus();
            field.setText("node1:offset=54");
        });
        opened.until(() -> !field.results().getItems().isEmpty() && field.results().getItems().get(0).text().contains("node1"));
        robot.push(KeyCode.ENTER);
        opened.until(() -> model().cursor().get() == 55);
        opened.until(() -> fields().getItems().stream().anyMatch(f -> f.name().equals("voterId") && f.value().equals("4")));
        robot.push(KeyCode.C);
        opened.settle();
        assertEquals("node1:offset=54", opened.get(() -> Clipboard.getSystemClipboard().getString()));
    }

    @Test
    void aProofLeadsToItsRecord(FxRobot robot) {
        opened.run(() -> model().go(47));
        opened.section(Drawer.Section.WHY);
        Hyperlink proof = (Hyperlink) opened.get(() -> opened.window().lookup("#proofs").lookupAll(".hyperlink").stream()
            .filter(n -> ((Hyperlink) n).getText().startsWith("EPOCH_DATA")).findFirst().orElseThrow());
        opened.run(proof::fire);
        opened.until(() -> fields().getItems().stream().anyMatch(f -> f.name().equals("baseOffset") && f.value().equals("53")));
    }

    @Test
    void describeSaysWhatTheCommandSays() {
        String text = kraftaudit.audit.views.describe.DescribeText.at(model().report(), 55);
        StringWriter printed = new StringWriter();
        InProcess.run(new String[] {"describe", "--at", "55",
            kraftaudit.written.Samples.folder("lost-voter-change").toString()},
            new PrintWriter(printed), new PrintWriter(new StringWriter()));
        assertEquals(printed.toString().strip(), text.strip());
        assertTrue(text.contains("CommittedVoters:") && text.contains("HighWatermark:          55"), text);
    }
}
