package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.control.ListView;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import javax.xml.parsers.DocumentBuilderFactory;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Remembered;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;
import tools.jackson.databind.ObjectMapper;

/** Files that the window writes: exports, sessions, notes and settings. */
@ExtendWith(ApplicationExtension.class)
class SavingTest {
    @TempDir
    static Path memory;

    @TempDir
    Path folder;

    private Opened opened;

    @Start
    void start(Stage stage) throws IOException {
        opened = Opened.empty(stage, Files.createTempDirectory(memory, "window").resolve("window.json"));
    }

    @Slow
    @Test
    void notesAreWrittenAtPlacesAndLeadThere(FxRobot robot) {
        opened.open("lost-voter-change");
        opened.run(() -> {
            opened.model().go(47);
            opened.view().timeline().requestFocus();
        });
        robot.push(KeyCode.N);
        opened.until(() -> robot.lookup("#note").tryQuery().isPresent());
        robot.clickOn("#note").write("who asked for this?");
        robot.push(KeyCode.ENTER);
        opened.until(() -> !opened.model().notes().isEmpty());
        assertEquals(List.of(new Session.Note(new SelectedMoment.HighWatermark(47), "who asked for this?")),
            List.copyOf(opened.model().notes()));
        assertTrue(opened.section(Drawer.Section.WHY).words("proofs").contains("who asked for this?"));
        ListView<?> list = (ListView<?>) opened.node("findings");
        assertEquals(new Entry.Noted(new Session.Note(new SelectedMoment.HighWatermark(47), "who asked for this?")),
            opened.get(() -> list.getItems().get(1)),
            "notes stand first");
        opened.run(() -> opened.model().go(3));
        opened.run(() -> list.getSelectionModel().select(1));
        assertEquals(47, opened.model().cursor().get());
        opened.run(() -> opened.model().note(new SelectedMoment.HighWatermark(47), " "));
        assertFalse(opened.section(Drawer.Section.WHY).words("proofs").contains("who asked"), "an empty note takes it away");
        assertTrue(opened.get(() -> list.getItems().stream().noneMatch(e -> e instanceof Entry.Noted)));
    }

    @Slow
    @Test
    void notesOutliveTheWindowWithoutASession() {
        opened.open("lost-voter-change");
        opened.run(() -> opened.model().note(new SelectedMoment.HighWatermark(47), "who asked for this?"));
        opened.run(() -> opened.window().tabs().getTabs().clear());
        opened.open("lost-voter-change");
        assertEquals(List.of(new Session.Note(new SelectedMoment.HighWatermark(47), "who asked for this?")),
            List.copyOf(opened.model().notes()));
        opened.run(() -> opened.model().note(new SelectedMoment.HighWatermark(47), ""));
        opened.run(() -> opened.window().tabs().getTabs().clear());
        opened.open("lost-voter-change");
        assertEquals(List.of(), List.copyOf(opened.model().notes()), "and what was taken away stays away");
    }

