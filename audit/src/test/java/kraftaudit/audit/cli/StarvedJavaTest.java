package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No launcher waits for a collector that follows, so its own exit code must not read as a verdict. */
class StarvedJavaTest {
    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"1m", "2m"})
    void aCollectorWithoutRoomForItsClassesGivesNoVerdict(String metaspace, @TempDir Path folder) throws Exception {
        Process collector = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:MaxMetaspaceSize=" + metaspace, "-cp", System.getProperty("java.class.path"), Main.class.getName(), "collect",
            "--into", folder.resolve("evidence").toString(), "--follow", folder.resolve("missing").toString())
            .redirectErrorStream(true).start();
        String said = new String(collector.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        // Java reports an InternalError instead if the room runs out while it links a method handle.
        assertTrue(said.contains("OutOfMemoryError") || said.contains("InternalError"), said);
        assertFalse(Set.of(ExitCode.NOTHING, ExitCode.FINDINGS).contains(collector.waitFor()), said);
    }
}
