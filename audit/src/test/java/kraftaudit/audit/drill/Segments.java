package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/** The segments of partitions, read with Kafka's own classes. */
final class Segments {
    private static final int PAGE = 4096;

    private Segments() {
    }

    /** Those of all partitions below a folder. */
    static List<Path> below(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d{20}\\.log(\\.swap)?"))
                .filter(file -> !file.getParent().getFileName().toString().startsWith("__cluster_metadata")).sorted().toList();
        }
    }

    /** The sound batches, also those behind a hole. */
    static List<MutableRecordBatch> batches(Path segment) throws IOException {
        List<MutableRecordBatch> batches = new ArrayList<>();
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
        int at = 0;
        while (at < bytes.limit()) {
            Optional<MutableRecordBatch> batch = soundBatch(bytes.slice(at, bytes.limit() - at));
            batch.ifPresent(batches::add);
            at += batch.map(MutableRecordBatch::sizeInBytes).orElse(1);
        }
        return batches;
    }

    private static Optional<MutableRecordBatch> soundBatch(ByteBuffer bytes) {
        try {
            Iterator<MutableRecordBatch> batches = MemoryRecords.readableRecords(bytes).batches().iterator();
            return Optional.ofNullable(batches.hasNext() ? batches.next() : null)
                .filter(batch -> batch.magic() == 2 && batch.isValid());
        } catch (CorruptRecordException none) {
            return Optional.empty();
        }
    }

    /** The value of every message in a whole batch below a folder. */
    static Set<String> messages(Path folder) throws IOException {
        Set<String> messages = new HashSet<>();
        for (Path segment : below(folder)) {
            batches(segment).stream().filter(batch -> !batch.isControlBatch()).forEach(batch -> batch.forEach(record -> {
                if (record.hasValue()) {
                    messages.add(StandardCharsets.ISO_8859_1.decode(record.value()).toString());
                }
            }));
        }
        return messages;
    }

    /**
     * Takes the last batches from a segment, as a power loss does with what was not synced.
     *
     * @param torn whether a part of the first of them stays
     */
    static void cut(Path segment, int lost, boolean torn) throws IOException {
        List<MutableRecordBatch> batches = batches(segment);
        long length = batches.stream().limit(Math.max(0, batches.size() - lost)).mapToLong(MutableRecordBatch::sizeInBytes).sum();
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(length + (torn ? 30 : 0));
        }
    }

    /** The file keeps its length, but its last batches are zeros. */
    static void zeroTail(Path segment, int lost) throws IOException {
        long length = Files.size(segment);
        cut(segment, lost, false);
        Files.write(segment, new byte[(int) (length - Files.size(segment))], StandardOpenOption.APPEND);
    }

    /** How many batches of a segment end above an offset. */
    static int batchesAbove(Path segment, long offset) throws IOException {
        return (int) batches(segment).stream().filter(batch -> batch.baseOffset() >= offset).count();
    }

    /** Fills a page with zeros, as a power loss does if later pages reached the disk first. The last full one is page 0. */
    static void losePage(Path segment, int fromEnd) throws IOException {
        long page = Files.size(segment) / PAGE - 1 - fromEnd;
        if (page >= 0) {
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(PAGE), page * PAGE);
            }
        }
    }
}
