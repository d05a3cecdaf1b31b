package kraftaudit.replay.raft;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.raft.DynamicVoters;
import org.apache.kafka.server.common.Feature;

/** The log directory of a simulated node. It keeps the simulated times of its files, because the real ones mean nothing. */
final class Disk {
    static final String MOUNT_POINT = "/var/lib/kafka/data";
    /** Positions in a record batch. */
    private static final int LENGTH = 8;
    private static final int AFTER_LENGTH = 12;
    private static final int CHECKSUM = 17;
    private static final int AFTER_CHECKSUM = 21;

    private final Path folder;
    private final Time clock;
    private Uuid id;
    private long formatted;
    private long appended;
    private long voted;

    Disk(Path folder, Time clock) {
        this.folder = folder;
        this.clock = clock;
    }

    Path folder() {
        return folder;
    }

    Path metadataLog() {
        return folder.resolve("__cluster_metadata-0");
    }

    Uuid id() {
        return id;
    }

    /** @param initialVoters as for {@code --initial-controllers}; empty for a node that joins, and in a static quorum */
    void format(int node, Uuid directoryId, String clusterId, boolean isDynamic, Optional<String> initialVoters) {
        id = directoryId;
        formatted = clock.milliseconds();
        files().forEach(file -> file.toFile().delete());
        Formatter formatter = new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream())).setNodeId(node)
            .setClusterId(clusterId).addDirectory(folder.toString()).setMetadataLogDirectory(folder.toString())
            .setControllerListenerName(Link.LISTENER.value()).setHasDynamicQuorum(isDynamic)
            .setSupportedFeatures(Feature.PRODUCTION_FEATURES);
        initialVoters.map(DynamicVoters::parse).ifPresent(formatter::setInitialControllers);
        try {
            long began = System.currentTimeMillis();
            formatter.run();
            for (Path file : files()) {
                if (file.toString().endsWith(".checkpoint")) {
                    backdate(file, began);
                }
            }
            Files.writeString(folder.resolve("meta.properties"),
                "cluster.id=%s\ndirectory.id=%s\nnode.id=%d\nversion=1\n".formatted(clusterId, directoryId, node));
            Files.createDirectories(metadataLog());
        } catch (Exception failed) {
            throw new IllegalStateException("cannot format " + folder, failed);
        }
    }

    /** Kafka's formatter takes no clock, so its real times are replaced with the simulated one. */
    private void backdate(Path checkpoint, long realTime) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(checkpoint));
        for (int at = 0; at + Long.BYTES <= bytes.limit(); at++) {
            if (bytes.getLong(at) >= realTime && bytes.getLong(at) <= System.currentTimeMillis()) {
                bytes.putLong(at, formatted);
            }
        }
        for (int batch = 0; batch < bytes.limit(); batch += AFTER_LENGTH + bytes.getInt(batch + LENGTH)) {
            CRC32C checksum = new CRC32C();
            checksum.update(bytes.array(), batch + AFTER_CHECKSUM, AFTER_LENGTH + bytes.getInt(batch + LENGTH) - AFTER_CHECKSUM);
            bytes.putInt(batch + CHECKSUM, (int) checksum.getValue());
        }
        Files.write(checkpoint, bytes.array());
    }

    void noteAppend() {
        appended = clock.milliseconds();
    }

    void noteVote() {
        voted = clock.milliseconds();
    }

    /** Runs an action, and deletes the files that it created. A killed process has no time to close its log in order. */
    void withoutTrace(Runnable action) {
        Set<Path> before = new HashSet<>(files());
        action.run();
        files().stream().filter(file -> !before.contains(file)).forEach(file -> file.toFile().delete());
    }

    /** The indexes are left empty, because Kafka preallocates ten megabytes for each. */
    void copyTo(Path target) throws IOException {
        for (Path file : files()) {
            Path copy = target.resolve(folder.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            Files.write(copy, file.toString().contains("index") ? new byte[0] : Files.readAllBytes(file));
            Files.setLastModifiedTime(copy, FileTime.fromMillis(modified(file.getFileName().toString())));
        }
    }

    private long modified(String name) {
        if (name.equals("quorum-state")) {
            return voted;
        }
        boolean isFromFormat = name.endsWith(".properties") || name.startsWith("bootstrap")
            || name.endsWith("-0000000000.checkpoint");
        return isFromFormat ? formatted : Math.max(formatted, appended);
    }

    private List<Path> files() {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
