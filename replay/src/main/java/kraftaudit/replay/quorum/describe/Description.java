package kraftaudit.replay.quorum.describe;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.VoterDifference;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.Leader;

/**
 * What DescribeQuorum with committed voters (KIP-1204) would have answered at a high watermark, as far as files can tell.
 *
 * @param branch        the branch
 * @param asked         the high watermark that was asked for; empty for the present,
 *                      and for a time at which no leader is known to have had one
 * @param highWatermark exclusive; 0 if nothing is proven; {@link #answered} is what a server would have answered
 * @param status        of the record below the high watermark; empty at 0. For a time, this and the exposed end are what the
 *                      records until then prove
 * @param proofs        what shows that status, strongest kind first
 * @param ends          what is proven of this branch
 * @param leaderEpoch   epoch of the leader that would have answered; empty if no record and no quorum-state shows it
 * @param leader        that leader
 * @param committed     the committed voters
 * @param current       the appended voters, which KRaft uses
 * @param nodes         leader and followers, then observers, then committed voters that are neither; none if the current voters
 *                      are unknown
 * @param logEndOffset  exclusive end of this branch; empty for an earlier moment, whose log end is unknown
 * @param pending       changes at or above the high watermark
 */
public record Description(Branch branch, OptionalLong asked, long highWatermark, Optional<Status> status, List<Proof> proofs,
                          ProvenEnds ends, OptionalInt leaderEpoch, Optional<Leader> leader, Committed committed, Current current,
                          List<NodeState> nodes, OptionalLong logEndOffset, List<Pending> pending) {
    public Description {
        proofs = List.copyOf(proofs);
        nodes = List.copyOf(nodes);
        pending = List.copyOf(pending);
    }

    /**
     * @param exposedEnd      highest high watermark that a leader is proven to have exposed, 0 if none
     * @param durableEnd      exclusive end of all that is proven; above {@code exposedEnd} it is only known that it can no longer
     *                        be lost
     * @param exposedVoters   committed voters at {@code exposedEnd}, empty at 0
     * @param durableVoters   committed voters at {@code durableEnd}, empty at 0
     * @param exposedProofs   what shows that a leader exposed {@code exposedEnd}
     * @param durableProofs   what shows {@code durableEnd}
     */
    public record ProvenEnds(long exposedEnd, long durableEnd, Optional<VoterSpan> exposedVoters,
                             Optional<VoterSpan> durableVoters, List<Proof> exposedProofs, List<Proof> durableProofs) {
    }

    /** A record that the high watermark excludes, and what became of it. */
    public record Pending(Transition record, ChangeVerdict verdict) {
    }

    /** The committed voters of an answer. */
    public sealed interface Committed {
    }

    /** A recorded set. */
    public record Recorded(VoterSpan span) implements Committed {
    }

    /** A static quorum: its elections or its settings name the voters. KIP-1204 does not say what a server would answer. */
    public record Fixed(VoterSpan span) implements Committed {
    }

    /** The empty set, as KIP-1204 defines it while the high watermark is unknown. */
    public record Empty(Reason why) implements Committed {
    }

    /**
     * The appended voters.
     *
     * @param voters empty if unknown
     * @param fixed  whether they are those of a static quorum
     * @param source where they are known from
     */
    public record Current(Optional<VoterSet> voters, boolean fixed, Reason source) {
    }

    /** The committed voters; empty if they are unknown, or only a setting names them. Static voters have only their ids. */
    public Optional<VoterSet> committedVoters() {
        return switch (committed) {
            case Recorded(VoterSpan span) -> span.voters();
            case Fixed(VoterSpan span) -> span.status().isPresent() ? span.voters() : Optional.empty();
            case Empty _ -> Optional.empty();
        };
    }

    /** The nodes of the current voters. */
    public List<NodeState> voters() {
        return nodes.stream().filter(r -> r.role() == NodeState.Role.LEADER || r.role() == NodeState.Role.FOLLOWER).toList();
    }

    /** The observers. */
    public List<NodeState> observers() {
        return nodes.stream().filter(r -> r.role() == NodeState.Role.OBSERVER).toList();
    }

    /** The largest lag of a voter; empty unless the log end of every voter is known. */
    public OptionalLong maxFollowerLag() {
        List<NodeState> voters = voters();
        return voters.isEmpty() || voters.stream().anyMatch(v -> v.lag().isEmpty()) ? OptionalLong.empty()
            : voters.stream().mapToLong(v -> v.lag().getAsLong()).max();
    }

    /** What it takes to get from the committed to the current voters; empty if either is unknown or not recorded. */
    public Optional<VoterDifference> pendingDifference() {
        return committed instanceof Recorded recorded && !current.fixed()
            ? recorded.span().voters().flatMap(from -> current.voters().map(to -> VoterDifference.between(from, to)))
            : Optional.empty();
    }

    /** The high watermark of the answer: unknown, hence empty, while the latest leader is not proven to have exposed one. */
    public OptionalLong answered() {
        return asked.isEmpty() && committed instanceof Empty ? OptionalLong.empty() : OptionalLong.of(highWatermark);
    }

    /** Whether the high watermark is proven to have been exposed by a leader. */
    public boolean exposed() {
        return highWatermark > 0 && highWatermark <= ends.exposedEnd() && status.equals(Optional.of(Status.PROVEN));
    }
}
