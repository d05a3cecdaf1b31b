package kraftaudit.bench;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;

/** What partition folders add to an audit: one broker with ten sparse segments of 100 MiB in each of its partitions. */
public final class PartitionFolders {
    private static final int SEGMENTS = 10;
    private static final int SEGMENT_BYTES = 100 << 20;

    private PartitionFolders() {
    }

    /** @param args a folder for the captures, the rounds, and the command that starts the product */
    public static void main(String[] args) throws IOException, InterruptedException {
        for (int count : List.of(4_000, 40_000)) {
            Path folder = Path.of(args[0], "folders-" + count);
            if (!Files.exists(folder.resolve("without"))) {
                write(folder, count);
            }
            Map<String, List<Double>> seconds = new TreeMap<>();
            for (int round = 0; round < Integer.parseInt(args[1]); round++) {
                for (String name : List.of("without", "with")) {
                    long begun = System.nanoTime();
                    int code = new ProcessBuilder(Stream.concat(Stream.of(args).skip(2), Stream.of("audit", folder + "/" + name))
                        .toList()).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
                    if (code != 0) {
                        throw new IllegalStateException("the audit of " + folder + "/" + name + " ended with " + code);
                    }
                    seconds.computeIfAbsent(name, key -> new ArrayList<>()).add((System.nanoTime() - begun) / 1e9);
                }
            }
            System.out.printf(Locale.ROOT, "%d partitions, %.1f TB: %.2f s with their folders, %.2f s without%n", count,
                1e-12 * count * SEGMENTS * SEGMENT_BYTES, Measured.median(seconds.get("with")),
                Measured.median(seconds.get("without")));
        }
    }

    private static void write(Path folder, int count) throws IOException {
        Uuid topic = new Uuid(7, 7);
        StringBuilder log = new StringBuilder("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; begin + mv 21 + end; "
            + "broker 1 epoch 6; unfence 1 epoch 6; " + WrittenCapture.record(DataValues.topic("orders", topic)));
        StringBuilder offsets = new StringBuilder("0\n" + count + "\n");
        for (int i = 0; i < count; i++) {
            log.append(i % 20 == 0 ? "; " : " + ").append(WrittenCapture.record(DataValues.of(new PartitionRecord()
                .setTopicId(topic).setPartitionId(i).setReplicas(List.of(1)).setIsr(List.of(1)).setLeader(1), 0)));
            offsets.append("orders ").append(i).append(' ').append(SEGMENTS * 1000).append('\n');
            partition(Files.createDirectories(folder.resolve("with/orders-" + i)), topic);
        }
        NodeDirectory node = WrittenCapture.node(WrittenLog.of(log + "; noop 3"), 1, 1)
            .file(".kafka_cleanshutdown", NodeFiles.cleanShutdown(6))
            .file("replication-offset-checkpoint", NodeFiles.utf8(offsets.toString()));
        node.write(folder.resolve("with"));
        node.write(folder.resolve("without"));
    }

    /** Only the last batch is real; the index leads to it. */
    private static void partition(Path folder, Uuid topic) throws IOException {
        Files.writeString(folder.resolve("partition.metadata"), "version: 0\ntopic_id: " + topic);
        Files.writeString(folder.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
        for (int i = 0; i < SEGMENTS; i++) {
            String name = NodeFiles.segmentName(i * 1000L);
            try (RandomAccessFile segment = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
                segment.setLength(SEGMENT_BYTES);
                if (i == SEGMENTS - 1) {
                    segment.seek(SEGMENT_BYTES);
                    segment.write(Batches.data(SEGMENTS * 1000 - 1, 0, WrittenLog.START, new byte[100]));
                    Files.write(folder.resolve(name.replace(".log", ".index")),
                        ByteBuffer.allocate(8).putInt(999).putInt(SEGMENT_BYTES).array());
                }
            }
        }
    }
}
