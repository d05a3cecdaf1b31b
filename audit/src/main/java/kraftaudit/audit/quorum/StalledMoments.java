package kraftaudit.audit.quorum;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.stalls.Stalls;
import kraftaudit.audit.watermarks.ChangeVerdicts;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.replay.CaptureHistory;

/** Finds the stall that held the high watermark below the end of the log at a moment. */
public final class StalledMoments {
    private StalledMoments() {
    }

    /**
     * Empty for an offset, because that names the high watermark itself.
     *
     * @throws IOException if a file can no longer be read
     */
    public static Optional<Stall> at(Analysis analysis, Moment moment) throws IOException {
        CaptureHistory cluster = analysis.cluster();
        if (moment.equals(Moment.END)) {
            return ChangeVerdicts.ongoingStall(cluster);
        }
        OptionalLong time = moment.time(cluster);
        if (time.isEmpty()) {
            return Optional.empty();
        }
        boolean isWholeSecond = !(moment instanceof Moment.Before) && moment.unit().toMillis() == 1000;
        return Stalls.of(analysis).at(moment.highWatermark(cluster), time.getAsLong() + (isWholeSecond ? 999 : 0));
    }
}
