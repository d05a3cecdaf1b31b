package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real Kafka wrote these captures. The note in each says what was done to the cluster, and what brought it back. */
class DecidingFactTest {

    static Path capture(String name) {
        return Captures.unpacked(Path.of("src/test/screens", name + ".tar.xz"));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        three-files-only | UNCERTAIN The metadata log is not among the copied files > kraft-audit collect | format
        id-last-letter | DOWN > NzQ1YjNlMDk4ZmMxNGQ2Yz > NzQ1YjNlMDk4ZmMxNGQ2Yw | No problem
        grown-one-to-three | has split > Stop Kafka now > stop kafka-0 > recover | kafka-0..2
        grown-one-to-three | has split | froze
        grown-one-to-three | has split | server.properties of every controller
        roles-merged | DOWN > node id 100 instead of 1 > back to node 100 | out of later audits
        """)
    void showsTheFact(String name, String inOrder, String never) {
        String said = Ran.run("audit", capture(name).toString()).flat();
        int from = 0;
        for (String part : inOrder.split(" > ")) {
            from = said.indexOf(part, from);
            assertTrue(from >= 0, part + " is missing or out of order in: " + said);
        }
        assertFalse(said.contains(never), said);
    }

    @Test
    void nothingIsFormattedIfTheTextLogsAreMissingToo(@TempDir Path folder) throws IOException {
        Samples.copy(capture("three-files-only"), folder);
        for (int node = 0; node < 3; node++) {
            Files.delete(folder.resolve("node" + node + "/logs/server.log"));
        }
        String said = Ran.run("audit", folder.toString()).flat();
        assertTrue(said.startsWith("UNCERTAIN") && !said.contains("format"), said);
    }

    @Test
    void aFailedFormatAfterAKillIsAFailedStart(@TempDir Path folder) throws IOException {
        Samples.copy(capture("id-last-letter"), folder);
        Path log = folder.resolve("node0/logs/server.log");
        String shutdown = "(?s)[^\\n]*Terminating process.*?(?=Exception in thread)";
        Files.writeString(log, Files.readString(log).replaceFirst(shutdown, ""));
        for (String other : List.of("controller.log", "state-change.log", "log-cleaner.log")) {
            Files.deleteIfExists(log.resolveSibling(other));
        }
        CausesTest.assertHas(Ran.run("audit", folder.toString()).flat(), "failed to start", "NzQ1YjNlMDk4ZmMxNGQ2Yz");
    }
}
