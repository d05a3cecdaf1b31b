package kraftaudit.audit.facts.disk;

import java.time.Duration;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.node.NodeCopy;

/**
 * The time at which a broker is assumed to check its retention.
 *
 * @param millis since 1970; empty if the capture shows no time
 * @param exact  false if it is only the last time that the capture shows
 */
record StartTime(OptionalLong millis, boolean exact) {
    /** What Kafka accepts by default since 4.0. */
    private static final long CLOCK_SKEW = Duration.ofHours(1).toMillis();
    /** How long after the metadata log the partition folders may have been copied. */
    private static final long USUAL_DELAY = Duration.ofDays(1).toMillis();
    private static final long LONGEST_DELAY = Duration.ofDays(30).toMillis();

    /** When {@code collect} ran, or else when the newest metadata log ends. */
    static StartTime ofCapture(Analysis analysis, NodeCopy node) {
        OptionalLong collected = node.disks().stream().flatMap(disk -> disk.notes().stream())
            .mapToLong(notes -> notes.to().toEpochMilli()).max();
        if (collected.isPresent()) {
            return new StartTime(collected, true);
        }
        return analysis.derived(StartTime.class,
            whole -> new StartTime(whole.nodes().stream().mapToLong(NodeCopy::lastTime).filter(time -> time > 0).max(), false));
    }

    /**
     * Whether a timestamp is later than any sound clock explains.
     *
     * @param outOfOrder whether a later segment has a much earlier one
     */
    boolean isFuture(long timestamp, boolean outOfOrder) {
        if (millis.isEmpty()) {
            return false;
        }
        long ahead = timestamp - millis.getAsLong();
        if (exact) {
            return ahead > CLOCK_SKEW;
        }
        return ahead > (outOfOrder ? USUAL_DELAY : LONGEST_DELAY);
    }

    static boolean isMuchEarlier(long timestamp, long other) {
        return other - timestamp > USUAL_DELAY;
    }
}
