package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;

/**
 * The proof of the kind WHOLE_QUORUM. If every voter was stopped and copied, then whatever is shared by all logs that can win
 * an election, now or later, can no longer be lost.
 */
record WholeQuorumProof(Quorum quorum, long firmEnd) {

    /** @param firmEnd what other proofs firmly show on this branch; a node that lacks any of it cannot win */
    static Optional<Proof> of(Quorum quorum, long firmEnd) {
        return new WholeQuorumProof(quorum, firmEnd).proof();
    }

    private Optional<Proof> proof() {
        Optional<List<Succession.Elector>> electors = electors();
        if (electors.isEmpty() || isGone(electors.get())) {
            return Optional.empty();
        }
        List<Succession.Standing> winners = Succession.winners(quorum, electors.get(), firmEnd);
        long end = winners.stream().mapToLong(w -> Math.min(w.end(), quorum.shared(w.log()))).min().orElse(0);
        OptionalInt epoch = end < 1 ? OptionalInt.empty() : quorum.branch().held().epochAt(end - 1);
        if (epoch.isEmpty() || isOutdated(electors.get(), winners)) {
            return Optional.empty();
        }
        List<Evidence> evidence = electors.get().stream().map(Succession.Elector::copy)
            .map(r -> new Evidence(r.id().name(), lastSegment(r), OptionalLong.of(r.held().endOffset() - 1))).distinct().toList();
        List<Assumption> assumptions = new ArrayList<>(List.of(Assumption.STOPPED, Assumption.NOT_EDITED));
        if (electors.get().stream().anyMatch(e -> Quorum.canChange(e.copy()))) {
            assumptions.addAll(quorum.unseenRisks(end));
        }
        if (winners.stream().anyMatch(w -> w.log().state().voters().at(w.end() - 1).value().isEmpty())) {
            assumptions.add(Assumption.STATIC_VOTERS);
            assumptions.add(Assumption.NO_WIPED_VOTER);
        }
        return Optional.of(new Proof(ProofKind.WHOLE_QUORUM, end, epoch, end, -1, evidence, assumptions));
    }

    /**
     * Every voter in any set with which a log ends, or would end without its last records. Empty if the complete log of one
     * of them is missing.
     */
    private Optional<List<Succession.Elector>> electors() {
        List<Succession.Elector> electors = new ArrayList<>();
        for (CopyHistory copy : quorum.copies()) {
            for (VoterSet set : setsFrom(copy)) {
                for (Voter voter : set.voters()) {
                    List<CopyHistory> copies = quorum.copiesOf(voter);
                    if (copies.size() != 1) {
                        return Optional.empty();
                    }
                    if (electors.stream().noneMatch(e -> e.voter().sameVoter(voter))) {
                        electors.add(new Succession.Elector(voter, copies.get(0)));
                    }
                }
            }
        }
        return Optional.of(electors).filter(all -> !all.isEmpty() && all.stream().allMatch(e -> quorum.isComplete(e.copy())));
    }

    /**
     * Whether a quorum-state names a leader, later than every record, whose log here cannot win. It did win, so this is not the
     * log that it had.
     */
    private boolean isOutdated(List<Succession.Elector> electors, List<Succession.Standing> winners) {
        int last = electors.stream().mapToInt(e -> Succession.whole(e).lastEpoch()).max().orElse(-1);
        return quorum.copies().stream().flatMap(copy -> copy.quorumState().stream())
            .filter(state -> state.leaderEpoch() > last).flatMapToInt(state -> state.leaderId().stream())
            .anyMatch(leader -> winners.stream().noneMatch(w -> w.elector().voter().id() == leader
                && w.log() == w.elector().copy()));
    }

    /**
     * Whether no majority can hold what is known to be committed. Then disks were lost or restored, and voters without these
     * records can elect each other.
     */
    private boolean isGone(List<Succession.Elector> electors) {
        List<Voter> holders = electors.stream()
            .filter(e -> Math.min(Succession.whole(e).end(), quorum.leaves(e.copy())) >= firmEnd)
            .map(Succession.Elector::voter).toList();
        return quorum.copies().stream().flatMap(copy -> setsFrom(copy).stream()).noneMatch(
            set -> set.voters().stream().filter(v -> holders.stream().anyMatch(v::sameVoter)).count() >= set.majority());
    }

    private List<VoterSet> setsFrom(CopyHistory copy) {
        List<VoterSet> sets = new ArrayList<>();
        if (Math.min(copy.held().endOffset(), quorum.leaves(copy)) >= firmEnd) {
            quorum.votersBelow(copy, copy.held().endOffset()).ifPresent(sets::add);
        }
        for (Step<VoterSet> step : copy.state().voters().steps()) {
            if (step.offset() >= firmEnd) {
                quorum.votersBelow(copy, step.offset()).ifPresent(sets::add);
            }
        }
        return sets;
    }

    private static Place lastSegment(CopyHistory copy) {
        List<Scan> segments = copy.scan().segments();
        return segments.isEmpty() ? new Place("", 0, 0) : new Place(segments.get(segments.size() - 1).file().name(), 0, 0);
    }
}
