package kraftaudit.audit.controllers;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.traces.RaftMessage;

/**
 * An election that continued the log below an offset which a text log had already shown as committed. Raft never does that, but
 * controllers that were restored from a backup do.
 *
 * @param line shows the earlier commit, or that the leader had already passed this epoch
 */
public record Rollback(Event.LeaderChange election, LogLine line) {
    /** A leader logs its election and writes its record at once, by the same clock. */
    private static final long AT_ONCE_MS = 5000;

    /** Worked out once for each analysis. */
    public static List<Rollback> all(Analysis analysis) {
        record Found(List<Rollback> all) {
        }

        if (analysis.textLogs().nodes().isEmpty() || analysis.cluster().main().isEmpty() || analysis.cluster().conflict()) {
            return List.of();
        }
        return analysis.derived(Found.class, self -> new Found(find(self, self.cluster().main().orElseThrow()))).all();
    }

    private static List<Rollback> find(Analysis analysis, Branch main) {
        // What was logged before the first record can belong to a log that was wiped.
        long start = new LogClock(analysis.cluster(), main).start().orElse(Long.MAX_VALUE);
        NavigableMap<Integer, Event.LeaderChange> elections = new TreeMap<>();
        main.state().events().only(Event.LeaderChange.class).filter(one -> one.at().offset() < main.provenEnd())
            .forEach(one -> elections.put(one.at().epoch(), one));
        Stream<Rollback> byEpoch = RepeatedElection.all(analysis).stream().filter(logged -> logged.passed().time() >= start)
            .flatMap(logged -> Stream.ofNullable(elections.get(logged.epoch())).filter(own -> isSame(logged, own))
                .map(own -> new Rollback(own, logged.line().line())));
        Stream<Rollback> byOffset = analysis.textLogs().nodes().stream()
            .map(node -> node.raftLines().stream().filter(line -> !line.mayBeForged() && line.time().utc().orElse(-1) >= start))
            .flatMap(lines -> ofCommits(lines.toList(), elections).stream());
        return List.copyOf(Stream.concat(byEpoch, byOffset)
            .collect(Collectors.toMap(Rollback::offset, Function.identity(), (first, later) -> first, TreeMap::new)).values());
    }

    /**
     * The leader of the next epoch must have had everything that was committed. If an epoch was used twice, the times alone could
     * come from a wrong clock, so the node's committed offset must fall too.
     */
    private static List<Rollback> ofCommits(List<NodeLog.RaftLine> lines, NavigableMap<Integer, Event.LeaderChange> elections) {
        record Seen(NodeLog.RaftLine line, long endOffset) {
            Optional<Rollback> lostAt(Event.LeaderChange election) {
                return Optional.of(new Rollback(election, line.line()))
                    .filter(one -> one.offset() < endOffset && line.time().millis() < one.time());
            }
        }

        List<Rollback> found = new ArrayList<>();
        Optional<Seen> last = Optional.empty();
        Optional<Seen> beforeStart = Optional.empty();
        for (NodeLog.RaftLine line : lines) {
            if (line.message() == RaftMessage.Break.START) {
                beforeStart = last;
            } else if (line.message() instanceof RaftMessage.Committed commit) {
                Seen now = new Seen(line, commit.endOffset());
                Optional.ofNullable(elections.higherEntry(commit.epoch())).flatMap(next -> now.lostAt(next.getValue()))
                    .ifPresent(found::add);
                beforeStart.filter(earlier -> earlier.endOffset() > now.endOffset() && elections.containsKey(commit.epoch()))
                    .flatMap(earlier -> earlier.lostAt(elections.get(commit.epoch()))).ifPresent(found::add);
                last = Optional.of(now);
            }
        }
        return found;
    }

    /** Whether a line and a record are of the same election. */
    public static boolean isSame(RepeatedElection logged, Event.LeaderChange written) {
        return logged.leads() && logged.epoch() == written.at().epoch()
            && logged.node().nodeId().equals(OptionalInt.of(written.leaderId()))
            && Math.abs(logged.line().time().utc().orElse(0) - written.at().timestamp()) <= AT_ONCE_MS;
    }

    /** The first offset that was written again. */
    public long offset() {
        return election.at().offset();
    }

    public long time() {
        return election.at().timestamp();
    }

    /** A logged change without a time is of the lost log if this one has committed another record in its place. */
    public boolean undid(Reconfiguration change, Branch main) {
        boolean isOnlyLogged = change.source() == Reconfiguration.Source.TEXT_LOG;
        boolean isEarlier = change.timestamp().isPresent() ? change.timestamp().getAsLong() < time()
            : change.offset().orElse(-1) < main.provenEnd();
        return isOnlyLogged && isEarlier && change.offset().orElse(-1) >= offset();
    }

    public String sentence() {
        return "Committed metadata was lost: at " + TimeWords.second(time()) + ", the quorum went back to offset "
            + Names.number(offset()) + ", as it does after a restore from a backup.";
    }

    public String evidence() {
        return line + " shows that the log had already gone further";
    }
}
