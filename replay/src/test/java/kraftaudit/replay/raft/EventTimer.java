package kraftaudit.replay.raft;

import java.util.NavigableMap;
import java.util.TreeMap;

/** Times the writes of an active controller, and logs what Kafka's QuorumController and EventPerformanceMonitor do. */
final class EventTimer {
    private static final String MONITOR = "org.apache.kafka.controller.EventPerformanceMonitor";
    private static final String REPORT = "generatePeriodicPerformanceMessage";
    private static final long THRESHOLD_MS = 2000;
    private static final long PERIOD_MS = 60_000;

    private final Controller node;
    private final Events events;
    private final Timers timers;
    /** When each write that is not committed yet began, by its last offset. */
    private final NavigableMap<Long, Long> waiting = new TreeMap<>();
    private int epoch = -1;
    /** Since the last report, which can be of an earlier term. */
    private int completed;
    private String slowest;
    private long longest;
    /** Kafka runs a report like a write without records, which ends with the last write before it; -1 if none waits. */
    private long reportWaitsFor = -1;
    private long reported;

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
        end(Long.MAX_VALUE, "");
    }

    void begin(long lastOffset) {
        waiting.put(lastOffset, events.now());
    }

    void endBelow(long highWatermark) {
        end(highWatermark, "(1)");
    }

    /** @param suffix Kafka only adds a number to the name of an event that has succeeded */
    private void end(long highWatermark, String suffix) {
        waiting.headMap(highWatermark).values().forEach(began -> observe("writeNoOpRecord" + suffix, began));
        waiting.headMap(highWatermark).clear();
        if (reportWaitsFor >= 0 && reportWaitsFor < highWatermark) {
            observe(REPORT + suffix, reported);
            reportWaitsFor = -1;
        }
    }

    private void observe(String name, long began) {
        long millis = events.now() - began;
        if (completed++ == 0 || millis > longest) {
            slowest = name;
            longest = millis;
        }
        if (millis >= THRESHOLD_MS) {
            node.log().add("ERROR", MONITOR,
                context() + "Exceptionally slow controller event " + name + " took " + millis + " ms.", null);
        }
    }

    private void reportLater(int inEpoch) {
        timers.schedule("report", () -> {
            if (epoch == inEpoch) {
                report();
                reportLater(inEpoch);
            }
        }, PERIOD_MS, -1);
    }

    private void report() {
        node.log().info(MONITOR, context() + "In the last " + PERIOD_MS + " ms period, " + (completed == 0
            ? "there were no controller events completed." : completed + " controller events were completed, which took "
            + "an average of 1.00 ms each. The slowest event was " + slowest + ", which took " + longest + ".00 ms."));
        completed = 0;
        if (waiting.isEmpty()) {
            observe(REPORT + "(1)", events.now());
        } else if (reportWaitsFor < 0) {
            reportWaitsFor = waiting.lastKey();
            reported = events.now();
        }
    }

    private String context() {
        return "[QuorumController id=" + node.id() + "] ";
    }
}
