package kraftaudit.audit.rules.controllers;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.quorum.changes.QuorumChange;

/**
 * How a lost voter change fell short of a majority. Kafka counts that majority among the new voters.
 *
 * @param holders the nodes that are shown to have had its record
 * @param tail    the lost records that include it; empty if the copies no longer hold the next election
 */
public record Shortfall(QuorumChange change, List<Integer> holders, Optional<LostTail> tail) {
    public int needed() {
        return Quorum.majorityOf(change.after());
    }

    /** The new voters that are shown to have had it. */
    public List<Integer> reached() {
        return Ids.common(change.after(), holders);
    }

    /** The new voters that are shown not to have had it. */
    public List<Integer> missedBy() {
        return Ids.common(change.after(), tail.map(LostTail::missedBy).orElse(List.of()));
    }
}
