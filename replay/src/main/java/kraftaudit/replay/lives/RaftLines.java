package kraftaudit.replay.lives;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.traces.RaftMessage;

/** The lines of one run that have a {@link RaftMessage}. Their order matters, so they are not folded like other events. */
final class RaftLines {
    private final List<Seen> seen = new ArrayList<>();
    private final BitSet doubted = new BitSet(0);

    private record Seen(Stamp stamp, long line, RaftMessage message) {
    }

    /** Returns what marks the line as one that a client could have forged. */
    Runnable add(Stamp stamp, long line, RaftMessage message) {
        int index = seen.size();
        seen.add(new Seen(stamp, line, message));
        return () -> doubted.set(index);
    }

    /**
     * A waiting leader repeats its line with every record, and a stuck follower with every fetch. Only the first and the last one
     * are kept.
     * Returns whether this made room for the next one.
     */
    boolean dropsRepetitionBefore(RaftMessage next) {
        int last = seen.size() - 1;
        boolean isRepeatable = next instanceof RaftMessage.Waits || next instanceof RaftMessage.FailedAppend;
        boolean repeats = isRepeatable && last > 0 && seen.get(last).message().equals(next)
            && seen.get(last - 1).message().equals(next);
        if (repeats) {
            seen.remove(last);
            doubted.clear(last);
        }
        return repeats;
    }

    Stream<RaftMessage> messages() {
        return seen.stream().map(Seen::message);
    }

    /** Whether it has a line that the Raft client logs at INFO whenever it starts or finds a leader. */
    boolean hasState() {
        return messages().anyMatch(message -> message instanceof RaftMessage.Initialized
            || message instanceof RaftMessage.Entered || message == RaftMessage.Break.START);
    }

    /** Passes on the lines that neither a start has repeated nor a client could have forged. */
    void outsideStarts(BiConsumer<Stamp, RaftMessage> receiver) {
        boolean inStart = false;
        for (int i = seen.size() - 1; i >= 0; i--) {
            RaftMessage message = seen.get(i).message();
            inStart = message instanceof RaftMessage.Initialized || inStart && message != RaftMessage.Break.START;
            if (!inStart && !doubted.get(i)) {
                receiver.accept(seen.get(i).stamp(), message);
            }
        }
    }

    /** The lines of one node in their order, each once, and with a mark wherever some may be missing. */
    static List<NodeLog.RaftLine> of(List<Run> runs, NodeClock clock, Comparator<Mark> order) {
        List<NodeLog.RaftLine> lines = new ArrayList<>(gaps(runs, clock));
        for (Run run : runs) {
            for (int i = 0; i < run.raft.seen.size(); i++) {
                Seen one = run.raft.seen.get(i);
                lines.add(new NodeLog.RaftLine(clock.time(run, one.stamp()), new LogLine(run.line.file(), one.line()),
                    one.message(), run.raft.doubted.get(i)));
            }
        }
        lines.sort(Comparator.comparing(line -> new Mark.Edge(line.time(), line.line()), order));
        // The console output repeats server.log.
        Map<List<Object>, String> firstFile = new HashMap<>();
        lines.forEach(line -> firstFile.putIfAbsent(List.of(line.time().millis(), line.message()), line.line().file()));
        lines.removeIf(line -> !line.line().file().equals(firstFile.get(List.of(line.time().millis(), line.message()))));
        return lines;
    }

    private static List<NodeLog.RaftLine> gaps(List<Run> runs, NodeClock clock) {
        Set<String> families = runs.stream().filter(run -> !run.raft.seen.isEmpty()).map(Owners::family)
            .collect(Collectors.toSet());
        Set<String> files = runs.stream().map(run -> run.line.file()).collect(Collectors.toSet());
        List<NodeLog.RaftLine> gaps = new ArrayList<>();
        Optional<NodeLog.RaftLine> end = Optional.empty();
        for (Run run : runs.stream().filter(any -> families.contains(Owners.family(any)))
            .sorted(Comparator.comparing(any -> clock.time(any, any.first))).toList()) {
            LogTime first = clock.time(run, run.first);
            LogTime last = clock.time(run, run.last);
            long covered = end.map(line -> line.time().millis()).orElse(Long.MIN_VALUE);
            if (end.isEmpty() || Rotation.mayHideFile(end.get().line().file(), run.line.file(),
                end.get().time(), first, files)) {
                end.ifPresent(gaps::add);
                gaps.add(new NodeLog.RaftLine(first, run.line, RaftMessage.Break.GAP, false));
            }
            if (last.millis() > covered) {
                LogLine line = new LogLine(run.line.file(), run.lastLine);
                end = Optional.of(new NodeLog.RaftLine(last, line, new RaftMessage.LastLine(), false));
            }
        }
        end.ifPresent(gaps::add);
        return gaps;
    }
}
