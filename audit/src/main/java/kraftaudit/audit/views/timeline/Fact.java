package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.OptionalInt;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.proof.ProofKind;

/** The values behind the label of an item. Code reads these; the label is for people. */
public sealed interface Fact {
    /** For an item whose kind, place and status say all that code needs. */
    Fact NONE = new None();

    /** Whether the zero checkpoint is its source, and no record of the log. */
    default boolean fromZeroCheckpoint() {
        return false;
    }

    /** See {@link #NONE}. */
    record None() implements Fact {
    }

    /** @param leader empty if no copy names the leader */
    record Epoch(int epoch, OptionalInt leader) implements Fact {
    }

    /**
     * @param ids    an id is there twice if two directories have it
     * @param number the same for sets with the same ids and directories, counted from 0 in the order of the lanes; -1 for none
     * @param isOpen whether it is undecided if these were the committed voters
     */
    record Voters(List<Integer> ids, boolean fromZeroCheckpoint, int number, boolean isOpen) implements Fact {
        public Voters open(boolean isUndecided) {
            return new Voters(ids, fromZeroCheckpoint, number, isUndecided);
        }
    }

    /** A committed change to these voters was taking effect. */
    record Changing(List<Integer> to) implements Fact {
    }

    /** A node is a member of the voters. */
    record Member(boolean fromZeroCheckpoint) implements Fact {
    }

    /** The phase that a broker is in. */
    record Phase(Broker.Phase phase) implements Fact {
    }

    /** How many partitions have the trouble that the kind of the item names. */
    record Partitions(int count) implements Fact {
    }

    /** What a rule has found. */
    record Found(String rule, String message) implements Fact {
    }

    /** The kind of a proof. */
    record Proven(ProofKind by) implements Fact {
    }

    /** A restore or a wipe took this change back. */
    record Undone() implements Fact {
    }
}
