package kraftaudit.replay.quorum.witness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;
import kraftaudit.replay.textlog.RaftState.Role;

/**
 * What the text logs show of the end of each leader's term. A leader lists its voters when it steps down, or else at its next
 * start. They include a change that it has only written, and there can be just one such change.
 */
final class LoggedTerms {
    private final TextLogs logs;
    private final Branch main;
    private final Set<Long> judged;
    private final Map<Integer, List<BlindSpot>> blindSpots;
    private final Map<Integer, Integer> leaderByEpoch = new HashMap<>();
    private final Map<Integer, List<End>> endsByEpoch = new HashMap<>();

    /** @param lastRead the line of the last voters record that the leader had logged by then */
    private record End(int node, RaftLine line, List<Integer> voters, Optional<RaftLine> lastRead) {
    }

    LoggedTerms(TextLogs logs, Branch main, List<BlindSpot> blindSpots, Set<Long> judged) {
        this.judged = judged;
        this.logs = logs;
        this.main = main;
        this.blindSpots = blindSpots.stream().collect(Collectors.groupingBy(BlindSpot::node));
        for (NodeLog log : logs.nodes()) {
            log.nodeId().ifPresent(node -> read(node, log.raftLines()));
        }
    }

    private void read(int node, List<RaftLine> lines) {
        Optional<RaftLine> lastRead = Optional.empty();
        for (RaftLine line : lines) {
            switch (line.message()) {
                case RaftMessage.Voters _ -> lastRead = Optional.of(line);
                case RaftMessage.Entered entered when entered.leads() && !line.mayBeForged() -> {
                    leaderByEpoch.put(entered.epoch(), node);
                }
                case RaftMessage.Led led when line.state().role() != Role.LEADER -> {
                    add(led.epoch(), new End(node, line, led.voters(), lastRead));
                }
                case RaftMessage.Initialized(Optional<RaftMessage.Entered> stored)
                    when stored.filter(RaftMessage.Entered::leads).isPresent() -> {
                    add(stored.get().epoch(), new End(node, line, line.state().voters(), lastRead));
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
        }
    }

    private void add(int epoch, End end) {
        endsByEpoch.computeIfAbsent(epoch, _ -> new ArrayList<>()).add(end);
        if (!end.line().mayBeForged()) {
            leaderByEpoch.put(epoch, end.node());
        }
    }

    Optional<Integer> leaderOf(int epoch) {
        return Optional.ofNullable(leaderByEpoch.get(epoch));
    }

    Optional<Witness> witnessAt(Handover handover, int node) {
        return endAt(handover, node).filter(end -> blindSpotUntil(end, handover).isEmpty() && isAccountedFor(end, handover))
            .map(end -> Witness.of(Witness.Kind.TEXT_LOG, node, end.line().line()));
    }

    BlindSpot whyNoWitnessAt(Handover handover, int node) {
        if (logs.ofNode(node).isEmpty()) {
            return new BlindSpot(node, BlindSpot.Reason.NO_LOG, Interval.ALWAYS);
        }
        Optional<End> end = endAt(handover, node);
        Optional<BlindSpot> spot = end.isPresent() ? blindSpotUntil(end.get(), handover)
            : spotsIn(Interval.since(handover.pause().first()), node).stream().findFirst();
        return spot.orElse(new BlindSpot(node, BlindSpot.Reason.MISSING_LINES, handover.pause()));
    }

    /** An epoch can be used again after a restore. */
    private Optional<End> endAt(Handover handover, int node) {
        return endsByEpoch.getOrDefault(handover.oldEpoch(), List.of()).stream().filter(end -> end.node() == node)
            .filter(end -> end.line().time().utc().orElse(-1) >= handover.lastRecord() - Handover.CLOCKS_DIFFER_MS).findFirst();
    }

    /**
     * The line with which a leader steps down speaks for itself. The voters at its next start lack a record that a power loss
     * took, so the log has to cover its last writes too. If a client could have forged the line, the log has to cover the
     * election.
     */
    private Optional<BlindSpot> blindSpotUntil(End end, Handover handover) {
        if (end.line().message() instanceof RaftMessage.Led && !end.line().mayBeForged()) {
            return Optional.empty();
        }
        long ended = end.line().time().millis();
        long until = end.line().mayBeForged() ? Math.max(ended, handover.began()) : ended;
        return spotsIn(Interval.at(handover.lastRecord()).with(Interval.at(until)), end.node()).stream()
            .filter(spot -> spot.time().first() < until || spot.time().last() == spot.time().first()).findFirst();
    }

    private List<BlindSpot> spotsIn(Interval time, int node) {
        return blindSpots.getOrDefault(node, List.of()).stream().filter(spot -> spot.time().overlaps(time)).toList();
    }

    /** Its voters are those that the log has kept, or those of a change that it logged, and that is judged on its own. */
    private boolean isAccountedFor(End end, Handover handover) {
        boolean areKept = main.state().voters().at(handover.offset() - 1).value()
            .filter(kept -> List.copyOf(kept.ids()).equals(end.voters())).isPresent();
        return areKept || end.lastRead().map(RaftLine::message).filter(read -> read instanceof RaftMessage.Voters change
            && change.offset() >= handover.offset() && judged.contains(change.offset())
            && List.copyOf(change.voters().ids()).equals(end.voters())).isPresent();
    }
}
