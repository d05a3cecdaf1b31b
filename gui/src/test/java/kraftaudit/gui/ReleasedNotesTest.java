package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.stage.Stage;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** Earlier releases saved these views: 0.3.0 of a restored and of a wiped cluster, and 0.4.0 with rearranged lanes. */
@ExtendWith(ApplicationExtension.class)
class ReleasedNotesTest {
    @TempDir
    static Path memory;

    private Opened opened;

    @Start
    void start(Stage stage) throws IOException {
        opened = Opened.empty(stage, Files.createTempDirectory(memory, "window").resolve("window.json"));
    }

    @ParameterizedTest
    @CsvSource({"restored-0, 2", "wiped-0, 2", "wiped-1, 1"})
    void aSavedViewOpensWithAllItsNotes(String name, int notes) throws IOException {
        Session saved = Session.read(Path.of("src/test/resources/released/window-d0d7610f-" + name + ".json"));
        Path relative = saved.paths().get(0);
        Path copies = Captures.unpacked(Path.of("../audit/src/test/histories", relative.getName(0) + ".tar.xz"))
            .resolveSibling(relative);
        opened.run(() -> opened.window().open(List.of(copies), Optional.empty(), Optional.of(saved)));
        opened.until(() -> opened.window().view().isPresent());
        assertEquals(notes, saved.notes().size());
        assertEquals(saved.notes(), List.copyOf(opened.model().notes()));
        assertEquals(saved.cursor().orElseThrow(), opened.model().cursor().get());
        saved.notes().forEach(note -> assertEquals(note.at(), opened.get(() -> {
            opened.model().go(((SelectedMoment.HighWatermark) note.at()).value());
            return opened.model().moment().get();
        }), "the note is about this log"));
    }

    /** These releases had a lane for each voter, which the user hid for node 2. */
    @ParameterizedTest
    @ValueSource(strings = {"window-2e0bd51.json", "window-eb36761c.json"})
    void theLaneOfAVoterIsNowThatOfItsController(String name) throws IOException {
        Session saved = Session.read(Path.of("src/test/resources/released", name));
        opened.run(() -> opened.window().open(List.of(Samples.all().resolve(saved.paths().get(0))), Optional.empty(),
            Optional.of(saved)));
        opened.until(() -> opened.window().view().isPresent());
        assertEquals(Set.of("COPIES/node2", "VOTERS/controller 2"), opened.model().choice().get().hidden());
        assertEquals(saved.notes(), List.copyOf(opened.model().notes()));
    }

    /** The user pinned controller 4, moved controller 3 above controller 1, and hid controller 2. */
    @Test
    void aSavedViewKeepsItsLanesAndNotes() throws IOException {
        Session saved = Session.read(Path.of("src/test/resources/released/window-f2d8c5e5.json"));
        opened.run(() -> opened.window().open(List.of(Samples.all().resolve(saved.paths().get(0))), Optional.empty(),
            Optional.of(saved)));
        opened.until(() -> opened.window().view().isPresent());
        ClusterViewModel model = opened.model();
        List<Layout.Line> controllers = model.layout().get().lines().stream()
            .filter(line -> line.row().filter(row -> row.key().contains("/controller ")).isPresent()).toList();

        assertEquals(List.of("VOTERS/controller 4", "VOTERS/controller 3", "VOTERS/controller 1"),
            controllers.stream().map(line -> line.row().orElseThrow().key()).toList());
        assertEquals(new Layout.Choice(saved.choice().pinned(), saved.choice().order(),
            Set.of("COPIES/4 copies, node1, node2, node3, node4", "LEVELS", "QUORUM", "RECORDS", "VOTERS"), saved.choice()
                .hidden()),
            model.choice().get(), "the rows that stood for their groups are those groups now");
        assertEquals(43, model.cursor().get());
        assertEquals(Optional.of(new SelectedMoment.HighWatermark(50)), model.pin().get());
        assertEquals(List.of(new Session.Note(new SelectedMoment.HighWatermark(43), "controller 4 votes from here"),
            new Session.Note(new SelectedMoment.HighWatermark(51), "controller 3 is removed")), List.copyOf(model.notes()));
    }
}
