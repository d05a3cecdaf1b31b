package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.geometry.Point2D;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Filter;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.replay.Status;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Arranging and filtering lanes. */
class LanesTest extends LostVoterChange {
    @Start
    void begin(Stage stage) {
        start(stage);
    }

    /** Titles of headings and rows from the top down. */
    private List<String> lines() {
        return opened.get(() -> model().layout().get().lines().stream()
            .map(l -> l.row().map(r -> r.title()).orElse(l.group().title())).toList());
    }

    /** A point on the name of a line. */
    private Point2D name(String title) {
        return opened.get(() -> {
            Layout.Line line = model().layout().get().lines().get(lines().indexOf(title));
            TimelinePane pane = opened.view().timeline();
            pane.currentRow(lines().indexOf(title));
            Layout.Line drawn = pane.picture().layout().lines().stream()
                .filter(shown -> shown.group() == line.group() && shown.row().equals(line.row())).findFirst().orElseThrow();
            return pane.localToScreen(drawn.left() + 40, TimelinePane.RULER + drawn.y() + drawn.height() / 2);
        });
    }

    @Slow
    @Test
    void aRowThatStandsForOthersIsOpenedByAClick(FxRobot robot) {
        robot.clickOn(name("Copies"));
        opened.settle();
        assertTrue(lines().containsAll(List.of("node1, node4", "node2, node3")), lines().toString());
        assertFalse(lines().contains("node2"));
        robot.clickOn(name("node2, node3"));
        opened.settle();
        assertTrue(lines().contains("node2") && lines().contains("node3") && !lines().contains("node1"), lines().toString());
        robot.clickOn(name("node2, node3"));
        opened.settle();
        assertFalse(lines().contains("node2"));
        assertFalse(lines().contains("voters"), "those of the lost branch");
        robot.clickOn(name("Voters"));
        opened.settle();
        assertTrue(lines().contains("voters"), lines().toString());
    }

    /** Shows the rows that others stand for. */
    private void openAll() {
        opened.unfold(Group.COPIES);
    }

    @Test
    void theMouseFoldsMovesAndArranges(FxRobot robot) {
        openAll();
        robot.clickOn(name("Copies"));
        opened.settle();
        assertFalse(lines().contains("node1"), "a click on a heading folds what stands below it");
        robot.clickOn(name("Copies"));
        opened.settle();
        assertTrue(lines().contains("node1"));
        robot.drag(name("node1"), MouseButton.PRIMARY).dropTo(name("node3"));
        opened.settle();
        assertTrue(lines().indexOf("node1") > lines().indexOf("node3"), lines().toString());
        robot.drag(name("node1"), MouseButton.PRIMARY).dropTo(name("Copies"));
        opened.settle();
        assertTrue(lines().indexOf("node1") > lines().indexOf("node3"), "a row stays in its group");
        robot.rightClickOn(name("node2"));
        opened.settle();
        robot.clickOn("Keep the lane at the top (K)");
        opened.settle();
        assertEquals("node2", lines().get(1), "right below the committed voters");
        robot.rightClickOn(name("node2"));
        opened.settle();
        robot.clickOn("Show all lanes in their usual order (L)");
        opened.settle();
        assertFalse(lines().contains("node2"), "closed, as at first");
        openAll();
        assertTrue(lines().indexOf("node1") < lines().indexOf("node2"), lines().toString());
    }

    @Test
    void lanesFoldMoveHideAndPin(FxRobot robot) {
        openAll();
        TimelinePane pane = opened.view().timeline();
        int copies = opened.get(() -> {
            pane.requestFocus();
            for (int i = 0; i < model().layout().get().lines().size(); i++) {
                if (model().layout().get().lines().get(i).row().filter(r -> r.name().equals("node2")).isPresent()) {
                    pane.currentRow(i);
                    return i;
                }
            }
            return -1;
        });
        double height = opened.get(() -> model().layout().get().height());
        robot.push(KeyCode.SPACE);
        opened.settle();
        assertTrue(opened.get(() -> model().layout().get().height()) < height, "folded");
        robot.press(KeyCode.CONTROL).push(KeyCode.UP).release(KeyCode.CONTROL);
        opened.settle();
        assertEquals("node2", opened.get(() -> model().layout().get().lines().get(copies - 1).row().orElseThrow().name()));
        robot.push(KeyCode.K);
        opened.settle();
        assertEquals("node2", opened.get(() -> model().layout().get().lines().get(1).row().orElseThrow().name()));
        opened.run(() -> pane.currentRow(1));
        robot.push(KeyCode.H);
        opened.settle();
        assertTrue(opened.get(() -> model().choice().get().hidden().contains("COPIES/node2")));
    }

    @Slow
    @Test
    void theLanesMenuHidesAndShows() {
        openAll();
        MenuButton lanes = (MenuButton) opened.node("lanes");
        opened.run(() -> item(lanes, "node2").setSelected(false));
        assertFalse(lines().contains("node2"));
        opened.run(() -> item(lanes, "node2").setSelected(true));
        assertTrue(lines().contains("node2"));
    }

