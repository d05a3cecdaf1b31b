package kraftaudit.replay.account.nodes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.NodeLog;

/**
 * What a process found on its disk at the start, if that is not what the log of the process before it suggests.
 *
 * @param shownBy the line of the later process that says so
 */
public record Comeback(CauseKind cause, LogEvent shownBy) {
    /** Kafka logs two lines for a damaged segment. A kill can tear the one write that is under way. */
    private static final int LINES_OF_ONE_TORN_WRITE = 2;
    private static final String CORRUPT_SEGMENT = "CORRUPT_SEGMENT";
    private static final String UNCLEAN_START = "UNCLEAN_START";

    /** All of a node, by the end of the process before. */
    public static Map<Ending, Comeback> in(NodeLog log) {
        TimeIndex<LogEvent> events = new TimeIndex<>();
        log.events().stream().filter(event -> mayShowLostWrites(event) || event.is(UNCLEAN_START) || mayLeaveDiskOpen(event))
            .forEach(event -> events.add(event, event.first().millis(), event.last().millis()));
        Map<Ending, Comeback> found = new HashMap<>();
        for (int i = 1; i < log.processes().size(); i++) {
            KafkaProcess earlier = log.processes().get(i - 1);
            KafkaProcess next = log.processes().get(i);
            // Otherwise, the lines of a whole process can be missing.
            earlier.ending().filter(ending -> log.coverage().covers(Lines.LIFE, began(ending), next.first().millis()))
                // Only a process that had finished starting is sure to mark its disk as clean when it stops.
                .filter(ending -> ending.kind() != Ending.Kind.STOPPED || earlier.ready().isPresent())
                .ifPresent(ending -> of(ending, during(earlier, events), loggedBy(next, events))
                    .ifPresent(comeback -> found.putIfAbsent(ending, comeback)));
        }
        return found;
    }

    /** The lines that finish a shutdown can be missing as well. */
    private static long began(Ending ending) {
        return ending.stated().map(LogEvent::first).orElse(ending.at()).millis();
    }

    private static Optional<Comeback> of(Ending ending, List<LogEvent> before, List<LogEvent> after) {
        if (ending.kind() == Ending.Kind.VANISHED) {
            long lines = after.stream().filter(event -> event.is(CORRUPT_SEGMENT)).mapToLong(LogEvent::count).sum();
            return after.stream().filter(Comeback::mayShowLostWrites)
                .filter(event -> !event.is(CORRUPT_SEGMENT) || lines > LINES_OF_ONE_TORN_WRITE).findFirst()
                .map(event -> new Comeback(CauseKind.POWER_LOSS, event));
        }
        // Without the end of the process, an unclean start can follow a kill as well as a restore.
        if (ending.isFailure() || ending.kind() == Ending.Kind.NOT_SHOWN
            || before.stream().anyMatch(Comeback::mayLeaveDiskOpen)) {
            return Optional.empty();
        }
        CauseKind cause = ending.kind() == Ending.Kind.STOPPED ? CauseKind.DISK_RESTORED : CauseKind.KILLED;
        return after.stream().filter(event -> event.is(UNCLEAN_START)).findFirst().map(event -> new Comeback(cause, event));
    }

    private static boolean mayShowLostWrites(LogEvent event) {
        return event.is("RECOVERED_SHORT") || event.is(CORRUPT_SEGMENT);
    }

    /** An event can fold the lines of an earlier and a later process, and then this one may not have written any. */
    private static List<LogEvent> loggedBy(KafkaProcess process, TimeIndex<LogEvent> events) {
        return during(process, events).stream()
            .filter(event -> event.first().compareTo(process.first()) >= 0 || event.last().compareTo(process.last()) <= 0)
            .toList();
    }

    /** Kafka marks a log directory as clean only if it could close all logs in it. */
    private static boolean mayLeaveDiskOpen(LogEvent event) {
        boolean aboutLogs = event.logger().equals("LogManager") && event.level().compareTo(LogLevel.WARN) >= 0;
        return aboutLogs || event.is("LOG_DIR_ERROR") || event.is("LOG_DIR_OFFLINE");
    }

    private static List<LogEvent> during(KafkaProcess process, TimeIndex<LogEvent> events) {
        return events.near(process.first().millis(), process.last().millis())
            .filter(event -> event.last().compareTo(process.first()) >= 0 && event.first().compareTo(process.last()) <= 0)
                .toList();
    }
}
