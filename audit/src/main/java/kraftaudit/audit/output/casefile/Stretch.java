package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.state.Change;

/**
 * A part of a period that the copies cover in one way.
 *
 * @param from        milliseconds since 1970; -1 if unknown
 * @param until       the same
 * @param fromOffset  empty before the log
 * @param untilOffset exclusive; empty after the log
 * @param unproven    how many of its last records are not proven committed
 * @param holes       what could not be examined in it
 * @param net         for a gap, how the state after it differs from that before; empty if one of the two is unknown
 */
public record Stretch(Extent extent, long from, long until, OptionalLong fromOffset, OptionalLong untilOffset, long unproven,
    List<Coverage.Hole> holes, Optional<List<Change>> net) {
    public Stretch {
        holes = List.copyOf(holes);
        net = net.map(List::copyOf);
    }

    /** How the copies cover it. */
    public enum Extent {
        /** Every record is here, and a checkpoint or the start of the log shows the state. */
        COVERED,
        /** Every record is here, but the state is not known in full. */
        PARTIAL,
        GAP, BEFORE_LOG, AFTER_LOG, NO_LOG
    }

    static Stretch missing(Extent extent, long from, long until, OptionalLong fromOffset, OptionalLong untilOffset) {
        return new Stretch(extent, from, until, fromOffset, untilOffset, 0, List.of(), Optional.empty());
    }

    /** Whether the copies hold its records. */
    public boolean isHeld() {
        return extent == Extent.COVERED || extent == Extent.PARTIAL;
    }
}
