package kraftaudit.audit.views.disk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.DiskUsage.Kind;
import kraftaudit.audit.DiskUsage.Obstacle;
import kraftaudit.audit.DiskUsage.Row;
import kraftaudit.audit.DiskUsage.Why;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.tools.KafkaTools;

/** The text of {@code disk}: one block for each log directory. */
public final class DiskText {
    private static final int MOST_ROWS = 10;
    /** A longer name would leave the other columns no room, so it loses its middle. CSV and JSON have it whole. */
    private static final int LONGEST_NAME = 48;

    private DiskText() {
    }

    /** The first line, if no rule about disks is broken. It only speaks of what was examined. */
    public static String lead(List<DiskUsage> all) {
        long measured = all.stream().filter(usage -> usage.fileSystem().isPresent()).count();
        String total = Names.count(all.size(), "log directory") + Names.verb(all.size(), "holds", "hold") + " "
            + (all.stream().allMatch(DiskUsage::complete) ? "" : "at least ")
            + Names.bytes(all.stream().mapToLong(DiskUsage::bytes).sum()) + ".";
        if (measured == 0) {
            return total + " Free space is unknown: an archive of `kraft-audit collect` would show it.";
        }
        return total + (measured == all.size() ? " No disk is full."
            : " Free space is known for " + measured + " of them, and those are not full.");
    }

    /** @param details whether small rows are listed too */
    public static void write(Page page, DiskUsage usage, KafkaTools tools, boolean details) {
        page.heading((usage.node().isPresent() ? "Node " + usage.node().getAsInt() + ", " : "")
            + usage.path().orElse(usage.logDirectory()) + ": " + Names.bytes(usage.bytes()));
        List<List<String>> facts = new ArrayList<>();
        facts.add(List.of("Disk", usage.fileSystem().map(DiskText::space).orElse("size and free space unknown")));
        if (usage.rows().stream().anyMatch(row -> row.topic().isPresent())) {
            facts.add(List.of("Size limits", limits(usage)));
            facts.add(List.of("Next start", start(usage)));
        }
        if (!usage.complete()) {
            facts.add(List.of("Not examined", "partition folders that the copy leaves out"));
        }
        page.table(2, facts).blank().table(2, table(usage.rows(), details));
        for (DiskAdvice advice : DiskAdvice.of(usage, tools)) {
            page.blank().line(2, 2, advice.text());
            advice.command().ifPresent(command -> page.command(4, command));
        }
    }

    private static String space(DiskUsage.FileSystem disk) {
        return Names.bytes(disk.availableBytes()) + " of " + Names.bytes(disk.sizeBytes()) + " free on " + disk.mount() + ", "
            + Names.bytes(disk.usedBytes()) + " used" + (disk.freeInodes().orElse(1) == 0 ? ", no free inode" : "");
    }

    private static String limits(DiskUsage usage) {
        List<Row> topics = usage.rows().stream().filter(row -> row.kind() == Kind.SEGMENTS).toList();
        List<Row> unlimited = topics.stream().filter(row -> row.limitBytes().isEmpty()).toList();
        long unknown = unlimited.stream().filter(row -> row.why() == Why.SETTINGS_UNKNOWN || row.why() == Why.TIERED).count();
        List<String> parts = new ArrayList<>();
        if (unlimited.size() < topics.size()) {
            double here = topics.stream().mapToDouble(row -> row.limitBytes().orElse(0)).sum();
            parts.add("retention.bytes allows " + Names.bytes((long) here) + " for "
                + Names.count(topics.size() - unlimited.size(), "topic"));
        }
        usage.fileSystem().filter(disk -> disk.limitBytes() > disk.sizeBytes()).ifPresent(disk -> parts.add(
            "the limits on this disk add up to " + Names.bytes(disk.limitBytes()) + ", which is MORE THAN IT HOLDS"));
        if (unlimited.size() > unknown) {
            parts.add("none for " + Names.count(unlimited.size() - unknown, "topic"));
        }
        if (unknown > 0) {
            parts.add("unknown for " + Names.count(unknown, "topic"));
        }
        return parts.isEmpty() ? "no topic is in use" : String.join("; ", parts);
    }

    private static String start(DiskUsage usage) {
        List<Row> rows = usage.rows().stream().filter(row -> row.kind() != Kind.INDEXES).toList();
        long atLeast = rows.stream().mapToLong(Row::deletableAtLeast).sum();
        long atMost = rows.stream().mapToLong(Row::deletableAtMost).sum();
        String when = usage.start().isPresent() ? "at " + Times.second(usage.start().getAsLong()) + ", " : "";
        return when + "deletes " + (atMost == 0 ? "nothing" : range(atLeast, atMost));
    }

    private static String range(long atLeast, long atMost) {
        if (atLeast == atMost) {
            return Names.bytes(atLeast);
        }
        return (atLeast == 0 ? "up" : Names.bytes(atLeast)) + " to " + Names.bytes(atMost);
    }