    private static CheckMenuItem item(MenuButton menu, String words) {
        return menu.getItems().stream().filter(i -> i instanceof CheckMenuItem && (i.getText() + " ").startsWith(words + " "))
            .map(CheckMenuItem.class::cast)
            .findFirst().orElseThrow(() -> new AssertionError(words + " in "
            + menu.getItems().stream().map(MenuItem::getText).toList()));
    }

    /** All entries of the list, visible or not. */
    private String entries() {
        return opened.get(() -> ((ListView<?>) opened.window().lookup("#findings")).getItems().stream().map(LanesTest::told)
            .collect(Collectors.joining("\n")));
    }

    private static String told(Object entry) {
        if (entry instanceof Entry.Diagnosed diagnosed) {
            return diagnosed.diagnosis().summary();
        }
        return entry instanceof Entry.Changed changed
            ? "offset=" + changed.mark().offsetFrom() + " status=" + changed.mark().status().orElse(null) : entry.toString();
    }

    @Slow
    @Test
    void theFilterMenuLeavesOutSeveritiesStatusesAndVoters() {
        openAll();
        MenuButton filter = (MenuButton) opened.node("filter");
        opened.unfold();
        assertTrue(opened.entries().stream().anyMatch(Entry.Found.class::isInstance), entries());
        opened.run(() -> item(filter, "note").setSelected(false));
        assertFalse(opened.entries().stream().anyMatch(Entry.Found.class::isInstance), entries());
        opened.run(() -> item(filter, "lost").setSelected(false));
        assertTrue(opened.get(() -> model().timeline().get().lanes().stream().flatMap(l -> l.items().stream())
            .noneMatch(i -> i.kind() == Kind.NOTE || i.status().filter(s -> s == Status.LOST).isPresent())));
        assertTrue(entries().contains("added controller 4 as a voter was lost"), "no filter hides a diagnosis");
        assertTrue(entries().contains("offset=43") && entries().contains("offset=46"), entries());
        opened.run(() -> item(filter, "controller 2").setSelected(false));
        assertFalse(lines().contains("controller 2"));
        assertTrue(lines().contains("controller 3"));
        assertFalse(entries().contains("offset=43"), "a change that is about that voter alone");
        assertTrue(entries().contains("offset=46"));
        Filter chosen = new Filter(Set.of(Kind.VIOLATION, Kind.IRREGULAR), Set.of(Status.PROVEN, Status.UNPROVEN), Set.of(2));
        assertEquals(chosen, model().filter().get());

        ClusterViewModel before = model();
        opened.run(() -> opened.window().reload());
        opened.until(() -> opened.window().view().filter(v -> v.model() != before).isPresent());
        assertEquals(chosen, model().filter().get(), "loading again keeps what was chosen");
        assertFalse(lines().contains("controller 2"));
        assertFalse(opened.get(() -> item(filter, "controller 2").isSelected()), "and the menu says so");
        opened.run(() -> filter.getItems().stream().filter(i -> "no-filter".equals(i.getId())).findFirst().orElseThrow().fire());
        assertEquals(Filter.ALL, model().filter().get());
        assertTrue(lines().contains("controller 2"));
        assertTrue(opened.get(() -> item(filter, "note").isSelected()));
    }

    @Slow
    @Test
    void findingsByKeyAreAllReached(FxRobot robot) {
        List<Item> all = opened.findings();
        assertTrue(all.size() >= 4, all.toString());
        opened.run(() -> {
            opened.view().timeline().requestFocus();
            model().select(SelectedMoment.END, Optional.empty());
        });
        for (Item finding : all) {
            robot.push(KeyCode.F);
            opened.settle();
            assertEquals(finding, model().selected().get().orElseThrow());
        }
        robot.push(KeyCode.F);
        opened.settle();
        assertEquals(all.get(all.size() - 1), model().selected().get().orElseThrow(), "behind the last there is none");
    }

    @Slow
    @Test
    void aDoubleClickInTheListShowsAChangeLarge(FxRobot robot) {
        robot.doubleClickOn(opened.get(() -> opened.window().lookup("#findings .badge")));
        opened.settle();
        Viewport view = model().viewport().get();
        assertTrue(view.from() > 48 && view.from() < 51 && view.to() > 52 && view.to() < 55, "takeover at 52: " + view);
    }

    @Slow
    @Test
    void equalBarsAreMarkedOnTheLaneThatWasClicked() {
        // The lanes that the window leaves out have equal bars for the voters of one set.
        opened.open("dynamic-3.9");
        ClusterViewModel all = new ClusterViewModel(model().report(), TimelineBuilder.ofLog(model().report()));
        Lane second = all.whole().lanes().stream().filter(lane -> lane.name().startsWith("voter 2 ")).findFirst().orElseThrow();
        all.show(second.items().stream().filter(item -> item.kind() == Kind.COMMITTED).findFirst().orElseThrow());
        assertEquals(Optional.of(second), all.lane(all.selected().get().orElseThrow()));
    }
}
