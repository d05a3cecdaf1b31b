package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.cluster.Broker;

/** Says which diagnosis each node belongs to that is away at the end. */
public final class AwayAtEnd {
    private final Analysis analysis;
    private final Histories histories;
    private final QuorumAtEnd quorum;
    /** The fault with which the quorum was lost. No record can show it, because none was written afterwards. */
    private final Optional<Absence> lastStraw;

    public AwayAtEnd(Analysis analysis) {
        this.analysis = analysis.whole();
        histories = Histories.of(analysis);
        quorum = QuorumSigns.atEnd(analysis);
        lastStraw = unrecorded()
            .filter(fault -> quorum.down().contains(fault.node()) || quorum.silent().contains(fault.node()))
            .min(Comparator.comparingLong(fault -> Math.abs(fault.from() - analysis.last().timestamp())));
    }

    /** Whether a node that is down with the quorum is part of that event, and has no fault of its own before or beside it. */
    public boolean isPartOfLoss(int node) {
        Optional<Absence> fault = histories.chronicle().lasting(node).filter(AwayAtEnd::tookNodeDown);
        if (fault.isEmpty()) {
            return true;
        }
        return incidents(node).isEmpty() && lastStraw.stream().allMatch(straw -> straw.family() == fault.get().family());
    }

    /** The faults with which the quorum was lost. */
    public List<Absence> faultsInLoss() {
        return unrecorded().filter(fault -> lastStraw.isPresent() && isPartOfLoss(fault.node())).toList();
    }

    private Stream<Absence> unrecorded() {
        return histories.chronicle().unrecorded().stream().filter(fault -> fault.lasts() && tookNodeDown(fault));
    }

    /** A disk is exchanged when its node is already down. */
    private static boolean tookNodeDown(Absence fault) {
        return !fault.hasOtherDisk();
    }

    /** Those of some nodes that are part of the quorum's loss, and all others that have the same fault. */
    public List<Integer> inLoss(List<Integer> down) {
        return Stream.concat(down.stream().filter(this::isPartOfLoss), faultsInLoss().stream().map(Absence::node)).distinct()
            .toList();
    }

    /** Whether a node is down while others run, and is in no incident and has no fault. The metadata takes it for running. */
    public boolean isDownUnnoticed(NodeEnd end) {
        boolean countsAsUp = end.broker() == Broker.Phase.ONLINE
            || end.broker() == Broker.Phase.UNREGISTERED && end.vote() != NodeEnd.Vote.NONE;
        return end.state() == NodeEnd.State.DOWN && countsAsUp && histories.isAnySeenRunning()
            && incidents(end.id()).isEmpty() && histories.chronicle().lasting(end.id()).isEmpty()
            && ClusterEnd.of(analysis).nodes().stream().anyMatch(other -> other.state() != NodeEnd.State.DOWN);
    }

    /** The incidents for which a node is still away. */
    public List<RootCause> incidents(int node) {
        return analysis.unplanned().stream()
            .filter(incident -> incident.absences().stream().anyMatch(absence -> absence.node() == node && absence.lasts()))
            .map(RootCause::of).toList();
    }

    /** What else reports that a node is away. */
    public List<RootCause> of(int node) {
        List<RootCause> roots = new ArrayList<>();
        boolean isLost = quorum.hasNoLeader() && !quorum.electionsFail() || QuorumEnd.of(analysis) == QuorumEnd.DESERTED;
        if (isLost && inLoss(quorum.down()).contains(node)) {
            roots.add(RootCause.Shared.NODES_DOWN);
        }
        roots.addAll(incidents(node));
        return roots;
    }
}
