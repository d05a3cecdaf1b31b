package kraftaudit.audit.views.logs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.Role;

/**
 * One line of a node's story: a start, an end, or an event.
 *
 * @param process the process that starts or ends
 * @param event   the event, or the cause of an end
 * @param detail  whether text only shows it on request
 */
public record LogRow(LogTime first, LogTime last, long count, LogLevel level, String kind, String summary, LogLine line,
    Optional<KafkaProcess> process, Optional<LogEvent> event, boolean detail) {
    public static final String START = "PROCESS_START";
    public static final String END = "PROCESS_END";

    /** All rows of a node, in the order of time. */
    public static List<LogRow> of(NodeLog node) {
        List<LogRow> rows = new ArrayList<>();
        // An export in JSON can have all entries on one line.
        Set<Map.Entry<LogLine, LogTime>> stated = new HashSet<>();
        TreeMap<LogTime, KafkaProcess> byStart = new TreeMap<>();
        for (KafkaProcess process : node.processes()) {
            byStart.put(process.first(), process);
            if (process.startSeen()) {
                rows.add(start(process));
            }
            process.ending().ifPresent(ending -> {
                rows.add(end(process, ending));
                ending.stated().ifPresent(event -> stated.add(Map.entry(event.line(), event.first())));
            });
        }
        for (LogEvent event : node.events()) {
            if (!stated.contains(Map.entry(event.line(), event.first()))) {
                rows.add(event(event, Optional.ofNullable(byStart.floorEntry(event.first())).map(entry -> entry.getValue())));
            }
        }
        rows.sort(Comparator.comparing(LogRow::first).thenComparing(row -> row.line().file())
            .thenComparingLong(row -> row.line().number()).thenComparing(row -> row.kind().equals(END)));
        return rows;
    }

    /** The ending that this row reports. */
    Optional<Ending> ending() {
        return kind.equals(END) ? process.flatMap(KafkaProcess::ending) : Optional.empty();
    }

    private static LogRow start(KafkaProcess process) {
        String summary = process.ready().isPresent() ? "started" : "began to start";
        return new LogRow(process.first(), process.first(), 1, LogLevel.INFO, START,
            summary + process.release().map(release -> " Kafka " + release).orElse(""), process.line(), Optional.of(process),
            Optional.empty(), false);
    }

    private static LogRow end(KafkaProcess process, Ending ending) {
        LogLevel level = switch (ending.kind()) {
            case STOPPED -> LogLevel.INFO;
            case SHUTDOWN_UNFINISHED, VANISHED, NOT_SHOWN -> LogLevel.WARN;
            case FAILED_START, HALTED -> LogLevel.FATAL;
        };
        return new LogRow(ending.at(), ending.at(), 1, level, END, LogWords.ending(ending), ending.line(), Optional.of(process),
            ending.cause(), false);
    }

    private static LogRow event(LogEvent event, Optional<KafkaProcess> process) {
        boolean fatal = event.role().isFatal();
        // A failure is logged again by each layer that passes it on.
        boolean echo = fatal && process.flatMap(KafkaProcess::ending).flatMap(Ending::stated).isPresent();
        String note = fatal && !echo && process.isPresent() ? " (but the process did not end here)" : "";
        return new LogRow(event.first(), event.last(), event.count(), event.level(), event.kind(), LogWords.event(event) + note,
            event.line(), Optional.empty(), Optional.of(event), echo || event.role() == Role.DETAIL);
    }
}