    /** The largest rows, and all that show trouble. */
    private static List<List<String>> table(List<Row> all, boolean details) {
        List<Row> rows = all.stream().filter(row -> details || row.kind() != Kind.INDEXES).toList();
        List<Row> shown = IntStream.range(0, rows.size())
            .filter(i -> details || i < MOST_ROWS || rows.get(i).why().compareTo(Why.OPEN_TRANSACTION) <= 0).mapToObj(rows::get)
            .toList();
        List<List<String>> table = new ArrayList<>(List.of(List.of("WHAT", "SIZE", "LIMIT", "DELETED", "WHY")));
        for (Row row : shown) {
            table.add(List.of(what(row), Names.bytes(row.bytes()),
                row.limitBytes().isPresent() ? Names.bytes(row.limitBytes().getAsLong()) : "-", deleted(row), why(row)));
        }
        long rest = all.stream().mapToLong(Row::bytes).sum() - shown.stream().mapToLong(Row::bytes).sum();
        if (rest > 0) {
            table.add(List.of(shown.size() == rows.size() ? "indexes" : "the rest", Names.bytes(rest), "", "",
                "--details lists them"));
        }
        return table;
    }

    private static String deleted(Row row) {
        if (row.deletableAtMost() == 0) {
            return "-";
        }
        boolean open = row.deletableAtLeast() == 0 && row.deletableAtMost() == row.bytes();
        return open ? "unknown" : range(row.deletableAtLeast(), row.deletableAtMost());
    }

    private static String what(Row row) {
        String name = row.topic().orElse("");
        String topic = name.length() <= LONGEST_NAME ? name
            : name.substring(0, LONGEST_NAME / 2) + "..." + name.substring(name.length() - LONGEST_NAME / 2 + 3);
        return switch (row.kind()) {
            case SEGMENTS -> topic;
            case INDEXES -> topic + " (indexes)";
            case TEMPORARY -> topic + " (temporary)";
            case FUTURE -> topic + " (-future)";
            case STRAY -> topic + " (stray)";
            case DELETE -> topic + " (-delete)";
            case METADATA_LOG -> "metadata log";
            case OTHER -> "other files";
        };
    }

    private static String why(Row row) {
        String retention = row.retentionMs().orElse(-1) < 0 ? "its size limit"
            : "its retention of " + Times.lasted(row.retentionMs().getAsLong())
                + (row.limitBytes().isPresent() ? " and its size limit" : "");
        String compactable = Names.bytes(row.compactableBytes());
        return switch (row.why()) {
            case FUTURE_TIMESTAMP -> "BLOCKED by a timestamp in the future: " + waiting(row);
            case ANCIENT_TIMESTAMP -> "expired, but its timestamps are from the early 1970s: a producer may be sending seconds, "
                + "or a time index ends in zeros";
            case CLEANER_DISABLED -> "BLOCKED: compacted, but log.cleaner.enable is false";
            case OPEN_TRANSACTION -> "compaction stops at an open transaction: " + waiting(row);
            case TIERED -> "tiered storage: segments are deleted once they are uploaded, which the files do not show";
            case SETTINGS_UNKNOWN -> "its settings are unknown: add the metadata log, and server.properties or server.log";
            case TIMESTAMPS_UNKNOWN -> "the capture lacks the timestamps of some segments";
            case HIGH_WATERMARK -> "expired segments are deleted once the high watermark passes them";
            case EXPIRED -> "partly or wholly expired; " + (row.retentionMs().orElse(-1) < 0 && row.limitBytes().isEmpty()
                ? "the log start has moved" : "Kafka applies " + retention);
            case COMPACTION_DUE -> "up to " + compactable + " are due for compaction";
            case COMPACTION_LAG -> "compacted; newer segments wait for min.compaction.lag.ms";
            case COMPACTION_NOT_DUE -> "compacted; its closed segments have too little new data for another compaction";
            case KEPT_FOREVER -> "kept forever: it has no time or size limit";
            case WITHIN_RETENTION -> "within " + retention;
            case REMOVED_AT_START -> "Kafka removes these after a start";
            case NOT_ASSIGNED -> "the broker does not use these folders";
            case MOVING -> "being moved here from another log directory";
            case WITH_SEGMENTS -> "deleted together with their segments";
            case NO_RETENTION -> "";
        };
    }

    private static String waiting(Row row) {
        List<Obstacle> obstacles = row.obstacles().stream().filter(obstacle -> obstacle.why() == row.why()).toList();
        Obstacle largest = obstacles.stream().max(Comparator.comparingLong(Obstacle::bytes)).orElseThrow();
        Optional<String> until = largest.until().stream().filter(Times::isTime)
            .mapToObj(time -> " until " + Times.second(time)).findFirst();
        return largest.partition() + " keeps " + Names.bytes(largest.bytes()) + " from offset " + largest.offset() + " on"
            + until.orElse("") + (obstacles.size() == 1 ? "" : ", like " + Names.count(obstacles.size() - 1, "more partition"));
    }
}
