package kraftaudit.replay.quorum.witness;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.NodeLog.RaftLine;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.traces.RaftMessage;

/** What the text logs show of the end of each leader's term. */
final class LoggedTerms {
    private final TextLogs logs;
    private final Map<Integer, List<BlindSpot>> blindSpots;
    private final Map<Integer, Integer> leaderByEpoch = new HashMap<>();
    /** When the leader of an epoch logged that it had stepped down, or began its next process. */
    private final Map<Integer, Long> endByEpoch = new HashMap<>();

    LoggedTerms(TextLogs logs, List<BlindSpot> blindSpots) {
        this.logs = logs;
        this.blindSpots = blindSpots.stream().collect(Collectors.groupingBy(BlindSpot::node));
        for (NodeLog log : logs.nodes()) {
            log.nodeId().ifPresent(node -> log.raftLines().stream().filter(line -> !line.mayBeForged())
                .forEach(line -> read(node, line)));
        }
    }

    private void read(int node, RaftLine line) {
        if (line.message() instanceof RaftMessage.Entered entered && entered.leads()) {
            leaderByEpoch.put(entered.epoch(), node);
        }
        endedTerm(line.message()).ifPresent(epoch -> {
            leaderByEpoch.put(epoch, node);
            line.time().utc().ifPresent(time -> endByEpoch.putIfAbsent(epoch, time));
        });
    }

    private static OptionalInt endedTerm(RaftMessage message) {
        if (message instanceof RaftMessage.Left left && left.led()) {
            return OptionalInt.of(left.epoch());
        }
        return message instanceof RaftMessage.Initialized start
            ? start.stored().filter(RaftMessage.Entered::leads).stream().mapToInt(RaftMessage.Entered::epoch).findFirst()
            : OptionalInt.empty();
    }

    Optional<Integer> leaderOf(int epoch) {
        return Optional.ofNullable(leaderByEpoch.get(epoch));
    }

    /**
     * Why a node's log does not show all that it wrote as the old leader; empty if it does. The log has to reach from the last
     * record that was kept to the end of the term, or else beyond the election.
     */
    Optional<BlindSpot> blindSpotAt(Handover handover, int node) {
        if (logs.ofNode(node).isEmpty()) {
            return Optional.of(new BlindSpot(node, BlindSpot.Reason.NO_LOG, Interval.ALWAYS));
        }
        Optional<Long> end = leaderOf(handover.oldEpoch()).filter(leader -> leader == node)
            .map(leader -> endByEpoch.get(handover.oldEpoch()));
        Interval needed = end.map(time -> Interval.at(handover.lastRecord()).with(Interval.at(time))).orElse(handover.pause());
        return blindSpots.getOrDefault(node, List.of()).stream().filter(spot -> spot.time().overlaps(needed))
            .filter(spot -> end.isEmpty() || spot.time().first() < end.get() || spot.time().last() == spot.time().first())
            .findFirst();
    }
}
