package kraftaudit.replay.quorum.timing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Ceiling;
import kraftaudit.replay.quorum.watermark.Stall;

/**
 * So many followers are stopped or stuck at the end of the log that the others are no majority. A short copy alone does not show
 * that, because it can be older than the leader's.
 *
 * @param since   when the leader wrote the first record that they lack
 * @param stopped node ids
 */
record BlockedEnd(Bounds.AtMost bound, long since, List<Integer> stopped) {
    static Optional<BlockedEnd> of(QuorumEvidence quorum, Branch main, TimedEvidence evidence) {
        int epoch = main.held().lastEpoch().orElse(-1);
        long lastWrite = evidence.lastRecordOf(epoch);
        Optional<VoterSet> voters = main.lastVoters();
        if (voters.isEmpty() || !main.isMain() || !new Ceiling(quorum.cluster(), main).isLastEpoch(epoch, voters.get())) {
            return Optional.empty();
        }
        Map<Integer, Long> stuckUntil = new HashMap<>();
        evidence.waits().hints(epoch).stream().filter(hint -> hint.lastsUntil(lastWrite, evidence.waits().timeout(epoch)))
            .forEach(hint -> stuckUntil.merge(hint.node(), hint.last(), Math::max));
        List<Integer> stopped = voters.get().ids().stream().filter(id -> hasStopped(quorum, main, id)).toList();
        stuckUntil.keySet().removeAll(stopped);
        long held = voters.get().reachedByMajority(voter -> stopped.contains(voter.id()) || stuckUntil.containsKey(voter.id())
            ? heldBy(voter, quorum) : Long.MAX_VALUE).orElse(Long.MAX_VALUE);
        // Earlier voters can have committed more without these.
        if (held >= main.held().endOffset() || held <= main.state().voters().at(main.held().endOffset()).offset()) {
            return Optional.empty();
        }
        long until = stuckUntil.values().stream().reduce(lastWrite, Math::min);
        Bounds.AtMost bound = new Bounds.AtMost(held, until, Stall.Sign.STUCK_VOTERS, Optional.empty());
        return evidence.records().at(held, epoch).stream().filter(since -> lastWrite - since >= Stalls.SHORTEST_OUTAGE_MS)
            .mapToObj(since -> new BlockedEnd(bound, since, stopped)).findFirst();
    }

    private static long heldBy(Voter voter, QuorumEvidence quorum) {
        return quorum.cluster().series().copiesOf(voter).stream()
            .mapToLong(copy -> copy.scan().readWholeLog() && !copy.held().isEmpty() ? copy.held().endOffset() : Long.MAX_VALUE)
            .max().orElse(Long.MAX_VALUE);
    }

    /** Whether its copy was taken after it had stopped, or its text log ends with a stop that no copy outlasts. */
    static boolean hasStopped(QuorumEvidence quorum, Branch main, int node) {
        long lastRecord = quorum.cluster().series().of(node).stream().flatMapToLong(copy -> CopyDates.lastWritten(copy).stream())
            .max().orElse(Long.MAX_VALUE);
        return quorum.textLogs().lastEndings(node)
            .anyMatch(ending -> ending.at().utc().orElse(-1) >= lastRecord - Bounds.HIDDEN_SKEW_MS)
            || main.lastVoters().stream().flatMap(set -> set.voters().stream())
            .anyMatch(voter -> voter.id() == node && quorum.cluster().lacksFrom(voter).isPresent());
    }
}
