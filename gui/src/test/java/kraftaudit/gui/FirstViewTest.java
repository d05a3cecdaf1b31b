package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.Excerpt;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Span;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** What a window of 1280 by 720 pixels shows before the first click. */
@ExtendWith(ApplicationExtension.class)
class FirstViewTest {
    private static final String TESTS = "../audit/src/test/";

    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, 1280, 720);
    }

    private List<Row> rowsInView() {
        TimelinePane pane = opened.view().timeline();
        return opened.get(() -> pane.picture().layout().lines().stream().flatMap(line -> line.row().stream()).toList());
    }

    private void assertShowsTheWholeStory(String capture, String selection) {
        ClusterViewModel model = opened.open(capture).model();
        List<String> inView = rowsInView().stream().map(Row::title).toList();
        assertEquals("committed voters", inView.getFirst());
        assertTrue(inView.contains("commits"), inView::toString);
        Item selected = model.selected().get().orElseThrow();
        assertTrue(selected.label().contains(selection), selected.label());
        Lane lane = model.lane(selected).orElseThrow();
        assertTrue(rowsInView().stream().anyMatch(row -> row.lanes().contains(lane)), lane.row() + " in " + inView);
        Viewport viewport = model.viewport().get();
        assertTrue(!selected.isPlaced() || viewport.from() <= lane.from(selected, viewport.axis())
            && lane.to(selected, viewport.axis()) <= viewport.to(), selected + " in " + viewport);
    }

    /** The truth of this run: controller 2 was stopped, controller 3 froze, and then broker 11 was killed for a minute. */
    @Test
    void anIncidentIsAnsweredInFieldsAndLanes() {
        opened.open(TESTS + "resources/account/broker-dies-without-quorum.tar.xz");
        String fields = opened.words("brief");
        Stream.of("Broker 11 was killed", "The quorum committed nothing for about 50 s", "11:02:09Z", "46 s to 1 min",
            "2 partitions of payments; 1 had no working leader", "Lost")
            .forEach(words -> assertTrue(fields.contains(words), words + " in " + fields));
        assertEquals(List.of("committed voters", "commits", "voters to spare", "topic payments", "payments-0", "payments-1",
            "controller 1", "controller 2", "controller 3", "broker 11"), rowsInView().stream().map(Row::title).toList());
        assertEquals(Drawer.Section.CHRONOLOGY, opened.view().drawer().section());
        assertTrue(rowsInView().stream().filter(row -> row.title().equals("topic payments")).flatMap(row -> row.lanes().stream())
            .flatMap(lane -> lane.figures().stream())
            .anyMatch(bar -> bar.captions().getFirst().matches("2 partitions: .*, the worst for 46 s to 1 min.*")));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"replication-cut-blames-victim", "dead-quorum-called-at-risk", "acknowledged-messages-lost",
        "wrong-voter-removed"})
    void theFirstViewHasAllOfItsIncident(String name) {
        CaptureView view = opened.open(TESTS + "resources/account/" + name + ".tar.xz").view();
        IncidentAccount incident = view.exploration().subject().get().account().orElseThrow();
        Viewport shown = view.model().viewport().get();
        assertTrue(shown.from() <= incident.span().from().latest()
            && Math.min(incident.span().end().earliest(), view.model().whole().timeTo()) <= shown.to() + 1, shown::toString);
        List<String> withFaults = rowsInView().stream()
            .filter(row -> row.lanes().stream().anyMatch(lane -> lane.items().stream()
            .anyMatch(item -> item.kind() == Kind.FAULT)))
            .map(row -> row.name().split(" ")[1]).toList();
        incident.faults().forEach(fault -> assertTrue(withFaults.contains(fault.nodes().getFirst().toString()), fault::toString));
    }

    /** Controller 1 was elected at 07:48:29, and the last record is of 07:48:45. */
    @Test
    void aSplitHasItsCauseAndItsLength() {
        opened.open("split-quorum").shows("brief", "Controller 1 became leader with the votes of only 2 of the 5 voters");
        assertTrue(opened.words("brief").matches("(?s).*At least 1[56] s, until the files end.*"), opened.words("brief"));
    }

    /** Controller 3 was formatted by itself and started at 10:51:09, and the last file ends at 10:55:15. */
    @Test
    void aWarningNotToStartHasTheLengthOfTheSplitBeforeIt() {
        opened.open(TESTS + "resources/account/incident-listed-in-both-logs.tar.xz").shows("brief", "At least 4 min");
    }

    /** The clients of the real cluster could not read back 57 messages of clicks-2. */
    @Test
    void aTopicShowsTheMessagesThatItLost() {
        Explorer explorer = opened.open(TESTS + "resources/account/acknowledged-messages-lost-2.tar.xz").view().exploration()
            .explorer();
        Excerpt clicks = explorer.excerpt(Scope.topic("clicks"), Optional.empty());
        assertTrue(clicks.impacts().getFirst().words().contains("; partition clicks-2 lost 57 messages"),
            clicks.impacts().getFirst()::words);
        assertEquals("lost 57 messages that had not been replicated",
            clicks.partitions(Story.NONE, Span.ALL).getFirst().messages());
    }

    @Test
    void anOutageOfBrokersDoesNotHideTheQuorum() {
        opened.open("night-of-trouble").shows("brief", "21 partitions of 5 topics");
        assertTrue(rowsInView().stream().map(Row::title).toList()
            .containsAll(List.of("committed voters", "commits", "topic orders", "broker 11", "broker 12", "broker 13")));
        Viewport shown = opened.model().viewport().get();
        assertTrue(shown.to() - shown.from() < (opened.model().whole().timeTo() - opened.model().whole().timeFrom()) / 2.0,
            "it opens on the outage");
        opened.shows("end-state", "controller 3 leads");
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"voter-changes.tar.xz, lost", "split-quorum, split", "made/later-batch, ''",
        TESTS + "members/three-of-five-killed.tar.xz, Leader: none", TESTS + "members/two-of-five-frozen.tar.xz, ''",
        TESTS + "histories/restore-of-combined-nodes.tar.xz, went back",
        TESTS + "histories/collected-restore-passes.tar.xz, went back"})
    void theQuorumAndTheHeadlinesEventAreInView(String capture, String selection) {
        assertShowsTheWholeStory(capture, selection);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"split-quorum, '1, 2, 3, 4, 5 (in one of two logs'",
        TESTS + "voters/stall-without-text-logs.tar.xz, '(last known)'"})
    void theBannerSaysIfTheVotersAreInDoubt(String capture, String voters) {
        String banner = opened.open(capture).words("verdict");
        assertTrue(banner.contains(voters), banner);
    }

    @Slow
    @Test
    void aLongHeadlineLeavesTheTimelineItsRoom() {
        opened.open(TESTS + "histories/restore-old-side-current.tar.xz");
        double twoLines = opened.get(() -> opened.view().lookup("#verdict").getLayoutBounds().getHeight());
        opened.open(TESTS + "incidents/killed-then-frozen.tar.xz");
        assertTrue(opened.get(() -> opened.view().lookup("#verdict").getLayoutBounds().getHeight()) <= twoLines + 10);
    }

    private static boolean showsSelectedRow(Node table) {
        return table.lookupAll(".table-row-cell:selected").stream().filter(Node::isVisible).anyMatch(row ->
            row.localToScene(row.getLayoutBounds()).getMaxY() <= table.localToScene(table.getLayoutBounds()).getMaxY());
    }

    @Slow
    @Test
    void theSelectedRowStaysWholeWhenTheTableGetsLower() {
        CaptureView view = opened.open("voter-changes.tar.xz").view();
        Region table = (Region) opened.node("voters");
        opened.run(view::enlargeTables);
        opened.until(() -> table.getHeight() > 300);
        opened.run(() -> view.model().go(51));
        opened.run(view::enlargeTables);
        opened.until(() -> table.getHeight() < 200 && showsSelectedRow(table));
    }

    @Slow
    @Test
    void aRestoreOpensOnTheVotersAfterIt() {
        opened.open(TESTS + "histories/restore-of-combined-nodes.tar.xz")
            .shows("cursor", "At 14:37:06.214Z, the committed voters were 1, 2, 3 ");
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"voter-changes.tar.xz", "split-quorum"})
    void theSelectedRowIsWholeAndNoColumnBreaksAWord(String capture) {
        opened.open(capture);
        Node table = opened.node("voters");
        opened.until(() -> showsSelectedRow(table));
        List<String> broken = opened.get(() -> table.lookupAll(".table-cell").stream().map(Labeled.class::cast)
            .filter(cell -> cell.getText() != null).flatMap(cell -> Stream.of(cell.getText().split(" ")).filter(word -> {
                Text text = new Text(word);
                text.setFont(cell.getFont());
                return text.getLayoutBounds().getWidth() > cell.getWidth() - 2 * cell.getInsets().getLeft();
            })).toList());
        assertEquals(List.of(), broken);
    }
}
