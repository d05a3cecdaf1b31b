package kraftaudit.audit.views.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.English;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;

/**
 * The history of one cluster as lanes of items over log offsets. Immutable.
 *
 * @param clusterId  the id in meta.properties; several are joined by {@code ;}, and it is empty if none is known
 * @param lanes      in the order of the picture; lanes of one row are next to each other
 * @param offsetFrom first offset of any item
 * @param offsetTo   end of the last item, exclusive; above {@code offsetFrom}
 * @param timeFrom   first time of any item or record, milliseconds since 1970; 0 if there is none
 * @param timeTo     last time; 0 if there is none
 * @param clock      times of the offsets on the main branch
 */
public record Timeline(String clusterId, List<Lane> lanes, long offsetFrom, long offsetTo, long timeFrom, long timeTo,
                       Clock clock) {
    /** How the detail of a row begins that is about another branch. */
    public static final String ONLY_ON = "only on ";

    private static final long NEAR = Duration.ofMinutes(10).toMillis();

    public Timeline {
        lanes = List.copyOf(lanes);
        if (offsetTo <= offsetFrom) {
            throw new IllegalArgumentException("timeline from " + offsetFrom + " to " + offsetTo);
        }
    }

    /** A timeline of these lanes. */
    public static Timeline of(String clusterId, List<Lane> lanes, Clock clock) {
        long from = Long.MAX_VALUE;
        long to = 0;
        long timeFrom = Long.MAX_VALUE;
        long timeTo = 0;
        for (Lane lane : lanes) {
            if (!lane.clock().isEmpty()) {
                timeFrom = Math.min(timeFrom, lane.clock().first());
                timeTo = Math.max(timeTo, lane.clock().last());
            }
            for (Item item : lane.items()) {
                if (item.isPlaced()) {
                    from = Math.min(from, item.offsetFrom());
                    to = Math.max(to, item.offsetTo());
                    timeFrom = LogClock.isTime(item.timestampFrom()) ? Math.min(timeFrom, item.timestampFrom()) : timeFrom;
                    timeTo = LogClock.isTime(item.timestampTo()) ? Math.max(timeTo, item.timestampTo()) : timeTo;
                }
            }
        }
        long start = from == Long.MAX_VALUE ? 0 : from;
        return new Timeline(clusterId, lanes, start, Math.max(to, start + 1), timeTo == 0 ? 0 : timeFrom, timeTo, clock);
    }

    /** The same with another lane. Findings that have only a time get their place on the clock. */
    public Timeline with(Lane more) {
        List<Lane> all = new ArrayList<>(lanes);
        all.replaceAll(lane -> lane.subject().is(Subject.Type.FINDINGS) && lane.clock() == clock
            ? lane.mapped(finding -> placed(finding, clock)) : lane);
        all.add(more);
        all.sort(Comparator.comparing(Lane::group));
        return of(clusterId, all, clock);
    }

    /** The same axis with other lanes. */
    public Timeline withLanes(List<Lane> others) {
        return new Timeline(clusterId, others, offsetFrom, offsetTo, timeFrom, timeTo, clock);
    }

    /** The same with an axis of time that reaches at least so far. */
    public Timeline until(long time) {
        return new Timeline(clusterId, lanes, offsetFrom, offsetTo, timeFrom, hasTimes() ? Math.max(timeTo, time) : 0, clock);
    }

    /** The same axis with only the items that match. Lanes are kept even if they become empty. */
    public Timeline filtered(Predicate<Item> wanted) {
        return withLanes(lanes.stream().map(lane -> lane.filtered(wanted)).toList());
    }

    /** A part of it: what began there, and what was in force. */
    public Timeline within(Period part) {
        long end = Math.max(part.to(), part.from() + 1);
        List<Lane> kept = lanes.stream().map(lane -> lane.filtered(item -> item.isPlaced()
            && (begins(part, lane, item) || goesOn(part, lane, item))))
            .filter(lane -> !lane.items().isEmpty() || lane.subject().is(Subject.Type.COMMITS)).toList();
        if (!hasTimes()) {
            return new Timeline(clusterId, kept, part.from(), end, 0, 0, clock);
        }
        // A quorum without a leader writes nothing, so a period can begin or end far from any record.
        long from = Math.max(timeFrom, part.timeFrom().orElse((long) clock.timeAt(part.from())));
        long until = Math.min(timeTo, part.timeTo().orElse((long) clock.timeAt(end - 1)));
        return new Timeline(clusterId, kept, part.from(), end, Math.min(from, until), until, clock);
    }

    /** Whether an item begins in a part of the log. */
    public static boolean begins(Period part, Lane lane, Item item) {
        return part.timeFrom().isEmpty() ? item.offsetFrom() >= part.from() && item.offsetFrom() < part.to()
            : lane.from(item, Axis.TIME) >= part.timeFrom().getAsLong() && lane.from(item, Axis.TIME) < part.timeTo().getAsLong();
    }

    private static boolean goesOn(Period part, Lane lane, Item item) {
        return part.timeFrom().isEmpty() ? item.offsetFrom() < part.from() && item.offsetTo() > part.from()
            : lane.from(item, Axis.TIME) < part.timeFrom().getAsLong() && lane.to(item, Axis.TIME) > part.timeFrom().getAsLong();
    }

    /** The exclusive end of the main branch; 0 if there is none. */
    public long mainEnd() {
        return items(Subject.Type.PROVEN).mapToLong(Item::offsetTo).max().orElse(0);
    }

    /** The items of the main branch on lanes of a type. */
    public Stream<Item> items(Subject.Type type) {
        return lanes.stream().filter(lane -> lane.subject().isMain(type)).flatMap(lane -> lane.items().stream());
    }

    /** Lower end of an axis. */
    public double start(Axis axis) {
        return axis == Axis.OFFSET ? offsetFrom : timeFrom;
    }

    /** Upper end of an axis, above its lower end. */
    public double end(Axis axis) {
        return axis == Axis.OFFSET ? Math.max(offsetTo, Math.nextUp((double) offsetFrom)) : Math.max(timeTo, timeFrom + 1);
    }

    /** Whether any record has a time. Without one, the time axis means nothing. */
    public boolean hasTimes() {
        return timeTo > 0;
    }

    /** The place on an axis for a log offset of the main branch. */
    public double place(Axis axis, double offset) {
        return axis == Axis.OFFSET ? offset : clock.timeAt(offset);
    }

    /** The earliest time at which the high watermark can have got so far: its records were written, and its voters in effect. */
    public double earliestTimeOf(long highWatermark) {
        return lanes.stream().filter(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS))
            .flatMap(lane -> lane.between(Axis.OFFSET, highWatermark - 0.5, highWatermark - 0.5).stream())
            .mapToDouble(Item::timestampFrom).reduce(clock.timeAt(highWatermark - 1), Math::max);
    }

    /** The log offset of the main branch at a place on an axis. */
    public double offset(Axis axis, double place) {
        return axis == Axis.OFFSET ? place : clock.offsetAt(place);
    }

    /** Words that distinguish a lane of another branch from the same lane of the main branch; empty for the main branch. */
    public static String ofBranch(Branch branch) {
        return branch.isMain() ? "" : ONLY_ON + English.and(branch.copies());
    }

    /**
     * A finding in a text log has a time but no offset. It goes between the records of that time, unless it is so far from the
     * log that it would squeeze the axis.
     */
    public static Item placed(Item finding, Clock clock) {
        long time = finding.timestampFrom();
        boolean near = !clock.isEmpty() && time >= clock.first() - NEAR && time <= clock.last() + NEAR;
        if (finding.isPlaced() || !finding.locator().isEmpty() || !near) {
            return finding;
        }
        long next = (long) clock.offsetAt(time) + (time < clock.first() ? 0 : 1);
        return new Item(finding.kind(), next, next, time, time, finding.status(), finding.label(), finding.locator())
            .with(finding.fact());
    }
}
