package kraftaudit.replay.plan.members;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.plan.members.Move.Kind;

/**
 * The safe way to a target, or the reason why there is none.
 *
 * @param moves with an obstacle, only those that avert a present danger
 */
public record Route(Target target, List<Move> moves, Optional<Obstacle> obstacle) {
    public Route {
        moves = List.copyOf(moves);
    }

    /** What stands in the way. All but the first four are invariants that the next step would break. */
    public enum Obstacle {
        SPLIT,
        STAYS_STATIC,
        /** One of the wanted voters is only a broker. */
        NOT_A_CONTROLLER,
        /** There is no leader, and the steps would wait for a voter that the network has cut off. */
        CUT_OFF,
        /** A majority could form that lacks a committed record. */
        FORGETFUL_MAJORITY,
        TWO_MAJORITIES,
        /** A node could miss a voter change, and go on counting votes by the old voters. */
        MISSED_CHANGE,
        LOSES_LEADER,
        DROPS_RECORDS,
        /** A broker would start although the crash gate has not examined that. */
        SKIPS_GATE,
        TWO_PROCESSES,
        KAFKA_REFUSES,
        /** A running broker could no longer find the leader. */
        STRANDS_BROKER,
        /** A controller could lead that lacks the listener of a broker. */
        MISSING_LISTENER,
        /** The controllers would refuse the requests of a node. */
        NOT_AUTHORIZED,
        /** A node would not find the quorum after its next restart. */
        UNFIT_FOR_RESTART,
        NEEDLESS_RECOVERY
    }

    public boolean recovers() {
        return moves.stream().anyMatch(move -> move.kind() == Kind.RECOVER);
    }

    public boolean interrupts() {
        return moves.stream().anyMatch(Move::interrupts);
    }

    /** Its moves of some kinds, in their order. */
    public List<Move> moves(Kind... kinds) {
        return moves.stream().filter(move -> List.of(kinds).contains(move.kind())).toList();
    }
}
