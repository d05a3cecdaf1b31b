package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.RaftMessage.Active;
import kraftaudit.replay.copy.traces.RaftMessage.Slow;
import kraftaudit.replay.textlog.LogCoverage.Stretch;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * Works out the times in which no line about a slow event of the controller is missing from one log and its rotated files. A
 * report whose slowest event was quick shows that for its own period. Any other time needs files that follow each other, and
 * that were not filtered.
 */
final class WaitStretches {
    private final List<Run> runs;
    private final NodeClock clock;
    private final List<RaftLine> lines;

    private WaitStretches(List<Run> runs, NodeClock clock) {
        this.runs = runs.stream().sorted(Comparator.comparing(run -> clock.time(run, run.first))).toList();
        this.clock = clock;
        lines = TimedLines.of(runs, clock);
    }

    /**
     * @param runs      all of one node
     * @param collected a time at which the node ran, and after which its text logs were copied; -1 if none is known
     */
    static List<Stretch> of(List<Run> runs, NodeClock clock, long collected) {
        Collection<List<Run>> families = runs.stream()
            .collect(Collectors.groupingBy(Owners::family, TreeMap::new, Collectors.toList())).values();
        // Only server.log shows a search for INFO, which removes every wait from controller.log too.
        boolean hasErrors = families.stream().noneMatch(family -> Filters.isInfoSearch(filtersOf(family)));
        List<Stretch> joined = new ArrayList<>();
        families.stream().filter(family -> family.stream().anyMatch(run -> !run.controller.isEmpty()))
            .map(family -> new WaitStretches(family, clock))
            .flatMap(log -> Stream.concat(log.reported().stream(),
                hasErrors && log.isUnfiltered() ? log.inFiles(collected).stream() : Stream.empty()))
            .sorted(Comparator.comparing(Stretch::from)).forEachOrdered(next -> Stretches.add(next,
                !joined.isEmpty() && next.from().compareTo(joined.getLast().until()) <= 0, joined));
        return List.copyOf(joined);
    }

    private static List<Filters> filtersOf(List<Run> runs) {
        return runs.stream().map(run -> run.filters).toList();
    }

    private List<Stretch> reported() {
        List<RaftLine> active = lines.stream().filter(line -> line.message() instanceof Active).toList();
        List<Stretch> stretches = new ArrayList<>();
        for (int i = 0; i < active.size(); i++) {
            RaftLine line = active.get(i);
            if (line.message() instanceof Active report && report.hasNoWait()) {
                LogTime first = plus(line.time(), -report.millis());
                boolean follows = i > 0 && report.follows(first.millis() - active.get(i - 1).time().millis());
                LogTime from = follows ? active.get(i - 1).time() : plus(first, -report.period());
                stretches.add(new Stretch(from, line.line(), line.time(), line.line()));
            }
        }
        return stretches;
    }

    private boolean isUnfiltered() {
        return (runs.stream().allMatch(run -> run.isShort) || Filters.passWaits(filtersOf(runs))) && hasReportedWaits();
    }

    /** Whether the slowest event of each report has its own line. One from before the first line can be in an older file. */
    private boolean hasReportedWaits() {
        long began = clock.time(runs.getFirst(), runs.getFirst().first).millis();
        long longest = Active.LOGGED_WAIT_MS - 1;
        for (RaftLine line : lines) {
            switch (line.message()) {
                // The report rounds, and the line does not.
                case Slow slow -> longest = Math.max(longest, slow.millis() + 1);
                case Active report when report.period() > 0 -> {
                    if (report.slowest() > longest && line.time().millis() - report.period() >= began) {
                        return false;
                    }
                    longest = Active.LOGGED_WAIT_MS - 1;
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
        }
        return true;
    }

    private List<Stretch> inFiles(long collected) {
        Rotation rotation = new Rotation(runs.stream().map(run -> run.line.file()).collect(Collectors.toSet()));
        List<Stretch> stretches = new ArrayList<>();
        for (Run run : runs) {
            Stretch next = new Stretch(clock.time(run, run.first), run.line, clock.time(run, run.latest),
                new LogLine(run.line.file(), run.latestLine));
            // A power loss takes the last lines of a process, and so does an early copy of its container's output.
            Stretches.add(next, !stretches.isEmpty() && !run.hasStart && !rotation.mayHideFile(stretches.getLast().last().file(),
                run.line.file(), stretches.getLast().until(), next.from()), stretches);
        }
        Stretch last = stretches.getLast();
        if (last.until().utc().orElse(collected) < collected && !Rotation.wasRotated(last.last().file())) {
            Stretches.add(new Stretch(last.from(), last.first(), plus(last.until(), collected - last.until().millis()),
                last.last()), true, stretches);
        }
        return stretches;
    }

    private static LogTime plus(LogTime time, long millis) {
        return new LogTime(time.written() + millis, time.offset());
    }
}
