package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ListView;
import javafx.scene.control.TextArea;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.audit.RulesReport;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.replay.Status;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** The first screen, and navigation by mouse and keyboard. */
class WindowTest extends LostVoterChange {
    @Start
    void begin(Stage stage) {
        start(stage);
    }

    // ---- first look ----

    @Test
    void theLostChangeAndWhatProvesItAreSeenAtOnce() {
        String findings = opened.words("findings");
        assertTrue(opened.words("verdict").startsWith("LOST\n" + Answers.of(opened.get(() -> opened.view().report()))
            .lead() + "\n"),
            opened.words("verdict"));
        assertTrue(findings.contains("3 diagnoses, the most urgent first\n"), findings);
        assertTrue(opened.words("verdict").contains("The change that added controller 4 as a voter was lost"));
        opened.shows("summary", "What to do\nThis plan covers every diagnosis.\n1.\nIf you still want that voter change");
        String state = opened.state();
        assertTrue(state.startsWith("Committed voters\n1, 2, 3\n"), state);
        assertTrue(state.contains("Written voters\n1, 2, 3, 4\nlost"), state);
        assertTrue(opened.words("drawer").startsWith("At 20:06:59.341Z, "), opened.words("drawer"));
        assertEquals(55, model().cursor().get(), "the cursor stands right behind the lost record");
        assertEquals(Optional.of(Status.LOST), model().selected().get().orElseThrow().status());
        String moment = moment();
        assertTrue(moment.contains("The record at offset 54 in the log of node1 and node4 is lost."), moment);
    }

    @Test
    void everyLaneOfTheTimelineIsThere() {
        opened.run(() -> model().choice().set(new Layout.Choice(List.of(), List.of(), Set.of(), Set.of())));
        List<String> rows = opened.get(() -> model().layout().get().lines().stream().flatMap(l -> l.row().stream())
            .map(r -> r.title()).toList());
        assertTrue(rows.containsAll(List.of("findings", "epochs", "metadata log", "voters", "controller 1",
            "controller 2", "controller 3", "controller 4",
            "node1", "node2", "node3", "node4", "kraft.version", "metadata.version")), rows.toString());
    }

    @Slow
    @Test
    void theCommittedSetAtAKnownHighWatermark() {
        for (var known : List.of(new Object[] {3L, "1\n"}, new Object[] {44L, "1, 2\n"}, new Object[] {47L, "1, 2, 3\n"},
            new Object[] {70L, "1, 2, 3\n"})) {
            opened.run(() -> model().go((Long) known[0]));
            String state = opened.state();
            assertTrue(state.startsWith("Committed voters\n" + known[1]), known[0] + ": " + state);
        }
    }

    /**
     * Leader 1 wrote both records before it was stopped at 20:07. Leader 3 wrote others at these offsets 46 seconds later.
     */
    @Test
    void byTimeCursorAndMarksStandAtTheirOwnRecords() {
        double lost = Instant.parse("2026-11-29T20:06:59.341Z").toEpochMilli();
        opened.run(() -> model().axis(Axis.TIME));
        assertEquals(lost, opened.get(() -> model().cursorPlace()), "the cursor stands at the record that is shown");
        Item parting = opened.findings().stream().filter(i -> i.label().startsWith("R02")).findFirst().orElseThrow();
        double at = opened.get(() -> model().lane(parting).orElseThrow().from(parting, Axis.TIME));
        assertTrue(at < lost && at > lost - 5000,
            "offset 52 was written before offset 54 on that branch, not at " + Instant.ofEpochMilli((long) at));
    }

    @Test
    void aMarkOfNoDiagnosisClearsTheList() {
        ListView<?> list = (ListView<?>) opened.node("findings");
        assertTrue(opened.get(() -> list.getSelectionModel().getSelectedIndex()) >= 0);
        opened.run(() -> model().show(opened.item("epochs", Kind.EPOCH)));
        assertEquals(-1, opened.get(() -> list.getSelectionModel().getSelectedIndex()));
        assertFalse(opened.shows("summary", "epochs: epoch 1").contains("What to do"));
    }

