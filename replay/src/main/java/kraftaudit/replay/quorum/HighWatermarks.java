package kraftaudit.replay.quorum;

import java.util.function.LongUnaryOperator;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * The range of one branch's high watermark, now or at a time. Every answer, table and picture takes it from here. Times are in
 * milliseconds since 1970.
 */
public final class HighWatermarks {
    private final Branch branch;
    private final Watermarks watermarks;
    private final CommitTimes times;

    public HighWatermarks(QuorumEvidence quorum, Branch branch) {
        this.branch = branch;
        watermarks = Watermarks.of(quorum, branch);
        times = CommitTimes.of(quorum, branch);
    }

    /** At the end of the copies. */
    public HighWatermark present() {
        Bounds.Range range = times.present();
        return HighWatermark.of(range, branch.exposedEnd(), Math.max(0, watermarks.end()), times.estimateAt(Bounds.END, range));
    }

    /** If the clocks disagree, the range allows for each of them. */
    public HighWatermark at(long time) {
        return at(time, watermarks.logEnds()::orZero);
    }

    /**
     * The same for a picture, which asks for too many times to look up the end of the log in the files.
     *
     * @param logEnd the end of the log at a time
     */
    public HighWatermark at(long time, LongUnaryOperator logEnd) {
        Bounds.Range range = times.at(time, logEnd);
        return HighWatermark.at(range, logEnd.applyAsLong(time), times.estimateAt(time, range, logEnd));
    }
}
