package kraftaudit.gui.explore;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.replay.state.Origin;

/**
 * The part of the history that is in view. All bounds are inclusive, and open where the view reaches an end of the axis.
 *
 * @param axis decides for what has both an offset and a time
 */
public record Span(Axis axis, double offsetFrom, double offsetTo, double timeFrom, double timeTo) {
    private static final double OPEN = Double.POSITIVE_INFINITY;
    public static final Span ALL = new Span(Axis.OFFSET, -OPEN, OPEN, -OPEN, OPEN);

    public static Span of(Timeline timeline, Viewport viewport) {
        Axis axis = viewport.axis();
        boolean fromStart = viewport.from() - timeline.start(axis) < viewport.grain();
        boolean toEnd = timeline.end(axis) - viewport.to() < viewport.grain();
        if (fromStart && toEnd) {
            return ALL;
        }
        double timeFrom = axis == Axis.TIME ? viewport.from() : timeline.clock().timeAt(viewport.from());
        double timeTo = axis == Axis.TIME ? viewport.to() : timeline.clock().timeAt(viewport.to());
        return new Span(axis, fromStart ? -OPEN : timeline.offset(axis, viewport.from()),
            toEnd ? OPEN : timeline.offset(axis, viewport.to()), fromStart ? -OPEN : timeFrom, toEnd ? OPEN : timeTo);
    }

    /** The period of a verdict. A bound that was given as an offset gets the time that the timeline has there. */
    public static Span of(Timeline timeline, AskedPeriod period) {
        if (period.equals(AskedPeriod.UNBOUNDED)) {
            return ALL;
        }
        boolean byTime = Stream.of(period.since(), period.until()).flatMap(Optional::stream)
            .allMatch(bound -> bound.time().isPresent());
        Function<AskedPeriod.Bound, Double> time = bound -> bound.time().isPresent() ? (double) bound.time().getAsLong()
            : timeline.clock().timeAt(bound.highWatermark());
        return new Span(byTime ? Axis.TIME : Axis.OFFSET,
            period.since().map(bound -> (double) bound.highWatermark()).orElse(-OPEN),
            period.until().map(bound -> bound.highWatermark() - 1.0).orElse(OPEN),
            period.since().map(time).orElse(-OPEN), period.until().map(time).orElse(OPEN));
    }

    /** The part of this that lies in a period. */
    public Span within(Span period) {
        if (period.isAll()) {
            return this;
        }
        return new Span(period.axis, Math.max(offsetFrom, period.offsetFrom), Math.min(offsetTo, period.offsetTo),
            Math.max(timeFrom, period.timeFrom), Math.min(timeTo, period.timeTo));
    }

    /** Whether all of a period is in view, by the axis of the view. */
    public boolean includes(Span period) {
        return axis == Axis.TIME ? timeFrom <= period.timeFrom + 1 && period.timeTo <= timeTo + 1
            : offsetFrom <= period.offsetFrom + 1 && period.offsetTo <= offsetTo + 1;
    }

    public boolean isAll() {
        return equals(ALL);
    }

    boolean overlaps(Origin from, Origin until) {
        if (axis == Axis.TIME && from.timestamp() >= 0 && until.timestamp() >= 0) {
            return overlapsTimes(from.timestamp(), until.timestamp());
        }
        return from.offset() <= offsetTo && until.offset() >= offsetFrom;
    }

    public boolean overlapsTimes(long from, long until) {
        return from <= timeTo && until >= timeFrom;
    }
}
