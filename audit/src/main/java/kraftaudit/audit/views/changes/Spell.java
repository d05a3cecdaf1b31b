package kraftaudit.audit.views.changes;

import java.util.Optional;
import kraftaudit.replay.state.Origin;

/**
 * A time in which at least one partition had a problem without a break.
 *
 * @param to         empty if it lasted to the end of the period
 * @param partitions how many partitions had it at some time
 * @param last       how many had it at the end of the period; 0 if it ended before
 * @param unproven   how many of those have it only if records were committed that nothing proves
 * @param longest    the longest time for one partition, in milliseconds; 0 if no partition recovered
 */
public record Spell(Outage.Problem problem, Origin from, Optional<Origin> to, int partitions, int last, int unproven,
        long longest) {
}
