package kraftaudit.audit.facts.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.KraftAudit;
import kraftaudit.audit.DiskUsage.Kind;
import kraftaudit.audit.DiskUsage.Row;
import kraftaudit.audit.DiskUsage.Why;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's log classes delete and would compact in seeded partitions, against our forecast. */
class RetentionOracleTest {
    private static final int PARTITIONS = Integer.getInteger("disk.partitions", 40);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theForecastIsWhatKafkaDoes(boolean clean) throws Exception {
        Path data = folder.resolve("data");
        List<SeededPartition> partitions = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            partitions.add(SeededPartition.write(2 * i + (clean ? 0 : 1), clean, folder.resolve("scratch"), data));
        }
        node(partitions, clean).write(data);
        Map<String, Row> copied = segments(data);
        Map<String, Row> listed = segments(collect(data));
        int deleting = 0;
        for (SeededPartition partition : partitions) {
            Row row = copied.get(partition.topic());
            compareWithKafka(data, partition, clean, row);
            Row bounds = listed.get(partition.topic());
            assertEquals(row.bytes(), bounds.bytes());
            assertTrue(bounds.deletableAtLeast() <= row.deletableAtLeast() && row.deletableAtMost() <= bounds.deletableAtMost()
                && row.compactableBytes() <= bounds.compactableBytes(), () -> row + " against " + bounds);
            if (clean && partition.alone()) {
                assertEquals(bounds.deletableAtLeast(), bounds.deletableAtMost(), bounds::toString);
            }
            deleting += row.deletableAtLeast() > 0 && row.deletableAtLeast() < row.bytes() ? 1 : 0;
        }
        assertTrue(deleting >= PARTITIONS / 8, "partitions that lose some of their segments: " + deleting);
    }

    private static void compareWithKafka(Path data, SeededPartition partition, boolean clean, Row row) throws Exception {
        String about = partition + "\n" + row;
        UnifiedLog log = KafkaLog.open(data.resolve(partition.topic() + "-0"), partition.settings(), partition.id(),
            partition.logStart(), clean ? partition.end() : partition.activeBase(), clean);
        try {
            log.updateHighWatermark(partition.highWatermark());
            assertEquals(log.size(), row.bytes(), about);
            if (log.config().compact) {
                assertEquals(KafkaLog.cleanableBytes(log, partition.cleanUpTo()), row.compactableBytes(), about);
                if (row.why().compareTo(Why.COMPACTION_DUE) >= 0) {
                    assertEquals(KafkaLog.isDueForCompaction(log, partition.cleanUpTo()), row.why() == Why.COMPACTION_DUE,
                        about);
                }
            }
            log.deleteOldSegments();
            assertEquals(row.bytes() - log.size(), row.deletableAtLeast(), about);
            log.updateHighWatermark(partition.end());
            log.deleteOldSegments();
            assertEquals(row.bytes() - log.size(), row.deletableAtMost(), about);
        } finally {
            log.close();
        }
    }

    private static Map<String, Row> segments(Path capture) throws Exception {
        try (KraftAudit read = KraftAudit.read(capture)) {
            return read.disk(read.clusters().get(0), Instant.ofEpochMilli(KafkaLog.NOW)).get(0).rows().stream()
                .filter(row -> row.kind() == Kind.SEGMENTS)
                .collect(Collectors.toMap(row -> row.topic().orElseThrow(), row -> row));
        }
    }

    private Path collect(Path data) throws Exception {
        StringWriter script = new StringWriter();
        InProcess.run(new String[] {"collect"}, new PrintWriter(script), new PrintWriter(new StringWriter()));
        Path archive = folder.resolve("node.tar");
        assertEquals(0, new ProcessBuilder("sh", Files.writeString(folder.resolve("collect.sh"), script.toString()).toString(),
            data.toString()).redirectOutput(archive.toFile()).start().waitFor());
        return archive;
    }

    private static NodeDirectory node(List<SeededPartition> partitions, boolean clean) {
        StringBuilder log = new StringBuilder("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; begin + mv 21 + end; "
            + "broker 1 epoch 6; unfence 1 epoch 6; ");
        for (SeededPartition partition : partitions) {
            List<Integer> replicas = partition.alone() ? List.of(1) : List.of(1, 2);
            log.append(WrittenCapture.record(DataValues.topic(partition.topic(), partition.id()))).append(" + ");
            partition.settings().forEach((key, value) -> log.append(WrittenCapture.record(DataValues.of(new ConfigRecord()
                .setResourceType((byte) 2).setResourceName(partition.topic()).setName(key).setValue(value), 0))).append(" + "));
            log.append(WrittenCapture.record(DataValues.of(new PartitionRecord().setTopicId(partition.id()).setPartitionId(0)
                .setReplicas(replicas).setIsr(replicas).setLeader(1), 0))).append("; ");
        }
        NodeDirectory node = WrittenCapture.node(WrittenLog.of(log + "noop 3"), 1, 1)
            .file("server.properties", NodeFiles.utf8("node.id=1\nprocess.roles=broker,controller\n"))
            .file("replication-offset-checkpoint", offsets(partitions, partition -> Optional.of(partition.highWatermark())))
            .file("log-start-offset-checkpoint", offsets(partitions, partition -> Optional.of(partition.logStart())))
            .file("cleaner-offset-checkpoint", offsets(partitions, SeededPartition::cleanUpTo));
        return clean ? node.file(".kafka_cleanshutdown", NodeFiles.cleanShutdown(6)) : node;
    }

    private static byte[] offsets(List<SeededPartition> partitions, Function<SeededPartition, Optional<Long>> offset) {
        List<String> lines = partitions.stream().flatMap(partition -> offset.apply(partition)
            .map(value -> partition.topic() + " 0 " + value + "\n").stream()).toList();
        return NodeFiles.utf8("0\n" + lines.size() + "\n" + String.join("", lines));
    }
}
