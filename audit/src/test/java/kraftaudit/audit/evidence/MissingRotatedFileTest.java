package kraftaudit.audit.evidence;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes were upgraded from Kafka 3.9.1 to 4.4.0. Broker 11 was stopped at 11:06:28, and was back at 11:06:51. */
class MissingRotatedFileTest {
    @Test
    void aGapThatHidesAnUpgradeShowsNoOlderRelease(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/resources/account/healthy-upgrade-alarms.tar.xz"), folder);
        Path current = folder.resolve("healthy-upgrade-alarms/node11/logs/server.log");
        String log = Files.readString(current);
        Files.writeString(current.resolveSibling("server.log.2"), log.substring(0, Inputs.firstEntryFrom("11:06:28", log)));
        Files.writeString(current, log.substring(Inputs.firstEntryFrom("11:06:53", log)));
        String screen = Ran.run("audit", "--running", folder.toString()).flat();
        assertFalse(screen.contains("differs from its peers"), screen);
        assertTrue(screen.startsWith("No problem found"), screen);
    }
}
