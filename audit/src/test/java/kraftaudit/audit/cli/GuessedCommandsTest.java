package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuessedCommandsTest {
    private static final String SAMPLE = Samples.all().resolve("voter-changes.tar.xz").toString();

    @Slow
    @Test
    void aDateAndItsTimeNeedNoQuotes() {
        Ran quoted = Ran.run("voters", "--at", "2026-12-30 09:44:24", SAMPLE);
        assertEquals(0, quoted.code(), quoted.err());
        assertEquals(quoted, Ran.run("voters", "--at", "2026-12-30", "09:44:24", SAMPLE));
        assertEquals(quoted, Ran.run("voters", SAMPLE, "--at=2026-12-30", "09:44:24Z"));
    }

    @Test
    void aNotedHighWatermarkPointsToAt() {
        assertTrue(Ran.run("voters", "--high-watermark", "45", SAMPLE).err().contains("use --at"));
        assertFalse(Ran.run("voters", "--high-watermark", "45", "--at", "45", SAMPLE).err().contains("use --at"));
    }

    @Test
    void thePlaceholderIsNoReason() {
        Ran ran = Ran.run("check", "--accept", "add-4-at-54=REASON", Samples.folder("lost-voter-change").toString());
        assertEquals(2, ran.code());
        assertTrue(ran.err().contains("replace the word REASON"), ran.err());
    }

    @Test
    void aVerdictSaysThatItTookDatesAsOffsets(@TempDir Path folder) throws Exception {
        Path node = WrittenLog.of("at 20261000 epoch 1; lead 1; noop 5").node("an-id", 1, 1).write(folder);
        String said = Ran.run("check", "--since", "20261001", "--until", "20261003", node.toString()).flat();
        assertTrue(said.contains("This verdict is about offsets, although 20261001 and 20261003 look like dates."), said);
    }

    @Test
    void aReportSaysHowLittleOfAQuarterItCovers(@TempDir Path folder) throws Exception {
        Ran.run("check", "--since", "-90d", "--output", folder.resolve("q4").toString(), SAMPLE);
        String report = Files.readString(folder.resolve("q4/report.html"));
        assertTrue(report.contains("only the copied part of the period") && !report.contains("The list covers 2026"), report);
        assertTrue(report.contains("light where it is not"), report);
    }
}
