package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A recovery that ends too early leaves nothing that Kafka, or a person in a hurry, would take for a log directory. */
@EnabledOnOs(OS.LINUX)
@Slow
final class RecoverInterruptedTest {
    /** Long enough to be caught in the middle: 120 MB for each voter. */
    private static final String LONG = "10000000";

    @TempDir
    private Path folder;

    private static List<String> recover(String margin, Path output) {
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
            System.getProperty("java.class.path"), Main.class.getName(), "recover", "--voters", "1,2", "--margin", margin,
            "--output", output.toString(), Samples.folder("reconfiguration").toString());
    }

    private Process started() throws Exception {
        Process process = new ProcessBuilder(recover(LONG, folder.resolve("recovered"))).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (entries().stream().noneMatch(file -> file.toString().endsWith("118.log"))) {
            assertTrue(process.isAlive() && System.nanoTime() < end, "it ended before it could be interrupted");
            Thread.sleep(5);
        }
        return process;
    }

    private List<Path> entries() throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder)) {
            all.forEach(found::add);
        } catch (UncheckedIOException changedMeanwhile) {
            // The next look will tell.
        }
        return found;
    }

    @Test
    void interrupted() throws Exception {
        Process process = started();
        assertEquals(0, new ProcessBuilder("kill", "-TERM", Long.toString(process.pid())).start().waitFor());
        assertNotEquals(0, process.waitFor());
        assertEquals(List.of(folder), entries());
    }

    @Test
    void killed() throws Exception {
        Process process = started();
        process.destroyForcibly().waitFor();
        List<String> left = entries().stream().map(file -> file.getFileName().toString()).toList();
        assertTrue(left.contains("unfinished"), left.toString());
        assertTrue(left.stream().noneMatch(List.of("__cluster_metadata-0", "meta.properties")::contains), left.toString());
        assertFalse(Files.exists(folder.resolve("recovered")));
        Ran again = Ran.run("recover", "--voters", "1", "--output", folder.resolve("recovered").toString(),
            Samples.folder("reconfiguration").toString());
        assertEquals(0, again.code(), again.err());
    }

    /** Runs it on a file system of its own, which only this process sees. */
    private String onFileSystem(String options) throws Exception {
        Process tried = new ProcessBuilder("unshare", "-rm", "mount", "-t", "tmpfs", "tmpfs", folder.toString()).start();
        assumeTrue(tried.waitFor() == 0, "a test cannot have a file system of its own here");
        List<String> command = new ArrayList<>(List.of("unshare", "-rm", "bash", "-c",
            "mount -t tmpfs -o " + options + " tmpfs \"$0\" && { \"$@\"; echo \"code $?\"; ls -A \"$0\"; }", folder.toString()));
        command.addAll(recover("100000", folder.resolve("recovered")));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void onAFullDisk() throws Exception {
        assertEquals("kraft-audit: " + folder.resolve("recovered") + ": could not be written: No space left on device\ncode 3\n",
            onFileSystem("size=1500k"));
    }

    @Test
    void withoutPermission() throws Exception {
        assertEquals("kraft-audit: " + folder.resolve("recovered") + ": could not be written: Read-only file system\ncode 3\n",
            onFileSystem("ro"));
    }
}
