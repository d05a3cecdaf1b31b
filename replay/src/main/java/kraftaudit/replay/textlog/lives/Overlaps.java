package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;

/**
 * Joins the bursts of one message across files. Rotated files continue each other, so their counts add up. The console output
 * repeats server.log, and an archive may hold a file twice, so bursts that overlap in time are counted once.
 */
final class Overlaps {
    /** Of two equal lines, the one in server.log is cited. */
    private static final Comparator<LogEvent> ORDER = Comparator.comparing(LogEvent::first)
        .thenComparing(event -> !event.line().file().contains("server.log"));

    private Overlaps() {
    }

    /** Bursts that follow each other, as those of one file and its successors do. */
    private static final class Lane {
        private LogEvent latest;
        private long count;
    }

    /** @param gap bursts that are at most this many milliseconds apart become one event */
    static List<LogEvent> merge(List<LogEvent> same, long gap) {
        List<LogEvent> merged = new ArrayList<>();
        List<LogEvent> group = new ArrayList<>();
        LogTime last = LogTime.UNKNOWN;
        for (LogEvent event : same.stream().sorted(ORDER).toList()) {
            if (!group.isEmpty() && event.first().millis() - last.millis() > gap) {
                merged.add(join(group, last));
                group.clear();
            }
            last = group.isEmpty() || event.last().compareTo(last) > 0 ? event.last() : last;
            group.add(event);
        }
        merged.add(join(group, last));
        return merged;
    }

    private static LogEvent join(List<LogEvent> group, LogTime last) {
        if (group.size() == 1) {
            return group.get(0);
        }
        List<Lane> lanes = new ArrayList<>();
        for (LogEvent event : group) {
            Lane lane = lanes.stream().filter(candidate -> follows(event, candidate.latest))
                .min(Comparator.comparing(candidate -> !candidate.latest.line().file().equals(event.line().file())))
                .orElseGet(Lane::new);
            if (lane.latest == null) {
                lanes.add(lane);
            }
            lane.latest = event;
            lane.count += event.count();
        }
        LogEvent first = group.get(0);
        return new LogEvent(first.first(), last, lanes.stream().mapToLong(lane -> lane.count).max().orElseThrow(), first.level(),
            first.logger(), first.message(), first.reason(), first.fields(), first.exception(), first.line(),
            group.stream().allMatch(LogEvent::mayBeForged));
    }

    private static boolean follows(LogEvent event, LogEvent earlier) {
        return event.first().compareTo(earlier.last()) > 0;
    }
}
