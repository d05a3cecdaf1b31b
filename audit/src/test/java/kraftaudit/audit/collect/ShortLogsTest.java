package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which text logs the script and the collector take without {@code --logs}. Only those logs show this sample's lost change. */
@Slow
class ShortLogsTest {
    private static final String CLUSTER = "kDCTwoXeTa25wIG8Ag2tqA";
    private static final String NONE = "found no text log";
    private static final String LOST = ",LOST,";

    @TempDir
    Path folder;
    private Path nodes;
    private Path copies;

    private enum Way { SCRIPT, INTO }

    @BeforeEach
    void fourControllers() throws IOException {
        Path unpacked = folder.resolve("unpacked");
        Captures.unpack(Samples.all().resolve("voter-changes.tar.xz"), unpacked);
        nodes = unpacked.resolve("voter-changes");
        copies = Files.createDirectory(folder.resolve("copies"));
    }

    /** Returns what it printed on stderr. */
    private String collect(Way way, int node, Path... paths) throws Exception {
        Stream<String> given = Stream.of(paths).map(Path::toString);
        if (way == Way.INTO) {
            Ran ran = Ran.run(Stream.concat(Stream.of("collect", "--keep-free", "0", "--into", copies + "/host" + node), given)
                .toArray(String[]::new));
            assertEquals(0, ran.code(), ran.err());
            return ran.err();
        }
        Path script = Files.writeString(folder.resolve("collect.sh"), Ran.run("collect").out());
        Process shell = new ProcessBuilder(Stream.concat(Stream.of("sh", script.toString()), given).toList())
            .redirectOutput(copies.resolve("host" + node + ".tar").toFile()).start();
        String err = new String(shell.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, shell.waitFor(), err);
        return err;
    }

    private void collectAll(Way way) throws Exception {
        for (int node = 1; node <= 4; node++) {
            assertFalse(collect(way, node, data(node)).contains(NONE));
        }
    }

    private Path data(int node) {
        return nodes.resolve("node" + node + "/data");
    }

    private Path logs(int node) {
        return nodes.resolve("node" + node + "/logs");
    }

    private String changes(Path capture) {
        return Ran.run("voters", "--changes", "--format", "csv", capture.toString()).out();
    }

    private void edit(Path logs, String regex, String replacement) throws IOException {
        try (Stream<Path> files = Files.list(logs)) {
            for (Path file : files.toList()) {
                Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
            }
        }
    }

