package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** A failed reconfiguration at 1280 by 720 pixels. The sample's seen.txt has what the live quorum answered. */
@ExtendWith(ApplicationExtension.class)
class ReconfigurationWindowTest {
    private static final String SAMPLE = "voter-changes.tar.xz";

    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, 1280, 720);
    }

    private void search(String text) {
        CaptureView view = opened.view();
        opened.run(() -> Hit.of(view.exploration().explorer(), view.model().viewport().get(), text, () -> false).get(0)
            .show().accept(view));
    }

    @Slow
    @Test
    void markRowAndDiagnosisSelectEachOther() {
        CaptureView view = opened.open(SAMPLE).view();
        TableView<?> table = (TableView<?>) opened.node("voters");
        ListView<?> list = (ListView<?>) opened.node("findings");
        Item lost = opened.lane("voter changes of controller 4").items().get(1);
        int diagnosis = opened.entries().stream().map(entry -> EntryWords.of(entry).what().contains("was lost")).toList()
            .indexOf(true);
        IntSupplier row = () -> table.getItems().stream().map(line -> ((QuorumLine) line).isTrouble()).toList().indexOf(true);
        for (Runnable select : List.<Runnable>of(() -> view.model().show(lost), () -> list.getSelectionModel().select(diagnosis),
            () -> table.getSelectionModel().clearAndSelect(row.getAsInt()))) {
            search("aborted");
            opened.shows("summary", "Adding controller 4: aborted");
            opened.run(select);
            opened.shows("cursor", "and was lost later. At that time the high watermark was 27.");
            opened.until(() -> row.getAsInt() >= 0 && table.getSelectionModel().getSelectedIndex() == row.getAsInt());
            assertEquals(Optional.of(lost), view.model().selected().get());
            assertEquals(diagnosis, list.getSelectionModel().getSelectedIndex());
        }
        String csv = new String(opened.get(() -> Export.CSV.of(view, Palette.LIGHT)), StandardCharsets.UTF_8);
        assertTrue(csv.contains(",29,30,2026-12-30T09:44:10.797Z,"), csv);
    }

    @Test
    void aReferenceOpensTheParsedEvent() {
        opened.open(SAMPLE).shows("summary", "needed 3 of the 4 new voters");
        search("lost");
        opened.follow("summary", "Open server.log:636 of controller 2");
        opened.shows("summary", "truncated its metadata log to offset 27");
        search("server.log:574");
        opened.shows("summary", "read the voters 1, 2, 3, 4 at offset 29");
    }

    /** The order of seen.txt. The window opens at the second attempt. */
    @Test
    void keysAndButtonsStepThroughTheVoterChanges(FxRobot robot) {
        ClusterViewModel model = opened.open(SAMPLE).model();
        opened.shows("voter-steps", "voter change 2 of 4");
        opened.run(opened.view().timeline()::requestFocus);
        robot.push(KeyCode.J);
        opened.shows("voter-steps", "voter change 3 of 4");
        assertEquals(43, model.cursor().get());
        opened.run(((Button) opened.node("next-change"))::fire);
        opened.shows("voter-steps", "voter change 4 of 4");
        assertEquals(47, model.cursor().get());
        assertTrue(opened.node("next-change").isDisabled());

        opened.run(() -> model.goToTime(Instant.parse("2026-12-30T09:44:08Z").toEpochMilli(), Optional.empty()));
        opened.shows("voter-steps", "4 voter changes");
        opened.run(((Button) opened.node("previous-change"))::fire);
        opened.shows("summary", "Adding controller 4: aborted");
    }

    @Test
    void theEvidenceSaysWhenARecordReplacedTheLostOne() {
        String details = opened.open(SAMPLE).shows("summary", "node1:offset=29\nThis is the record that replaced the lost one.");
        int line = details.indexOf("Open server.log:574 of controller 2");
        assertTrue(line >= 0 && line < details.indexOf("node1:offset=29"), details);
    }

    @Slow
    @Test
    void anEarlierLogHasNoSteps() {
        CaptureView present = opened.open("../audit/src/test/histories/collected-restore-passes.tar.xz").view();
        opened.shows("summary", "Keep the earlier copies");
        opened.run(() -> Actions.run(Action.EARLIER_LOGS, opened.window()));
        ComboBox<?> clusters = (ComboBox<?>) opened.node("clusters");
        opened.run(() -> clusters.getSelectionModel().select(1));
        opened.until(() -> opened.window().view().filter(view -> view != present).isPresent());
        assertTrue(opened.shows("summary", "What to do\nThis is an earlier log").lines().noneMatch("1."::equals));
    }

    @Test
    void theHeaderHasTheVerdictAndAClickShowsItsControls() {
        opened.open("split-quorum").shows("check", "Quorum history: FAIL");
        opened.run(((Button) opened.node("check"))::fire);
        opened.view().exploration().explorer().verdict().decision().controls().keySet()
            .forEach(one -> opened.shows("controls", one.title()));
    }

    @Slow
    @Test
    void aLostQuorumOpensWithTheLeaderInView() {
        CaptureView view = opened.open("../audit/src/test/members/three-of-five-killed.tar.xz").view();
        opened.until(() -> view.model().selected().get().isPresent());
        assertEquals("Leader: none", view.model().selected().get().orElseThrow().label());
        List<String> rows = opened.get(() -> view.timeline().picture().layout().lines().stream()
            .flatMap(line -> line.row().stream()).map(row -> row.name()).toList());
        assertTrue(rows.containsAll(List.of("leader", "controller 1", "controller 5")), rows.toString());
    }

    @Test
    void anIncidentShowsItsFailedBrokers() {
        CaptureView view = opened.open("night-of-trouble").view();
        opened.run(() -> view.exploration().tell(Story.of(view.model().report().analysis().unplanned().get(0))));
        opened.settle();
        List<String> rows = opened.get(() -> view.timeline().picture().layout().lines().stream()
            .flatMap(line -> line.row().stream()).map(row -> row.name()).toList());
        assertTrue(rows.containsAll(List.of("broker 12", "broker 13")), rows.toString());
    }

    @Slow
    @Test
    void fiveControllersTheToolBarAndTheLegendFit() {
        TimelinePane pane = opened.open("split-quorum").view().timeline();
        assertEquals(List.of(3, 4, 5, 1, 2), opened.get(() -> pane.picture().layout().lines().stream()
            .flatMap(line -> line.row().stream()).flatMap(row -> row.voter().stream().boxed()).toList()));
        assertTrue(opened.window().tools().getHeight() < 2 * ((Region) opened.node("search")).getHeight());
        assertTrue(((Pane) opened.node("legend")).getChildren().size() <= 11);
    }

    @Slow
    @Test
    void anAcceptedChangeIsShownWithItsReason() {
        openAccepting("add-4-at-54");
        opened.shows("check", "Quorum history: PASS");
        opened.run(((Button) opened.node("check"))::fire);
        opened.shows("controls", "was given up: \"ticket 812\"");
    }

    @Test
    void anUnknownIdIsAnError() {
        openAccepting("add-5-at-54");
        opened.shows("problem", "these copies show add-4-at-54");
    }

    private void openAccepting(String id) {
        opened.run(() -> opened.window().open(List.of(Samples.folder("lost-voter-change")), Optional.empty(), Optional.empty(),
            ComplianceRequest.DEFAULT.withAccepted(Map.of(id, "ticket 812", "unwitnessed", "no other change"))));
    }
}
