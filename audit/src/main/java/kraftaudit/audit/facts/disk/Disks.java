package kraftaudit.audit.facts.disk;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Fate;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Replicas;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.OffsetCheckpoints;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.reader.space.DirectoryFiles;
import kraftaudit.reader.space.FolderFiles;
import kraftaudit.replay.state.Entity;

/** The log directories of the newest copy of each node, with their files and what the metadata says about them. */
public final class Disks {
    private final Map<Disk, DirectoryFiles> files = new IdentityHashMap<>();
    private final List<NodeCopy> nodes;
    private final Supplier<Replicas> replicas;
    /** Null until it is asked for. */
    private Map<Disk, List<Folder>> folders;

    /** A partition folder, with the partition of the metadata that it belongs to. */
    public record Folder(Replica replica, Optional<Entity> partition) {
        public PartitionFolder found() {
            return replica.folder().orElseThrow();
        }

        /** Whether the broker applies its topic's retention to it. */
        boolean isInUse() {
            return replica.isServed() && replica.why().fate() != Fate.UNUSED && partition.isPresent();
        }

        PartitionLog log(FolderFiles segments) {
            PartitionFolder.Extent extent = found().log();
            // The only replica needs nobody else to commit what it has.
            boolean alone = partition.filter(known -> known.partitionState().replicaCount() == 1).isPresent();
            Long cleanUpTo = Optional.ofNullable(replica.disk().orElseThrow().contents().offsets().files()
                .get(OffsetCheckpoints.OF_CLEANER)).flatMap(file -> file.value()).orElse(Map.of())
                .get(found().name().partition());
            return new PartitionLog(found().name().partition(), segments, extent.start(),
                extent.exact() ? OptionalLong.of(extent.end()) : OptionalLong.empty(),
                alone ? Long.MAX_VALUE : found().highWatermark().orElse(0),
                cleanUpTo == null ? OptionalLong.empty() : OptionalLong.of(cleanUpTo));
        }
    }

    private Disks(Analysis analysis) {
        nodes = analysis.nodes();
        nodes.forEach(node -> node.disks().forEach(disk -> files.put(disk, new DirectoryFiles(disk))));
        replicas = analysis::replicas;
    }

    /** Worked out once for each analysis. */
    public static Disks of(Analysis analysis) {
        return analysis.derived(Disks.class, Disks::new);
    }

    public DirectoryFiles files(Disk disk) {
        return files.get(disk);
    }

    public synchronized List<Folder> folders(Disk disk) {
        if (folders == null) {
            folders = byDisk(replicas.get());
        }
        return List.copyOf(folders.getOrDefault(disk, List.of()));
    }

    private static Map<Disk, List<Folder>> byDisk(Replicas replicas) {
        Map<Disk, List<Folder>> byDisk = new IdentityHashMap<>();
        if (replicas.areExamined()) {
            for (Outlook outlook : replicas.outlooks()) {
                outlook.replicas().stream().filter(replica -> replica.folder().isPresent()).forEach(replica -> byDisk
                    .computeIfAbsent(replica.disk().orElseThrow(), disk -> new ArrayList<>())
                    .add(new Folder(replica, outlook.partition())));
            }
        }
        return byDisk;
    }

    /** Reads the folders and measures their files, so that another thread need not. */
    public void measureAhead(BooleanSupplier wanted) {
        files.values().forEach(directory -> directory.measureAhead(wanted));
    }

    /** The nodes of which the free space of every copied log directory is known. */
    public List<Integer> measured() {
        return nodes.stream().filter(this::isMeasured).map(NodeCopy::id).toList();
    }

    /** Whether a node is one of {@link #measured}. */
    public boolean isMeasured(NodeCopy node) {
        return node.id() >= 0 && node.disks().stream().anyMatch(this::isMeasured)
            && node.disks().stream().allMatch(disk -> isMeasured(disk) || disk.files().isEmpty());
    }

    private boolean isMeasured(Disk disk) {
        return files(disk).space().isPresent();
    }
}
