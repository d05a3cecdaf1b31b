package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.cli.Window;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Problem;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** Opening captures, problems with them, and tabs. */
@ExtendWith(ApplicationExtension.class)
class WorkTest {
    @TempDir
    static Path memory;

    @TempDir
    Path folder;

    private Opened opened;

    @Start
    void start(Stage stage) throws IOException {
        opened = Opened.empty(stage, Files.createTempDirectory(memory, "window").resolve("window.json"));
    }

    @Test
    void openedWithNothingItSaysHowToBegin() {
        assertTrue(opened.words("welcome").contains("Drop captured KRaft log directories here"));
        assertEquals(0, opened.window().tabs().getTabs().size());
    }

    @Slow
    @Test
    void everySampleOpens() throws IOException {
        for (Path sample : samples()) {
            opened.open(List.of(sample));
            assertFalse(opened.has("problem"), sample.toString());
            assertTrue(opened.model().whole().lanes().stream().mapToLong(lane -> lane.items().size()).sum() > 0,
                    sample.toString());
            opened.run(() -> opened.view().timeline().draw());
            for (Axis axis : Axis.values()) {
                opened.run(() -> opened.model().axis(axis));
            }
            opened.run(() -> opened.window().tabs().getTabs().clear());
        }
    }

    private static List<Path> samples() throws IOException {
        try (Stream<Path> all = Files.walk(Samples.all(), 3)) {
            return all.filter(f -> f.getFileName().toString().equals("about.md")).map(Path::getParent).sorted().toList();
        }
    }

