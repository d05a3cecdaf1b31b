package kraftaudit.replay.quorum.watermark;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.copy.traces.VoterDisks;

/**
 * Finds out from the segments whether a majority of the new voters acknowledged a record to the leader that wrote it. The leader
 * counts its own flush. A follower acknowledges a record with its next fetch, and a later batch of the same leader in its log
 * shows that it fetched again.
 *
 * <p>That is not a proof, because a follower that was behind can get both batches at once and then fail. Its text log rules that
 * out, if the batch was written after the line about the record. Without that line, the batch has to be so much later that a
 * leader without a majority would have resigned before writing it.
 */
public final class Acknowledgements {
    /** How long a leader goes on without fetches from a majority, even with a fetch timeout of 30 s. */
    private static final long LONGEST_PATIENCE_MS = 45_000;

    private final CaptureHistory cluster;
    private final Branch branch;
    private final Cause record;
    private final VoterSet voters;
    private final OptionalInt leader;
    private final LoggedProgress logged;

    /** A follower, and the time of the last batch that it got from the leader. */
    private record Follower(int id, long lastBatch) {
    }

    private Acknowledgements(CaptureHistory cluster, Branch branch, Cause record, VoterSet voters, OptionalInt leader) {
        this.cluster = cluster;
        this.branch = branch;
        this.record = record;
        this.voters = voters;
        this.leader = leader;
        logged = cluster.loggedProgress(record);
    }

    /** @param leader of the record's epoch; empty if no file names it */
    public static Optional<CommitSign.Acknowledged> of(CaptureHistory cluster, Branch branch, Cause record, VoterSet voters,
        OptionalInt leader) {
        return new Acknowledgements(cluster, branch, record, voters, leader).byMajority();
    }

    private Optional<CommitSign.Acknowledged> byMajority() {
        // A leader that writes the next voters at once counts among those. One that stepped down has named its high watermark.
        boolean isOvertaken = branch.state().voters().at(record.offset() + 1).offset() > record.offset()
            && branch.held().epochAt(record.offset() + 1).isPresent();
        if (isOvertaken || logged.heldUp().filter(LoggedProgress.HeldUp::steppedDown).isPresent()) {
            return Optional.empty();
        }
        List<Voter> others = voters.voters().stream().filter(voter -> !leader.equals(OptionalInt.of(voter.id()))).toList();
        int needed = voters.majority() - (voters.voters().size() - others.size());
        List<Follower> first = others.stream().flatMap(voter -> acknowledging(voter).stream())
            .sorted(Comparator.comparingLong(Follower::lastBatch)).limit(needed).toList();
        if (first.size() < needed) {
            return Optional.empty();
        }
        List<Integer> ids = first.stream().map(Follower::id).sorted().toList();
        List<Integer> assumed = ids.stream().filter(id -> !isLogged(id)).toList();
        return Optional.of(new CommitSign.Acknowledged(ids, assumed));
    }

    /** Empty unless one of its copies shows that it fetched again. */
    private Optional<Follower> acknowledging(Voter voter) {
        for (CopyHistory copy : cluster.series().of(voter.id())) {
            if (VoterDisks.isOf(voter, copy.id()) && copy.held().sharedEnd(branch.held()) > record.offset() + 1) {
                Optional<EpochSpan> own = lastOfEpoch(copy);
                if (own.isPresent() && isFromItsLeader(voter, copy) && fetchedAgain(voter, own.get())) {
                    return Optional.of(new Follower(voter.id(), own.get().lastTimestamp()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<EpochSpan> lastOfEpoch(CopyHistory copy) {
        int after = Sorted.first(copy.epochs().size(), i -> copy.epochs().get(i).epoch() > record.epoch());
        return Optional.of(after - 1).filter(index -> index >= 0).map(copy.epochs()::get)
            .filter(span -> span.epoch() == record.epoch() && span.endOffset() > record.offset() + 1);
    }

    /** A follower with records of a later epoch can have got all of them from the later leader, unless it is that leader. */
    private boolean isFromItsLeader(Voter voter, CopyHistory copy) {
        int next = Sorted.first(copy.epochs().size(), i -> copy.epochs().get(i).epoch() > record.epoch());
        if (next == copy.epochs().size()) {
            return true;
        }
        return copy.epochs().get(next).leaderChange().filter(election -> election.leaderId() == voter.id()).isPresent();
    }

    private boolean fetchedAgain(Voter voter, EpochSpan own) {
        long lastBatch = own.lastTimestamp();
        if (logged.heldUp().filter(leader -> leader.time() >= lastBatch).isPresent()) {
            return false;
        }
        if (isLogged(voter.id())) {
            return Bounds.neededAnotherFetch(lastBatch, logged.fetched().get(voter.id()));
        }
        // Unless the request timed out, a leader that removes itself resigns at the commit. If it went on, it may have waited.
        boolean removesLeader = leader.stream().anyMatch(id -> !voters.ids().contains(id));
        return !removesLeader && lastBatch - record.timestamp() > LONGEST_PATIENCE_MS;
    }

    /** A line that is dated well before its record has a wrong clock, and says nothing. */
    private boolean isLogged(int follower) {
        return logged.fetched().containsKey(follower)
            && logged.fetched().get(follower) + Bounds.HIDDEN_SKEW_MS >= record.timestamp();
    }
}
