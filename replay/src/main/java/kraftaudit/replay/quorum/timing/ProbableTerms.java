package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Estimate;
import kraftaudit.replay.quorum.watermark.Term;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** Finds the terms of the {@link Estimate}: one for each stretch of the log that has the same leader and the same voters. */
final class ProbableTerms {
    private final QuorumEvidence quorum;
    private final Branch branch;
    private final TimedEvidence evidence;
    /** Every term asks for these, and each takes a pass over all epochs. */
    private final Map<CopyHistory, Long> heldEnds = new IdentityHashMap<>();

    ProbableTerms(QuorumEvidence quorum, Branch branch, TimedEvidence evidence) {
        this.quorum = quorum;
        this.branch = branch;
        this.evidence = evidence;
    }

    Estimate estimate() {
        List<Term> terms = new ArrayList<>();
        for (EpochRange range : branch.held().ranges()) {
            long first = Math.max(range.baseOffset(), branch.forkOffset().orElse(0));
            for (long end = range.endOffset(); end > first;) {
                long from = Math.max(first, branch.state().voters().at(end - 1).offset());
                term(range, from, end).ifPresent(terms::add);
                end = from;
            }
        }
        return new Estimate(terms);
    }

    /** Empty if no copy has the times of its records. */
    private Optional<Term> term(EpochRange range, long from, long end) {
        OptionalLong began = evidence.records().at(from);
        OptionalLong lastWrite = evidence.records().at(range.endOffset() - 1);
        if (began.isEmpty() || lastWrite.isEmpty()) {
            return Optional.empty();
        }
        Optional<VoterSet> voters = Watermarks.of(quorum, branch).spanAt(end).flatMap(VoterSpan::voters);
        OptionalInt leader = evidence.leaderOf(OptionalInt.of(range.epoch()));
        boolean onlyFlushes = voters.filter(set -> set.voters().size() == 1 && leader.stream().allMatch(set::hasId)).isPresent();
        long lag = onlyFlushes ? Bounds.SLOWEST_FETCH_MS
            : Estimate.FETCH_TIMEOUTS_OF_LAG * evidence.waits().timeout(range.epoch());
        return Optional.of(new Term(from, Math.min(end, voters.map(this::heldByMajority).orElse(end)), began.getAsLong(),
            lastWrite.getAsLong(), lag, evidence.waits().reported(range.epoch())));
    }

    /** A voter that was not copied can have everything. */
    private long heldByMajority(VoterSet voters) {
        return voters.reachedByMajority(voter -> quorum.cluster().series().copiesOf(voter).stream()
            .mapToLong(copy -> heldEnds.computeIfAbsent(copy, this::heldEnd)).max().orElse(Long.MAX_VALUE)).orElse(0);
    }

    /** Retention can have left a copy with nothing but later records. */
    private long heldEnd(CopyHistory copy) {
        return copy.held().isEmpty() ? Long.MAX_VALUE : copy.held().divergence(branch.held()).orElse(copy.held().endOffset());
    }
}
