package kraftaudit.reader.collect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.apache.kafka.common.utils.Utils;

/** A node's files and its collector, with a clock and a disk that the test controls. Each round is a new run. */
final class CollectingHost {
    static final String FIRST = "__cluster_metadata-0/00000000000000000000.log";
    /** Its records are from 14 November 2023, one second apart. */
    static final WrittenLog LOG = WrittenLog.of("static 1 2 3; lead 1; noop 199");

    final Path kafka;
    final Path logs;
    final Path into;
    Instant now = Instant.parse("2023-11-15T00:00:00Z");
    long diskBytes = 1L << 30;
    long usedByOthers;
    Optional<Long> keepFree = Optional.empty();

    CollectingHost(Path folder) throws IOException {
        kafka = folder.resolve("kafka");
        logs = Files.createDirectories(folder.resolve("logs"));
        into = folder.resolve("into");
        write("data", node(10));
        log("server.log", "first\n");
    }

    static NodeDirectory node(long end, long... rolls) {
        return LOG.upTo(end).directory(rolls).identity("kRaftAuditSampleClust0", 1, WrittenVoter.directory(1, 1))
            .staticQuorumState(1, 1, List.of(1, 2, 3));
    }

    void write(String directory, NodeDirectory node) throws IOException {
        Utils.delete(kafka.resolve(directory).toFile());
        node.write(kafka.resolve(directory));
    }

    void log(String name, String lines) throws IOException {
        Path file = Files.writeString(logs.resolve(name), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Files.setLastModifiedTime(file, FileTime.from(now));
    }

    Collector open() throws Exception {
        return new Collector(into, List.of(kafka), Optional.of(logs), new Space(into, keepFree, () -> diskBytes, this::free));
    }

    /** Returns what the collector printed. */
    String collect() throws Exception {
        now = now.plusSeconds(2);
        try (Collector collector = open()) {
            return collector.collect(now).stream().map(Notice::text).collect(Collectors.joining("\n"));
        }
    }

    String collectOn(String day) throws Exception {
        now = Instant.parse(day + "T00:00:00Z");
        return collect();
    }

    long free() {
        try {
            return diskBytes - usedByOthers - Months.files(into).stream().mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    FolderStatus status() {
        return FolderStatus.in(into, now).get(0);
    }

    LastRound.Node nodeStatus() {
        return status().round().nodes().get(0);
    }

    long collectedEnd() {
        return nodeStatus().newest().orElseThrow().offset() + 1;
    }

    /** Of all text logs below a folder, sorted. */
    static List<String> lines(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : Months.files(folder).stream().filter(any -> any.getParent().endsWith("logs")).toList()) {
            lines.addAll(Files.readAllLines(file));
        }
        return lines.stream().sorted().toList();
    }
}
