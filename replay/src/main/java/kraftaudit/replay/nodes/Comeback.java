package kraftaudit.replay.nodes;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogLevel;
import kraftaudit.replay.cluster.NodeLog;

/**
 * What a process found on its disk at the start, if that is not what the log of the process before it suggests.
 *
 * @param shownBy the line of the later process that says so
 */
public record Comeback(CauseKind cause, LogEvent shownBy) {
    /** Kafka logs two lines for a damaged segment. A kill can tear the one write that is under way. */
    private static final int LINES_OF_ONE_TORN_WRITE = 2;

    /** @param ending that of one of the node's processes */
    public static Optional<Comeback> after(Ending ending, NodeLog log) {
        List<KafkaProcess> all = log.processes();
        for (int i = 1; i < all.size(); i++) {
            // Between two files, the lines of a whole process can be missing.
            if (all.get(i - 1).ending().equals(Optional.of(ending)) && all.get(i).line().file().equals(ending.line().file())) {
                // Only a process that had finished starting is sure to mark its disk as clean when it stops.
                boolean stoppedEarly = ending.kind() == Ending.Kind.STOPPED && all.get(i - 1).startup().isPresent();
                return stoppedEarly ? Optional.empty() : of(ending, during(all.get(i - 1), log), loggedBy(all.get(i), log));
            }
        }
        return Optional.empty();
    }

    private static Optional<Comeback> of(Ending ending, List<LogEvent> before, List<LogEvent> after) {
        if (ending.kind() == Ending.Kind.VANISHED) {
            return after.stream().filter(Comeback::showsLostWrites).findFirst()
                .map(event -> new Comeback(CauseKind.POWER_LOSS, event));
        }
        if (ending.isFailure() || before.stream().anyMatch(Comeback::mayLeaveDiskOpen)) {
            return Optional.empty();
        }
        CauseKind cause = ending.kind() == Ending.Kind.STOPPED ? CauseKind.DISK_RESTORED : CauseKind.KILLED;
        return after.stream().filter(event -> event.is("UNCLEAN_START")).findFirst().map(event -> new Comeback(cause, event));
    }

    private static boolean showsLostWrites(LogEvent event) {
        return event.is("RECOVERED_SHORT") || event.is("CORRUPT_SEGMENT") && event.count() > LINES_OF_ONE_TORN_WRITE;
    }

    /** An event can fold the lines of an earlier and a later process, and then this one may not have written any. */
    private static List<LogEvent> loggedBy(KafkaProcess process, NodeLog log) {
        return during(process, log).stream()
            .filter(event -> event.first().compareTo(process.first()) >= 0 || event.last().compareTo(process.last()) <= 0)
            .toList();
    }

    /** Kafka marks a log directory as clean only if it could close all logs in it. */
    private static boolean mayLeaveDiskOpen(LogEvent event) {
        boolean aboutLogs = event.logger().equals("LogManager") && event.level().compareTo(LogLevel.WARN) >= 0;
        return aboutLogs || event.is("LOG_DIR_ERROR") || event.is("LOG_DIR_OFFLINE");
    }

    private static List<LogEvent> during(KafkaProcess process, NodeLog log) {
        return log.events().stream()
            .filter(event -> event.last().compareTo(process.first()) >= 0 && event.first().compareTo(process.last()) <= 0)
                .toList();
    }
}
