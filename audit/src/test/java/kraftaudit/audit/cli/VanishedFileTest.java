package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running node can delete a segment after it was replayed, and before a time is looked up in it. */
class VanishedFileTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"check --until", "voters --at", "describe --at"})
    void isBadInputAndNoBug(String command) throws IOException {
        Path capture = folder.resolve("capture");
        Samples.copy(Samples.folder("lost-voter-change"), capture);
        List<File> segments;
        try (Stream<Path> files = Files.walk(capture)) {
            segments = files.filter(file -> file.getFileName().toString().matches("[0-9]+\\.log")).map(Path::toFile).toList();
        }
        Loader deleting = (found, settings, progress, hashes) -> {
            CaptureInput loaded = Loader.FROM_FILES.load(found, settings, progress, hashes);
            segments.forEach(File::delete);
            return loaded;
        };
        String[] words = command.split(" ");
        Ran ran = Ran.runWith(deleting, words[0], words[1], "2026-11-29T20:06:56Z", capture.toString());

        assertEquals(ExitCode.INPUT, ran.code(), ran.err());
        assertEquals("kraft-audit: a file cannot be read any more: no such file or folder; use a copy that does not change\n",
            ran.err());
    }
}
