package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.RaftMessage.Active;
import kraftaudit.replay.quorum.watermark.Waits;
import kraftaudit.replay.quorum.watermark.Waits.Wait;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/** What the text log of one controller shows about its waits as the leader, on its own clock. */
final class LoggedWaits {
    /** Kafka's default for controller.performance.sample.period.ms. */
    static final long USUAL_PERIOD_MS = 60_000;
    /** A busy controller writes a line this long after it has timed the event. */
    static final long LATE_LINE_MS = 500;

    private final List<Wait> waits = new ArrayList<>();
    private final List<Wait> idle = new ArrayList<>();
    private final List<Activity> activities = new ArrayList<>();
    private final List<Committed> commits = new ArrayList<>();
    private final NavigableSet<Long> times = new TreeSet<>(List.of(-1L));

    /**
     * A time in which it was the active controller, and of which no report is missing.
     *
     * @param period the time between two reports; 0 if it has none
     */
    record Activity(long from, long until, long period) {
        /** Until then, the next report was not missing yet. */
        long nextReport() {
            return until + (period == 0 ? USUAL_PERIOD_MS : period) + Active.SLACK_MS;
        }
    }

    /**
     * The writes before a time were committed by the time of a line, because it names a later write that has succeeded.
     *
     * @param since the term had begun by then
     */
    record Committed(long since, long writtenBefore, long time) {
    }

    /** @param lines those of the active controller, in the order of time */
    LoggedWaits(List<RaftLine> lines) {
        for (RaftLine line : lines.stream().filter(one -> one.time().utc().isPresent()).toList()) {
            long time = line.time().millis();
            long latest = time + line.time().inexact();
            times.add(time);
            switch (line.message()) {
                case RaftMessage.Slow slow -> {
                    waits.add(new Wait(time - slow.millis(), latest));
                    slow.committedAgo()
                        .ifPresent(ago -> commits.add(new Committed(time - slow.millis(), time - ago - LATE_LINE_MS, time)));
                }
                case RaftMessage.Idle report -> idle.add(new Wait(time - report.millis(), time));
                case Active active -> {
                    add(new Activity(latest - active.millis(), latest, active.period()));
                    long since = time - active.millis() - active.period();
                    active.committedAgo().ifPresent(ago -> commits.add(new Committed(since, time - ago, time)));
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.Applied _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
        }
    }

    private void add(Activity next) {
        if (!activities.isEmpty() && next.from() <= activities.getLast().nextReport()) {
            Activity earlier = activities.removeLast();
            activities.add(new Activity(earlier.from(), next.until(), Math.max(earlier.period(), next.period())));
        } else {
            activities.add(next);
        }
    }

    /** The waits that it has logged, as far as they overlap a time. */
    List<Wait> ended(long from, long until) {
        return waits.stream().filter(wait -> wait.until() >= from && wait.from() <= until).toList();
    }

    /** The times in which it completed no event, as far as they overlap a time. */
    List<Wait> idle(long from, long until) {
        return new Waits(idle.stream().filter(wait -> from <= wait.until() && wait.from() <= until)
            .map(wait -> new Wait(wait.from() - Active.SLACK_MS, wait.until())).toList()).joined();
    }

    /** Those that overlap a time. */
    List<Activity> activities(long from, long until) {
        return activities.stream().filter(time -> time.until() >= from && time.from() <= until).toList();
    }

    List<Committed> commits() {
        return Collections.unmodifiableList(commits);
    }

    /** The time of its last line up to a time; -1 if there is none. */
    long lastLineBy(long time) {
        return times.floor(time);
    }
}
