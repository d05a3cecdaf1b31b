package kraftaudit.replay.account.facts;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.account.nodes.CauseKind;

/**
 * A time in which a node did not work, be it on purpose. It ends when the node works again, so it includes a new start.
 *
 * @param nodes  one node, or the two ends of a link if nothing shows which of them was at fault
 * @param states the truth is one of these
 * @param reason what a line of its text log or its disk adds to the state, such as a full disk
 * @param reach  whom it did not reach, if it may have been running
 * @param back   what shows that it was over
 */
public record Fault(List<Integer> nodes, Set<NodeState> states, Optional<CauseKind> reason, Reach reach, Span span,
                    Evidence evidence, Optional<Evidence> back) {
    public Fault {
        nodes = List.copyOf(nodes);
        states = Collections.unmodifiableSet(EnumSet.copyOf(states));
    }

    /**
     * @param controllers those with which it lost contact
     * @param brokers     those with which replication failed
     * @param replication when that did
     */
    public record Reach(List<Integer> controllers, List<Integer> brokers, Optional<Span> replication) {
        public static final Reach NONE = new Reach(List.of(), List.of(), Optional.empty());

        public Reach {
            controllers = List.copyOf(controllers);
            brokers = List.copyOf(brokers);
        }
    }

    public static Fault of(int node, Set<NodeState> states, Span span, Evidence evidence, Optional<Evidence> back) {
        return new Fault(List.of(node), states, Optional.empty(), Reach.NONE, span, evidence, back);
    }

    public boolean isOfLink() {
        return nodes.size() > 1;
    }

    /** Whether it is certain that this node was at fault. */
    public boolean isOf(int node) {
        return !isOfLink() && nodes.getFirst() == node;
    }

    /** Whether the node served nobody, whichever of its states is true. */
    public boolean isDown() {
        return !isOfLink() && states.stream().allMatch(NodeState::isDown);
    }

    /** Whether its process ended, whichever of its states is true. */
    public boolean hasEnded() {
        return states.stream().allMatch(state -> state == NodeState.STOPPED || state == NodeState.DEAD);
    }

    /** Whether it can have been an orderly restart. */
    public boolean mayBeOrderly() {
        return states.contains(NodeState.STOPPED) && reason.isEmpty();
    }

    /** Whether the quorum lacked the vote of one of its nodes. */
    public boolean takesVote() {
        return isDown() || !reach.controllers().isEmpty() || states.contains(NodeState.SLOW_DISK);
    }

    /** Whether it certainly ran at a time, but without contact to the quorum. It would not learn that it was fenced then. */
    public boolean ranOutOfTouchAt(long time) {
        return span.holdsAt(time) && !isOfLink() && !reach.controllers().isEmpty()
            && states.stream().noneMatch(NodeState::isDown);
    }

    /** Whether a broker that kept in touch with the quorum could not replicate with several others, or two with each other. */
    public boolean isOfReplication() {
        boolean failed = isOfLink() ? reach.replication().isPresent() : reach.brokers().size() > 1;
        return failed && !takesVote() && reason.isEmpty() && !states.contains(NodeState.DEAD);
    }

    public Fault during(Span other) {
        return new Fault(nodes, states, reason, reach, other, evidence, back);
    }

    public Fault because(CauseKind kind) {
        return new Fault(nodes, states, Optional.of(kind), reach, span, evidence, back);
    }
}
