package kraftaudit.replay.account;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RaftState;

/** What the lines of the Raft clients say about each term: when a node left it, and whether its leader committed anything. */
final class LoggedTerms {
    private record Member(int node, int epoch) {
    }

    /** @param started when the process began that logged it */
    private record Resignation(long highWatermark, long started) {
    }

    private final Map<Member, NodeLog.RaftLine> left = new HashMap<>();
    private final Map<Member, Long> committed = new HashMap<>();
    private final Map<Member, Resignation> highWatermarks = new HashMap<>();
    private final Map<Integer, LogCoverage> ofCommitters = new HashMap<>();
    private int lastLedEpoch = -1;

    LoggedTerms(List<NodeLog> logs) {
        logs.forEach(this::add);
    }

    private void add(NodeLog log) {
        int node = log.nodeId().getAsInt();
        RaftState before = RaftState.UNKNOWN;
        long started = When.LONG_AGO;
        for (NodeLog.RaftLine line : log.raftLines()) {
            RaftState now = line.state();
            boolean isDated = line.time().utc().isPresent() && !line.mayBeForged();
            started = isDated && now.process() != before.process() ? line.time().millis() : started;
            if (now.hasLeader()) {
                // From Kafka 4.0 on, a follower that has given up its leader can return to it.
                left.remove(new Member(node, now.epoch()));
                lastLedEpoch = Math.max(lastLedEpoch, now.epoch());
            }
            if (isDated && before.hasLeader() && before.process() == now.process() && now.role() != RaftState.Role.UNKNOWN
                && (!now.hasLeader() || now.epoch() != before.epoch())) {
                left.put(new Member(node, before.epoch()), line);
            }
            if (isDated) {
                addWatermark(line, log, started);
            }
            before = now;
        }
    }

    private void addWatermark(NodeLog.RaftLine line, NodeLog log, long started) {
        int node = log.nodeId().getAsInt();
        if (line.message() instanceof RaftMessage.Committed commit) {
            committed.putIfAbsent(new Member(node, commit.epoch()), line.time().millis());
            ofCommitters.put(node, log.coverage());
        }
        if (line.message() instanceof RaftMessage.Left(int epoch, boolean led, long highWatermark) && led) {
            highWatermarks.putIfAbsent(new Member(node, epoch), new Resignation(highWatermark, started));
        }
    }

    /** {@link When#NEVER} if no line shows it. */
    long left(int node, int epoch) {
        return Optional.ofNullable(left.get(new Member(node, epoch))).map(line -> line.time().millis()).orElse(When.NEVER);
    }

    /** The line with which its leader stepped down before the next one was elected. */
    Optional<LogLine> lineOfEnd(Term term) {
        return Optional.ofNullable(left.get(new Member(term.leader(), term.epoch())))
            .filter(line -> line.time().millis() < term.successor().orElse(When.NEVER)).map(NodeLog.RaftLine::line);
    }

    /** Whether no text log knows of a later leader. */
    boolean isLastLeader(Term term) {
        return lastLedEpoch <= term.epoch();
    }

    /** A later process can lead the same epoch of a new log. */
    OptionalLong lastHighWatermark(Term term) {
        return Stream.ofNullable(highWatermarks.get(new Member(term.leader(), term.epoch())))
            .filter(line -> line.started() <= term.last()).mapToLong(Resignation::highWatermark).findFirst();
    }

    Optional<Long> firstCommit(Term term) {
        return Optional.ofNullable(committed.get(new Member(term.leader(), term.epoch())));
    }

    /** A leader logs the first high watermark of its epoch. This one has done that in another epoch, and has stepped down. */
    boolean committedNothing(Term term) {
        long end = left(term.leader(), term.epoch());
        return firstCommit(term).isEmpty() && When.isKnown(end)
            && ofCommitters.getOrDefault(term.leader(), LogCoverage.NONE).covers(Lines.QUORUM, term.elected(), end);
    }
}
