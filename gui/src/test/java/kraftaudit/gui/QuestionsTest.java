package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.Audit;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Check;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.access.AccessRow;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.gui.explore.ChangeEntry;
import kraftaudit.gui.explore.LogEntry;
import kraftaudit.gui.explore.PartitionEntry;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.panes.FindingsPane;
import kraftaudit.gui.panes.Tables;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.production.Production;
import kraftaudit.replay.Status;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Ruling;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The questions that people bring to the window, asked as they would, in the room that a screen of 1366 by 768 leaves. */
@ExtendWith(ApplicationExtension.class)
class QuestionsTest {
    private static final Path INPUTS = Samples.all().resolveSibling("audit/src/test");
    private static final String FLOODED = "The rack of controller 3 is flooded.";
    private static final Rule FLOOD = new Rule(RuleId.H13, "No rack is flooded", Severity.IRREGULAR, Set.of(),
        (Check.OnCluster) (input, verdict) -> verdict.broken(Severity.IRREGULAR, Where.nowhere(), "", "", "a rack is flooded",
            List.of(Assessment.of(Urgency.ACT_NOW, QuestionsTest.class, FLOODED)
                .needs(Action.of(Action.Type.HOLD, List.of(3), "Carry its disk upstairs.")))));

    @TempDir
    static Path folder;

