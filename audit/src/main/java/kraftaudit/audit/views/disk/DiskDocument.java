package kraftaudit.audit.views.disk;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.TriageTables;

/** The JSON of {@code disk}, and its rows as CSV. */
public record DiskDocument(int schemaVersion, List<DiagnosisEntry> diagnoses, List<PlanStep> plan, List<ClusterDisks> clusters) {
    public static final List<String> HEADER = List.of("cluster_id", "broker", "log_directory", "topic", "kind", "bytes",
        "deletable_bytes", "limit_bytes", "why", "deletable_at_least", "deletable_at_most", "blocked_bytes", "compactable_bytes",
        "retention_ms", "folders", "start", "disk_bytes", "available_bytes");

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
        Cells cells = new Cells(form, HEADER);
        for (ClusterDisks cluster : clusters) {
            for (DirectoryEntry directory : cluster.logDirectories()) {
                directory.rows().forEach(row -> write(cells.text(cluster.clusterId()), directory, row));
            }
        }
        return cells.toString();
    }

    private static void write(Cells cells, DirectoryEntry directory, UsageEntry row) {
        cells.number(directory.broker()).text(directory.logDirectory()).text(row.topic()).text(row.kind().name())
            .number(row.bytes()).number(row.deletableBytes()).number(row.limitBytes()).text(row.why().name())
            .number(row.deletableAtLeast()).number(row.deletableAtMost()).number(row.blockedBytes())
            .number(row.compactableBytes()).number(row.retentionMs()).number(row.folders()).text(directory.start());
        directory.fileSystem().ifPresentOrElse(disk -> cells.number(disk.sizeBytes()).number(disk.availableBytes()),
            () -> cells.empty(2));
        cells.end();
    }
}
