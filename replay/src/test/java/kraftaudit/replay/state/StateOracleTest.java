package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** At the end of every batch the state is the same as Kafka's own image. */
class StateOracleTest {
    /** For every node of every sample that real processes wrote, if its log begins at 0. */
    static List<Path> logs() throws IOException {
        try (Stream<Path> paths = Files.walk(Samples.all())) {
            List<Path> logs = paths.filter(path -> path.endsWith("__cluster_metadata-0/00000000000000000000.log")
                && !path.toString().contains("target") && Samples.isOfReleasedKafka(path) && path.toFile().length() > 0)
                .sorted().toList();
            assertTrue(logs.size() > 60, logs.size() + " logs");
            return logs;
        }
    }

    @ParameterizedTest
    @MethodSource("logs")
    void isThatOfKafkaAtTheEndOfEveryBatch(Path first) throws IOException {
        assertTrue(compared(first.getParent().getParent(), 1) > 0, "no test at all");
    }

    /** Every record type that changes the state, in any order that a controller could write. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void isThatOfKafkaAfterAnything(long seed, @TempDir Path folder) throws IOException {
        new NodeDirectory().segment(0, new RandomMetadata(seed).batches(1500)).write(folder);
        assertTrue(compared(folder, 25) > 40, "hardly a test");
    }

    @Test
    void everyRecordTypeOfKafkaHasARow() {
        RecordTypes rows = new RecordTypes(Replayed.profile().apiKey(), true, new KeyNumbers());
        assertEquals(List.of(), Stream.of(MetadataRecordType.values())
            .filter(type -> rows.of(type.id()) == null).toList(), "no row in RecordTypes");
    }

    /** Compares the state with Kafka's image after every few batches that change it. */
    private static int compared(Path node, int every) throws IOException {
        CaptureHistory history = Replayed.folder(ReplayOptions.NONE, node);
        List<Path> segments;
        try (Stream<Path> files = Files.list(node.resolve("__cluster_metadata-0"))) {
            segments = files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        }
        int compared = 0;
        int changed = 0;
        KafkaImage kafka = new KafkaImage();
        try (StateFold fold = new StateFold(history, history.main().orElseThrow(), Schemas.builtIn(), Replayed.profile(), true,
                new KeyNumbers())) {
            for (Path segment : segments) {
                try (FileRecords records = FileRecords.open(segment.toFile(), false)) {
                    for (RecordBatch batch : records.batches()) {
                        if (kafka.apply(batch) && ++changed % every == 0) {
                            fold.advance(batch.nextOffset(), Change.Listener.NONE);
                            assertEquals(List.of(), kafka.differences(fold.state()), () -> node + " at " + batch.nextOffset());
                            compared++;
                        }
                    }
                }
            }
        }
        return compared;
    }
}
