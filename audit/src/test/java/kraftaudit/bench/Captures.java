package kraftaudit.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.production.Production;
import kraftaudit.written.BigLogs;
import kraftaudit.written.BigLogs.Shape;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/** Captures to measure with: written once into a folder, with the same bytes for the same name, and kept until it is deleted. */
final class Captures {
    private static final String LOG = "__cluster_metadata-0";
    private static final long SEED = 1;
    /** The api keys of RegisterBroker, FeatureLevel, BeginTransaction (with the first levels) and RegisterController. */
    private static final Set<Integer> REPEATED = Set.of(0, 12, 23, 27);

    private final Path folder;

    Captures(Path folder) {
        this.folder = folder;
    }

    Path folder() {
        return folder;
    }

    /** A log of one shape in segments of some length. */
    Path log(Shape shape, int megabytes, int segmentMegabytes) throws IOException {
        Path capture = folder.resolve(String.format(Locale.ROOT, "%s-%d-%d", shape.name().toLowerCase(Locale.ROOT), megabytes,
            segmentMegabytes));
        return made(capture, () -> BigLogs.write(capture.resolve(LOG), shape, SEED, (long) megabytes << 20,
            (long) segmentMegabytes << 20));
    }

    /** Copies of one log, as links to its segments. */
    Path copies(Path log, int copies) throws IOException {
        Path capture = folder.resolve(log.getFileName() + "-" + copies + "-copies");
        return made(capture, () -> {
            for (int i = 1; i <= copies; i++) {
                Path copy = Files.createDirectories(capture.resolve("node" + i).resolve(LOG));
                for (Path segment : segments(log)) {
                    Files.createLink(copy.resolve(segment.getFileName()), segment);
                }
                Files.writeString(copy.resolveSibling("meta.properties"),
                    "version=1\nnode.id=" + i + "\ncluster.id=AAAAAAAAAAAAAAAAAAAAAA\n");
            }
        });
    }

    /** Three voters whose log has many events of one kind. */
    Path events(Repeated kind, int count) throws IOException {
        Path capture = folder.resolve(kind.name().toLowerCase(Locale.ROOT) + "-times-" + count);
        return made(capture, () -> voters(capture, kind.log(count)));
    }

    /** Three voters, of which one has a text log for each hour. */
    Path textLogs(int count) throws IOException {
        Path capture = folder.resolve("text-logs-times-" + count);
        return made(capture, () -> {
            voters(capture, Repeated.EPOCHS.log(3));
            Path logs = Files.createDirectories(capture.resolve("node1/logs"));
            for (int hour = 0; hour < count; hour++) {
                String stamp = Instant.ofEpochMilli(WrittenLog.START).minus(Duration.ofHours(hour)).toString();
                Files.writeString(logs.resolve("server.log." + stamp.substring(0, 13).replace('T', '-')),
                    ("[" + stamp.substring(0, 13).replace('T', ' ') + ":00:00,000] INFO [RaftManager id=1] Node 3 disconnected. "
                    + "(org.apache.kafka.clients.NetworkClient)\n").repeat(3));
            }
        });
    }

    /** Three voters and many brokers, each with its log and its settings. */
    Path nodes(int count) throws IOException {
        Path capture = folder.resolve("nodes-times-" + count);
        return made(capture, () -> {
            WrittenLog log = Repeated.EPOCHS.log(3);
            voters(capture, log);
            for (int id = 11; id < 11 + count; id++) {
                Path node = capture.resolve("broker" + id);
                log.node(WrittenCapture.ID, id, 1).write(node.resolve("data"));
                Files.write(node.resolve("server.properties"), List.of("node.id=" + id, "process.roles=broker",
                    "log.dirs=/var/lib/kafka", "listeners=PLAINTEXT://b" + id + ":9092", "controller.listener.names=CONTROLLER",
                    "controller.quorum.bootstrap.servers=c1:9093,c2:9093"));
            }
        });
    }

    private static void voters(Path capture, WrittenLog log) {
        for (int id = 1; id <= 3; id++) {
            WrittenCapture.node(log, id, 1).write(capture.resolve("node" + id));
        }
    }

    /** A small log with many checkpoints of it. */
    Path checkpoints(int count) throws IOException {
        Path capture = folder.resolve("checkpoints-" + count);
        return made(capture, () -> {
            Path log = capture.resolve(LOG);
            BigLogs.write(log, Shape.NO_OP, SEED, 16 << 20, 16 << 20);
            for (int i = 1; i <= count; i++) {
                byte[] checkpoint = Checkpoints.fixed(1, 1_700_000_000_000L, 1_700_000_000_000L,
                    DataValues.metadataVersion(33), DataValues.noOp());
                Files.write(log.resolve(Checkpoints.name(40L * i, 1)), checkpoint);
            }
        });
    }

    /** A real log, followed again and again by those of its batches that begin with a registration or a feature level. */
    Path registrations(Path segment, int megabytes) throws IOException {
        return repeated(folder.resolve("registrations-" + megabytes), segment, megabytes, REPEATED::contains);
    }

    /** A production week, {@code usual} or {@code large}. */
    Path week(String size) throws IOException {
        Path capture = folder.resolve("week-" + size);
        if (!Files.exists(Path.of(capture + ".truth.json"))) {
            Production.main(capture.toString(), size);
        }
        return capture;
    }

    /** A real segment, and then again and again its data batches that begin with one of some record types. */
    Path repeated(Path capture, Path segment, int megabytes, IntPredicate types) throws IOException {
        return made(capture, () -> {
            byte[] real = Files.readAllBytes(segment);
            List<MutableRecordBatch> batches = new ArrayList<>();
            MemoryRecords.readableRecords(ByteBuffer.wrap(real)).batches().forEach(batches::add);
            long end = batches.get(batches.size() - 1).nextOffset();
            int epoch = batches.get(batches.size() - 1).partitionLeaderEpoch();
            batches.removeIf(batch -> batch.isControlBatch() || !types.test(batch.iterator().next().value().get(1)));
            ByteBuffer log = ByteBuffer.allocate(megabytes << 20).put(real);
            for (int i = 0; log.remaining() >= batches.get(i).sizeInBytes(); i = (i + 1) % batches.size()) {
                MutableRecordBatch batch = batches.get(i);
                end += batch.countOrNull();
                batch.setLastOffset(end - 1);
                batch.setPartitionLeaderEpoch(epoch);
                batch.writeTo(log);
            }
            Files.write(Files.createDirectory(capture.resolve(LOG)).resolve(segment.getFileName()),
                Arrays.copyOf(log.array(), log.position()));
        });
    }

    static List<Path> segments(Path capture) throws IOException {
        try (Stream<Path> files = Files.list(capture.resolve(LOG))) {
            return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        }
    }

    static long length(Path capture) throws IOException {
        long length = 0;
        for (Path segment : segments(capture)) {
            length += Files.size(segment);
        }
        return length;
    }

    /** What makes the files of a capture. */
    private interface Making {
        void make() throws IOException;
    }

    /** A capture that was left half done has no mark beside it and is made again. */
    private Path made(Path capture, Making making) throws IOException {
        Path mark = folder.resolve(capture.getFileName() + ".made");
        if (!Files.exists(mark)) {
            delete(capture);
            Files.createDirectories(capture);
            making.make();
            Files.createFile(mark);
        }
        return capture;
    }

    private static void delete(Path capture) throws IOException {
        if (!Files.exists(capture)) {
            return;
        }
        List<Path> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(capture)) {
            files.forEach(all::add);
        }
        for (int i = all.size() - 1; i >= 0; i--) {
            Files.delete(all.get(i));
        }
    }
}
