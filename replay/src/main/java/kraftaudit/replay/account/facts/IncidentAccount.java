package kraftaudit.replay.account.facts;

import java.util.List;
import kraftaudit.replay.account.nodes.Interval;

/**
 * A stretch in which a node failed, the quorum or a partition was in trouble, or something was lost.
 *
 * @param span     of the trouble; if there was none, of the faults
 * @param time     in which it and its cause were at work
 * @param triggers empty if the files do not show the cause
 * @param impact   the worst first
 * @param losses   the worst first
 * @param faults   with those that only used up the margin, in the order of time
 * @param unseen   the nodes of those faults and spells whose text logs do not cover the time
 */
public record IncidentAccount(Span span, Interval time, List<Trigger> triggers, List<Factor> factors, List<TopicImpact> impact,
                              List<Loss> losses, List<Fault> faults, List<QuorumSpell> quorum, List<PartitionSpell> partitions,
                              List<VoterStep> voterChanges, List<VoterStep> lostChanges, List<Milestone> milestones,
                              List<Integer> unseen) {
    public IncidentAccount {
        triggers = List.copyOf(triggers);
        factors = List.copyOf(factors);
        impact = List.copyOf(impact);
        losses = List.copyOf(losses);
        faults = List.copyOf(faults);
        quorum = List.copyOf(quorum);
        partitions = List.copyOf(partitions);
        voterChanges = List.copyOf(voterChanges);
        lostChanges = List.copyOf(lostChanges);
        milestones = List.copyOf(milestones);
        unseen = List.copyOf(unseen);
    }

    public boolean hasSeriousLoss() {
        return losses.stream().anyMatch(Loss::isSerious);
    }

    /** Whether another replica took over from a failed leader, which can cost the messages that it lacked. */
    public boolean replacedLeader() {
        return partitions.stream()
            .anyMatch(spell -> spell.state() == PartitionSpell.State.LEADER_DOWN && spell.endedBy().isPresent()
                && spell.partitions().stream().anyMatch(partition -> partition.partitionState().leader() >= 0));
    }

    /** Whether a partition had no leader because its last replica died, which can cost what that had not written to disk. */
    public boolean lastReplicaDied() {
        return partitions.stream().filter(spell -> spell.state() == PartitionSpell.State.NO_LEADER)
            .flatMap(spell -> spell.faults().stream()).anyMatch(fault -> fault.states().contains(NodeState.DEAD));
    }

    /** The brokers that ran out of touch with the quorum, while the metadata named no leader for partitions that they had. */
    public List<Integer> fencedUnawares() {
        return partitions.stream().filter(spell -> spell.state() == PartitionSpell.State.NO_LEADER)
            .flatMap(spell -> spell.faults().stream().filter(fault -> fault.ranOutOfTouchAt(spell.span().from().earliest())))
            .map(fault -> fault.nodes().getFirst()).distinct().sorted().toList();
    }

    /** The brokers that held up writes, and may have been frozen. If they were, their partitions had no working leader. */
    public List<Integer> perhapsFrozen() {
        return partitions.stream().filter(spell -> spell.state() == PartitionSpell.State.WAITS && spell.isCertain())
            .flatMap(spell -> spell.faults().stream())
            .filter(fault -> !fault.isOfLink() && !fault.isDown() && fault.states().contains(NodeState.FROZEN))
            .map(fault -> fault.nodes().getFirst()).distinct().sorted().toList();
    }

    /** The times in which commits were late or absent. */
    public List<QuorumSpell> heldUp() {
        return quorum.stream().filter(QuorumSpell::holdsUpWrites).toList();
    }
}
