package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;

/** The period of a verdict as it was asked for. Unlike a {@link Period}, it is never cut to what the copies hold. */
public record AskedPeriod(Optional<Bound> since, Optional<Bound> until) {
    public static final AskedPeriod UNBOUNDED = new AskedPeriod(Optional.empty(), Optional.empty());

    /**
     * The first or the last moment that belongs to a period.
     *
     * @param time in milliseconds since 1970; empty if an offset was given
     */
    public record Bound(long highWatermark, OptionalLong time) {
    }

    public static AskedPeriod of(ComplianceRequest request, CaptureHistory cluster) throws IOException {
        if (request.since().isEmpty() && request.until().isEmpty()) {
            return UNBOUNDED;
        }
        // A time of day takes its date from the other bound.
        Period dated = Period.between(request.since(), request.until(), cluster);
        Optional<Bound> since = Optional.empty();
        if (request.since().isPresent()) {
            since = Optional.of(first(request.since().get().in(cluster), dated.timeFrom(), cluster));
        }
        Optional<Bound> until = Optional.empty();
        if (request.until().filter(moment -> !moment.equals(Moment.END)).isPresent()) {
            until = Optional.of(last(request.until().get().in(cluster), dated.timeTo(), cluster));
        }
        return new AskedPeriod(since, until);
    }

    private static Bound first(Moment moment, OptionalLong dated, CaptureHistory cluster) throws IOException {
        OptionalLong time = dated.isPresent() ? dated : moment.time(cluster);
        if (moment instanceof Moment.Time given) {
            time = OptionalLong.of(given.time().toEpochMilli());
        }
        return new Bound(time.isEmpty() ? moment.firstOffset(cluster) : new Extents(cluster).at(time.getAsLong()).first(), time);
    }

    private static Bound last(Moment moment, OptionalLong dated, CaptureHistory cluster) throws IOException {
        OptionalLong end = dated.isPresent() ? dated : Period.between(Optional.empty(), Optional.of(moment), cluster).timeTo();
        if (moment instanceof Moment.Time given) {
            end = OptionalLong.of(given.time().plus(given.unit()).toEpochMilli());
        }
        if (end.isEmpty()) {
            // A period includes what was written behind a stalled change.
            return new Bound(moment.equals(Moment.END) ? Moment.end(cluster) : moment.highWatermark(cluster), end);
        }
        long time = end.getAsLong() - 1;
        return new Bound(new Extents(cluster).at(time).last(), OptionalLong.of(time));
    }

    public OptionalLong firstTime() {
        return since.map(Bound::time).orElse(OptionalLong.empty());
    }

    public OptionalLong lastTime() {
        return until.map(Bound::time).orElse(OptionalLong.empty());
    }

    /** The first moment after the period, since a row ends where the next one would begin. */
    OptionalLong endTime() {
        return lastTime().stream().map(last -> last + 1).findFirst();
    }

    /** A side without a bound is open. */
    public Extent extent() {
        return new Extent(since.map(Bound::highWatermark).orElse(Long.MIN_VALUE),
            until.map(Bound::highWatermark).orElse(Long.MAX_VALUE),
            new Interval(firstTime().orElse(Long.MIN_VALUE), lastTime().orElse(Long.MAX_VALUE)));
    }

    public boolean isReversed() {
        Extent extent = extent();
        boolean byTime = firstTime().isPresent() && lastTime().isPresent();
        return byTime ? extent.time().first() > extent.time().last() : extent.first() > extent.last();
    }
}