    private Opened opened;
    private Function<CaptureInput, AuditReport> audit = Rules::check;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), capture -> audit.apply(capture), 1366, 736);
    }

    private void open(String input) {
        opened.open(List.of(INPUTS.resolve(input)));
    }

    private Tables tables() {
        return opened.view().tables();
    }

    /** Types into the search field and presses Enter. */
    private void search(FxRobot robot, String text) {
        SearchField field = opened.window().tools().searchField();
        opened.run(() -> {
            field.requestFocus();
            field.setText(text);
        });
        robot.push(KeyCode.ENTER);
    }

    private String clipboard() {
        return opened.get(() -> Clipboard.getSystemClipboard().getString());
    }

    private static List<String> names(List<PartitionEntry> rows) {
        return rows.stream().map(PartitionEntry::name).toList();
    }

    /** The generator of the week writes down which partitions its own controller model had offline. */
    @Test
    void wasMyTopicAffectedAndForHowLong(FxRobot robot) throws IOException {
        Path week = folder.resolve("week");
        Production.main(week.toString(), "small", "noOpMs=600000");
        Set<String> offline = new TreeSet<>();
        JsonNode truth = new ObjectMapper().readTree(Path.of(week + ".truth.json").toFile());
        truth.path("incident").forEach(step -> step.path("offlineNames").forEach(name -> offline.add(name.asString())));
        offline.removeIf(name -> !name.startsWith("clickstream-0-"));
        assertFalse(offline.isEmpty());
        opened.open(List.of(week));

        search(robot, "clickstream-0");
        String summary = opened.shows("summary", "Affected by 1 incident");
        assertTrue(summary.contains(offline.size() + " partitions took no writes with acks=all, the worst for 11 min"), summary);
        assertEquals(offline, Set.copyOf(names(opened.rows(tables().partitions(), rows -> rows.size() == offline.size()))));
        assertEquals(offline.size(), opened.get(() -> opened.model().timeline().get().lanes().stream()
            .flatMap(lane -> lane.items().stream()).filter(item -> item.kind() == Kind.LEADERLESS)
            .mapToInt(item -> ((Fact.Partitions) item.fact()).count()).max().orElse(0)), "the chart counts only this topic");

        String deleted = truth.path("routine").findValuesAsString("what").stream().filter(what -> what.endsWith(" is deleted"))
            .reduce((earlier, later) -> later).orElseThrow().replace(" is deleted", "");
        search(robot, deleted);
        opened.shows("summary", "The records that could be examined show no outage of it");
        opened.shows("summary", "Not examined: the earlier history of 6 deleted topics");
        opened.rows(tables().changes(),
            rows -> !rows.isEmpty() && rows.stream().allMatch(row -> row.words().contains(deleted)));
    }

    /** Node 3 was killed and its partitions got new leaders. Node 1 then froze, which no record shows (truth.md). */
    @Slow
    @Test
    void aTopicHasTheOutagesThatClientsFelt(FxRobot robot) {
        open("causes/killed-and-frozen.tar.xz");

        search(robot, "orders");
        String summary = opened.shows("summary", "Topic orders");
        assertTrue(summary.contains("20:22:52Z: orders: 3 partitions took no writes with acks=all, the worst for at least 12 s"),
            summary);
    }

    /** Without a quorum leader, Kafka records no outage. */
    @Slow
    @Test
    void thereIsNoAllClearWhileTheQuorumIsDown(FxRobot robot) {
        open("members/brokers-gone.tar.xz");

        search(robot, "orders");
        assertTrue(opened.shows("summary", "Whether it was affected is unknown").contains("The quorum has no leader"));
    }

    /** A start of this capture destroyed messages of orders-3, scratch-0 and clicks-0, among others (truth.json). */
    @Slow
    @Test
    void whichPartitionsAreAtStakeAndWhatIsTheFirstStep(FxRobot robot) {
        open("packed/power-loss-before.tar.xz");
        List<PartitionEntry> rows = opened.rows(tables().partitions(), found -> !found.isEmpty());
        assertTrue(names(rows).containsAll(List.of("orders-3", "scratch-0", "clicks-0")), names(rows).toString());
        assertTrue(opened.words("verdict").contains("in " + rows.size() + " partitions"), opened.words("verdict"));
        PartitionEntry orders = rows.get(names(rows).indexOf("orders-3"));
        assertTrue(orders.replicas().contains("3 (578)") && orders.messages().contains("committed offsets"), orders.messages());

        assertTrue(opened.shows("summary", "What to do").contains("1.\nKeep nodes 1, 2 and 3 stopped"));
        opened.run(() -> ((Button) opened.window().lookup("#summary .copy-command")).fire());
        assertTrue(clipboard().matches("\\S+ plan .*power-loss-before.tar.xz'? --output fix"), clipboard());
        opened.settle();
        assertEquals(List.of(), cutOff());

        robot.push(KeyCode.DIGIT1);
        opened.run(() -> tables().partitions().table().getSelectionModel().select(orders));
        opened.shows("summary", "end 578");
        robot.push(KeyCode.SHORTCUT, KeyCode.C);
        opened.settle();
        assertEquals(List.of("partition,urgency,trouble,since,replicas_log_end,messages", "orders-3,ACT NOW"),
            clipboard().lines().map(line -> line.replaceFirst("(NOW),.*", "$1")).toList());
    }

    /** Texts in view that end in dots because they do not fit. The list on the left only has the beginning of each entry. */
    private List<String> cutOff() {
        return opened.get(() -> opened.window().lookupAll(".text").stream()
            .filter(node -> node instanceof Text text && text.getParent() instanceof Labeled label && label.getText() != null
                && text.getText().endsWith("...") && !label.getText().endsWith("..."))
            .filter(node -> Stream.iterate(node, Objects::nonNull, Node::getParent)
                .allMatch(above -> above.isVisible() && !(above instanceof FindingsPane)))
            .map(node -> ((Text) node).getText()).toList());
    }

    /** The disk ran full once, and two more starts failed (truth.txt). */
    @Test
    void whyDidTheNodeStop() {
        open("logs/disk-full");
        assertTrue(opened.words("verdict").contains("no space left on device"), opened.words("verdict"));
        opened.shows("summary", "Enlarge the volume");
        opened.section(Drawer.Section.LOGS);
        List<LogEntry> rows = opened.rows(tables().logs(), found -> !found.isEmpty());
        assertEquals(3, rows.stream().map(LogEntry::row)
            .filter(row -> row.level() == LogLevel.FATAL && row.process().isPresent()).count());
        Lane marks = opened.lane("text log of broker 1");
        assertEquals(opened.lane("broker 1").row(), marks.row(), "on the lane of its node");
        assertEquals(3, marks.items().stream().filter(item -> item.kind() == Kind.STARTED).count());
        assertEquals(Kind.LOGGED_ERROR, opened.get(() -> opened.model().selected().get().orElseThrow().kind()));

        LogEntry start = rows.stream().filter(row -> row.mark().filter(mark -> mark.kind() == Kind.STARTED).isPresent())
            .findFirst()
            .orElseThrow();
        opened.run(tables().logs()::clearSelection);
        opened.run(() -> tables().logs().table().getSelectionModel().select(start));
        assertEquals(Kind.STARTED, opened.get(() -> opened.model().selected().get().orElseThrow().kind()));

        opened.run(() -> opened.window().zone(ZoneId.of("Asia/Kolkata")));
        opened.shows("verdict", "2026-12-26 02:55:42+05:30");
        opened.shows("log-events", "2026-12-26 02:55:42+05:30");
        assertTrue(opened.get(() -> tables().logs().csv(rows)).contains("2026-12-25T21:25:42."), "an export stays in UTC");
        opened.run(() -> Zone.enter(ZoneOffset.UTC));
    }

    @Test
    void whichVoterChangeWasLost(FxRobot robot) {
        opened.open("lost-voter-change");
        assertEquals(1, opened.entries().stream().filter(entry -> EntryWords.of(entry).what().contains("was lost")).count());
        opened.unfold();
        assertTrue(opened.entries().stream().noneMatch(entry -> entry instanceof Entry.Changed changed
            && changed.mark().offsetFrom() == 54), "the diagnosis tells it, and nothing else does");
        assertTrue(opened.words("cursor").matches("(?s).*the committed voters were 1, 2, 3 \\(proven.*A change to 1, 2, 3, 4 was "
            + "in progress, and was lost later.*"), opened.words("cursor"));
        opened.section(Drawer.Section.CHANGES);

        ChangeEntry lost = opened.rows(tables().changes(), rows -> !rows.isEmpty()).stream()
            .filter(row -> row.status() == Status.LOST).findFirst().orElseThrow();
        assertEquals("voters of the quorum 1, 2, 3 → 1, 2, 3, 4", lost.words());

        robot.push(KeyCode.DIGIT4);
        String copies = opened.shows("copies", "offsets 52 to 57, lost");
        assertTrue(copies.indexOf("node3") < copies.indexOf("node1"), copies);
        assertEquals(List.of(), cutOff());
    }

    /** Leader 1 wrote the voters at offset 54, and leader 3 wrote a NoOp there. */
    @Slow
    @Test
    void aLostChangeIsFoundAndShowsItsOwnRecord(FxRobot robot) {
        opened.open("lost-voter-change");
        opened.run(() -> opened.view().exploration().showAll());
        search(robot, "lost changes quorum");
        opened.until(() -> opened.model().selected().get().filter(item -> item.kind() == Kind.CHANGED).isPresent());
        Item mark = opened.get(() -> opened.model().selected().get().orElseThrow());
        assertEquals(Optional.of(Status.LOST), mark.status());
        opened.until(() -> isInView(mark), () -> "its lane is scrolled into view");
        opened.follow("summary", "Show the record node1:offset=54");
        opened.shows("details", "KRAFT_VOTERS");
    }

    /** The quorum split, and only the side of node1 and node2 created the topic billing. */
    @Slow
    @Test
    void aTopicOfAnotherBranchLeadsToTheRecordOfThatBranch(FxRobot robot) {
        open("packed/changes-on-both-sides.tar.xz");
        search(robot, "billing");
        List<ChangeEntry> rows = opened.rows(tables().changes(), found -> found.size() == 2);
        assertTrue(rows.get(0).aside() && rows.get(0).words().startsWith("topic billing created"), rows.toString());
        robot.push(KeyCode.DIGIT2);
        opened.run(() -> tables().changes().table().getSelectionModel().selectFirst());
        assertEquals("node1:offset=1149", opened.get(() -> opened.model().selected().get().orElseThrow().locator().text()));
        robot.push(KeyCode.ENTER);
        opened.shows("details", "TOPIC_RECORD");
    }

    private boolean isInView(Item item) {
        TimelinePane pane = opened.window().view().orElseThrow().timeline();
        Lane lane = pane.model().lane(item).orElseThrow();
        return pane.picture().layout().lines().stream().flatMap(line -> line.row().stream())
            .anyMatch(row -> row.lanes().contains(lane));
    }

    @Slow
    @Test
    void theDiagnosesAndTheirPartitionsAreThoseOfTheCommandLine() throws IOException {
        Path capture = INPUTS.resolve("packed/unclean-2-elected.tar.xz");
        StringWriter printed = new StringWriter();
        InProcess.run(new String[] {"audit", "--format", "json", capture.toString()}, new PrintWriter(printed),
            new PrintWriter(new StringWriter()));
        JsonNode expected = new ObjectMapper().readTree(printed.toString()).path("diagnoses");
        opened.open(List.of(capture));
        List<Diagnosis> listed = opened.entries().stream()
            .flatMap(entry -> entry instanceof Entry.Diagnosed diagnosed ? Stream.of(diagnosed.diagnosis()) : Stream.empty())
            .toList();
        assertEquals(expected.findValuesAsString("summary"), listed.stream().map(Diagnosis::summary).toList());
        for (int i = 0; i < listed.size(); i++) {
            Story story = opened.view().exploration().explorer().stories().of(listed.get(i));
            List<String> partitions = new ArrayList<>();
            expected.get(i).path("partitions").forEach(name -> partitions.add(name.asString()));
            opened.run(() -> opened.view().exploration().tell(story));
            // A diagnosis that names no partition has those of its incident.
            Set<String> ofIncident = story.account().stream().flatMap(incident -> incident.impact().stream())
                .flatMap(topic -> topic.partitions().stream()).map(Entity::name).collect(Collectors.toSet());
            opened.section(Drawer.Section.PARTITIONS).rows(tables().partitions(),
                rows -> partitions.isEmpty() ? Set.copyOf(names(rows)).equals(ofIncident) : names(rows).equals(partitions));
        }

        opened.run(() -> opened.view().exploration().showAll());
        opened.run(() -> tables().partitions().sortBy(0));
        opened.run(() -> tables().partitions().sortBy(0));
        List<String> descending = names(opened.rows(tables().partitions(), rows -> rows.size() > 8));
        assertEquals(descending.stream().sorted(Comparator.reverseOrder()).toList(), descending);
    }

    /** At 09:08:02 mallory was allowed to read payments; the ACL was removed at offset 404 or later (about.md). */
    @Test
    void whatCouldAPrincipalDoAtTheCursor(FxRobot robot) {
        opened.open("night-of-trouble");
        search(robot, "mallory");
        opened.shows("summary", "Principal User:mallory");
        List<ChangeEntry> changes = opened.rows(tables().changes(),
            rows -> !rows.isEmpty() && rows.stream().allMatch(row -> row.words().startsWith("ACL")));
        assertEquals(List.of(143L, 404L), changes.stream().filter(row -> row.words().contains("mallory"))
            .map(row -> row.at().offset()).toList());
        opened.run(() -> opened.view().exploration().choose(Scope.topic("payments")));
        opened.run(() -> opened.model().go(212));
        opened.follow("summary", "Access at the cursor");
        opened.shows("access-note", "at high watermark 212");
        assertTrue(malloryMayRead());
        opened.run(() -> opened.model().go(450));
        opened.shows("access-note", "at high watermark 450");
        assertFalse(malloryMayRead());
    }

    private boolean malloryMayRead() {
        TableView<?> table = (TableView<?>) opened.node("access");
        return opened.get(() -> table.getItems().stream().map(AccessRow.class::cast).anyMatch(row ->
            row.principal().equals("User:mallory") && row.operation() == Operation.READ
                && row.decision() == Ruling.Decision.ALLOWED));
    }

    @Slow
    @Test
    void aNewUrgentRuleLeadsTheWindowWithItsStep() {
        audit = capture -> Audit.audit(Stream.concat(Rules.ALL.stream(), Stream.of(FLOOD)).toList(), capture);
        opened.open("lost-voter-change");
        assertTrue(opened.words("verdict").startsWith("ACT NOW\n" + FLOODED), opened.words("verdict"));
        assertEquals(FLOODED, EntryWords.of(opened.entries().get(1)).what());
        opened.shows("summary", "1.\nOn controller 3: Carry its disk upstairs.");
    }
}
