package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.TableRow;
import javafx.stage.Stage;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/**
 * The removal of controller 3 was written at 21:15:50, at offset 46. The live quorum kept high watermark 46 and the committed
 * voters 1, 2, 3 until 21:17:14, because controller 1 was down.
 */
@Slow
@ExtendWith(ApplicationExtension.class)
class StallWindowTest {
    @TempDir
    Path folder;
    private Opened opened;
    private ClusterViewModel model;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, 1280, 720);
    }

    @BeforeEach
    void open() {
        Path captures = Captures.unpacked(Path.of("../audit/src/test/voters/removal-stalls.tar.xz"));
        model = opened.open(List.of(captures.resolve("removal-stalls/afterwards"))).model();
    }

    private Point2D onVoters(String clock) {
        TimelinePane pane = opened.view().timeline();
        long time = Instant.parse("2027-01-02T" + clock + "Z").toEpochMilli();
        double x = TimelinePane.GUTTER + model.viewport().get().x(time);
        return opened.get(() -> pane.localToScreen(x, TimelinePane.RULER + 10));
    }

    private double topOfTabs() {
        Node tab = opened.node("section-lines");
        return opened.get(() -> tab.localToScene(0, 0).getY());
    }

    @Test
    void aClickOnTheCommittedVotersAnswersForThatTime(FxRobot robot) {
        opened.run(() -> model.go(20));
        double tabs = topOfTabs();
        robot.clickOn(onVoters("21:16:30.500"));
        String answer = opened.shows("cursor", "A change to 1, 2 had stalled. At that time the high watermark was 46.");
        assertTrue(answer.matches("(?s)At 21:16:30.[0-9]{3}Z, the committed voters were 1, 2, 3 .*"), answer);
        assertEquals(tabs, topOfTabs(), "a longer answer does not move the tabs");
    }

    @Test
    void itsMarkKeepsTheOldVotersAndLeadsToTheLineOfTheLateVoter() {
        Item removal = opened.lane("voter changes of controller 3").items().get(0);
        opened.run(() -> model.show(removal));
        assertTrue(opened.shows("cursor", "Z, the committed voters were 1, 2, 3 ").startsWith("At 21:15:50."));
        opened.shows("voters", "committed (after stalling since 21:15:50Z)");
        String details = opened.shows("summary", "Controller 1 only logged the record at 21:17:14Z");
        assertTrue(details.matches("(?s).*Open server.log:[0-9]+ of controller 1\\n.*"), details);
    }

    @Test
    void aRecordThatWaitedHasTheVotersOfItsTime() {
        opened.run(() -> model.goToRecord(46));
        assertTrue(opened.shows("cursor", "Z, the committed voters were 1, 2, 3 ").startsWith("At 21:15:50."));
    }

    @Test
    void aClickOnAnyLaneAnswersForThatTime(FxRobot robot) {
        opened.unfold(Group.QUORUM);
        TimelinePane pane = opened.view().timeline();
        List<Layout.Line> lines = opened.get(() -> model.layout().get().lines()).stream()
            .filter(line -> line.row().isPresent() && TimelinePane.RULER + line.y() + line.height() < pane.getHeight()).toList();
        assertTrue(lines.size() > 6, lines::toString);
        for (Layout.Line line : lines) {
            opened.run(() -> model.go(20));
            robot.clickOn(onVoters("21:16:30.500").add(0, line.y() + line.height() / 2 - 10));
            assertTrue(opened.shows("cursor", "Z, the committed voters were 1, 2, 3 ").startsWith("At 21:16:30."));
        }
    }

    @Test
    void aSessionKeepsTheTimeTheTabAndTheLine() throws Exception {
        LogLine line = new LogLine("node2/logs/server.log", 502);
        long time = Instant.parse("2027-01-02T21:16:30Z").toEpochMilli();
        opened.run(() -> model.goToTime(time, Optional.empty()));
        opened.section(Drawer.Section.LINES).run(() -> opened.view().lines().open(line));
        Path file = Files.write(folder.resolve("session.json"), opened.get(() -> opened.view().session(List.of(), 0)).toJson());
        Session saved = Session.read(file);
        assertEquals(new Session.Reading(Optional.of(new SelectedMoment.Time(time)), "LINES", line.file(), line.number()),
            saved.reading());
        opened.section(Drawer.Section.VOTERS).run(() -> model.go(20));
        opened.run(() -> opened.view().restore(saved));
        opened.until(() -> opened.view().lines().page().isCurrent()
            && opened.view().lines().page().selectedLine().equals(Optional.of(line)));
        assertEquals(Drawer.Section.LINES, opened.view().drawer().section());
    }

    @Test
    void aWrappedRowShowsAllOfALongLine(FxRobot robot) {
        opened.section(Drawer.Section.LINES).run(() -> opened.view().lines().open(new LogLine("node2/logs/server.log", 502)));
        opened.until(() -> opened.view().lines().page().isCurrent());
        Callable<Double> height = () -> opened.node("log-lines").lookupAll(".table-row-cell").stream()
            .filter(row -> row instanceof TableRow<?> own && own.isSelected())
            .mapToDouble(row -> row.getLayoutBounds().getHeight()).max().orElse(0);
        double oneLine = opened.get(height);
        robot.clickOn(opened.node("log-lines-wrap"));
        opened.settle();
        double wrapped = opened.get(height);
        assertTrue(wrapped > 1.5 * oneLine && oneLine > 0, wrapped + " after " + oneLine);
    }

    @Test
    void aHighWatermarkBehindItsRecordHasNotTheTimeOfThatRecord() {
        opened.run(() -> model.go(47));
        opened.shows("cursor", "At high watermark 47, the committed voters were 1, 2 (proven).");
        assertTrue(opened.get(model::cursorTime) >= Instant.parse("2027-01-02T21:17:14Z").toEpochMilli());
    }

    @Test
    void theTooltipOfTheNewVotersSaysWhenTheyTookEffect(FxRobot robot) {
        robot.moveTo(onVoters("21:17:16"));
        opened.shows("card", "Took effect");
        opened.shows("card", "between 21:17:14.");
    }
}
