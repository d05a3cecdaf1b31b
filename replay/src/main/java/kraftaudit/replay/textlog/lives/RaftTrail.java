package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.reader.text.Entry;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogCoverage.Stretch;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog.RaftLine;
import kraftaudit.replay.textlog.RaftState;
import kraftaudit.replay.textlog.RaftState.Role;

/**
 * Follows the Raft client of one node through its runs. It gives each line its {@link RaftState}, and cuts the runs into parts
 * wherever the state shows that lines are missing.
 */
final class RaftTrail {
    private final NodeClock clock;
    private final Rotation rotation;
    private final List<Part> parts = new ArrayList<>();
    private final Map<Run, List<RaftLine>> lines = new HashMap<>();
    private final List<Mark> starts = new ArrayList<>();
    private final Set<String> files = new HashSet<>();
    /** By family, because the console output repeats server.log. */
    private final Map<String, Follower> followers = new HashMap<>();
    /** The part that reaches furthest. */
    private Optional<Stretch> end = Optional.empty();

    /**
     * Consecutive lines of one run.
     *
     * @param followsOn    whether nothing is missing between the parts before it and its first line
     * @param mayLackEnd   whether it begins a new file with a start. A copy of the container before can end too early
     * @param isRepetition whether an earlier part reaches beyond it
     * @param hasInfo      whether its process is shown to log at INFO
     */
    record Part(Run run, Stretch time, boolean followsOn, boolean mayLackEnd, boolean isRepetition, boolean hasInfo) {
        Part afterGap() {
            return new Part(run, time, false, mayLackEnd, isRepetition, hasInfo);
        }
    }

    RaftTrail(List<Run> runs, NodeClock clock) {
        this.clock = clock;
        rotation = new Rotation(runs.stream().map(run -> run.line.file()).collect(Collectors.toSet()));
        // The other files, such as controller.log, would seem to fill the gaps of server.log.
        Set<String> families = runs.stream().filter(run -> run.serverEntries > 0 || !run.raft.steps().isEmpty())
            .map(Owners::family).collect(Collectors.toSet());
        runs.stream().filter(run -> families.contains(Owners.family(run)) && run.origin != Entry.Origin.SYSTEM)
            .sorted(Comparator.comparing((Run run) -> clock.time(run, run.first))
                .thenComparing(run -> run.line.file(), Rotation.OLDER_FIRST))
            .forEach(run -> followers.computeIfAbsent(Owners.family(run), _ -> new Follower()).follow(run));
    }

    /** By the time at which their runs begin. */
    List<Part> parts() {
        return parts;
    }

    List<RaftLine> linesOf(Run run) {
        return lines.getOrDefault(run, List.of());
    }

    /** The first line of each Raft client that follows another one without any other line of a start. */
    List<Mark> unannouncedStarts() {
        return starts;
    }

    /** The state in one family of files. */
    private final class Follower {
        /** The places in {@link #parts} of the files since the last transition. Only the next one shows that they are whole. */
        private final List<Integer> unconfirmed = new ArrayList<>();
        private RaftState state = RaftState.UNKNOWN;
        /** What the last transition has entered; empty if lines can be missing since. */
        private Optional<Transition.State> entered = Optional.empty();
        /** The last line that agreed with that. */
        private Mark confirmed;
        private Mark begin;
        private LogTime lastLine = LogTime.UNKNOWN;
        private boolean followsOn;
        private boolean mayLackEnd;
        private boolean hasInfo;
        private boolean hasRun;
        private boolean isStarting;
        /** Whether the last run ended in the middle of a start. */
        private boolean awaitsReady;

