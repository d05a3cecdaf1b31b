package kraftaudit.audit.quorum;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.stalls.Stalls;
import kraftaudit.audit.timing.CommitTimes;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.timing.WrittenChange;
import kraftaudit.audit.watermarks.ChangeVerdicts;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;

/** Finds the voter change that held, or may have held, the high watermark below the end of the log at a moment. */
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
        OptionalLong time = lastMillisecond(cluster, moment);
        return time.isEmpty() ? Optional.empty() : Stalls.of(analysis).at(moment.highWatermark(cluster), time.getAsLong());
    }

    /**
     * The offset of a voter change that had been written at a moment, but is not known to have been committed by then.
     *
     * @throws IOException if a file can no longer be read
     */
    public static OptionalLong openChange(Analysis analysis, Moment moment) throws IOException {
        CaptureHistory cluster = analysis.cluster();
        OptionalLong time = lastMillisecond(cluster, moment);
        if (cluster.main().isEmpty() || time.isEmpty() && !moment.equals(Moment.END)) {
            return OptionalLong.empty();
        }
        long logEnd = moment.highWatermark(cluster);
        long uncommitted = ChangeVerdicts.ofMain(analysis).orElseThrow().firstUncommitted();
        if (uncommitted < logEnd) {
            return OptionalLong.of(uncommitted);
        }
        Branch main = cluster.main().get();
        Step<VoterSet> last = main.state().voters().at(logEnd - 1);
        Cause record = last.cause();
        boolean isChange = record.kind() == Cause.Kind.RECORD && record.offset() >= ChangeVerdicts.FIRST_BATCH_END;
        if (time.isEmpty() || !isChange || last.value().isEmpty()) {
            return OptionalLong.empty();
        }
        TookEffect effect = CommitTimes.of(analysis, main).intervalOf(WrittenChange.of(record, last.value().get()));
        return effect.hasEndedBy(time.getAsLong()) ? OptionalLong.empty() : OptionalLong.of(record.offset());
    }

    private static OptionalLong lastMillisecond(CaptureHistory cluster, Moment moment) throws IOException {
        OptionalLong time = moment.equals(Moment.END) ? OptionalLong.empty() : moment.time(cluster);
        boolean isWholeSecond = time.isPresent() && !(moment instanceof Moment.Before) && moment.unit().toMillis() == 1000;
        return isWholeSecond ? OptionalLong.of(time.getAsLong() + 999) : time;
    }
}