    @Test
    void whatIsExportedIsWhatIsSeen() throws Exception {
        opened.open("lost-voter-change");
        opened.run(() -> {
            opened.model().viewport().set(new Viewport(Axis.OFFSET, 40, 60, opened.model().viewport().get().width()));
            opened.model().selected().set(Optional.empty());
            opened.model().choice().set(new Layout.Choice(List.of(), List.of(), Set.of(Group.RECORDS.name()), Set.of()));
        });
        for (Export export : Export.values()) {
            Path file = folder.resolve("view." + export.extension());
            opened.run(() -> opened.window().export(export, file));
            byte[] bytes = Files.readAllBytes(file);
            switch (export) {
                case PNG -> {
                    Image image = new Image(new ByteArrayInputStream(bytes));
                    assertFalse(image.isError());
                    double lanes = opened.get(() -> opened.model().layout().get().height());
                    assertTrue(image.getWidth() > 1000 && image.getHeight() > 2 * lanes, "lanes out of view are in it too");
                    assertTrue(image.getHeight() > 2 * lanes + 200, "and so are a title and the legend");
                }
                case HTML -> assertTrue(new String(bytes, StandardCharsets.UTF_8).contains("log offsets 40 to 59"));
                case SVG -> {
                    String svg = new String(bytes, StandardCharsets.UTF_8);
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new ByteArrayInputStream(bytes));
                    assertTrue(svg.contains("log offsets 40 to 59") && svg.contains("dead branch from 52"));
                }
                case CSV -> {
                    List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
                    assertTrue(lines.get(0).startsWith("cluster_id,copy,lane,kind,"));
                    assertTrue(lines.stream().anyMatch(l -> l.contains(",VOTER_CHANGE,54,55,")));
                    assertTrue(lines.stream().noneMatch(l -> l.contains(",PROOF,12,13,")), "what is out of view is left out");
                }
                case JSON -> assertTrue(new ObjectMapper().readTree(bytes).size() > 10);
            }
        }
        opened.run(() -> opened.model().show(opened.item("voter changes of controller 4", Kind.VOTER_CHANGE)));
        opened.run(() -> opened.window().export(Export.CSV, folder.resolve("one.csv")));
        assertEquals(2, Files.readAllLines(folder.resolve("one.csv")).size(), "a selection is exported alone");
    }

    @Slow
    @Test
    void theWholeAuditIsWhatTheCommandWrites() throws Exception {
        opened.open("lost-voter-change");
        Path written = folder.resolve("case");
        CaseFolder.Order order = new CaseFolder.Order(CaseFolder.Content.AUDIT, written, Optional.empty(), Optional.empty(),
                false);
        opened.run(() -> opened.window().caseSheet().orElseThrow().write(order));
        opened.until(() -> opened.words("status").startsWith("Saved "));
        Path expected = folder.resolve("expected");
        assertEquals(1, InProcess.run(new String[] {"audit", "--output", expected.toString(),
            Samples.folder("lost-voter-change").toString()}, new PrintWriter(Writer.nullWriter()), new PrintWriter(System.err)));
        try (Stream<Path> files = Files.list(expected)) {
            for (Path file : files.filter(f -> !f.getFileName().toString().startsWith("manifest")).toList()) {
                assertEquals(-1, Files.mismatch(file, written.resolve(file.getFileName())), file.toString());
            }
        }
        opened.run(() -> opened.window().caseSheet().orElseThrow().write(order));
        opened.shows("case-problem", "Nothing was written");
    }

    @Slow
    @Test
    void nothingIsWrittenIntoTheCapture() throws IOException {
        Path capture = folder.resolve("capture");
        Samples.copy(Samples.all().resolve("static-3.3.2"), capture);
        opened.open(List.of(capture));
        opened.run(() -> opened.window().export(Export.SVG, capture.resolve("view.svg")));
        assertTrue(opened.words("told").contains("must not change"));
        assertFalse(Files.exists(capture.resolve("view.svg")));
        opened.run(() -> opened.window().saveSession(folder.resolve("no/such/folder/session.json")));
        assertTrue(opened.words("told").contains("Nothing was written"));
    }

    @Test
    void aSessionBringsEverythingBack() throws IOException {
        opened.open("lost-voter-change");
        opened.run(() -> {
            opened.model().axis(Axis.TIME);
            opened.model().viewport().set(opened.model().viewport().get().zoom(300, 0.5, opened.model().limits()));
            opened.model().go(50);
            opened.model().pinHere();
            opened.model().go(44);
            opened.model().note(new SelectedMoment.HighWatermark(44), "asked the operator about this");
        });
        Viewport seen = opened.model().viewport().get();
        Path file = folder.resolve("session.json");
        opened.run(() -> opened.window().saveSession(file));
        opened.run(() -> opened.window().tabs().getTabs().clear());
        opened.run(() -> opened.window().openSession(file));
        opened.until(() -> opened.window().view().isPresent());
        ClusterViewModel again = opened.model();
        assertEquals(Axis.TIME, again.viewport().get().axis());
        assertEquals(seen.from(), again.viewport().get().from(), 1);
        assertEquals(seen.to(), again.viewport().get().to(), 1);
        assertEquals(44, again.cursor().get());
        assertEquals(Optional.of(new SelectedMoment.HighWatermark(50)), again.pin().get());
        assertEquals("asked the operator about this", again.notes().get(0).text());
        Files.writeString(file, "{}");
        opened.run(() -> opened.window().openSession(file));
        assertTrue(opened.words("told").contains("is not a session"));
    }

    @Slow
    @Test
    void themeAndSizeOfTextAreRemembered(FxRobot robot) {
        opened.open("static-3.9");
        opened.run(() -> opened.view().timeline().requestFocus());
        robot.push(KeyCode.SHORTCUT, KeyCode.L);
        opened.settle();
        assertEquals(Palette.DARK, opened.window().palette());
        double before = opened.get(() -> opened.view().timeline().plotWidth());
        robot.push(KeyCode.SHORTCUT, KeyCode.EQUALS).push(KeyCode.SHORTCUT, KeyCode.EQUALS);
        opened.settle();
        assertTrue(opened.get(() -> opened.view().timeline().plotWidth()) < before, "text and picture grow together");
        assertTrue(opened.window().remembered().dark());
        assertTrue(opened.window().remembered().textScale() > 1.1);
    }

    @Slow
    @Test
    void whatIsRememberedSurvivesAndCannotHurt() throws IOException {
        Path file = folder.resolve("deep/er/window.json");
        Remembered.NOTHING.opened(List.of(Path.of("a"))).opened(List.of(Path.of("b"), Path.of("c"))).opened(List.of(Path.of("a")))
            .write(file);
        assertEquals(List.of(List.of(Path.of("a").toAbsolutePath()),
            List.of(Path.of("b").toAbsolutePath(), Path.of("c").toAbsolutePath())), Remembered.read(file).recent());
        Files.writeString(file, "{\"recent\": 7, \"textScale\": \"huge\"");
        assertEquals(Remembered.NOTHING, Remembered.read(file));
        Remembered.NOTHING.write(Path.of("/proc/none/window.json"));
    }
}
