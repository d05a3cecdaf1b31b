package kraftaudit.audit.facts.replicas;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * A node's copy, held against its registration.
 *
 * @param metadataEnd how much of the cluster's metadata log it has seen; 0 without a log. Records of another branch do not count
 * @param changing    whether it may have been running when it was copied, or has run since
 * @param whole       whether all its log directories are here
 * @param blank       whether its disks were replaced by newly formatted ones
 */
public record BrokerCopy(NodeCopy node, int id, Broker.Phase phase, long metadataEnd, boolean changing, boolean whole,
    boolean blank) {
    /** Kafka cannot parse this as the name of a segment. It stops before it opens another one, and names this file. */
    public static final String REPAIR_BLOCK = "0-REPAIR-IN-PROGRESS.log";

    static BrokerCopy of(NodeCopy node, CaptureHistory cluster, Optional<ClusterState> state) {
        int id = node.id();
        Optional<Entity> registration = state.flatMap(end -> end.entities(Kind.BROKER).filter(one -> one.nodeId() == id)
            .findFirst());
        Broker broker = registration.map(one -> Broker.of(state.get(), one))
            .orElse(new Broker(id, Broker.Phase.UNREGISTERED, List.of()));
        Optional<HeldOffsets> log = history(node, cluster).map(CopyHistory::held).filter(held -> !held.isEmpty());
        List<String> ids = node.disks().stream().flatMap(disk -> disk.id().stream()).map(DirectoryId::toString).toList();
        int expected = node.configured().isEmpty() ? broker.directories().size() : node.configured().size();
        boolean whole = expected > 0 && (node.configured().isEmpty() ? ids.containsAll(broker.directories())
            : node.disks().size() >= expected);
        // Before 3.7 a directory has no id, and only the settings show that all of them are here.
        boolean replaced = broker.directories().isEmpty()
            ? registration.isPresent() && whole && node.disks().stream().allMatch(disk -> disk.meta().isPresent())
            : ids.size() >= expected && Collections.disjoint(ids, broker.directories());
        boolean blank = replaced && log.isEmpty() && node.disks().stream().noneMatch(Disk::hadPartitions);
        long metadataEnd = log.map(own -> sharedEnd(own, cluster)).orElse(0L);
        BrokerCopy still = new BrokerCopy(node, id, broker.phase(), metadataEnd, false, whole || blank, blank);
        boolean changing = CopySigns.of(still, cluster, registration, TextLogs.NONE, any -> false).mayHaveChanged();
        return new BrokerCopy(node, id, broker.phase(), metadataEnd, changing, whole || blank, blank);
    }

    private static long sharedEnd(HeldOffsets own, CaptureHistory cluster) {
        OptionalLong fork = cluster.main().map(main -> own.divergence(main.held())).orElse(OptionalLong.empty());
        return Math.min(own.endOffset(), Math.max(1, fork.orElse(Long.MAX_VALUE)));
    }

    BrokerCopy standingStill() {
        return new BrokerCopy(node, id, phase, metadataEnd, false, whole, blank);
    }

    /** Whether all that was copied of it are empty directories, as on new disks that nobody has formatted yet. */
    public boolean isUnformatted() {
        return node.disks().stream().allMatch(disk -> disk.scan().isEmpty() && disk.files().isEmpty());
    }

    /** Whether partitions were copied or listed. The archive of {@code collect} has a listing even if there are none. */
    public static boolean hasPartitions(Disk disk) {
        return disk.hasFolders() && (disk.hadPartitions() || !disk.contents().folders().isEmpty());
    }

    public static boolean hasPartitions(NodeCopy node) {
        return node.disks().stream().anyMatch(BrokerCopy::hasPartitions);
    }

    /** The node's own metadata log. */
    public static Optional<CopyHistory> history(NodeCopy node, CaptureHistory cluster) {
        return node.disks().get(0).scan().flatMap(scan -> cluster.copies().stream().filter(copy -> copy.scan() == scan)
            .findFirst());
    }

    /** Whether a repair that was begun keeps the node of a copy from starting. */
    public static boolean isBlocked(CopyHistory copy) {
        return copy.scan().directory().files().stream().anyMatch(file -> file.ownName().equals(REPAIR_BLOCK));
    }

    /**
     * The highest offset that its checkpoints note for a partition, whether or not the folder is there. Kafka does not rewrite
     * the file in a directory that has no partition left, so one that is still in use goes before the others.
     */
    public long notedEnd(String partition) {
        boolean notedInUse = false;
        long inUse = 0;
        long anywhere = 0;
        for (Disk disk : node.disks()) {
            OptionalLong noted = disk.contents().offsets().highWatermark(partition);
            anywhere = Math.max(anywhere, noted.orElse(0));
            if (node.disks().size() > 1 && noted.isPresent() && !disk.contents().folders().isEmpty()) {
                notedInUse = true;
                inUse = Math.max(inUse, node.isOutsideLogDirs(disk) ? 0 : noted.getAsLong());
            }
        }
        return notedInUse ? inUse : anywhere;
    }
}
