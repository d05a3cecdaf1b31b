package kraftaudit.replay.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.RaftState;
import kraftaudit.replay.traces.RaftMessage;
import kraftaudit.replay.traces.RaftMessage.Active;
import kraftaudit.replay.traces.RaftMessage.Slow;

/**
 * The lines of one run in which the active controller times its events (EventPerformanceMonitor). They are usually in
 * controller.log, which says nothing about the Raft client, so they are kept apart from the {@link RaftLines}.
 */
final class TimedLines {
    private static final String ACTIVE = "Becoming the active controller at epoch ";
    static final List<String> OPENINGS = List.of(ACTIVE, "In the last ");
    private static final Pattern TIMED = Pattern.compile("Exceptionally slow controller event \\S+ took ([0-9]{1,12}) ms"
        + "|In the last ([0-9]{1,12}) ms period, (there were no)?");
    /** Waits that begin this close together are kept as one. */
    private static final long CLOSE_MS = 250;
    /** Beyond this many lines, all consecutive waits are kept as one, which only makes a range wider. */
    private static final int MOST_LINES = 50_000;

    private final List<Seen> seen = new ArrayList<>(0);

    record Seen(Stamp stamp, long line, RaftMessage message) {
    }

    /** @param from where the text of the entry begins, after its context */
    void accept(String text, int from, Stamp stamp, long line) {
        if (!text.startsWith("[QuorumController id=")) {
            return;
        }
        Matcher timed = TIMED.matcher(text).region(from, text.length());
        if (text.startsWith(ACTIVE, from)) {
            seen.add(new Seen(stamp, line, new Active(0, 0)));
        } else if (timed.lookingAt() && timed.group(1) != null) {
            addWait(stamp, line, Long.parseLong(timed.group(1)));
        } else if (timed.lookingAt()) {
            addReport(stamp, line, Long.parseLong(timed.group(2)));
            if (timed.group(3) != null) {
                seen.add(new Seen(stamp, line, new RaftMessage.Idle(Long.parseLong(timed.group(2)))));
            }
        }
    }

    private void addWait(Stamp stamp, long line, long millis) {
        long since = sinceLast(stamp);
        long longest = millis;
        if (since >= 0 && last() instanceof Slow earlier && (since == 0 || seen.size() > MOST_LINES
            || since + earlier.millis() - millis < CLOSE_MS)) {
            seen.removeLast();
            longest = Math.max(millis, since + earlier.millis());
        }
        seen.add(new Seen(stamp, line, new Slow(longest)));
    }

    private void addReport(Stamp stamp, long line, long period) {
        long since = sinceLast(stamp);
        long covered = 0;
        if (since >= 0 && since <= period + Active.SLACK_MS && last() instanceof Active earlier && earlier.period() > 0) {
            seen.removeLast();
            covered = since + earlier.millis();
        }
        seen.add(new Seen(stamp, line, new Active(covered, period)));
    }

    private RaftMessage last() {
        return seen.getLast().message();
    }

    /** Negative if there is no earlier line, or if the clock was set back. */
    private long sinceLast(Stamp stamp) {
        return seen.isEmpty() ? -1 : stamp.written() - seen.getLast().stamp().written();
    }

    /** The lines of one node, with its {@link LastWrites}, in the order of time. */
    static List<NodeLog.RaftLine> of(List<Run> runs, NodeClock clock) {
        return runs.stream().flatMap(run -> Stream.concat(run.controller.seen.stream(), run.lastWrites.lines())
                .map(one -> new NodeLog.RaftLine(
                clock.time(run, one.stamp()), new LogLine(run.line.file(), one.line()), one.message(), false,
                RaftState.UNKNOWN)))
            .sorted(Comparator.comparing(NodeLog.RaftLine::time)).toList();
    }
}
