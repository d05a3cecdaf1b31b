package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import kraftaudit.audit.cli.CommandLineTool;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Terminal;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class CollectFailureTest {
    @TempDir
    private Path folder;

    private int collect(String name, OutputStream out) throws IOException {
        Samples.copy(Captures.folder("power-loss-before/node1/data"), folder.resolve(name));
        return CommandLineTool.run(new String[] {"collect", folder.resolve(name).toString()}, out,
            new PrintWriter(new StringWriter()), Terminal.NONE);
    }

    @Slow
    @Test
    void aBackslashInThePathDoesNotKeepTheLogsFromBeingVerified() throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        assertEquals(ExitCode.NOTHING, collect("a\\b", archive));
        assertTrue(archive.toString(StandardCharsets.ISO_8859_1).contains("\nverified "));
    }

    @Test
    void aFullDiskIsNoFaultOfTheTool() throws IOException {
        assertEquals(ExitCode.INPUT, collect("data", new OutputStream() {
            @Override
            public void write(int octet) throws IOException {
                throw new IOException("No space left on device");
            }
        }));
    }
}
