package kraftaudit.audit.check;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.period.PeriodAccount;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.nodes.Interval;

/** The period of a check, with any part that lies beyond the log. Other commands cut that off if a bound is an offset. */
final class AskedPeriod {
    private AskedPeriod() {
    }

    /** @param inLog the part of the log that the bounds of the request select */
    static Period of(Period inLog, ComplianceRequest request, Analysis analysis) throws IOException {
        Period period = new PeriodAccount(analysis, inLog).offsets();
        if (inLog.timeFrom().isPresent()) {
            return period;
        }
        CaptureHistory cluster = analysis.cluster();
        long highest = Stream.of(request.since(), request.until()).flatMap(Optional::stream)
            .mapToLong(bound -> bound instanceof Moment.Offset offset ? offset.offset() : -1).max().orElse(-1);
        if (highest > Moment.END.highWatermark(cluster)) {
            return Period.ofOffsets(inLog.from(), highest);
        }
        OptionalLong since = Period.between(request.since(), Optional.empty(), cluster).timeFrom();
        OptionalLong until = Period.between(Optional.empty(), request.until(), cluster).timeTo();
        if (since.isEmpty() && until.isEmpty()) {
            return period;
        }
        // One bound is a time and the other an offset.
        Interval times = inLog.interval(cluster);
        return new Period(period.from(), period.to(), OptionalLong.of(since.orElse(Math.max(0, times.first()))),
            OptionalLong.of(until.orElse(times.hasEnd() ? times.last() + 1 : Long.MAX_VALUE)));
    }
}
