package kraftaudit.replay.quorum.witness;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.quorum.sightings.BlindSpot;

/** A moment that can hide a fault from the log directories. A PASS needs a witness for each one. */
public sealed interface RiskyMoment {
    Handover handover();

    Optional<Witness> witness();

    /** Whether a file that was not given could still be a witness. Otherwise, only a statement can close it. */
    boolean mayHaveWitness();

    /** Its name for {@code --accept}. */
    String id();

    /**
     * An election in a dynamic quorum. The old leader may have written a voter change that it truncated afterwards.
     *
     * @param missing the text logs that would be a witness, and why they are not; empty if there is a witness
     * @param isLeaderGone whether the old leader has never been seen again, and nobody expects it back or its text log just ends
     */
    record Election(Handover handover, Optional<Witness> witness, List<BlindSpot> missing, boolean isLeaderGone)
        implements RiskyMoment {
        @Override
        public boolean mayHaveWitness() {
            return !isLeaderGone;
        }

        @Override
        public String id() {
            return "election-at-" + handover.offset();
        }
    }

    /**
     * A time in which all controllers may have been down. If they all went back to a backup then, their logs do not show it.
     *
     * @param candidates the nodes that can have run through it, and whose text logs do not cover it; empty if there is a witness
     */
    record Blackout(Handover handover, Optional<Witness> witness, List<Integer> candidates) implements RiskyMoment {
        @Override
        public boolean mayHaveWitness() {
            return handover.isGap() || !candidates.isEmpty();
        }

        @Override
        public String id() {
            return "blackout-at-" + handover.offset();
        }
    }
}
