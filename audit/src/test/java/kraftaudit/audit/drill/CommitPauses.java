package kraftaudit.audit.drill;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Finds the times in which a quorum committed nothing, although the step that was under way announced no outage. */
final class CommitPauses {
    /** An election after an orderly stop takes less than this. */
    static final long OUTAGE_MS = 13_000;
    /** The last record before a pause can be this much older than the step that caused it. */
    private static final long IDLE_MS = 1_000;

    /** Whether each step announced an outage, by the time at which it began. */
    private final NavigableMap<Long, Boolean> steps = new TreeMap<>();

    void beginStep(String text) {
        steps.put(System.currentTimeMillis(), text.contains("has no leader meanwhile") || text.contains("can pause until"));
    }

    /** A leader writes twice a second, and what it writes without a majority is truncated, so an outage leaves a gap. */
    long longestUnannounced(List<RecordBatch> log) {
        long longest = 0;
        for (int i = 1; i < log.size(); i++) {
            long from = log.get(i - 1).maxTimestamp();
            Long underWay = steps.floorKey(from);
            if (underWay != null && !steps.subMap(underWay, from + IDLE_MS).containsValue(true)) {
                longest = Math.max(longest, log.get(i).maxTimestamp() - from);
            }
        }
        return longest;
    }
}
