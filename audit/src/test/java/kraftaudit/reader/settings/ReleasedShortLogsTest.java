package kraftaudit.reader.settings;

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
import java.util.UUID;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Release 0.8.0 took short logs of the sample {@code voter-changes} with its command, its shell script and its collector. */
class ReleasedShortLogsTest {
    private static final Path SAMPLE = Path.of("../samples/voter-changes.tar.xz");

    @TempDir
    private Path folder;

    private static Path stored(String way) {
        return Path.of("src/test/resources/released/short-logs-" + way + "-f752dd2b5.tar.xz");
    }

    /** The aborted and the lost change are only in the text logs. */
    @ParameterizedTest
    @ValueSource(strings = {"command", "script", "collected"})
    void theyShowTheChangesAndTheStartsOfTheWholeLogs(String way) throws Exception {
        assertEquals(List.of("ABORTED", "LOST", "COMMITTED", "COMMITTED"),
            Ran.run("voters", "--changes", "--format", "csv", stored(way).toString()).csv().stream()
                .map(row -> row.get("outcome")).toList());
        assertFalse(starts(SAMPLE).isEmpty());
        assertEquals(starts(SAMPLE), starts(stored(way)));
    }

    @Test
    void theCollectorGoesOnWhereTheReleaseStopped() throws Exception {
        Captures.unpack(stored("collected"), folder.resolve("evidence"));
        Captures.unpack(SAMPLE, folder.resolve("kafka"));
        Path host = folder.resolve("evidence/host1");
        Path node = folder.resolve("kafka/voter-changes/node1").toRealPath();
        moveProgress(host, "/srv/kafka/node1/data", node.resolve("data"));
        moveProgress(host, "/srv/kafka/node1/logs", node.resolve("logs"));
        String before = shortLogs(host);
        String added = "[2026-12-30 10:05:00,000] INFO Kafka version: 4.4.0 (org.apache.kafka.common.utils.AppInfoParser)\n";
        Files.writeString(node.resolve("logs/server.log"), added, StandardOpenOption.APPEND);

        try (Collector collector = new Collector(host, List.of(node), Optional.empty(), Optional.of(0L))) {
            collector.collect(Instant.parse("2027-01-09T00:00:00Z"));
        }

        String after = shortLogs(host);
        assertTrue(after.startsWith(before), after);
        assertEquals(List.of(added.strip()), after.substring(before.length()).lines().filter(line -> line.startsWith("[2026"))
            .toList());
    }

    /** The collector names its progress after the paths of Kafka's folders. */
    private static void moveProgress(Path host, String from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(host.resolve(".kraft-audit-collector"))) {
            Path progress = files.filter(file -> file.toString().contains(hash(from))).findFirst().orElseThrow();
            Files.move(progress,
                progress.resolveSibling(progress.getFileName().toString().replace(hash(from), hash(to.toString()))));
        }
    }

    private static String hash(String path) {
        return UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static String shortLogs(Path host) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(host.resolve("2027-01/node1/logs"))) {
            for (Path file : files.sorted().toList()) {
                all.append(Files.readString(file));
            }
        }
        return all.toString();
    }

    private static List<String> starts(Path copies) throws Exception {
        return Ran.run("logs", "--format", "csv", copies.toString()).csv().stream()
            .filter(row -> row.get("kind").equals("PROCESS_START")).map(row -> row.get("node") + " " + row.get("timestamp"))
            .sorted().toList();
    }
}
