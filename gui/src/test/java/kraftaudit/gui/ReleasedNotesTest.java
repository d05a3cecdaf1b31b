package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.stage.Stage;
import kraftaudit.gui.model.Session;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** Release 0.3.0 saved these views of a restored and of a wiped cluster. */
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
        saved.notes().forEach(note -> assertEquals(note.offset(), opened.get(() -> {
            opened.model().go(note.offset());
            return opened.model().cursor().get();
        }), "the note is about this log"));
    }
}
