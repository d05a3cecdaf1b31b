package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.identity.PartitionMetadata;

/** A log directory on the node: whose it is, and whether Kafka uses it. */
final class LogDirectory implements AutoCloseable {
    private final Path path;
    private Optional<FileChannel> lock = Optional.empty();

    LogDirectory(Path path) throws IOException {
        this.path = path.toRealPath();
    }

    Path path() {
        return path;
    }

    /** An empty id is not compared, because the copy did not have it. Without any, the script has gone by the settings. */
    void mustBelongTo(String node, String clusterId, String directoryId) throws IOException, Refusal {
        if (clusterId.isEmpty() && directoryId.isEmpty()) {
            return;
        }
        Properties identity = identity(path);
        boolean isDirectory = directoryId.isEmpty() ? node.equals(nodeId(identity))
            : matches(identity, "directory.id", directoryId);
        if (!isDirectory || !matches(identity, "cluster.id", clusterId)) {
            throw new Refusal(path + " is not the log directory of node " + node + " that was audited");
        }
    }

    /** Kafka stops at another node id, and at a metadata log with another topic id. */
    void mustLetControllerStart(String node) throws IOException, Refusal {
        if (Files.exists(path.resolve("meta.properties")) && !node.equals(nodeId(identity(path)))) {
            throw Refusal.changed("meta.properties");
        }
        Path topic = path.resolve(MetadataRepair.FOLDER).resolve("partition.metadata");
        String text = Files.exists(topic) ? Files.readString(topic, StandardCharsets.ISO_8859_1) : "";
        if (!text.isEmpty() && !text.contains(PartitionMetadata.METADATA_TOPIC_ID)) {
            throw Refusal.changed(MetadataRepair.FOLDER + "/partition.metadata");
        }
    }

    static Properties identity(Path directory) throws IOException {
        Properties identity = new Properties();
        try (InputStream in = Files.newInputStream(directory.resolve("meta.properties"))) {
            identity.load(in);
        }
        return identity;
    }

    static String nodeId(Properties identity) {
        return identity.getProperty("node.id", identity.getProperty("broker.id", "")).strip();
    }

    private static boolean matches(Properties identity, String key, String expected) {
        return expected.isEmpty() || expected.equals(identity.getProperty(key, "").strip());
    }

    /** Kafka refuses a foreign folder in a log directory, and deletes one in a partition's folder with the partition. */
    Path outside(String old) throws Refusal, IOException {
        Path folder = Path.of(old).normalize();
        if (!folder.isAbsolute()) {
            throw new Refusal("set OLD to the full path of a folder outside the log directories");
        }
        for (Path above = Writes.nearest(folder).toRealPath(); above != null; above = above.getParent()) {
            if (above.equals(path) || Files.exists(above.resolve("meta.properties"))) {
                throw new Refusal("OLD is inside a log directory");
            }
        }
        String type = Writes.store(folder).type();
        if (List.of("overlay", "tmpfs").contains(type) && !type.equals(Writes.store(path).type())) {
            throw new Refusal("OLD is in memory or in the container, and would be lost on a restart: put it on a volume");
        }
        return folder;
    }

    /** Takes Kafka's own lock, which holds across containers, until this is closed. A dry run creates no lock file. */
    void mustBeStopped(boolean dryRun) throws IOException, Refusal {
        Path file = path.resolve(".lock");
        if (!dryRun && !Files.exists(file)) {
            Writes.giveToOwnerOfFolder(Files.createFile(file));
        }
        try {
            if (Files.exists(file)) {
                lock = Optional.of(FileChannel.open(file, StandardOpenOption.WRITE));
            }
            if (lock.isPresent() && lock.get().tryLock() == null || isOpenElsewhere() || isSiblingLocked()) {
                throw new Refusal("Kafka is running");
            }
        } catch (OverlappingFileLockException taken) {
            throw new Refusal("Kafka is running");
        }
    }

    /**
     * A broker releases the lock of a directory that has gone offline, and runs on with the others. Those do not count if this
     * directory is only a copy in another place.
     */
    private boolean isSiblingLocked() throws IOException {
        Set<Path> directories = new HashSet<>();
        for (String name : System.getProperty("log.dirs", "").split(",")) {
            if (!name.isEmpty() && Files.isDirectory(Path.of(name))) {
                directories.add(Path.of(name).toRealPath());
            }
        }
        if (!directories.remove(path)) {
            return false;
        }
        for (Path file : directories.stream().map(sibling -> sibling.resolve(".lock")).filter(Files::isReadable).toList()) {
            try (FileChannel channel = FileChannel.open(file)) {
                if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A combined node takes its lock only once it has found a quorum. Until then, its open metadata log gives it away. */
    private boolean isOpenElsewhere() {
        Path log = path.resolve(MetadataRepair.FOLDER);
        return list(Path.of("/proc")).stream().filter(process -> process.getFileName().toString().matches("[0-9]+"))
            .filter(process -> !process.endsWith(Long.toString(ProcessHandle.current().pid())))
            .flatMap(process -> list(process.resolve("fd")).stream()).anyMatch(open -> isIn(open, log));
    }

    private static boolean isIn(Path descriptor, Path folder) {
        try {
            Path target = Files.readSymbolicLink(descriptor);
            return target.getNameCount() > 1 && target.getParent().endsWith(MetadataRepair.FOLDER)
                && Files.isSameFile(descriptor, folder.resolve(target.getFileName()));
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    /** Empty for a process that has ended or belongs to another user, and on a system without /proc. */
    private static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of();
        }
    }

    @Override
    public void close() throws IOException {
        if (lock.isPresent()) {
            lock.get().close();
        }
    }
}
