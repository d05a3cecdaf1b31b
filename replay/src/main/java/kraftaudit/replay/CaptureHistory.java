package kraftaudit.replay;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.branch.Series;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.Checkpoints;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.copy.traces.Resignation;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.proof.Quorum;

/**
 * All copies of one cluster, replayed together.
 *
 * @param clusterIds   distinct ids of meta.properties, sorted; more than one is a finding
 * @param copies       sorted by node id, then label
 * @param branches     the main branch first; empty if no copy has a log
 * @param others       log directories without a metadata log, of which only the identity counts; also a second
 *                     {@code __cluster_metadata-0} of a node that has its log elsewhere
 * @param conflict     whether two branches have proofs that exclude each other
 * @param tiedByIdOnly names of copies that share no offset with another copy, so that only the cluster id connects them
 * @param options      what the user added to the files
 */
public record CaptureHistory(List<String> clusterIds, List<CopyHistory> copies, List<Branch> branches,
                             List<OtherDirectory> others, boolean conflict, List<String> tiedByIdOnly, ReplayOptions options) {
    public CaptureHistory {
        clusterIds = List.copyOf(clusterIds);
        copies = List.copyOf(copies);
        branches = List.copyOf(branches);
        others = List.copyOf(others);
        tiedByIdOnly = List.copyOf(tiedByIdOnly);
    }

    /** Hashes only the copies; their histories can be long. */
    @Override
    public int hashCode() {
        return copies.hashCode();
    }

    /** A log directory without a metadata log. */
    public record OtherDirectory(CopyId id, DirectoryScan scan) {
        /** Its bootstrap.checkpoint, if it has one. */
        public List<CheckpointFacts> bootstraps() {
            return Checkpoints.bootstraps(id.name(), scan);
        }
    }

    /** The copy with a name, or with the long form {@code node1@LABEL}. */
    public Optional<CopyHistory> copy(String name) {
        Optional<CopyHistory> known = branches.isEmpty() ? Optional.empty() : branches.get(0).series().named(name);
        if (known.isPresent()) {
            return known;
        }
        return copies.stream().filter(r -> r.id().name().equals(name)).findFirst().or(() -> copies.stream()
            .filter(r -> name.endsWith(r.id().label()))
            .filter(r -> name.equals("node" + r.id().nodeId().orElse(-1) + "@" + r.id().label())).findFirst());
    }

    /** Which copies are the newest of their nodes. */
    public Series series() {
        return main().map(Branch::series).orElseGet(() -> new Series(copies, List.of()));
    }

    /** The voters of the epochs of a branch, as far as they are known. They only apply while the quorum is static. */
    @SuppressWarnings("exports")
    public Map<Integer, StaticList> staticLists(Branch branch) {
        return branch.staticLists(this);
    }

    /** The main branch. */
    public Optional<Branch> main() {
        return branches.stream().findFirst();
    }

    /** The logged resignations that show whether a voter change was committed in time, as far as the proofs leave that open. */
    @SuppressWarnings("exports")
    public List<Resignation> resignations() {
        return LoggedByLeaders.in(this).resignations();
    }

    /** What the text logs say about the commit of a voters record of the main branch. */
    @SuppressWarnings("exports")
    public LoggedProgress loggedProgress(Cause record) {
        return LoggedByLeaders.in(this).progress().getOrDefault(record, LoggedProgress.NONE);
    }

    /**
     * The offset from which a voter is known to lack the records of the main branch. It is empty unless the voter was stopped
     * and its whole log was copied, because a running node can have fetched more since it was copied.
     */
    public OptionalLong lacksFrom(Voter voter) {
        List<CopyHistory> own = series().copiesOf(voter);
        if (branches.isEmpty() || !options.wasStopped(voter.id())
            || !own.stream().allMatch(copy -> Quorum.isComplete(copy, copies) && !lacksOwnTerm(copy))) {
            return OptionalLong.empty();
        }
        HeldOffsets main = branches.get(0).held();
        return own.stream().mapToLong(copy -> copy.held().divergence(main).orElse(copy.held().endOffset())).max();
    }

    /** A node that led an epoch had its records. If its log ends earlier, it has lost them since. */
    private boolean lacksOwnTerm(CopyHistory copy) {
        return copy.quorumState().filter(state -> state.leaderId().equals(copy.id().nodeId())
            && state.leaderEpoch() > copy.held().lastEpoch().orElse(-1)
            && state.leaderEpoch() <= branches.get(0).held().lastEpoch().orElse(-1)).isPresent();
    }

    /** Whether the log has the cluster id at its end, so that brokers and observers need not be formatted (KIP-1262). */
    public boolean recordsClusterId() {
        return main().flatMap(main -> main.state().clusterId().at(Long.MAX_VALUE).value()).isPresent();
    }

    /** The voters at every high watermark that a branch has of its own: from its fork on, even if they do not change there. */
    public List<VoterSpan> spansOf(Branch branch) {
        return branch.isMain() ? branch.spans()
            : VoterSpans.of(this, branch, branch.forkOffset().orElseThrow(), BranchBuilder.end(this, branch), true);
    }

    /**
     * Exclusive end of what the cluster is proven to have committed. It is that of the main branch, unless a checkpoint is ahead
     * of a log with undecided records: the checkpoint is committed, but nothing ties it to those records.
     */
    public long provenEnd() {
        return main().map(main -> {
            int epoch = main.proofs().stream().mapToInt(proof -> proof.epoch().orElse(-1)).max().orElse(-1);
            long ahead = conflict ? 0 : copies.stream()
                .flatMap(copy -> copy.checkpoints().stream().filter(c -> c.id().endOffset() > copy.held().endOffset()))
                .filter(c -> c.id().epoch() >= epoch).mapToLong(c -> c.id().endOffset()).max().orElse(0);
            return Math.max(main.provenEnd(), ahead);
        }).orElse(0L);
    }

    /**
     * Commit status of a record.
     *
     * @param epoch epoch of the record; a record that no copy holds is UNPROVEN
     */
    public Status status(long offset, int epoch) {
        for (Branch branch : branches) {
            // Two records can then have this offset and epoch, and nobody says which one is meant.
            if (branch.held().isDisputedAt(offset) && branch.held().has(offset, epoch) && !branch.isProven(offset)) {
                return Status.UNPROVEN;
            }
        }
        for (Branch branch : branches) {
            if (branch.held().has(offset, epoch) && branch.isProven(offset)) {
                return Status.PROVEN;
            }
        }
        boolean excluded = !conflict
            && branches.stream().anyMatch(branch -> branch.excludes(offset, epoch) && !isOfOtherQuorum(branch, offset, epoch)
                && !mayBeForgotten(branch, offset, epoch));
        return excluded ? Status.LOST : Status.UNPROVEN;
    }

    private boolean mayBeForgotten(Branch excluding, long offset, int epoch) {
        return copies.stream().filter(copy -> copy.held().has(offset, epoch)).filter(series()::hasFormatSince)
            .anyMatch(holder -> !EmptiedVoters.behind(holder, excluding.held(), excluding.state(), copies).isEmpty());
    }

    /**
     * Static voters with another list can commit a record without a single voter of the branch that excludes it. That can be
     * the list of another branch, or of a single node with the record, however long ago it took part in an election.
     */
    private boolean isOfOtherQuorum(Branch excluding, long offset, int epoch) {
        Predicate<HeldOffsets> holds = held -> held.epochAt(offset).equals(OptionalInt.of(epoch));
        StaticVoters voters = excluding.staticVoters();
        return branches.stream().filter(other -> other != excluding && holds.test(other.held()))
            .anyMatch(other -> other.staticVoters().mayMiss(voters))
            || copies.stream().filter(copy -> holds.test(copy.held())).flatMap(copy -> copy.quorumState().stream())
                .anyMatch(state -> voters.mayMiss(state.currentVoters().stream().distinct().toList()));
    }

    /**
     * Commit status of the records {@code [from, to)}, which are in one log and one epoch: PROVEN if the last one is, LOST if
     * the first one is, otherwise UNPROVEN.
     */
    public Status statusOfAll(long from, long to, int epoch) {
        Status first = status(from, epoch);
        return first == Status.PROVEN ? status(to - 1, epoch) == Status.PROVEN ? first : Status.UNPROVEN : first;
    }

    /** Every log directory, with a metadata log or without one. */
    public Stream<CopyId> directories() {
        return Stream.concat(copies.stream().map(CopyHistory::id), others.stream().map(OtherDirectory::id));
    }

    /** What was read in each of the {@link #directories}. */
    public Stream<DirectoryScan> scans() {
        return Stream.concat(copies.stream().map(CopyHistory::scan), others.stream().map(OtherDirectory::scan));
    }

    /** The copies that have these names. */
    public Stream<CopyHistory> named(List<String> names) {
        return names.stream().flatMap(name -> copy(name).stream());
    }

    /** The events of one type on the main branch. */
    public <E extends Event> Stream<E> events(Class<E> type) {
        return main().stream().flatMap(main -> main.state().events().only(type));
    }
}
