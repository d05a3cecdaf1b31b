package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.gui.explore.PartitionEntry;
import kraftaudit.gui.explore.Span;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.production.Production;
import kraftaudit.production.Quarter;
import kraftaudit.replay.health.Incident;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** A night in which brokers died and configs changed. The expected values come from about.md of the sample. */
@ExtendWith(ApplicationExtension.class)
class IncidentTest {
    @TempDir
    static Path folder;

    private Opened opened;

    @Start
    void start(Stage stage) throws IOException {
        opened = Opened.empty(stage, Files.createTempDirectory(folder, "window").resolve("window.json"));
    }

    @Slow
    @Test
    void aGapBetweenCapturesIsNoChangeOfLeader() throws IOException {
        Path days = folder.resolve("days");
        Quarter.write(days, Production.settings("small", "noOpMs=600000"), List.of(1), IntStream.of(5, 8), day -> { });
        opened.open(days.toString());
        assertTrue(opened.words("findings").contains("2 rolling restarts"), opened.words("findings"));
        opened.unfold();
        assertTrue(opened.entries().stream().noneMatch(Entry.Led.class::isInstance), opened.entries().toString());
    }

    /** Controller 1 came back with another port. No proof covers that record, but a majority acknowledged it. */
    @Slow
    @Test
    void aChangeWithoutAProofIsNotCalledProven() {
        opened.open(Captures.unpacked(Samples.all().resolve("voter-changes.tar.xz")).toString());
        opened.run(() -> opened.model().go(47));
        assertTrue(opened.state().contains("Committed voters\n1, 2, 4\nacknowledged by a majority, offset 46"),
            opened.state());
    }

    @Slow
    @Test
    void anUndecidedChangeIsNotCalledCommitted() {
        opened.open("dynamic-4.1/node2");
        opened.run(() -> opened.model().go(39));
        String state = opened.state();
        assertTrue(state.contains("Committed voters\n1, 2, 3\nthe same nodes as before; their record at offset 38 is undecided"),
            state);
    }

    @Test
    void whatHappenedToTheClusterAndItsMetadataAtAnyMoment() {
        opened.open("night-of-trouble");
        List<Incident> incidents = opened.model().report().analysis().unplanned();
        String happened =
            EntryWords.of(Entry.Happened.of(incidents.get(0), opened.model().report().analysis())).what();
        assertTrue(happened.contains("Brokers 12 and 13 stopped sending heartbeats: 4 partitions offline"),
            happened);
        assertTrue(opened.words("verdict").startsWith("DOWN\nBrokers 11, 12 and 13 are down, and 21 partitions are offline"),
            opened.words("verdict"));
        assertTrue(opened.words("verdict").contains("High watermark\nbetween 412 and 480")
                && !opened.words("verdict").contains("KIP"),
            opened.words("verdict"));
        opened.shows("brief", "21 partitions of 5 topics");
        opened.unfold(Group.QUORUM, Group.CLUSTER);
        opened.run(() -> opened.view().exploration().tell(Story.of(incidents.get(0))));
        assertTrue(opened.get(() -> opened.model().viewport().get().to() < opened.model().whole().timeTo()), "and zoomed to it");
        opened.run(() -> opened.view().exploration().tell(Story.of(incidents.get(1))));
        assertEquals("21 partitions without a leader", besideTheAxis("partitions without leader"));
        assertEquals("Broker 11 was stopped", besideTheAxis("broker 11"));
        assertEquals("Leader: controller 3", besideTheAxis("leader"), "its only record is the last one of the log");
        assertTrue(opened.words("drawer").startsWith("At the end, the committed voters were 1, 2, 3 (proven"),
            opened.words("drawer"));
        assertTrue(opened.state().contains("Not serving\nbrokers 11, 12 and 13\n11 and 12 shut down, 13 fenced\n"),
            opened.state());
        assertTrue(opened.state().contains("21 partitions\norders, payments and 3 more topics\n"), opened.state());
        assertTrue(opened.node("verdict").getStyleClass().contains("violation"), "in the colour of trouble");
        Text words = opened.get(() -> (Text) opened.node("verdict").lookup(".plain"));
        Node rest = words.getParent().getParent();
        assertTrue(!rest.isVisible() && words.getText().startsWith("Examined: metadata log"), words.getText());
        opened.run(() -> ((Hyperlink) opened.node("more")).fire());
        assertTrue(rest.isVisible());
        opened.run(() -> opened.model().go(212));
        assertTrue(opened.state().contains("Not serving\nbrokers 12 and 13\nfenced\n"), opened.state());
        // As live/3/topics.txt of the sample has them; two of the partitions are of the topic metrics.
        assertTrue(opened.state().contains("Without a leader\n4 partitions\nmetrics, drafts and legacy\n"),
            opened.state());
        opened.section(Drawer.Section.METADATA);
        opened.run(() -> ((TextField) opened.window().lookup("#metadata-search")).setText("mallory"));
        TextArea text = (TextArea) opened.node("metadata-text");
        opened.until(() -> text.getText().contains("mallory") && !text.getText().contains("retention.ms"), text::getText);
        opened.run(() -> {
            opened.model().pinHere();
            opened.model().go(137);
            ((TextField) opened.window().lookup("#metadata-search")).setText("orders");
        });
        opened.until(() -> text.getText().contains("retention.ms 604800000 → 3600000"), text::getText);
    }

