package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javafx.stage.Stage;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.exports.Export;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** What the window exports from a redacted copy says that it is of one. */
@ExtendWith(ApplicationExtension.class)
class RedactedExportsTest {
    @TempDir
    static Path folder;

    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"));
    }

    @Slow
    @Test
    void everyExportHasTheNotice() {
        Path copy = folder.resolve("copy");
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        String[] redact = {"redact", Samples.folder("reconfiguration").toString(), "--output", copy.toString()};
        assertEquals(0, InProcess.run(redact, nowhere, nowhere));
        CaptureView view = opened.open(List.of(copy)).view();

        for (Export export : List.of(Export.SVG, Export.CSV, Export.JSON)) {
            String text = new String(opened.get(() -> export.of(view, Palette.LIGHT)), StandardCharsets.UTF_8);
            assertTrue(text.contains("redacted copy"), export.name());
        }
        assertTrue(view.tables().changes().csv(List.of()).contains("redaction_notice"));
    }
}
