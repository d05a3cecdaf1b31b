package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.replay.cluster.NodeLog.RaftLine;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Waits;
import kraftaudit.replay.quorum.watermark.Waits.Wait;
import kraftaudit.replay.traces.RaftMessage;
import kraftaudit.replay.traces.RaftMessage.Active;

/** What the text log of one controller shows about its waits as the leader, on its own clock. */
final class LoggedWaits {
    /** Kafka's default for controller.performance.sample.period.ms. */
    static final long USUAL_PERIOD_MS = 60_000;

    private final List<Wait> waits = new ArrayList<>();
    private final List<Wait> idle = new ArrayList<>();
    private final List<Covered> covered = new ArrayList<>();

    /**
     * A time of which no line is missing.
     *
     * @param period the time between two reports; 0 if it has none
     */
    record Covered(long from, long until, long period) {
        /** Until then, the next report was not missing yet. */
        long nextReport() {
            return until + (period == 0 ? USUAL_PERIOD_MS : period) + Active.SLACK_MS;
        }
    }

    /** @param lines those of the active controller, in the order of time */
    LoggedWaits(List<RaftLine> lines) {
        for (RaftLine line : lines.stream().filter(one -> one.time().utc().isPresent()).toList()) {
            long time = line.time().millis();
            long latest = time + line.time().inexact();
            if (line.message() instanceof RaftMessage.Slow slow) {
                waits.add(new Wait(time - slow.millis(), latest));
            } else if (line.message() instanceof RaftMessage.Idle report) {
                idle.add(new Wait(time - report.millis(), time));
            } else if (line.message() instanceof Active active) {
                cover(new Covered(latest - active.millis(), latest, active.period()));
            }
        }
    }

    private void cover(Covered next) {
        int last = covered.size() - 1;
        if (last >= 0 && next.from() <= covered.get(last).nextReport()) {
            Covered earlier = covered.get(last);
            covered.set(last, new Covered(earlier.from(), next.until(), Math.max(earlier.period(), next.period())));
        } else {
            covered.add(next);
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

    /**
     * The parts of a term that the log covers. After its last report, it goes on until it was copied if no report is missing.
     *
     * @param until  the leader's last write
     * @param copied the log was copied no earlier than this
     */
    List<Covered> covered(long from, long until, long copied) {
        return covered.stream().filter(time -> time.until() >= from && time.from() <= until).map(time -> {
            long end = time.nextReport() >= Math.min(until, copied) ? Math.max(time.until(), copied) : time.until();
            return new Covered(Math.max(from, time.from()), end >= until ? Bounds.END : end, time.period());
        }).toList();
    }
}
