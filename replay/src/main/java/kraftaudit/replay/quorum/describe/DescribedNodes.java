package kraftaudit.replay.quorum.describe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Tip;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.VoterDisks;
import kraftaudit.replay.lineage.Standings;
import kraftaudit.replay.quorum.evidence.Registry;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/**
 * Voters and observers of an answer. For a leader, observers are the nodes that fetched from it within five minutes and are not
 * voters. Files show two kinds of them: copies whose node is not a voter, and registered brokers that are not fenced, since a
 * broker stays unfenced only while it follows the metadata log.
 *
 * @param logEnd end of the branch if the answer is about the end of the capture; empty for an earlier moment
 */
record DescribedNodes(CaptureHistory history, Branch branch, long highWatermark, OptionalLong logEnd) {

    /**
     * Voters by node id, then observers, then committed voters that are neither; empty if the voters are unknown, since then
     * nobody knows who is an observer.
     */
    List<NodeState> of(Description.Current current, Optional<Leader> leader, Description.Committed committed) {
        if (current.voters().isEmpty()) {
            return List.of();
        }
        List<Voter> voters = current.voters().get().voters();
        List<NodeState> states = new ArrayList<>();
        for (Voter voter : voters) {
            boolean leads = leader.map(l -> l.id() == voter.id()).orElse(false);
            states.add(state(voter, leads ? NodeState.Role.LEADER : NodeState.Role.FOLLOWER));
        }
        List<NodeState> observers = observers(voters, leader);
        states.addAll(observers);
        if (committed instanceof Description.Recorded recorded) {
            for (Voter voter : recorded.span().voters().map(VoterSet::voters).orElse(List.of())) {
                boolean known = voters.stream().anyMatch(voter::sameVoter) || observers.stream().anyMatch(o -> same(o, voter));
                if (!known) {
                    states.add(new NodeState(voter.id(), directory(voter), voter.endpoints(), NodeState.Role.COMMITTED_ONLY,
                        List.of(), OptionalLong.empty(), OptionalLong.empty(), List.of(Remark.Plain.ONLY_COMMITTED)));
                }
            }
        }
        return states;
    }

    /** Leaves out the observers whose disks were formatted after a time. */
    static List<NodeState> existingAt(long time, List<NodeState> nodes, CaptureHistory history) {
        return nodes.stream().filter(node -> node.role() != NodeState.Role.OBSERVER || node.copies().isEmpty()
            || history.named(node.copies())
                .anyMatch(copy -> EmptiedVoters.formatted(copy) <= time)).toList();
    }

    private static boolean same(NodeState observer, Voter voter) {
        return observer.id() == voter.id() && (voter.directoryId().isZero() || observer.directoryId().isEmpty()
            || observer.directoryId().get().equals(voter.directoryId()));
    }

    private static Optional<DirectoryId> directory(Voter voter) {
        return voter.directoryId().isZero() ? Optional.empty() : Optional.of(voter.directoryId());
    }

    private NodeState state(Voter voter, NodeState.Role role) {
        List<CopyHistory> copies = ofThisSide(history.series().copiesOf(voter));
        return state(voter.id(), directory(voter), voter, role, copies);
    }

    /** A node that was copied on both sides of a split has a copy for each answer. */
    private List<CopyHistory> ofThisSide(List<CopyHistory> ofOneNode) {
        List<CopyHistory> onBranch = history.copies().stream().filter(copy -> history.conflict()
            && branch.holders().contains(copy.id().name())
            && ofOneNode.stream().anyMatch(other -> other.id().nodeId().equals(copy.id().nodeId()))).toList();
        return onBranch.isEmpty() ? ofOneNode : onBranch;
    }

    private NodeState state(int id, Optional<DirectoryId> directory, Voter voter, NodeState.Role role, List<CopyHistory> copies) {
        List<String> names = copies.stream().map(c -> c.id().name()).toList();
        if (copies.size() != 1) {
            return new NodeState(id, directory, voter.endpoints(), role, names, OptionalLong.empty(), OptionalLong.empty(),
                List.of(copies.isEmpty() ? Remark.Plain.NOT_COPIED : new Remark.SeveralCopies(names)));
        }
        CopyHistory copy = copies.get(0);
        long end = Tip.endOn(copy, branch.held());
        OptionalLong shown = logEnd.isPresent() ? OptionalLong.of(end) : OptionalLong.empty();
        // The leader wrote the whole log, even if it was copied before the others.
        OptionalLong lag = logEnd.isEmpty() ? OptionalLong.empty()
            : OptionalLong.of(role == NodeState.Role.LEADER ? 0 : Math.max(0, logEnd.getAsLong() - end));
        return new NodeState(id, directory, voter.endpoints(), role, names, shown, lag, remarks(copy, end));
    }

