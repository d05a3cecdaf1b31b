package kraftaudit.audit.raft;

import java.util.NavigableMap;
import java.util.TreeMap;

/** Times the writes of an active controller, and logs what Kafka's QuorumController and EventPerformanceMonitor do. */
final class EventTimer {
    private static final String MONITOR = "org.apache.kafka.controller.EventPerformanceMonitor";
    private static final long THRESHOLD_MS = 2000;
    private static final long PERIOD_MS = 60_000;

    private final Controller node;
    private final Events events;
    private final Timers timers;
    /** When each write that is not committed yet began, by its last offset. */
    private final NavigableMap<Long, Long> waiting = new TreeMap<>();
    private int epoch = -1;
    private int completed;

    EventTimer(Controller node, Events events) {
        this.node = node;
        this.events = events;
        timers = new Timers(node);
    }

    void activate(int newEpoch, long nextOffset) {
        epoch = newEpoch;
        node.log().info("org.apache.kafka.controller.QuorumController", context() + "Becoming the active controller at epoch "
            + newEpoch + ", next write offset " + nextOffset + ".");
        reportLater(newEpoch);
    }

    /** The writes that still wait fail, and are timed like the others. */
    void renounce() {
        epoch = -1;
        endBelow(Long.MAX_VALUE);
    }

    void begin(long lastOffset) {
        waiting.put(lastOffset, events.now());
    }

    void endBelow(long highWatermark) {
        for (long began : waiting.headMap(highWatermark).values()) {
            completed++;
            if (events.now() - began >= THRESHOLD_MS) {
                node.log().add("ERROR", MONITOR, context() + "Exceptionally slow controller event writeNoOpRecord(1) took "
                    + (events.now() - began) + " ms.", null);
            }
        }
        waiting.headMap(highWatermark).clear();
    }

    private void reportLater(int inEpoch) {
        timers.schedule("report", () -> {
            if (epoch == inEpoch) {
                // The report is an event itself, and waits for the earlier writes.
                node.log().info(MONITOR, context() + "In the last " + PERIOD_MS + " ms period, " + (completed == 0
                    ? "there were no controller events completed." : completed + " controller events were completed, which took "
                    + "an average of 1.00 ms each. The slowest event was writeNoOpRecord(1), which took 1.00 ms."));
                completed = waiting.isEmpty() ? 1 : 0;
                reportLater(inEpoch);
            }
        }, PERIOD_MS, -1);
    }

    private String context() {
        return "[QuorumController id=" + node.id() + "] ";
    }
}
