package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Stall;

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
            return ChangeVerdicts.ongoingStall(analysis.quorum());
        }
        OptionalLong time = lastMillisecond(cluster, moment);
        return time.isEmpty() ? Optional.empty() : Stalls.of(analysis.quorum()).at(moment.highWatermark(cluster),
                time.getAsLong());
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
        long uncommitted = ChangeVerdicts.ofMain(analysis.quorum()).orElseThrow().firstUncommitted();
        if (uncommitted < logEnd || time.isEmpty()) {
            return uncommitted < logEnd ? OptionalLong.of(uncommitted) : OptionalLong.empty();
        }
        Branch main = cluster.main().get();
        Cause last = main.state().voters().at(logEnd - 1).cause();
        boolean isOpen = last.kind() == Cause.Kind.RECORD && last.offset() >= ChangeVerdicts.FIRST_BATCH_END
            && CommitTimes.of(analysis.quorum(), main).at(time.getAsLong()).atLeast() <= last.offset();
        return isOpen ? OptionalLong.of(last.offset()) : OptionalLong.empty();
    }

    /** The last millisecond of a time, which includes a whole second; empty for an offset and for the end. */
    public static OptionalLong lastMillisecond(CaptureHistory cluster, Moment moment) throws IOException {
        OptionalLong time = moment.time(cluster);
        if (time.isEmpty() || moment instanceof Moment.Before || moment.unit().toMillis() != 1000) {
            return time;
        }
        // The second in which the log ends is one of the log.
        long start = time.getAsLong();
        long end = LogSpan.of(cluster).orElseThrow().end().toEpochMilli();
        return OptionalLong.of(start <= end ? Math.min(end, start + 999) : start + 999);
    }
}
