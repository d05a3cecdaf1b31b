package kraftaudit.gui.explore;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.views.logs.LogRow;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A row of {@code logs} with its node.
 *
 * @param nodeName such as {@code controller 1}
 * @param mark     on the timeline. Only starts, stops and errors have one, and only if their zone is known
 */
public record LogEntry(NodeLog node, String nodeName, LogRow row, Optional<Item> mark) {
    /** Every row in the order of time, without marks. */
    public static List<LogEntry> all(TextLogs logs, Function<NodeLog, String> names) {
        return logs.nodes().stream().flatMap(node -> LogRow.of(node).stream()
                .map(row -> new LogEntry(node, names.apply(node), row, Optional.empty())))
            .sorted(Comparator.comparing(entry -> entry.row().first())).toList();
    }

    /**
     * A process that was killed ran on after its last line, so its mark stands at the time that {@code incidents} gives.
     *
     * @param faults by the line with which their process ends
     */
    LogEntry marked(Timeline timeline, Map<LogLine, Absence> faults) {
        if (row.first().utc().isEmpty() || timeline.clock().isEmpty()) {
            return this;
        }
        Optional<Absence> kill = Optional.ofNullable(row.kind().equals(LogRow.END) ? faults.get(row.line()) : null)
            .filter(fault -> CauseKind.of(fault.ending().orElseThrow()) == CauseKind.KILLED)
            .filter(fault -> fault.from() > row.first().millis());
        long time = kill.map(Absence::from).orElse(row.first().millis());
        String label = nodeName() + ": " + (kill.isPresent() ? "down by this time" : row.summary());
        long offset = (long) timeline.clock().offsetAt(time);
        return new LogEntry(node, nodeName, row, kind(row)
            .map(kind -> new Item(kind, offset, offset + 1, time, time, Optional.empty(), label, Locator.offset("", -1))));
    }

    private static Optional<Kind> kind(LogRow row) {
        if (row.level().compareTo(LogLevel.ERROR) >= 0 && !row.detail()) {
            return Optional.of(Kind.LOGGED_ERROR);
        }
        return row.process().map(any -> row.kind().equals(LogRow.START) ? Kind.STARTED : Kind.STOPPED);
    }

    /** When it was first written. Without a known zone, that is the time as it stands in the file. */
    public String time() {
        return LogWords.time(row.first());
    }

    /** When it was last written. */
    public String lastTime() {
        return LogWords.time(row.last());
    }

    /** What has no known place on the axis is never left out. */
    boolean isIn(Span span) {
        return row.first().utc().isEmpty() || span.overlapsTimes(row.first().millis(), row.last().millis());
    }
}