    // ---- mouse ----

    @Test
    void theWheelZoomsAtThePointer() {
        double x = opened.get(() -> model().viewport().get().x(40));
        wheel(TimelinePane.GUTTER + x, 100, 40);
        Viewport zoomed = model().viewport().get();
        assertNotEquals(0, zoomed.from());
        assertEquals(x, zoomed.x(40), 1.5, "the offset under the pointer stays under it");
    }

    /** One notch of the wheel. Positive values mean away from the user. */
    private void wheel(double x, double y, double delta) {
        opened.run(() -> {
            Node canvas = opened.view().timeline().lookup("Canvas");
            Point2D scene = canvas.localToScene(x, y);
            javafx.event.Event.fireEvent(canvas,
                new javafx.scene.input.ScrollEvent(javafx.scene.input.ScrollEvent.SCROLL, scene.getX(), scene.getY(), x, y, false,
                false, false,
                false, false, false, 0, delta, 0, delta, javafx.scene.input.ScrollEvent.HorizontalTextScrollUnits.NONE, 0,
                javafx.scene.input.ScrollEvent.VerticalTextScrollUnits.NONE, 0, 0,
                new javafx.scene.input.PickResult(canvas, scene.getX(), scene.getY())));
        });
    }

    @Test
    void theWheelOverTheNamesScrollsTheLanes() {
        opened.run(model()::fit);
        TimelinePane pane = opened.view().timeline();
        opened.run(() -> model().choice().set(new Layout.Choice(List.of(), List.of(), Set.of(), Set.of())));
        List<Layout.Line> before = opened.get(() -> pane.picture().layout().lines());
        wheel(50, 200, -80);
        List<Layout.Line> after = opened.get(() -> pane.picture().layout().lines());
        int top = (int) before.stream().filter(Layout.Line::pinned).count();
        assertEquals(before.subList(0, top), after.subList(0, top), "the quorum and the chart stay on top");
        assertNotEquals(before.get(top + 1).row(), after.get(top + 1).row());
        assertEquals(0, model().viewport().get().from(), "and does not zoom");
    }

    @Test
    void draggingPansAndAClickPutsTheCursor(FxRobot robot) {
        opened.run(() -> model().viewport().set(new Viewport(Axis.OFFSET, 20, 40, model().viewport().get().width())));
        robot.drag(screen(30, "leader"), MouseButton.PRIMARY).dropTo(screen(25, "leader"));
        opened.settle();
        assertEquals(25, model().viewport().get().from(), 0.6);
        robot.clickOn(screen(32.5, "leader"));
        opened.settle();
        assertEquals(33, model().cursor().get());
        assertEquals("Leader: controller 1", model().selected().get().orElseThrow().label());
    }

    @Test
    void draggingOnTheRulerMeasuresARange(FxRobot robot) {
        opened.run(model()::fit);
        robot.drag(screen(30, "no lane: the ruler"), MouseButton.PRIMARY).dropTo(screen(50, "no lane: the ruler"));
        opened.settle();
        assertEquals(20, opened.get(opened.view().timeline()::measure).orElseThrow().length());
        assertEquals(70, model().viewport().get().to(), 1e-6, "the view stays");
        robot.push(KeyCode.Z);
        opened.settle();
        assertEquals(30, model().viewport().get().from(), 0.5);
        assertEquals(50, model().viewport().get().to(), 0.5);
        robot.push(KeyCode.ALT, KeyCode.LEFT);
        opened.settle();
        assertEquals(70, model().viewport().get().to(), 1e-6, "and back");
        robot.push(KeyCode.ALT, KeyCode.RIGHT);
        opened.settle();
        assertEquals(50, model().viewport().get().to(), 0.5, "and forward");
    }

