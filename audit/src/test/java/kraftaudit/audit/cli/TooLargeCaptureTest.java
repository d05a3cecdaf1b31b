package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code --each}, a capture that does not fit into the heap costs neither the other answers nor the output. */
class TooLargeCaptureTest {
    private static final Loader TOO_SMALL = (capture, settings, progress, hashes) -> {
        if (capture.files().get(0).path().toString().contains("a-large")) {
            throw new OutOfMemoryError("Java heap space");
        }
        return Loader.FROM_FILES.load(capture, settings, progress, hashes);
    };

    @ParameterizedTest
    @CsvSource({"audit, 3, summary.csv", "check, 1, controls.csv"})
    void theOtherCapturesGetTheirReports(String command, int code, String table, @TempDir Path folder) throws IOException {
        Samples.copy(Samples.folder("static-3.9"), folder.resolve("in/a-large"));
        Samples.copy(Samples.folder("static-3.9"), folder.resolve("in/b-small"));

        Ran ran = Ran.runWith(TOO_SMALL, command, "--each", folder + "/in", "--output", folder + "/out");

        assertEquals(code, ran.code(), ran.err());
        String rows = Files.readString(folder.resolve("out").resolve(table));
        assertTrue(rows.lines().anyMatch(row -> row.contains("a-large") && row.contains("out of memory")), rows);
        assertTrue((rows + ran.out()).contains("JDK_JAVA_OPTIONS=-Xmx4g"), ran.out());
        assertTrue(Files.exists(folder.resolve("out/captures/b-small/manifest.json")));
        assertFalse(Files.exists(folder.resolve("out/captures/a-large")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHalfWrittenReportIsNotInTheOutput(boolean overwrite, @TempDir Path folder) throws Exception {
        try (OutputFolder output = OutputFolder.open(folder, overwrite, List.of())) {
            output.begin("captures/a/");
            output.write("captures/a/evidence.csv", "half");
            output.begin("captures/ab/");
            output.write("captures/ab/evidence.csv", "whole");
            output.finish("captures/ab/");
            output.commit();
        }

        assertEquals(List.of("ab"), List.of(folder.resolve("captures").toFile().list()));
    }
}
