package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogCoverage.Stretch;

/**
 * Works out the {@link LogCoverage} of a node. A stretch needs three things: its files follow each other, its transitions form a
 * chain, and its other lines show that no filter or log level has removed those of its kind.
 */
final class Stretches {
    private Stretches() {
    }

    /** @param waits the {@link WaitStretches}, which come from other files */
    static LogCoverage of(RaftTrail trail, Trust trust, long ranUntil, List<Stretch> waits) {
        Map<String, Set<Lines>> byFamily = trail.parts().stream().map(RaftTrail.Part::run).distinct()
            .collect(Collectors.groupingBy(Owners::family, Collectors.collectingAndThen(Collectors.toList(), Stretches::passed)));
        Map<Lines, List<Stretch>> all = new EnumMap<>(Lines.class);
        all.put(Lines.WAITS, waits);
        for (Lines lines : EnumSet.complementOf(EnumSet.of(Lines.WAITS))) {
            List<Stretch> stretches = new ArrayList<>();
            boolean isOpen = false;
            for (RaftTrail.Part part : trail.parts()) {
                boolean shows = byFamily.get(Owners.family(part.run())).contains(lines) && isAtLevel(part, lines, trust);
                if (shows) {
                    add(part.time(), isOpen && part.followsOn() && (lines == Lines.QUORUM || !part.mayLackEnd()), stretches);
                }
                isOpen = shows || isOpen && part.isRepetition();
            }
            all.put(lines, List.copyOf(stretches));
        }
        return new LogCoverage(all, ranUntil);
    }

    static void add(Stretch next, boolean followsOn, List<Stretch> stretches) {
        if (stretches.isEmpty() || !followsOn && next.from().compareTo(stretches.getLast().until()) >= 0) {
            stretches.add(next);
        } else if (next.until().compareTo(stretches.getLast().until()) >= 0) {
            Stretch earlier = stretches.removeLast();
            stretches.add(new Stretch(earlier.from(), earlier.first(), next.until(), next.last()));
        }
    }

    /** Each process can have log levels of its own. */
    private static boolean isAtLevel(RaftTrail.Part part, Lines lines, Trust trust) {
        return switch (lines) {
            case QUORUM -> trust.accepts(part.run());
            case LIFE -> part.hasInfo() && trust.understood(part.run());
            case CALLS -> part.hasInfo() && trust.understood(part.run()) && !part.run().lacksCalls;
            case WAITS -> false;
        };
    }

    /** A filter applies to whole files, so this is decided for all runs of a log and its rotated files together. */
    private static Set<Lines> passed(List<Run> runs) {
        List<Filters> filters = runs.stream().map(run -> run.filters).toList();
        boolean isShort = runs.stream().allMatch(run -> run.isShort);
        Set<Lines> passed = EnumSet.noneOf(Lines.class);
        if (runs.stream().anyMatch(run -> !run.raft.steps().isEmpty()) && (isShort || Filters.passRaftClient(filters))) {
            passed.add(Lines.QUORUM);
        }
        if ((isShort || Filters.pass(filters)) && hasWholeStart(runs)) {
            passed.add(Lines.LIFE);
            if (filters.stream().anyMatch(Filters::passesTimeouts)) {
                passed.add(Lines.CALLS);
            }
        }
        return passed;
    }

    /**
     * Every start logs the same lines, from different loggers. A log that has only some of them can lack the lines of a
     * shutdown as well.
     */
    private static boolean hasWholeStart(List<Run> runs) {
        boolean hasFirstLines = runs.stream().anyMatch(run -> run.hasStart || run.has(Life.RELEASE) || run.loggers.startsRaft());
        boolean hasServerLines = runs.stream()
            .anyMatch(run -> run.has(Life.CONTROLLER_STARTS) || run.has(Life.BROKER_STARTS) || run.has(Life.READY));
        if (!hasServerLines && runs.stream().noneMatch(run -> run.hasStart || run.raft.hasStart())) {
            return true;
        }
        return hasFirstLines && (hasServerLines || runs.stream().anyMatch(run -> run.fatalBursts > 0));
    }
}
