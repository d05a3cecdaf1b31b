package kraftaudit.replay.lineage;

import java.io.IOException;
import java.util.OptionalInt;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;

/** Places the lines of text logs on a main branch. A file that can no longer be read counts as the end of the log. */
final class LogPlaces {
    /** A node logs a commit at most this long after the record was written. */
    private static final long COMMIT_MS = 2000;

    private final HeldOffsets held;
    private final LogClock clock;
    private final long start;
    private final long end;

    LogPlaces(CaptureHistory history) {
        held = history.main().orElseThrow().held();
        clock = new LogClock(history, history.main().orElseThrow());
        start = clock.start().orElse(0);
        end = clock.end().orElse(Long.MAX_VALUE);
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    /** The offset of the next record that the copies hold. */
    long offsetAt(long time) {
        try {
            return clock.firstAfter(time).orElse(held.endOffset());
        } catch (IOException unreadable) {
            return held.endOffset();
        }
    }

    long timeOf(long offset) {
        try {
            return clock.timeAt(offset);
        } catch (IOException unreadable) {
            return -1;
        }
    }

    boolean covers(long time) {
        return time <= end && held.epochAt(offsetAt(time) - 1).isPresent();
    }

    /** When a node next commits a current record of this log, or after a restart follows in its epoch. */
    long rejoined(NodeLog node, NodeLog.RaftLine first) {
        Long restart = Regression.starts(node).higher(first.time().millis());
        return node.raftLines().stream().dropWhile(line -> line != first).filter(line -> !line.mayBeForged())
            .filter(line -> commits(line) || restart != null && line.time().millis() >= restart && follows(line))
            .mapToLong(line -> line.time().millis()).findFirst().orElse(Long.MAX_VALUE);
    }

    private boolean commits(NodeLog.RaftLine line) {
        long time = line.time().millis();
        return line.message() instanceof RaftMessage.Committed commit && time <= end
            && held.epochAt(commit.endOffset() - 1).equals(OptionalInt.of(commit.epoch()))
            && offsetAt(time - COMMIT_MS) <= commit.endOffset() && commit.endOffset() <= offsetAt(time);
    }

    private boolean follows(NodeLog.RaftLine line) {
        return line.message() instanceof RaftMessage.Entered entered && !entered.leads()
            && held.epochAt(offsetAt(line.time().millis())).equals(OptionalInt.of(entered.epoch()));
    }
}