    @Test
    void backEndsAtTheFirstPlaceThatWasShown() {
        long first = model().cursor().get();
        opened.run(() -> model().go(20));
        opened.run(() -> {
            for (int i = 0; i < 5; i++) {
                model().back();
            }
        });
        assertEquals(55, first, "the window opens at the change that was lost");
        assertEquals(first, model().cursor().get(), "and never goes back to no place at all");
    }

    @Test
    void aClickOnAMarkShowsItsFindingItsRuleAndItsRecord(FxRobot robot) {
        Item finding = opened.findings().stream().filter(i -> i.label().startsWith("R02")).findFirst().orElseThrow();
        robot.clickOn(screen(finding.offsetFrom(), "findings"));
        opened.settle();
        assertEquals(Optional.of(finding), model().selected().get());
        ListView<?> list = (ListView<?>) opened.node("findings");
        assertTrue(opened.get(() -> list.getSelectionModel().getSelectedItem()) instanceof Entry.Diagnosed diagnosed
            && diagnosed.diagnosis().rules().contains(RuleId.R02));
        opened.follow("summary", "Rule R02");
        assertEquals(RulesReport.page(Rules.find("R02").orElseThrow()).orElseThrow().replaceAll("(?m)^#+ |[`*\\s]", ""),
            opened.shows("rule-page", "R02").replaceAll("[*\\s]", ""), "the page that rules R02 prints");
        opened.run(() -> opened.window().sheets().close());
        opened.until(() -> fields().getItems().stream().anyMatch(f -> f.name().equals("baseOffset") && f.value().equals("52")));
    }

    @Slow
    @Test
    void aMarkOfWhatTheListTellsAnywaySelectsThatEntry(FxRobot robot) {
        Item lost = opened.findings().stream().filter(i -> i.label().startsWith("V10")).findFirst().orElseThrow();
        opened.run(() -> model().go(20));
        robot.clickOn(screen(lost.offsetFrom(), "findings"));
        opened.settle();
        assertEquals(Optional.of(lost), model().selected().get());
        ListView<?> list = (ListView<?>) opened.node("findings");
        assertTrue(opened.get(() -> list.getSelectionModel().getSelectedItem()) instanceof Entry.Diagnosed diagnosed
            && diagnosed.diagnosis().urgency() == Urgency.LOST);
        opened.shows("summary", "Rule V10");
    }

    @Test
    void aClickOnADiagnosisSelectsAndShowsItsPlace() {
        @SuppressWarnings("unchecked")
        ListView<Entry> list = (ListView<Entry>) opened.node("findings");
        opened.run(() -> list.getSelectionModel().select(2));
        opened.run(() -> model().viewport().set(new Viewport(Axis.OFFSET, 0, 10, model().viewport().get().width())));
        opened.run(() -> list.getSelectionModel().select(1));
        assertTrue(model().viewport().get().from() <= 54 && model().viewport().get().to() >= 54, "its place came into view");
        assertEquals(55, model().cursor().get());
        assertEquals(Optional.of(Status.LOST), model().selected().get().orElseThrow().status());
    }

    @Slow
    @Test
    void theOverviewMovesTheView(FxRobot robot) {
        opened.run(() -> model().viewport().set(new Viewport(Axis.OFFSET, 10, 20, model().viewport().get().width())));
        Node strip = opened.node("overview");
        double width = opened.get(() -> opened.view().timeline().plotWidth());
        Point2D from = opened.get(() -> strip.localToScreen(TimelinePane.GUTTER + width * 15 / 70, 15));
        Point2D to = opened.get(() -> strip.localToScreen(TimelinePane.GUTTER + width * 45 / 70, 15));
        robot.drag(from, MouseButton.PRIMARY).dropTo(to);
        opened.settle();
        assertEquals(40, model().viewport().get().from(), 1);
        assertEquals(50, model().viewport().get().to(), 1);
    }

    // ---- keys ----

