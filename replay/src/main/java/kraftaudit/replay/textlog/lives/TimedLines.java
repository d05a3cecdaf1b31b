package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.RaftMessage.Active;
import kraftaudit.replay.copy.traces.RaftMessage.Slow;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RaftState;

/**
 * The lines of one run in which the active controller times its events (EventPerformanceMonitor). They are usually in
 * controller.log, which says nothing about the Raft client, so they are kept apart from the {@link RaftLines}.
 */
final class TimedLines {
    private static final String ACTIVE = "Becoming the active controller at epoch ";
    static final List<String> OPENINGS = List.of(ACTIVE, "In the last ");
    private static final Pattern TIMED = Pattern.compile("Exceptionally slow controller event (\\S+) took ([0-9]{1,12}) ms"
        + "|In the last ([0-9]{1,12}) ms period, (there were no)?");
    private static final Pattern SLOWEST = Pattern.compile("The slowest event was (\\S+), which took ([0-9]{1,12})[.,]");
    /** These only end once all earlier writes are committed. A failed event is named without the number. */
    private static final Pattern COMMITTED_WRITE = Pattern.compile("(writeNoOpRecord|maybeFenceStaleBroker|processBrokerHeartbeat"
        + "|alterPartition|createTopics|incrementalAlterConfigs|registerBroker|registerController)\\([0-9]+\\)");
    /** Waits that begin this close together are kept as one. */
    private static final long CLOSE_MS = 250;
    /** Beyond this many lines, all consecutive waits are kept as one, which only makes a range wider. */
    private static final int MOST_LINES = 50_000;

    private final List<Seen> seen = new ArrayList<>(0);
    /** When the previous report of the current term was written; -1 if there is none. */
    private long lastReport = -1;

    record Seen(Stamp stamp, long line, RaftMessage message) {
    }

    /** @param from where the text of the entry begins, after its context */
    void accept(String text, int from, Stamp stamp, long line) {
        if (!text.startsWith("[QuorumController id=")) {
            return;
        }
        Matcher timed = TIMED.matcher(text).region(from, text.length());
        if (text.startsWith(ACTIVE, from)) {
            seen.add(new Seen(stamp, line, new Active(0, 0, 0, OptionalLong.empty())));
            lastReport = -1;
        } else if (timed.lookingAt() && timed.group(1) != null) {
            addWait(stamp, line, timed.group(1), Long.parseLong(timed.group(2)));
        } else if (timed.lookingAt()) {
            long period = Long.parseLong(timed.group(3));
            if (timed.group(4) == null) {
                addReport(stamp, line, report(text, period, stamp));
            } else {
                addReport(stamp, line, new Active(0, period, 0, OptionalLong.empty()));
                seen.add(new Seen(stamp, line, new RaftMessage.Idle(period)));
            }
        }
    }

    private void addWait(Stamp stamp, long line, String event, long millis) {
        long since = sinceLast(stamp);
        long longest = millis;
        OptionalLong committed = COMMITTED_WRITE.matcher(event).matches() ? OptionalLong.of(millis) : OptionalLong.empty();
        if (since >= 0 && last() instanceof Slow earlier && (since == 0 || seen.size() > MOST_LINES
            || since + earlier.millis() - millis < CLOSE_MS)) {
            seen.removeLast();
            longest = Math.max(millis, since + earlier.millis());
            committed = latestOf(committed, earlier.committedAgo(), since);
        }
        seen.add(new Seen(stamp, line, new Slow(longest, committed)));
    }

    /** The slowest event ended after the previous report. If it was a write, it has committed all that came before it. */
    private Active report(String text, long period, Stamp stamp) {
        Matcher slowest = SLOWEST.matcher(text);
        if (!slowest.find()) {
            return new Active(0, period, Long.MAX_VALUE, OptionalLong.empty());
        }
        Active report = new Active(0, period, Long.parseLong(slowest.group(2)), OptionalLong.empty());
        long since = stamp.written() - lastReport;
        return report.follows(since) && COMMITTED_WRITE.matcher(slowest.group(1)).matches()
            ? new Active(0, period, report.slowest(), OptionalLong.of(since + report.slowest())) : report;
    }

    /** Consecutive reports without a wait are kept as one. */
    private void addReport(Stamp stamp, long line, Active report) {
        long since = sinceLast(stamp);
        Active kept = report;
        if (report.follows(since) && report.hasNoWait() && last() instanceof Active earlier && earlier.hasNoWait()) {
            seen.removeLast();
            kept = new Active(since + earlier.millis(), report.period(), Math.max(earlier.slowest(), report.slowest()),
                latestOf(report.committedAgo(), earlier.committedAgo(), since));
        }
        seen.add(new Seen(stamp, line, kept));
        lastReport = stamp.written();
    }

    private static OptionalLong latestOf(OptionalLong ago, OptionalLong ofEarlierLine, long since) {
        return LongStream.concat(ago.stream(), ofEarlierLine.stream().map(earlier -> earlier + since)).min();
    }

    boolean isEmpty() {
        return seen.isEmpty();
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
