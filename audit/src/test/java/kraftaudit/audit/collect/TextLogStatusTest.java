package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Main;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** {@code collect --status} says whether the collector has a node's server.log. */
@Slow
class TextLogStatusTest {
    private static final String ADVICE = "Give the collector the folder of server.log";

    @TempDir
    private Path folder;
    private Path nodes;
    private Path log;
    private Path evidence;
    private final Instant now = Instant.now();

    private enum Loss { FOLDER_DELETED, FILE_DELETED, ONLY_ROTATED_LEFT, NO_LONGER_WRITTEN }

    @BeforeEach
    void fourControllers() throws IOException {
        Captures.unpack(Samples.all().resolve("voter-changes.tar.xz"), folder.resolve("unpacked"));
        nodes = folder.resolve("unpacked/voter-changes").toRealPath();
        evidence = folder.resolve("evidence");
        log = written(nodes.resolve("node1/logs/server.log"), 600);
        written(nodes.resolve("node1/data/__cluster_metadata-0/quorum-state"), 600);
    }

    private Path written(Path file, int secondsAgo) throws IOException {
        return Files.setLastModifiedTime(file, FileTime.from(now.minusSeconds(secondsAgo)));
    }

    private Collector collector(Path... paths) throws Exception {
        return new Collector(evidence, List.of(paths), Optional.empty(), Optional.of(0L));
    }

    private void runOnce() throws Exception {
        try (Collector collector = collector(nodes.resolve("node1/data"))) {
            collector.collect(now);
        }
    }

    private Ran status(String format) {
        return Ran.run("collect", "--status", "--format", format, evidence.toString());
    }

    /** Returns the node's part of the JSON. */
    private JsonNode assertStatus(boolean hasLog, int code) throws Exception {
        Ran text = status("text");
        assertEquals(code, text.code(), text.out());
        assertEquals(!hasLog, text.lines().getFirst().contains("No text log is collected for 1 node"), text.out());
        assertEquals(!hasLog, text.flat().contains(ADVICE), text.out());
        assertTrue(status("prometheus").lines()
            .contains("kraft_audit_collector_text_log{folder=\"" + evidence + "\",node_id=\"1\"} " + (hasLog ? 1 : 0)));
        CliAccess.assertFitsSchema("collect", status("json").out());
        JsonNode node = status("json").json().at("/nodes/0");
        assertEquals(hasLog, node.at("/textLog/collected").booleanValue());
        return node;
    }

    @Test
    void aNodeThatNeverHadOneIsNamedAndDoesNotFail() throws Exception {
        Files.move(log, folder.resolve("away"));
        runOnce();
        assertTrue(assertStatus(false, 0).at("/textLog/file").isNull());

        Files.move(folder.resolve("away"), log);
        runOnce();
        assertEquals(log.toString(), assertStatus(true, 0).at("/textLog/file").asString());
    }

    @ParameterizedTest
    @EnumSource
    void aLossFailsAlsoAfterARestartAndUntilTheLogIsBack(Loss loss) throws Exception {
        String lines = Files.readString(log);
        try (Collector collector = collector(nodes.resolve("node1/data"))) {
            collector.follow(now.minusSeconds(20));
            assertStatus(true, 0);
            switch (loss) {
                case FOLDER_DELETED -> Utils.delete(log.getParent().toFile());
                case FILE_DELETED -> Files.delete(log);
                case ONLY_ROTATED_LEFT -> written(Files.move(log, log.resolveSibling("server.log.1")), 4000);
                case NO_LONGER_WRITTEN -> written(nodes.resolve("node1/data/__cluster_metadata-0/quorum-state"), 120);
            }
            collector.follow(now.minusSeconds(5));
            assertEquals("PARTIAL", assertStatus(false, 1).get("state").asString());
        }
        runOnce();
        assertTrue(assertStatus(false, 1).at("/problem/text").asString().contains(log.toString()));

        Files.createDirectories(log.getParent());
        Files.writeString(log, lines);
        runOnce();
        assertStatus(true, 0);
    }

    @Test
    void aRotationIsNoLoss() throws Exception {
        runOnce();
        Files.move(log, log.resolveSibling("server.log.1"));
        runOnce();
        assertStatus(true, 0);
    }

    /** The root account reads every file, unless it gives up that right. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aLogThatCanNoLongerBeReadIsALoss() throws Exception {
        runOnce();
        Files.setPosixFilePermissions(log, Set.of());
        List<String> command = new ArrayList<>(Files.isReadable(log)
            ? List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search") : List.of());
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
            "-cp", System.getProperty("java.class.path"), Main.class.getName(), "collect", "--keep-free", "0", "--into",
            evidence.toString(), nodes.resolve("node1/data").toString()));

        assertEquals(3, new ProcessBuilder(command).start().waitFor());
        assertTrue(assertStatus(false, 1).at("/textLog/problem").asString().contains("check the owner and the mode"));
    }

    @Test
    void theLogOfOneNodeDoesNotCountForAnother() throws Exception {
        Files.delete(nodes.resolve("node2/logs/server.log"));
        try (Collector collector = collector(nodes.resolve("node1/data"), nodes.resolve("node2/data"))) {
            collector.collect(now);
        }
        assertEquals(List.of("true", "false"), status("json").json().findValuesAsString("collected"));
    }

    @Test
    void theFolderOfAnEarlierReleaseLeavesItUnknown() throws Exception {
        Captures.unpack(Path.of("src/test/resources/released/short-logs-collected-f752dd2b5.tar.xz"), evidence);

        assertTrue(status("json").json().at("/nodes/0/textLog").isNull());
        assertFalse(status("prometheus").out().contains("text_log{"));
    }
}
