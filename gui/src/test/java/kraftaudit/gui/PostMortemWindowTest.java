package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.gui.explore.Happening;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.LaneOrder;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** From the first view of an incident to a document. */
@Slow
@ExtendWith(ApplicationExtension.class)
class PostMortemWindowTest {
    private static final Path CAPTURE = Path.of("../audit/src/test/resources/account/broker-dies-without-quorum.tar.xz");

    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, 1280, 720);
    }

    private static SelectedMoment at(String clock) {
        return new SelectedMoment.Time(Instant.parse("2027-01-08T" + clock + "Z").toEpochMilli());
    }

    @SuppressWarnings("unchecked")
    private RowTable<Happening> chronology() {
        return (RowTable<Happening>) opened.node("chronology-page");
    }

    private List<String> rows() {
        return opened.get(() -> opened.window().view().orElseThrow().model().layout().get().lines().stream()
            .flatMap(line -> line.row().stream()).map(Row::title).toList());
    }

    private void click(String title) {
        ClusterViewModel model = opened.model();
        opened.run(() -> new LaneOrder(model).fold(model.layout().get().lines().stream()
            .filter(line -> line.row().filter(row -> row.title().equals(title)).isPresent()).findFirst().orElseThrow()));
    }

    @Test
    void theChronologyIsThatOfTheCommandAndEveryTableFollowsTheMoment() {
        CaptureView view = opened.open(List.of(CAPTURE)).view();
        RowTable<Happening> table = chronology();
        List<Happening> rows = opened.rows(table, all -> !all.isEmpty());
        String printed = Ran.run("incidents", "--details", CAPTURE.toString()).flat();
        rows.forEach(row -> assertTrue(printed.contains(row.what() + " [" + row.basis() + ": "), row + " in " + printed));

        opened.run(() -> view.model().select(at("11:01:55"), Optional.empty()));
        opened.until(() -> table.table().getSelectionModel().getSelectedItem().what().startsWith("Controller 2 was stopped"));
        opened.section(Drawer.Section.CHANGES).rows(view.tables().changes(), all -> !all.isEmpty());
        opened.run(() -> view.model().select(at("11:02:50.999"), Optional.empty()));
        opened.until(() -> Optional.ofNullable(view.tables().changes().table().getSelectionModel().getSelectedItem())
            .filter(change -> change.words().contains("payments-1: ISR 12, 11 → 12")).isPresent());
    }

    /** Its most urgent diagnosis is the question whether the cluster has crashed since. */
    @Test
    void theFieldsAreThoseOfTheIncidentInTheHeadline() {
        opened.open(List.of(CAPTURE.resolveSibling("broker-dies-without-quorum-2.tar.xz")));
        opened.shows("brief", "Broker 11 was killed");
        opened.shows("brief", "2 partitions of payments");
        opened.shows("verdict", "If the cluster has crashed, do not start it yet");
    }

    /** The leader, node 3, was cut off, and 7 s later node 1 was killed. */
    @Test
    void aQuorumThatCannotElectHasTheFieldsOfItsIncidentAndNoMajority() throws IOException {
        Path played = Captures.unpacked(Path.of("../audit/src/test/resources/overlapping-histories.tar.xz"));
        ClusterViewModel model = opened.open(List.of(played.resolve("3.9.1-8129/short"))).model();
        opened.shows("brief", "Node 3 lost contact");
        assertTrue(model.whole().lanes().stream().flatMap(lane -> lane.figures().stream())
            .anyMatch(figure -> figure.title().equals("Voters: no working majority")));
    }

    @Test
    void aWarningNotToStartNamesTheRestoreBeforeIt() {
        opened.open(List.of(Path.of("../audit/src/test/histories/restore-undoes-topic.tar.xz")));
        opened.shows("verdict", "Do not start broker 4");
        opened.shows("brief", "went back to offset 124");
    }

    @Test
    void aClickOnANoteKeepsTheIncident() {
        CaptureView view = opened.open(List.of(CAPTURE.resolveSibling("replication-cut-blames-victim.tar.xz"))).view();
        Story second = view.exploration().explorer().stories().of(view.exploration().explorer().stories().incidents().get(1));
        opened.run(() -> view.exploration().tell(second));
        opened.run(() -> view.model().note(at("10:29:10"), "paged"));
        ListView<?> list = (ListView<?>) opened.node("findings");
        opened.run(() -> list.getSelectionModel().select(IntStream.range(0, list.getItems().size())
            .filter(i -> list.getItems().get(i) instanceof Entry.Noted).findFirst().orElseThrow()));
        assertEquals(second, opened.get(() -> view.exploration().subject().get()));
        opened.shows("brief", "Node 2 was killed");
    }

    @Test
    void aRowLeadsToItsLineOrItsRecord() {
        CaptureView view = opened.open(List.of(CAPTURE)).view();
        RowTable<Happening> table = chronology();
        List<Happening> rows = opened.rows(table, all -> !all.isEmpty());
        Consumer<Happening> enter = row -> opened.run(() -> {
            table.table().requestFocus();
            table.table().getSelectionModel().clearAndSelect(rows.indexOf(row));
            table.table().fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
        });
        enter.accept(rows.getFirst());
        opened.until(() -> view.lines().page().selectedLine().equals(rows.getFirst().line()));
        assertEquals(Drawer.Section.LINES, view.drawer().section());
        opened.section(Drawer.Section.CHRONOLOGY);
        enter.accept(rows.stream().filter(row -> row.what().equals("Broker 11 was fenced.")).findFirst().orElseThrow());
        assertEquals(Drawer.Section.RECORD, view.drawer().section());
        assertEquals(164, view.model().cursor().get(), "the fencing is at offset 163");
    }

    /** The records: payments-0 had the leader 11 until broker 11 was fenced, and then the leader 12. */
    @Test
    void aPartitionShowsItsLeaderItsIsrAndItsOutage() {
        ClusterViewModel model = opened.open(List.of(CAPTURE)).model();
        Function<SelectedMoment, List<String>> bars = moment -> model.timeline().get().lanes().stream()
            .filter(lane -> lane.row().equals("partition payments-0"))
            .flatMap(lane -> lane.between(Axis.TIME, model.timeOf(moment), model.timeOf(moment)).stream()).map(Item::label)
            .toList();
        opened.until(() -> bars.apply(at("11:02:40")).equals(List.of("Partition payments-0: leader 11, ISR 11, 12",
            "Partition payments-0: its leader 11 was down")));
        assertEquals(List.of("Partition payments-0: leader 12, ISR 12"), opened.get(() -> bars.apply(at("11:03:20"))));
    }

    @Test
    void aTopicOpensIntoItsPartitionsAFewAtATime() {
        opened.open("night-of-trouble");
        click("topic orders");
        ClusterViewModel model = opened.model();
        opened.until(() ->  model.timeline().get().lanes().stream()
            .anyMatch(lane -> lane.subject().is(Subject.Type.PARTITION)));
        assertEquals(6, rows().stream().filter(title -> title.startsWith("orders-")).count());
        click("6 more partitions");
        opened.until(() -> model.timeline().get().lanes().stream().filter(lane -> lane.row().startsWith("partition orders-"))
            .map(Lane::row).distinct().count() == 12);
        click("topic orders");
        opened.until(() -> model.timeline().get().lanes().stream().noneMatch(lane -> lane.subject().is(Subject.Type.PARTITION)));
    }

    @Test
    void theDocumentHasThePictureThePageAndTheNotes() throws IOException {
        ClusterViewModel model = opened.open(List.of(CAPTURE)).model();
        opened.run(() -> model.note(at("11:02:30"), "paged <b>on-call</b>"));
        assertEquals(1, opened.rows(chronology(), rows -> rows.stream().anyMatch(row -> row.what().startsWith("paged"))).stream()
            .filter(row -> row.basis().equals("your note")).count());
        String html = export(Export.HTML);
        String note = "paged &lt;b&gt;on-call&lt;/b&gt;";
        assertTrue(html.contains(">Note 1, at 2027-01-08 11:02:30.000Z: " + note + "</text>"), "the picture names it");
        assertTrue(html.matches("(?s).*>nothing committed for about 50 s</text>.*<dt>Cause</dt>.*"
            + "<td[^>]*>Broker 11 was killed.*<td[^>]*>" + note + "</td>.*<td[^>]*>Controller 1 was elected.*"), html);
    }

    @Test
    void thePictureOfOneTopicSaysSoAndHasNoOtherCount() throws IOException {
        CaptureView view = opened.open("night-of-trouble").view();
        opened.run(() -> view.exploration().choose(Scope.topic("orders")));
        opened.until(() -> !view.exploration().awaitsExcerpt());
        String svg = export(Export.SVG);
        assertTrue(svg.contains(">Only the history of topic orders is shown.</text>"), svg);
        assertFalse(svg.contains(">Brokers 11, 12 and 13 are down, and 21 partitions") || svg.contains("topic payments</text>"));
        assertTrue(svg.matches("(?s).*font-size=\"11\"[^>]*>no known trouble</text>.*"),
            "the legend has the font that its entries were measured in");
    }

    private String export(Export export) throws IOException {
        Path file = folder.resolve("export");
        opened.run(() -> opened.window().export(export, file));
        return Files.readString(file);
    }
}