    private String stored() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(copies)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }

    @ParameterizedTest
    @EnumSource
    void theLogsBesideADirectoryShowTheLostChangeAlsoWhenRedacted(Way way) throws Exception {
        collectAll(way);
        assertTrue(changes(copies).contains(LOST), changes(copies));
        Path redacted = folder.resolve("redacted");
        assertEquals(0, Ran.run("redact", copies.toString(), "--output", redacted.toString()).code());
        assertTrue(changes(redacted).contains(LOST), changes(redacted));
        for (Path capture : List.of(copies, redacted)) {
            String audit = Ran.run("audit", capture.toString()).flat();
            assertTrue(audit.contains("the errors and warnings that collect left out"), audit);
            assertTrue(Ran.run("logs", capture.toString()).flat().contains("that collect left out"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFolderOfLogsCanBeAPath(Way way) throws Exception {
        Path elsewhere = Files.move(logs(1), folder.resolve("elsewhere"));
        assertTrue(collect(way, 1, data(1)).contains(NONE));
        assertFalse(collect(way, 1, data(1), elsewhere).contains(NONE));
        assertTrue(stored().contains("[RaftManager id=1] Completed transition"));
    }

    /** This is what kafka-run-class.sh passes when it is started as bin/kafka-server-start.sh. A shell stands in for Kafka. */
    @ParameterizedTest
    @EnumSource
    @EnabledOnOs(OS.LINUX)
    void aRelativeFolderIsResolvedInTheDirectoryOfItsProcess(Way way) throws Exception {
        Path home = Files.createDirectories(folder.resolve("opt/kafka home/bin")).getParent();
        Files.move(logs(1), home.resolve("logs"));
        Process kafka = new ProcessBuilder("sh", "-c", "echo started; read line", "java", "-Dkafka.logs.dir=bin/../logs",
            "kafka.Kafka").directory(home.toFile()).start();
        try {
            assertEquals("started", kafka.inputReader().readLine());
            assertFalse(collect(way, 1, data(1)).contains(NONE));
        } finally {
            kafka.destroyForcibly().waitFor();
        }
        assertTrue(stored().contains("[RaftManager id=1] Completed transition"));
        assertEquals(way == Way.SCRIPT, collect(way, 1, data(1)).contains(NONE), "the collector remembers the folder");
    }

    @ParameterizedTest
    @EnumSource
    void theLogsOfAnotherNodeOrClusterAreNotTaken(Way way) throws Exception {
        edit(logs(1), CLUSTER, "AnotherClusterOnThisVM");
        assertTrue(collect(way, 1, data(1), logs(1), logs(2)).contains(NONE));
        assertFalse(stored().contains("RaftManager"));
    }

    @ParameterizedTest
    @EnumSource
    void outsideThePathsTheNodeIdIsNotEnough(Way way) throws Exception {
        edit(logs(1), "(?m)^.*(" + CLUSTER + "|irectoryId|snapshot 0).*\\n", "");
        assertTrue(collect(way, 1, data(1)).contains(NONE));
        assertFalse(collect(way, 1, data(1).getParent()).contains(NONE));
    }

    @ParameterizedTest
    @EnumSource
    void noUserIsNamedAndAForgedLineStaysInDoubt(Way way) throws Exception {
        String time = "[2026-12-30 09:44:28,000] ";
        String voters = Files.readAllLines(logs(1).resolve("server.log")).stream().filter(line -> line.contains("Latest set of"))
            .reduce((earlier, later) -> later).orElseThrow().replaceFirst("^\\[.*?] ", time)
            .replaceFirst("at offset \\d+", "at offset 999");
        Files.write(logs(1).resolve("server.log"), List.of(
            time + "INFO [GroupCoordinator id=1] Member joins group alice (kafka.Kafka)", voters,
            time + "INFO bob in Empty state (org.apache.kafka.coordinator.group.GroupMetadataManager)",
            time + "ERROR Encountered fatal fault: User:carol (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)",
            "java.lang.RuntimeException: login of dave failed"), StandardOpenOption.APPEND);
        collectAll(way);
        String stored = stored();
        assertTrue(Stream.of("alice", "bob", "carol", "dave").noneMatch(stored::contains));
        assertTrue(stored.contains("(kraftaudit.Forgeable)\n" + voters), "the forged line is marked");
        assertTrue(Ran.run("logs", "--format", "csv", copies.toString()).out().contains("HALTED"));
    }

    @Test
    void theCollectorContinuesALogAfterARotationAndRepeatsNoLine() throws Exception {
        Path log = logs(1).resolve("server.log");
        List<String> lines = Files.readAllLines(log);
        long transitions = lines.stream().filter(line -> line.contains("Completed transition")).count();
        Files.write(log, lines.subList(0, lines.size() / 3));
        collect(Way.INTO, 1, data(1));
        Files.write(log, lines.subList(lines.size() / 3, lines.size() / 2), StandardOpenOption.APPEND);
        Files.move(log, logs(1).resolve("server.log.2026-12-30-09"));
        Files.write(log, lines.subList(lines.size() / 2, lines.size()));
        collect(Way.INTO, 1, data(1));
        collect(Way.INTO, 1, data(1));
        assertEquals(transitions, stored().lines().filter(line -> line.contains("Completed transition")).count());
    }

    @Test
    void aCollectorThatStartedBeforeKafkaSaysWhenItFindsTheLogs() throws Exception {
        Path away = Files.move(logs(1), folder.resolve("away"));
        Instant now = Instant.now();
        try (Collector collector = new Collector(copies, List.of(data(1)), Optional.empty(), Optional.empty())) {
            assertTrue(collector.collect(now).toString().contains(NONE));
            Files.move(away, logs(1));
            String notices = collector.collect(now.plusSeconds(3600)).toString();
            assertTrue(notices.contains("has now found the text logs"), notices);
        }
    }
}
