package kraftaudit.replay.copy.traces;

import java.util.List;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;

/** Tells a time without a working leader from an ordinary pause between two records. */
public final class Silences {
    /** A controller writes twice a second, and an election takes a few seconds. */
    public static final long USUAL_MS = 10_000;
    private static final int NO_OP = 20;

    private Silences() {
    }

    /** Without NoOp records, an idle leader writes nothing, so a pause shows nothing. */
    public static boolean hasNoOps(Scan segment) {
        return segment.recordCounts().containsKey(NO_OP);
    }

    /** The interval is a setting of each controller. One that changed the voters for seconds without a NoOp record has none. */
    public static boolean lacksNoOps(Run ofLeader) {
        return ofLeader.firstIsControl() && ofLeader.firstData().isEmpty()
            && ofLeader.lastTimestamp() - ofLeader.firstBatch().timestamp() > USUAL_MS / 2;
    }

    /** The shortest pause that means something in a log, in milliseconds. The interval of the NoOp records is a setting. */
    public static long shortest(List<Run> log) {
        long batches = log.stream().mapToLong(Run::batches).sum();
        long busy = log.stream().mapToLong(run -> run.lastTimestamp() - run.firstBatch().timestamp() - run.silenceMs()).sum();
        return Math.max(USUAL_MS, 5 * (busy / batches));
    }
}