    @Test
    void aPathWithoutALogIsExplained() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        opened.open(List.of(empty));
        String words = opened.words("problem");
        assertTrue(words.contains("Nothing to audit in") && words.contains("Open a captured log directory"), words);
        assertFalse(words.contains("Exception"), words);
        opened.open(List.of(folder.resolve("not there")));
        assertTrue(opened.words("problem").contains("Nothing to audit in"));
    }

    @Test
    void aDamagedCaptureShowsItsDamage() throws IOException {
        Path damaged = folder.resolve("damaged");
        Samples.copy(Samples.all().resolve("lost-voter-change/node3"), damaged);
        Path log = damaged.resolve("__cluster_metadata-0/00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(log);
        bytes[4651 + 100] ^= 1;
        Files.write(log, bytes);
        opened.open(List.of(damaged));
        var damage = opened.model().whole().lanes().stream().filter(l -> l.name().equals("damage"))
            .flatMap(l -> l.items().stream()).toList();
        assertEquals(1, damage.size());
        assertTrue(damage.get(0).label().startsWith("CHECKSUM"), damage.get(0).label());
        assertTrue(opened.words("verdict").contains("is damaged: a batch"), opened.words("verdict"));
        opened.shows("summary", "checksum");
        opened.section(Drawer.Section.RECORD);
        opened.run(() -> opened.model().show(damage.get(0)));
        opened.until(() -> ((javafx.scene.control.Label) opened.view().details().lookup(".title")).getText()
            .startsWith("damage CHECKSUM"));
        opened.section(Drawer.Section.METADATA);
        opened.run(() -> opened.model().go(Long.MAX_VALUE - 1));
        javafx.scene.control.TextArea text = (javafx.scene.control.TextArea) opened.node("metadata-text");
        opened.until(() -> text.getText().contains("may have changed since"), text::getText);
    }

    @Test
    void aLoadThatIsCancelledStaysCancelled() {
        CaptureTab tab = opened.get(() -> {
            CaptureTab loading = opened.window()
                .open(List.of(Samples.all().resolve("snapshots")), Optional.empty(), Optional.empty());
            ((Button) loading.getContent().lookup("#cancel")).fire();
            return loading;
        });
        opened.settle();
        assertFalse(opened.get(tab::isLoading));
        assertTrue(opened.words("problem").contains("Loading was cancelled"));
        // The second load ends after the first one would have ended. The first must not appear.
        opened.open("static-3.9");
        assertTrue(opened.get(() -> tab.view().get().isEmpty()));
        opened.run(() -> tab.load(Optional.empty(), Optional.empty()));
        opened.until(() -> tab.view().get().isPresent());
    }

    @Test
    void aPlaceOnTheCommandLineIsShownFirst() {
        CaptureTab tab = opened.get(() -> opened.window()
            .open(List.of(Samples.all().resolve("lost-voter-change")), Locator.parse("node2:offset=60"), Optional.empty()));
        opened.until(() -> tab.view().get().isPresent());
        assertEquals(61, opened.model().cursor().get());
    }

    @Test
    void theCommandLineOpensPathsPlacesAndSessions() throws IOException {
        List<Path> paths = List.of(Samples.folder("lost-voter-change"));
        begin(new Window.Request(paths, Pipe.Settings.defaults(), ArchiveLimits.DEFAULT,
            Locator.parse("node1:00000000000000000000.log@4651"), Optional.empty(), List.of(), ComplianceRequest.DEFAULT));
        opened.until(() -> opened.view().details().title().equals("KRAFT_VOTERS v0"), () -> opened.view().details().title());
        assertEquals(55, opened.model().cursor().get());
        // The NoOpRecord at offset 59, which has no item in the timeline.
        begin(new Window.Request(paths, Pipe.Settings.defaults(), ArchiveLimits.DEFAULT,
            Locator.parse("node3:00000000000000000000.log@5045"), Optional.empty(), List.of(), ComplianceRequest.DEFAULT));
        opened.until(() -> opened.model().cursor().get() == 60 && opened.view().details().title().equals("NO_OP_RECORD v0"),
            () -> opened.view().details().title());
        opened.run(() -> opened.model().go(44));
        Path session = folder.resolve("session.json");
        opened.run(() -> opened.window().saveSession(session));
        opened.run(() -> opened.window().tabs().getTabs().clear());
        begin(new Window.Request(List.of(), Pipe.Settings.defaults(), ArchiveLimits.DEFAULT, Optional.empty(),
            Optional.of(session), List.of(), ComplianceRequest.DEFAULT));
        assertEquals(44, opened.model().cursor().get());
        opened.run(() -> opened.window().tabs().getTabs().clear());
        begin(new Window.Request(List.of(session), Pipe.Settings.defaults(), ArchiveLimits.DEFAULT, Optional.empty(),
            Optional.empty(), List.of(), ComplianceRequest.DEFAULT));
        assertEquals(44, opened.model().cursor().get());
    }

    @Test
    void theTitleNamesTheCapture() {
        List<String> titles = new ArrayList<>();
        opened.run(() -> opened.window().tabs().getTabs().clear());
        ObservableValue<String> title = opened.get(() -> TimelineWindow.title(opened.window()));
        opened.run(() -> title.subscribe(now -> titles.add(now)));
        begin(new Window.Request(List.of(Samples.folder("static-3.9")), Pipe.Settings.defaults(), ArchiveLimits.DEFAULT,
            Optional.empty(), Optional.empty(), List.of(), ComplianceRequest.DEFAULT));
        assertEquals(List.of("kraft-audit", "static-3.9 - kraft-audit"), opened.get(() -> List.copyOf(titles)));
    }

    private void begin(Window.Request request) {
        opened.run(() -> TimelineWindow.begin(opened.window(), request));
        opened.until(() -> opened.window().view().isPresent());
    }

    @Slow
    @Test
    void droppedFoldersSessionsAndWhatWasOpenBefore() {
        assertFalse(opened.get(() -> opened.window().dropped(List.of())));
        assertTrue(opened.get(() -> opened.window()
            .dropped(List.of(Samples.folder("static-3.9/node1").toFile(), Samples.folder("static-3.9/node2").toFile()))));
        opened.until(() -> opened.window().view().isPresent());
        assertEquals(2, opened.model().report().cluster().copies().size(), "what is dropped together is audited together");
        opened.run(() -> opened.window().saveSession(folder.resolve("dropped.json")));
        opened.run(() -> opened.window().tabs().getTabs().clear());
        opened.run(() -> opened.window().dropped(List.of(folder.resolve("dropped.json").toFile())));
        opened.until(() -> opened.window().view().isPresent());
        assertEquals(2, opened.model().report().cluster().copies().size());
        opened.run(() -> opened.window().tabs().getTabs().clear());
        opened.run(() -> ((Hyperlink) opened.window().lookup("#welcome").lookup(".hyperlink")).fire());
        opened.until(() -> opened.window().view().isPresent());
        Menu recent = (Menu) ((MenuButton) opened.node("open")).getItems().stream().filter(i -> i instanceof Menu).findFirst()
            .orElseThrow();
        opened.run(() -> opened.window().tabs().getTabs().clear());
        opened.run(() -> recent.getItems().get(0).fire());
        opened.until(() -> opened.window().view().isPresent());
        assertEquals(2, opened.model().report().cluster().copies().size());
    }

    @Test
    void anArchiveIsACaptureToo() throws IOException {
        Path zip = folder.resolve("incident.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip)); Stream<Path> files =
            Files.walk(Samples.folder("static-3.9"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new ZipEntry(Samples.folder("static-3.9").relativize(file).toString()));
                Files.copy(file, out);
            }
        }
        opened.open(List.of(zip));
        assertEquals(3, opened.model().report().cluster().copies().size());
        opened.section(Drawer.Section.RECORD);
        opened.run(() -> opened.model().go(34));
        opened.until(() -> opened.view().details().title().equals("LEADER_CHANGE v0"), () -> opened.view().details().title());
        opened.run(() -> opened.window().tabs().getTabs().clear());
        Path broken = Files.write(folder.resolve("broken.zip"), java.util.Arrays.copyOf(Files.readAllBytes(zip), 5000));
        opened.open(List.of(broken));
        assertTrue(opened.words("problem").contains("The archive was not opened")
            && opened.words("problem").contains("broken.zip"), opened.words("problem"));
    }

    @Test
    void aFaultOfItsOwnIsToldWithWhatToDo() {
        opened.open("static-3.9");
        opened.run(() -> opened.window().tell(Problem.fault(new IllegalStateException("something inside"))));
        String words = opened.words("told");
        assertTrue(words.contains("bug in kraft-audit") && words.contains("Please report") && words.contains("Close"),
            words);
        opened.run(() -> ((Button) opened.node("told").lookup(".button")).fire());
        assertFalse(opened.has("told"));
        assertTrue(opened.window().view().isPresent(), "what was open still is");
        assertTrue(Problem.tooLarge().advice().contains("more memory"));
    }

    @Slow
    @Test
    void tabsAreOpenedSwitchedAndClosed(FxRobot robot) {
        opened.open("static-3.9");
        opened.open("snapshots");
        assertEquals(2, opened.window().tabs().getTabs().size());
        ClusterViewModel second = opened.model();
        robot.push(KeyCode.CONTROL, KeyCode.TAB);
        opened.settle();
        assertFalse(second == opened.model());
        robot.push(KeyCode.SHORTCUT, KeyCode.W);
        opened.settle();
        assertEquals(1, opened.window().tabs().getTabs().size());
        assertTrue(second == opened.model());
        robot.push(KeyCode.SHORTCUT, KeyCode.W);
        opened.settle();
        assertTrue(opened.has("welcome"));
        assertTrue(opened.words("welcome").contains("snapshots"), "what was open is offered again");
    }

    @Slow
    @Test
    void reloadingKeepsTheView(FxRobot robot) {
        opened.open("lost-voter-change");
        opened.run(() -> {
            opened.model().viewport().set(new Viewport(Axis.OFFSET, 10, 30, opened.model().viewport().get().width()));
            opened.model().go(22);
            opened.model().note(new SelectedMoment.HighWatermark(22), "here");
        });
        ClusterViewModel before = opened.model();
        opened.run(() -> opened.window().reload());
        opened.until(() -> opened.window().view().isPresent());
        assertFalse(before == opened.model());
        assertEquals(10, opened.model().viewport().get().from(), 1e-6);
        assertEquals(22, opened.model().cursor().get());
        assertEquals(List.of(new Session.Note(new SelectedMoment.HighWatermark(22), "here")), List.copyOf(opened.model()
            .notes()));
    }

    @Slow
    @Test
    void severalClustersAreChosenFrom() {
        opened.open("static-3.9", "unclean-stop");
        assertTrue(opened.has("clusters"));
        @SuppressWarnings("unchecked")
        var box = (javafx.scene.control.ComboBox<String>) opened.node("clusters");
        String first = opened.model().whole().clusterId();
        assertTrue(opened.get(() -> box.getItems().get(0))
            .matches("(no findings|partitions .*|[0-9]+ .*)  ·  .*node1.*  ·  " + first),
            box.getItems().toString());
        String verdict = opened.words("verdict");
        opened.run(() -> box.getSelectionModel().select(1));
        assertFalse(verdict.equals(opened.words("verdict")), "the banner speaks of the cluster in view");
        assertFalse(first.equals(opened.model().whole().clusterId()));
    }

    @Test
    void withoutADisplayOneLineSaysSo() {
        assertTrue(TimelineWindow.obstacle("Linux", "", Map.of()).orElseThrow().startsWith("there is no display"));
        assertEquals(1, TimelineWindow.obstacle("Linux", "", Map.of()).orElseThrow().lines().count());
        assertTrue(TimelineWindow.obstacle("Linux", "", Map.of("DISPLAY", ":0")).isEmpty());
        assertTrue(TimelineWindow.obstacle("Linux", "Headless", Map.of()).isEmpty());
        assertTrue(TimelineWindow.obstacle("Mac OS X", "", Map.of()).isEmpty());
    }
}
