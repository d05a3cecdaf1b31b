package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import javafx.scene.control.Cell;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.widgets.Action;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** What can be read in a window of 1366 by 768 pixels. */
@ExtendWith(ApplicationExtension.class)
@Slow
class SmallDisplayTest {
    private static final double WIDTH = 1366;

    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, WIDTH, 768);
    }

    private boolean auditedAsStopped() {
        return opened.model().report().cluster().options().stopped();
    }

    @Test
    void theSwitchAuditsOneTabAsStoppedAndItsWholePlanCanBeRead() {
        opened.open("emergencies/power-loss.tar.xz");
        assertFalse(auditedAsStopped());
        opened.run(((MenuButton) opened.node("nodes")).getItems().get(1)::fire);
        opened.until(() -> opened.window().view().isPresent());
        assertTrue(auditedAsStopped());
        assertTrue(opened.get(opened.view().timeline()::plotWidth) > 0.45 * WIDTH);
        assertTrue(opened.get(() -> opened.view().findings().getWidth()) > 0.22 * WIDTH);

        opened.run(() -> Actions.run(Action.PLAN, opened.window()));
        ScrollPane plan = (ScrollPane) opened.node("plan-page");
        opened.until(() -> plan.getViewportBounds().getHeight()
            >= Math.min(600, plan.getContent().getLayoutBounds().getHeight()));
        String steps = opened.words("plan");
        assertTrue(steps.contains("power-loss.tar.xz --stopped"), steps);
        assertFalse(steps.contains("`"), steps);

        opened.run(opened.window().sheets()::close);
        opened.open("lost-voter-change");
        assertFalse(auditedAsStopped(), "what is known about one capture says nothing about the next");
    }

    @Test
    void theSwitchSaysRunningOnlyWhileTheAuditAssumesIt() {
        opened.open("lost-voter-change");
        MenuButton nodes = (MenuButton) opened.node("nodes");
        assertEquals("Nodes stopped?", opened.get(nodes::getText));
        for (boolean expected : List.of(true, false)) {
            opened.run(nodes.getItems().get(expected ? 0 : 2)::fire);
            opened.until(() -> opened.window().view().isPresent());
            assertEquals(expected, opened.get(nodes::getText).equals("Nodes running"));
            assertEquals(expected, opened.model().report().cluster().options().running());
        }
    }

    @Test
    void thePanesKeepTheirSharesWhenTheWindowShrinks() {
        // The tests share their stage, which would keep the new size.
        Stage stage = opened.get(Stage::new);
        Opened large = opened.get(() -> Opened.empty(stage, folder.resolve("large.json"), Rules::check, 1600, 900));
        try {
            large.open("split-quorum");
            Region findings = (Region) large.node("findings");
            double share = large.get(findings::getWidth) / 1600;
            large.run(() -> stage.setWidth(1100));
            large.until(() -> large.window().getWidth() <= 1100 && Math.abs(findings.getWidth() / 1100 - share) < 0.01
                && findings.localToScene(0, 0).getX() >= 0);
        } finally {
            large.run(stage::close);
        }
    }

    /** The sample adds controllers 2 and 3, and removes 3 again. */
    @Test
    void setsOfVotersAreGreyAndDifferFromTheirNeighbours() {
        opened.open(Captures.unpacked(Path.of("../audit/src/test/packed/disk-replaced.tar.xz")).toString());
        Lane lane = opened.lane("voters");
        List<Item> sets = lane.items().stream().filter(item -> Look.of(item, 0) == Look.VOTERS).toList();
        for (Palette palette : Palette.values()) {
            List<String> colours = sets.stream().map(set -> palette.fill(lane.look(set, 0))).toList();
            assertEquals(List.of(0, 1, 0), colours.stream().map(colours::indexOf).toList());
            assertEquals(List.of(), colours.stream().map(Color::web)
                .filter(colour -> colour.getSaturation() * colour.getBrightness() > 0.1).toList(), "colour is for trouble");
        }
    }

    @Test
    void noRowIsBlankedAndNoHintIsCut() {
        opened.open("split-quorum");
        opened.until(() -> !opened.window().lookupAll(".table-row-cell:selected").isEmpty());
        List<String> blank = opened.get(() -> opened.window().lookupAll(".table-row-cell").stream().map(row -> (Cell<?>) row)
            .filter(row -> row.isVisible() && !row.isEmpty() && row.getOpacity() < 1).map(Opened::words)
            .toList());
        assertEquals(List.of(), blank);
        TextField search = (TextField) opened.node("search");
        assertTrue(opened.get(() -> {
            Text hint = new Text(search.getPromptText());
            hint.setFont(search.getFont());
            return hint.getLayoutBounds().getWidth() < search.getWidth() - 2 * search.getPadding().getLeft();
        }));
        Region tools = opened.window().tools();
        assertTrue(opened.get(() -> tools.getHeight() < 2 * search.getHeight()), "the tool bar has one row");
    }

    @Test
    void theToolBarWrapsWhenItHasNoRoom() {
        opened.open("lost-voter-change");
        Region tools = opened.window().tools();
        double oneRow = opened.get(tools::getHeight);
        try {
            opened.run(() -> opened.window().zone(ZoneId.of("America/Argentina/Buenos_Aires")));
            opened.until(() -> opened.window().view().filter(view -> view.timeline().getHeight() > 0).isPresent());
            assertEquals(oneRow, opened.get(tools::getHeight), "a long zone fits");
            opened.run(() -> opened.window().textScale(1.2));
            opened.until(() -> tools.getHeight() > 1.6 * oneRow);
        } finally {
            opened.run(() -> Zone.enter(ZoneOffset.UTC));
        }
    }

    @Test
    void theCardOfASpanHasItsEndAndLength() {
        opened.open("lost-voter-change").unfold(Group.QUORUM);
        Item first = opened.lane("leader").items().get(0);
        opened.run(() -> opened.window().view().orElseThrow().model().show(first));
        TimelinePane pane = opened.view().timeline();
        opened.run(() -> {
            pane.model().axis(Axis.OFFSET);
            pane.model().fit();
            Layout.Line line = pane.picture().layout().lines().stream()
                .filter(any -> any.row().filter(row -> row.name().equals("leader")).isPresent()).findFirst().orElseThrow();
            pane.showCard(TimelinePane.GUTTER + pane.model().x(20), TimelinePane.RULER + line.y() + line.height() / 2);
        });
        String card = opened.words("card");
        assertTrue(card.contains(Times.second(first.timestampTo()))
            && card.contains(Times.lasted(first.timestampTo() - first.timestampFrom())), card);
    }
}
