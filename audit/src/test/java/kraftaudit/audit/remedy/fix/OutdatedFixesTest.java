package kraftaudit.audit.remedy.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** Printed fixes that are pasted after the cluster has changed. */
class OutdatedFixesTest {
    @TempDir
    Path folder;

    private static String fix(Path capture, String part) throws IOException {
        return new ObjectMapper().readTree(Ran.run("partitions", "--format=json", capture.toString()).out())
            .findValues("commands").stream().map(commands -> commands.asString(""))
            .filter(block -> block.contains(part)).findFirst().orElseThrow();
    }

    private String paste(String commands, String old) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", commands).redirectErrorStream(true);
        shell.environment().putAll(Map.of("KAFKA", folder.toString(), "BROKER", "unused", "DATA", folder + "/copy/node1/d1",
            "OLD", folder + "/" + old));
        return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    private void tool(String name, String body) throws IOException {
        Path script = Files.createDirectories(folder.resolve("bin")).resolve("kafka-" + name + ".sh");
        assertTrue(Files.writeString(script, "#!/bin/sh\n" + body).toFile().setExecutable(true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        11 12 130 | none | assigned elected
        11 12 13 | none | STOPPED: broker 13 is running, and would delete its folder-gone-0
        11 12 14 | none | STOPPED: broker 14 is running, and would delete its folder-gone-0
        11 | none | STOPPED: broker 12 is not running
        11 12 13 | 13 | folder-gone-0 has a leader
        """)
    void anElectionDropsNoRunningReplica(String running, String leader, String expected) throws IOException {
        tool("topics", "echo 'TopicId: N9IPsmRLQoqQf8b9OAkPrg'\nprintf '\\tTopic: %s\\tPartition: 0\\tLeader: %s"
            + "\\tReplicas: 11,12,13,14\\tIsr: 13\\n' other none folder-gone " + leader);
        tool("broker-api-versions", "printf 'host:9092 (id: %s rack: null) -> (\\n)\\n' " + running);
        tool("reassign-partitions", "printf 'assigned '");
        tool("leader-election", "echo elected");
        assertEquals(expected, paste(fix(Captures.folder("choose-4.4.0"), "elect folder-gone"), "old"));
    }

    @Test
    void aStrayFolderIsNotCutAtTheLogStartOfItsNamesake() throws IOException {
        Path capture = NodeDirectory.read(Captures.folder("removed-configs-after")).write(folder.resolve("copy"));
        Path disk = capture.resolve("node1/d1");
        Files.move(disk.resolve("orders-0"), disk.resolve("orders-0.abc-stray"));
        String commands = fix(capture, "mv ./orders-0");
        Path starts = Files.writeString(disk.resolve("log-start-offset-checkpoint"), "0\n1\norders 0 500\n");
        assertTrue(paste(commands, "old").startsWith("STOPPED: Kafka would truncate orders-0"));
        Files.writeString(starts, "0\n2\norders 0 0\norders 1 500\n");
        assertEquals("", paste(commands, "old"));
    }

    @Test
    void aFolderThatIsNoLongerEmptyStays() throws IOException {
        Path capture = NodeDirectory.read(Captures.folder("jbod-removed")).write(folder.resolve("copy"));
        String commands = fix(capture, "mv ./orders-1");
        Path segment = Files.writeString(capture.resolve("node1/d1/orders-1/" + NodeFiles.segmentName(0)), "message");
        assertEquals("STOPPED: orders-1 is not empty", paste(commands, "old"));
        Files.writeString(segment, "");
        assertEquals("", paste(commands, "old"));
    }

    @Test
    void theLastOfTwoFoldersStays() throws IOException {
        Path node = NodeDirectory.read(Captures.folder("removed-configs-after")).write(folder.resolve("copy")).resolve("node1");
        Files.writeString(node.resolve("server.properties"), "node.id=1\nlog.dirs=" + node + "/d1," + node + "/d2");
        NodeDirectory.read(node.resolve("d1/orders-0")).write(node.resolve("d2/orders-0"));
        Files.writeString(node.resolve("d2/orders-0/" + NodeFiles.segmentName(0)), "");
        String commands = fix(node, "mv ./orders-0");
        assertEquals("STOPPED: OLD is inside a log directory", paste(commands, "copy/node1/d1/old"));
        Files.move(node.resolve("d1/orders-0"), folder.resolve("away"));
        assertEquals("STOPPED: " + node + "/d1/orders-0 is gone", paste(commands, "old"));
        Files.move(folder.resolve("away"), node.resolve("d1/orders-0"));
        assertEquals("", paste(commands, "old"));
    }
}
