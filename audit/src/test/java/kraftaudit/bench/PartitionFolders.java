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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;

/** What partition folders add to audit and disk: one broker with ten sparse segments of 100 MiB in each of its partitions. */
public final class PartitionFolders {
    private static final int SEGMENTS = 10;
    private static final int SEGMENT_BYTES = 100 << 20;
    private static final String START = "static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; begin + mv 21 + end; "
        + "broker 1 epoch 6; unfence 1 epoch 6; ";

    private PartitionFolders() {
    }

    /** @param args a folder for the captures, the rounds, and the command that starts the product */
    public static void main(String[] args) throws IOException, InterruptedException {
        for (int count : List.of(4_000, 40_000)) {
            Path folder = written(Path.of(args[0]), count);
            Map<String, List<Double>> seconds = new TreeMap<>();
            for (int round = 0; round < Integer.parseInt(args[1]); round++) {
                for (String run : List.of("audit without", "audit with", "disk with")) {
                    seconds.computeIfAbsent(run, key -> new ArrayList<>())
                        .add(seconds(args, "", 0, run.split(" ")[0], folder.resolve(run.split(" ")[1])));
                }
            }
            System.out.printf(Locale.ROOT, "%d partitions, %.1f TB: audit %.2f s with folders, %.2f s without; disk %.2f s%n",
                count, 1e-12 * count * SEGMENTS * SEGMENT_BYTES, Measured.median(seconds.get("audit with")),
                Measured.median(seconds.get("audit without")), Measured.median(seconds.get("disk with")));
        }
        for (int lines : List.of(100_000, 330_000)) {
            Path folder = Path.of(args[0], "checkpoints-" + lines);
            if (!Files.exists(folder)) {
                writeCheckpoints(folder, lines);
            }
            System.out.printf(Locale.ROOT, "8 offset checkpoints of %d lines with -Xmx128m: audit %.2f s%n", lines,
                seconds(args, "-Xmx128m", 1, "audit", folder));
        }
    }

    /** The broker with its partition folders is in {@code with}, and without them in {@code without}. */
    static Path written(Path captures, int count) throws IOException {
        Path folder = captures.resolve("folders-" + count);
        if (!Files.exists(folder.resolve("without"))) {
            write(folder, count);
        }
        return folder;
    }

    private static double seconds(String[] args, String javaOptions, int highestCode, String command, Path capture)
        throws IOException, InterruptedException {
        ProcessBuilder process = new ProcessBuilder(Stream.concat(Stream.of(args).skip(2), Stream.of(command, capture.toString()))
            .toList()).redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD);
        if (!javaOptions.isEmpty()) {
            process.environment().put("JDK_JAVA_OPTIONS", javaOptions);
        }
        long begun = System.nanoTime();
        int code = process.start().waitFor();
        if (code > highestCode) {
            throw new IllegalStateException(command + " of " + capture + " ended with " + code);
        }
        return (System.nanoTime() - begun) / 1e9;
    }

    /** Two brokers with one folder each, whose checkpoints list many more partitions. */
    private static void writeCheckpoints(Path folder, int lines) throws IOException {
        Uuid topic = new Uuid(7, 7);
        WrittenLog log = WrittenLog.of(START + WrittenCapture.record(DataValues.topic("orders", topic)) + "; noop 3");
        for (int id = 1; id <= 2; id++) {
            NodeDirectory node = WrittenCapture.node(log, id, 1);
            char name = 'a';
            for (String kind : List.of("replication", "recovery-point", "log-start", "cleaner")) {
                String prefix = name++ + " ";
                node = node.file(kind + "-offset-checkpoint", NodeFiles.utf8(IntStream.range(0, lines)
                    .mapToObj(i -> prefix + i + " 5\n").collect(Collectors.joining("", "0\n" + lines + "\n", ""))));
            }
            node.write(folder.resolve("node" + id));
            partition(Files.createDirectories(folder.resolve("node" + id + "/orders-0")), topic);
        }
    }

    private static void write(Path folder, int count) throws IOException {
        Uuid topic = new Uuid(7, 7);
        StringBuilder log = new StringBuilder(START + WrittenCapture.record(DataValues.topic("orders", topic)));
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