        void follow(Run run) {
            begin = new Mark.Edge(clock.time(run, run.first), run.line);
            confirmed = begin;
            boolean beginsFile = files.add(run.line.file());
            followsOn = !beginsFile || !lacksFirstLines(run) && end.filter(known ->
                !rotation.mayHideFile(known.last().file(), run.line.file(), known.until(), begin.time())).isPresent();
            awaitsReady = (awaitsReady || run.hasStart || run.raft.hasStart()) && !run.has(Life.READY);
            mayLackEnd = beginsFile && run.hasStart && end.filter(known -> !Rotation.wasRotated(known.last().file())).isPresent();
            hasInfo = run.serverEntries > 0 || hasInfo && followsOn && !run.hasStart;
            if (run.hasStart) {
                restart();
            } else if (!followsOn || begin.time().compareTo(lastLine) < 0) {
                forget();
            }
            List<RaftLine> own = new ArrayList<>();
            for (RaftLines.Step step : run.raft.steps()) {
                Mark at = new Mark.Edge(clock.time(run, step.stamp()), new LogLine(run.line.file(), step.line()));
                accept(run, step, at);
                step.messages().forEach(said -> own.add(new RaftLine(at.time(), at.line(), said, step.mayBeForged(), state)));
            }
            lines.put(run, own);
            lastLine = clock.time(run, run.latest);
            close(run, new Mark.Edge(lastLine, new LogLine(run.line.file(), run.latestLine)));
        }

        /** The later lines of a start, without its first one, can only follow a file that ends during that start. */
        private boolean lacksFirstLines(Run run) {
            return !run.hasStart && !awaitsReady && (run.raft.hasStart() || run.has(Life.READY));
        }

        private void accept(Run run, RaftLines.Step step, Mark at) {
            boolean starts = step.messages().contains(RaftMessage.Break.START)
                || step.transition().filter(Transition::isStart).isPresent();
            if (step.mayBeForged()) {
                step.transition().ifPresent(_ -> forget());
                return;
            }
            if (starts && !isStarting) {
                if (hasRun) {
                    RaftTrail.this.starts.add(new Mark.Restart(at.time(), at.line()));
                }
                restart();
            }
            if (entered.filter(step::contradicts).isPresent()) {
                cut(run, at);
            }
            step.transition().ifPresent(next -> enter(next, at));
        }

        private void cut(Run run, Mark at) {
            unconfirmed.forEach(place -> parts.set(place, parts.get(place).afterGap()));
            if (confirmed != begin) {
                close(run, confirmed);
            }
            begin = at;
            confirmed = at;
            followsOn = false;
            forget();
        }

        private void enter(Transition next, Mark at) {
            boolean isSameProcess = entered.isPresent() && next.from().filter(entered.get()::isOfSameProcessAs).isPresent();
            RaftState before = isSameProcess ? state : RaftState.UNKNOWN;
            OptionalLong known = next.to().highWatermark();
            if (known.isEmpty()) {
                known = next.from().map(Transition.State::highWatermark).filter(OptionalLong::isPresent)
                    .orElse(before.highWatermark());
            }
            int led = next.from().filter(left -> left.role() == Role.LEADER).map(Transition.State::epoch)
                .orElse(before.ledEpoch());
            state = new RaftState(state.process(), next.to().role(), next.to().epoch(), next.to().voters(), known, led);
            entered = Optional.of(next.to());
            unconfirmed.clear();
            confirmed = at;
            isStarting = false;
            hasRun = true;
        }

        private void restart() {
            state = RaftState.unknown(state.process() + 1);
            entered = Optional.empty();
            isStarting = true;
            hasRun = false;
        }

        private void forget() {
            state = RaftState.unknown(state.process());
            entered = Optional.empty();
            isStarting = false;
        }

        private void close(Run run, Mark last) {
            Stretch time = new Stretch(begin.time(), begin.line(), last.time(), last.line());
            boolean isRepetition = end.filter(known -> known.until().compareTo(time.until()) > 0).isPresent();
            if (confirmed == begin) {
                unconfirmed.add(parts.size());
            }
            parts.add(new Part(run, time, followsOn, mayLackEnd, isRepetition, hasInfo));
            end = isRepetition ? end : Optional.of(time);
        }
    }
}