    @Test
    void keysZoomPanFitAndSwitchTheAxis(FxRobot robot) {
        opened.run(() -> opened.view().timeline().requestFocus());
        robot.push(KeyCode.W).push(KeyCode.W);
        opened.settle();
        Viewport near = model().viewport().get();
        assertTrue(near.to() - near.from() < 70 * 0.7, near.toString());
        robot.push(KeyCode.A);
        opened.settle();
        assertTrue(model().viewport().get().from() < near.from());
        robot.push(KeyCode.D).push(KeyCode.S).push(KeyCode.DIGIT0);
        opened.settle();
        assertEquals(0, model().viewport().get().from());
        assertEquals(70, model().viewport().get().to());
        opened.run(() -> model().viewport().set(new Viewport(Axis.OFFSET, 40, 60, model().viewport().get().width())));
        robot.push(KeyCode.T);
        opened.settle();
        assertEquals(Axis.TIME, model().viewport().get().axis());
        assertEquals(model().whole().clock().timeAt(40), model().viewport().get().from(), 50, "the same place on the other axis");
        assertTrue(opened.get(() -> ((ToggleButton) opened.window().lookup("#by-time")).isSelected()));
        robot.clickOn(opened.node("by-offset"));
        opened.settle();
        assertEquals(Axis.OFFSET, model().viewport().get().axis());
    }

    @Test
    void searchFindsWhatPeopleType(FxRobot robot) {
        opened.run(() -> opened.view().timeline().requestFocus());
        robot.push(KeyCode.SLASH);
        opened.until(() -> opened.window().tools().searchField().isFocused(),
            () -> "focus is on " + opened.stage().getScene().getFocusOwner()
            + ", window focused " + opened.stage().isFocused());
        robot.write("fv7prm52 lost");
        SearchField field = opened.window().tools().searchField();
        opened.until(() -> !field.results().getItems().isEmpty());
        robot.push(KeyCode.ENTER);
        opened.until(() -> model().selected().get().flatMap(Item::status).equals(Optional.of(Status.LOST)));
        assertEquals(55, model().cursor().get());
        assertTrue(opened.get(() -> opened.view().timeline().isFocused()), "the timeline has the keys again");
        robot.push(KeyCode.SLASH);
        opened.until(() -> opened.window().tools().searchField().isFocused(),
            () -> "focus is on " + opened.stage().getScene().getFocusOwner()
            + ", window focused " + opened.stage().isFocused());
        robot.write("43");
        opened.until(() -> !field.results().getItems().isEmpty()
            && field.results().getItems().get(0).text().equals("go to high watermark 43"),
            () -> field.getText() + " found " + field.results().getItems().stream().limit(3).toList());
        robot.push(KeyCode.ENTER);
        opened.until(() -> model().cursor().get() == 43);
    }

    @Slow
    @Test
    void eventsAndFindingsByKey(FxRobot robot) {
        opened.run(() -> {
            opened.view().timeline().requestFocus();
            model().go(0);
        });
        robot.push(KeyCode.F);
        opened.settle();
        Item first = model().selected().get().orElseThrow();
        assertTrue(first.kind().isFinding());
        robot.push(KeyCode.F);
        opened.settle();
        assertTrue(model().selected().get().orElseThrow().offsetFrom() > first.offsetFrom());
        robot.press(KeyCode.SHIFT).push(KeyCode.F).release(KeyCode.SHIFT);
        opened.settle();
        assertEquals(first.offsetFrom(), model().selected().get().orElseThrow().offsetFrom());
        robot.push(KeyCode.E);
        opened.settle();
        assertFalse(model().selected().get().orElseThrow().kind().isFinding());
    }

    @Slow
    @Test
    void arrowsMoveTheCursorAndAPinCompares(FxRobot robot) {
        opened.run(() -> {
            opened.view().timeline().requestFocus();
            model().go(44);
        });
        robot.push(KeyCode.P).push(KeyCode.RIGHT).push(KeyCode.RIGHT).push(KeyCode.RIGHT);
        opened.settle();
        assertEquals(47, model().cursor().get());
        assertEquals(Optional.of(new SelectedMoment.HighWatermark(44)), model().pin().get());
        TextArea changes = (TextArea) opened.section(Drawer.Section.METADATA).node("metadata-text");
        opened.until(() -> changes.getText().contains("1, 2 → 1, 2, 3"), changes::getText);
        robot.press(KeyCode.SHIFT).push(KeyCode.LEFT).release(KeyCode.SHIFT);
        opened.settle();
        assertEquals(37, model().cursor().get());
        opened.until(() -> fields().getItems().stream().anyMatch(f -> f.name().equals("baseOffset")));
    }

