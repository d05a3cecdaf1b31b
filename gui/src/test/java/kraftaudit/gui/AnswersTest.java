package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.event.ActionEvent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.sheets.FolderSheet;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** The first screen on a small display. The high watermarks and the nodes are those in the description of each sample. */
@ExtendWith(ApplicationExtension.class)
class AnswersTest {
    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, 1366, 736);
    }

    private List<Row> rowsInView() {
        TimelinePane pane = opened.view().timeline();
        return opened.get(() -> {
            Layout layout = pane.picture().layout();
            assertTrue(TimelinePane.RULER + layout.height() <= pane.getHeight(), "a lane is sliced");
            return layout.lines().stream().flatMap(line -> line.row().stream()).toList();
        });
    }

    private List<String> redBars() {
        return rowsInView().stream().flatMap(row -> row.lanes().stream().flatMap(lane -> lane.items().stream())
            .filter(item -> item.kind().isFailure()).map(item -> row.title() + ": " + item.label())).toList();
    }

    private List<String> spans(String name) {
        Lane lane = opened.lane(name);
        return lane.items().stream().map(item -> "up to " + item.offsetTo() + ": " + item.label()).toList();
    }

    private TableView<?> table() {
        return (TableView<?>) opened.node("voters");
    }

    private void selects(String highWatermarks) {
        TableView<?> table = table();
        opened.until(() -> table.getSelectionModel().getSelectedItem() instanceof QuorumLine line
            && line.highWatermarks().equals(highWatermarks));
    }

    @Test
    void theAnswersAreOnTopAndTheTableFollowsTheCursor() {
        opened.open("cluster-id-at-upgrade");
        assertEquals(List.of("committed voters", "cluster id check", "commits"),
            rowsInView().stream().limit(3).map(Row::title).toList());
        assertEquals(List.of("up to 11: not applicable", "up to 25: not applicable", "up to 27: passes", "up to 38: passes",
            "up to 122: passes"),
            spans("cluster id check"), "a bar for each metadata.version");
        opened.run(() -> opened.window().view().orElseThrow().model().go(27));
        selects("26 to 122");
        TableView<?> table = table();
        opened.run(() -> table.getSelectionModel().clearAndSelect(0));
        assertEquals(3, opened.model().cursor().get());
    }

    @Test
    void theCursorStandsWhereTheCheckFails() {
        opened.open("made/later-batch");
        assertTrue(opened.words("verdict").contains("FAILS at high watermarks 9 to 11"), opened.words("verdict"));
        assertTrue(opened.words("cursor").startsWith("At high watermark 9,"), opened.words("cursor"));
        assertEquals("The cluster id check fails here: metadata.version 34 (4.5-IV0) requires a cluster id record, and the id "
            + "kRaftAuditSampleClust0 was recorded late.\n",
            opened.get(() -> Opened.words(opened.window().lookup("#cursor .alarm"))), "only the failure is red");
        assertEquals(List.of("cluster id check: FAILS: late"), redBars());
        assertTrue(opened.words("legend").contains("failure"), opened.words("legend"));
        selects("9 to 11");
    }

    @Test
    void aChangeInProgressShowsAtTheCursor() {
        opened.open("lost-voter-change");
        opened.run(() -> opened.window().view().orElseThrow().model().go(52));
        assertTrue(opened.words("cursor").matches("(?s).*A change to 1, 2, 3, 4 was in progress.*"), opened.words("cursor"));
    }

    @Slow
    @Test
    void aSplitIsDrawnOnBothSides() {
        opened.open("split-quorum");
        assertEquals(List.of("Leader: controller 3 (split)", "Leader: controller 1 (split)"), rowsInView().stream()
            .flatMap(row -> row.lanes().get(0).items().stream()).map(Item::label)
            .filter(label -> label.contains("split")).toList());
        assertEquals(List.of(Look.VOTERS),
            opened.lane("voters, only on node1 and node2").items().stream().map(item -> Look.of(item, 0)).toList());
        assertTrue(spans("silences").toString().contains("no records for 31 s"), spans("silences").toString());
        opened.shows("verdict", "The quorum has split");
        assertFalse(opened.words("summary").contains("The quorum has split"), "the details do not repeat the headline");
    }

    @Slow
    @Test
    void aPowerLossIsDrawnOnItsNodes() {
        opened.open("emergencies/power-loss.tar.xz");
        assertEquals(List.of("broker 1", "broker 2", "broker 3"), redBars().stream().map(bar -> bar.split(":")[0]).toList());
        assertTrue(spans("voters").contains("up to 220: {1, 3}"), spans("voters").toString());
        assertEquals(List.of(), opened.model().whole().lanes().stream().map(Lane::row)
            .filter(row -> row.matches("(voter|observer|node) [0-9].*")).toList(), "a node has only the lanes of its roles");
    }

    @Test
    void textLogsOpenWithoutALogDirectory() {
        opened.run(() -> opened.window().open(List.of(Path.of("../audit/src/test/logs/disk-full/node1/logs")), Optional.empty(),
            Optional.empty()));
        opened.until(() -> opened.window().lookup("#text-logs") != null);
        opened.shows("log-events", "no space left on device");
    }

    @Test
    void theEmptyWindowOffersASample() {
        System.setProperty(Welcome.SAMPLES, Samples.all().toString());
        try {
            opened.run(() -> ((ButtonBase) Welcome.of(opened.window()).lookup("#sample")).fire());
        } finally {
            System.clearProperty(Welcome.SAMPLES);
        }
        opened.until(() -> opened.window().view().isPresent());
        opened.shows("verdict", "1, 2, 4");
    }

    @Test
    void choosingAFolderCreatesNone() throws IOException {
        Path captures = Files.createDirectories(folder.resolve("captures/node1")).getParent();
        List<Path> chosen = new ArrayList<>();
        opened.run(() -> new FolderSheet(opened.window().sheets(), chosen::add).show(captures));
        TextField typed = (TextField) opened.node("folder-path");
        for (String path : List.of(captures + "/node", captures + "/")) {
            opened.run(() -> typed.setText(path));
            opened.run(() -> typed.fireEvent(new ActionEvent()));
        }
        assertEquals(List.of(captures), chosen);
        assertFalse(Files.exists(captures.resolve("node")));
    }
}