    /** On the axis the last outage is two seconds wide. */
    private String besideTheAxis(String lane) {
        return opened.get(() -> {
            TimelinePane pane = opened.window().view().orElseThrow().timeline();
            double y = pane.wholePicture().layout().lines().stream()
                .filter(line -> line.row().filter(row -> row.name().equals(lane)).isPresent()).findFirst().orElseThrow().y();
            return pane.wholePicture().hit(TimelinePane.GUTTER + pane.plotWidth() + 12, y + 12).map(hit -> hit.item().label())
                .orElse("");
        });
    }

    @Slow
    @Test
    void twoOutagesAreNotShownAsOneThatIsOngoing() {
        List<String> troubles = opened.open("night-of-trouble").view().exploration().excerpt().get()
            .partitions(Story.NONE, Span.ALL).stream().map(PartitionEntry::trouble).toList();
        assertTrue(troubles.stream().anyMatch(text -> text.matches("offline 2 times for a total of .* \\(ongoing for .*")),
            troubles.toString());
    }

    @Test
    void aFindingAboutAFileHasAMarkToo() {
        opened.open("lost-voter-change").unfold(Group.FINDINGS, Group.QUORUM);
        assertTrue(besideTheAxis("findings").startsWith("E09 "), "epoch 2 is only in quorum-state");
        assertEquals("", besideTheAxis("leader"));
    }

    @Test
    void aRecoveryIsPlannedFromWhatIsSelected() {
        opened.open("lost-voter-change");
        opened.run(() -> Actions.run(Action.RECOVER, opened.window()));
        opened.until(() -> Opened.words(opened.window().lookup("#plan")).contains("How to bring back the quorum"));
        String plan = opened.words("plan");
        assertFalse(plan.contains("# How") || plan.contains("\n## ") || plan.contains("|---"), "rendered: " + plan);
        assertFalse(opened.get(() -> opened.window().lookup("#plan").lookupAll(".copy-command")).isEmpty());
        assertTrue(plan.contains("log of node3"), "the best copy, although the selected lost change is on node1: " + plan);

        opened.run(() -> opened.window().sheets().close());
        Item bar = opened.model().whole().lanes().stream()
            .filter(lane -> lane.group() == Group.COPIES && lane.copy().equals("node2"))
            .flatMap(lane -> lane.items().stream()).findFirst().orElseThrow();
        opened.run(() -> opened.model().show(bar));
        opened.run(() -> Actions.run(Action.RECOVER, opened.window()));
        assertTrue(opened.words("recover").startsWith("Bring the quorum back from node2"), opened.words("recover"));
    }

    /** It was moved from broker 13 to 12 between its first outage and its last, as kafka-topics shows in topics.txt. */
    @Test
    void aPartitionIsListedWithTheReplicasOfItsLatestProblem() {
        Exploration exploration = opened.open("night-of-trouble").view().exploration();
        List<PartitionEntry> rows = opened.get(() -> exploration.excerpt().get().partitions(Story.NONE, Span.ALL));
        assertEquals(List.of("11, 12"),
            rows.stream().filter(row -> row.name().equals("payments-1")).map(PartitionEntry::replicas).toList());
    }

    @Test
    void partitionsOfOneUrgencyAreListedWithTheLongestOutageFirst() {
        Exploration exploration = opened.open("night-of-trouble").view().exploration();
        List<PartitionEntry> rows = opened.get(() -> exploration.excerpt().get().partitions(Story.NONE, Span.ALL));
        List<Long> harm = rows.stream().filter(row -> row.urgency().equals(rows.getFirst().urgency()))
            .map(row -> row.harm(Long.MAX_VALUE)).toList();
        assertTrue(harm.getFirst() > harm.getLast(), harm::toString);
        assertEquals(harm.stream().sorted().toList().reversed(), harm);
    }
}