    /** Leader 1 wrote a NoOp at offset 55 of its branch; on the main branch leader 3 did, 46 seconds later. */
    @Slow
    @Test
    void arrowsStayOnTheBranchOfWhatIsSelected(FxRobot robot) {
        opened.run(() -> opened.view().timeline().requestFocus());
        robot.push(KeyCode.RIGHT);
        opened.settle();
        assertEquals(56, model().cursor().get());
        assertTrue(opened.state().contains("Quorum leader\n3\nepoch 3"), "only leader 3 had high watermark 56");
        opened.until(() -> fields().getItems().stream().anyMatch(f -> f.name().equals("partitionLeaderEpoch")
            && f.value().equals("1")), () -> fields().getItems().toString());
        opened.run(() -> model().step(10));
        assertTrue(opened.state().contains("Quorum leader\n3\nepoch 3"), "the branch ends before offset 65");
    }

    @Test
    void helpComesAndGoes(FxRobot robot) {
        opened.run(() -> opened.view().timeline().requestFocus());
        assertFalse(opened.has("help"));
        robot.press(KeyCode.SHIFT).push(KeyCode.SLASH).release(KeyCode.SHIFT);
        opened.until(() -> opened.window().lookup("#help") != null);
        assertTrue(opened.words("help").contains("copy the locator"));
        robot.push(KeyCode.ESCAPE);
        opened.until(() -> opened.window().lookup("#help") == null);
    }

    // ---- for everyone ----

    @Slow
    @Test
    void whatStandsUnderThePointerIsSaid(FxRobot robot) {
        opened.run(() -> model().choice().set(Layout.Choice.DEFAULT));
        robot.moveTo(screen(55, "voters, only on node1 and node4"));
        opened.settle();
        String card = opened.words("card");
        assertTrue(card.startsWith("{1, 2, 3, 4}") && card.contains("lost") && card.contains("offsets 54 to 57"), card);
        Optional<LaneItem> hit = opened.get(() -> {
            Point2D local = opened.view().timeline().screenToLocal(screen(55, "voters, only on node1 and node4"));
            return opened.view().timeline().hit(local.getX(), local.getY());
        });
        assertEquals(Optional.of(Status.LOST), hit.orElseThrow().item().status());
    }

    @Test
    void everythingHasANameAndTheKeyboardReachesIt(FxRobot robot) {
        assertTrue(opened.get(() -> opened.view().timeline().getAccessibleText().contains("cursor at 20:06:59.341Z")));
        List<String> nameless = opened.get(
            () -> opened.window().lookupAll("*").stream().filter(n -> n.isFocusTraversable() && n.isVisible() && !isNamed(n))
            .map(Object::toString).toList());
        assertEquals(List.of(), nameless);
        opened.run(() -> opened.view().timeline().requestFocus());
        robot.push(KeyCode.F6);
        opened.settle();
        Node owner = opened.get(() -> opened.stage().getScene().getFocusOwner());
        assertNotEquals(opened.view().timeline(), owner);
        assertTrue(opened.get(() -> isBelow(owner, opened.window().lookup("#drawer"))));
    }

    private static boolean isNamed(Node node) {
        boolean words = node instanceof javafx.scene.control.Labeled labeled && labeled.getText() != null
            && !labeled.getText().isBlank();
        return words || node.getAccessibleText() != null && !node.getAccessibleText().isBlank();
    }

    private static boolean isBelow(Node node, Node parent) {
        for (Node at = node; at != null; at = at.getParent()) {
            if (at == parent) {
                return true;
            }
        }
        return false;
    }
}
