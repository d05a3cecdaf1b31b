package kraftaudit.audit.views.disk;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.TriageTables;

/** The JSON of {@code disk}, and its rows as CSV. */
public record DiskDocument(int schemaVersion, List<DiagnosisEntry> diagnoses, List<PlanStep> plan, List<ClusterDisks> clusters) {
    public static final Table<Within<String, Within<DirectoryEntry, UsageEntry>>> TABLE =
        Table.<Within<DirectoryEntry, UsageEntry>>empty()
            .with("broker", line -> line.parent().broker())
            .with("log_directory", line -> line.parent().logDirectory())
            .with(Table.of(UsageEntry.class).without("obstacles"), Within::row)
            .with("start", line -> line.parent().start())
            .with("disk_bytes", line -> line.parent().fileSystem().map(DiskUsage.FileSystem::sizeBytes))
            .with("available_bytes", line -> line.parent().fileSystem().map(DiskUsage.FileSystem::availableBytes))
            .inCluster();

    /** The log directories of one cluster. */
    public record ClusterDisks(String clusterId, List<DirectoryEntry> logDirectories) {
        public static ClusterDisks of(String clusterId, List<DiskUsage> directories, KafkaTools tools) {
            return new ClusterDisks(clusterId, directories.stream().map(usage -> entry(usage, tools)).toList());
        }
    }

    /** See {@link DiskUsage}. */
    public record DirectoryEntry(OptionalInt broker, String logDirectory, Optional<String> path, Optional<String> start,
        Optional<DiskUsage.FileSystem> fileSystem, boolean complete, long bytes, List<UsageEntry> rows,
        List<DiskAdvice> advice) {
    }

    /** @param deletableBytes empty if only its bounds are known */
    public record UsageEntry(Optional<String> topic, DiskUsage.Kind kind, long bytes, OptionalLong deletableBytes,
        OptionalLong limitBytes, DiskUsage.Why why, long deletableAtLeast, long deletableAtMost, long blockedBytes,
        long compactableBytes, OptionalLong retentionMs, int folders, List<ObstacleEntry> obstacles) {
    }

    /** See {@link DiskUsage.Obstacle}. */
    public record ObstacleEntry(DiskUsage.Why why, String partition, long offset, long bytes, Optional<String> timestamp,
        Optional<String> until) {
    }

    public static DiskDocument of(List<ClusterDisks> clusters, Triage triage) {
        return new DiskDocument(Product.SCHEMA_VERSION, TriageTables.entries(triage), triage.plan(), clusters);
    }

    private static DirectoryEntry entry(DiskUsage usage, KafkaTools tools) {
        return new DirectoryEntry(usage.node(), usage.logDirectory(), usage.path(), Times.iso(usage.start()), usage.fileSystem(),
            usage.complete(), usage.bytes(), usage.rows().stream().map(DiskDocument::entry).toList(),
            DiskAdvice.of(usage, tools));
    }

    private static UsageEntry entry(DiskUsage.Row row) {
        boolean exact = row.deletableAtLeast() == row.deletableAtMost();
        List<ObstacleEntry> obstacles = row.obstacles().stream().map(obstacle -> new ObstacleEntry(obstacle.why(),
            obstacle.partition(), obstacle.offset(), obstacle.bytes(), Times.iso(obstacle.timestamp()),
            Times.iso(obstacle.until()))).toList();
        return new UsageEntry(row.topic(), row.kind(), row.bytes(),
            exact ? OptionalLong.of(row.deletableAtLeast()) : OptionalLong.empty(), row.limitBytes(), row.why(),
            row.deletableAtLeast(), row.deletableAtMost(), obstacles.stream().mapToLong(ObstacleEntry::bytes).sum(),
            row.compactableBytes(), row.retentionMs(), row.folders(), obstacles);
    }

    public String csv(CsvForm form) {
        return TABLE.csv(form, clusters.stream().flatMap(cluster -> cluster.logDirectories().stream()
            .flatMap(directory -> Within.each(directory, directory.rows())).map(row -> new Within<>(cluster.clusterId(), row))));
    }
}
