package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Names;
import kraftaudit.reader.batch.Batches;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.quorum.HighWatermarks;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Stall;

/** Finds what held, or may have held, the high watermark below the end of the log at a moment. */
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
     * The lower bound of the high watermark at a moment. An offset names the high watermark itself.
     *
     * @throws IOException if a file can no longer be read
     */
    public static long committedEnd(Analysis analysis, Moment moment) throws IOException {
        OptionalLong time = lastMillisecond(analysis.cluster(), moment);
        return time.isEmpty() && !moment.equals(Moment.END) ? Long.MAX_VALUE : committedEnd(analysis, time);
    }

    /** The same at a time, or else at the end of the copies. */
    public static long committedEnd(Analysis analysis, OptionalLong time) {
        CaptureHistory cluster = analysis.cluster();
        if (cluster.main().isEmpty()) {
            return 0;
        }
        HighWatermarks ranges = new HighWatermarks(analysis.quorum(), cluster.main().get());
        boolean isAtEnd = time.isEmpty() || time.getAsLong() > new LogClock(cluster, cluster.main().get()).end().orElse(0);
        return (isAtEnd ? ranges.present() : ranges.at(time.getAsLong())).atLeast();
    }

    /**
     * A sentence if records other than NoOps lie between the lower bound and the end of a state.
     *
     * @throws IOException if a file can no longer be read
     */
    public static Optional<String> doubt(CaptureHistory cluster, long committedEnd, long end, boolean isOfTime)
        throws IOException {
        for (LogPieces.Piece piece : cluster.main().map(main -> LogPieces.of(cluster, main)).orElse(List.of())) {
            long from = Math.max(committedEnd, piece.from());
            long to = Math.min(end, piece.to());
            if (from < to && Batches.open(piece.scan(), from, to).withoutNoOps().nextBatch()) {
                return Optional.of("The records from offset " + Names.number(committedEnd) + " on "
                    + (isOfTime ? "may not have been committed by then" : "are not known to be committed")
                    + ", and what depends on them is marked. --at " + committedEnd + " leaves them out.");
            }
        }
        return Optional.empty();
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
