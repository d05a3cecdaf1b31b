package kraftaudit.audit.facts.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.DiskUsage.Obstacle;
import kraftaudit.audit.DiskUsage.Why;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;

/**
 * A replica whose retention or compaction cannot go on.
 *
 * @param certain false if the settings that apply to it are unknown
 */
public record Blocked(int broker, Disk disk, Obstacle obstacle, boolean ofCompaction, boolean certain) {
    /**
     * Those of a cluster. It reads about one time index for each partition.
     *
     * @param examined how many replicas were looked at
     */
    public record All(List<Blocked> replicas, long examined) {
        public static All of(Analysis analysis) {
            Disks disks = Disks.of(analysis);
            List<Blocked> found = new ArrayList<>();
            long examined = 0;
            for (NodeCopy node : analysis.nodes().stream().filter(NodeCopy::hasFolders).toList()) {
                BrokerSettings settings = new BrokerSettings(analysis, node);
                int broker = node.id();
                StartTime now = StartTime.ofCapture(analysis, node);
                for (Disk disk : node.disks()) {
                    List<Disks.Folder> inUse = disks.folders(disk).stream()
                        .filter(folder -> folder.isInUse() && !folder.found().segments().isEmpty()).toList();
                    found.addAll(inUse.parallelStream().map(folder -> find(broker, disk,
                        folder.log(disks.files(disk).of(folder.found())), settings.of(folder.found().name().topic()), now))
                        .flatMap(Optional::stream).toList());
                    examined += inUse.size();
                }
            }
            return new All(List.copyOf(found), examined);
        }
    }

    private static Optional<Blocked> find(int broker, Disk disk, PartitionLog log, RetentionSettings settings, StartTime now) {
        if (settings.lacksCleaner()) {
            Obstacle disabled = new Obstacle(Why.CLEANER_DISABLED, log.name(), log.start(), log.bytes(0, log.count()),
                OptionalLong.empty(), OptionalLong.empty());
            return Optional.of(new Blocked(broker, disk, disabled, true, true));
        }
        Optional<Obstacle> ofRetention = new Retention(log, settings, now).obstacle();
        if (ofRetention.isPresent()) {
            return Optional.of(new Blocked(broker, disk, ofRetention.get(), false, settings.timeLimit().isPresent()));
        } else if (!settings.compacts().orElse(false)) {
            return Optional.empty();
        }
        return new Compaction(log, settings, now).futureSegment().map(future -> new Blocked(broker, disk, future, true, true));
    }
}
