package kraftaudit.audit.aged;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads segments with Kafka's own classes. */
final class Segments {
    private Segments() {
    }

    static List<Path> below(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d{20}\\.log")).sorted().toList();
        }
    }

    static List<RecordBatch> batchesBelow(Path folder) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        for (Path segment : below(folder)) {
            MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment))).batches().forEach(batches::add);
        }
        return batches;
    }
}
