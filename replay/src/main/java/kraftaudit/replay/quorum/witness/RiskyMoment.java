package kraftaudit.replay.quorum.witness;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.quorum.sightings.BlindSpot;

/** A moment that can hide a fault from the log directories. A PASS needs a witness for each one. */
public sealed interface RiskyMoment {
    Handover handover();

    Optional<Witness> witness();

    /** Its name for {@code --accept}. */
    String id();

    /**
     * An election in a dynamic quorum. The old leader may have written a voter change that it truncated afterwards.
     *
     * @param missing the text logs that would be a witness, and why they are not; empty if there is a witness
     */
    record Election(Handover handover, Optional<Witness> witness, List<BlindSpot> missing) implements RiskyMoment {
        @Override
        public String id() {
            return "election-at-" + handover.offset();
        }
    }

    /** A time in which all controllers may have been down. If they all went back to a backup then, their logs do not show it. */
    record Blackout(Handover handover, Optional<Witness> witness) implements RiskyMoment {
        @Override
        public String id() {
            return "blackout-at-" + handover.offset();
        }
    }
}