    private List<Remark> remarks(CopyHistory copy, long end) {
        OptionalLong fork = copy.held().divergence(branch.held());
        if (fork.isPresent()) {
            return List.of(new Remark.Diverges(fork.getAsLong(), copy.held().endOffset()));
        }
        return copy.held().firstBreak().isPresent() && copy.held().endOffset() > end
            ? List.of(new Remark.Damaged(copy.held().firstBreak().getAsLong())) : List.of();
    }

    // ---- observers ----

    private List<NodeState> observers(List<Voter> voters, Optional<Leader> leader) {
        SortedMap<Integer, NodeState> observers = new TreeMap<>();
        SortedMap<Integer, List<CopyHistory>> copies = new TreeMap<>();
        for (CopyHistory copy : logEnd.isPresent() ? history.series().current() : history.copies()) {
            OptionalInt id = copy.id().nodeId();
            boolean voter = voters.stream().anyMatch(v -> VoterDisks.isOf(v, copy.id()));
            boolean reaches = logEnd.isPresent() ? !Standings.of(history, copy).isOver()
                : Tip.endOn(copy, branch.held()) >= highWatermark && !isLaterDisk(copy);
            if (id.isPresent() && !voter && reaches && canHaveFetched(copy)) {
                copies.computeIfAbsent(id.getAsInt(), i -> new ArrayList<>()).add(copy);
            }
        }
        Voter none = new Voter(-1, DirectoryId.ZERO, List.of(), new kraftaudit.reader.event.VersionRange(0, 0));
        copies.forEach((id, of) -> observers.put(id,
            state(id, of.size() == 1 ? of.get(0).id().directoryId() : Optional.empty(), none, NodeState.Role.OBSERVER, of)));
        for (int broker : Registry.of(history, branch).advance(logEnd.orElse(highWatermark)).unfenced()) {
            if (voters.stream().noneMatch(v -> v.id() == broker)) {
                observers.computeIfAbsent(broker, id ->
                    new NodeState(id, Optional.empty(), List.of(), NodeState.Role.OBSERVER, List.of(),
                    OptionalLong.empty(), OptionalLong.empty(), List.of(Remark.Plain.BROKER_NOT_COPIED)));
            }
        }
        return observers.values().stream().map(o -> leader.map(l -> l.id() == o.id()).orElse(false) ? leading(o) : o).toList();
    }

    /** A node fetches the whole log when it first starts, so its records alone do not show that it ran when they were written. */
    private boolean canHaveFetched(CopyHistory copy) {
        boolean hasStarted = Tip.of(copy).endOffset() > 0 || Leaders.named(copy).isPresent();
        if (logEnd.isPresent() || !hasStarted) {
            return hasStarted;
        }
        long nextRecord = branch.state().events().from(highWatermark).stream().mapToLong(next -> next.event().at().timestamp())
            .findFirst().orElse(Long.MAX_VALUE);
        return highWatermark > 0 && EmptiedVoters.formatted(copy) <= nextRecord;
    }

    /** A new disk fetches the whole log, also that of the time when its node still ran on the disk that it replaced. */
    private boolean isLaterDisk(CopyHistory copy) {
        int node = copy.id().nodeId().orElse(-1);
        boolean otherDiskVotes = false;
        for (VoterSpan span : branch.spans()) {
            for (Voter voter : span.voters().map(VoterSet::voters).orElse(List.of())) {
                if (VoterDisks.isOf(voter, copy.id())) {
                    return otherDiskVotes && startsLater(node);
                }
                otherDiskVotes |= voter.id() == node && span.to() >= highWatermark;
            }
        }
        return otherDiskVotes && startsLater(node);
    }

    /** A controller registers at every start, so one that has not done so since already had its last disk. */
    private boolean startsLater(int node) {
        return branch.state().events().only(Event.RegisterController.class)
            .anyMatch(start -> start.controllerId() == node && start.at().offset() >= highWatermark);
    }

    private static NodeState leading(NodeState observer) {
        return new NodeState(observer.id(), observer.directoryId(), observer.endpoints(), observer.role(), observer.copies(),
            observer.logEndOffset(), observer.lag(),
            Stream.concat(Stream.of(Remark.Plain.LEADS_AS_OBSERVER), observer.remarks().stream()).toList());
    }
}
