package kraftaudit.gui.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;

/**
 * Finds the next or previous item on the axis of time. That is not the order of the offsets: a lost record is older than the one
 * that replaced it, and many items have only a time. Items of the same time follow in the order of their lanes.
 */
record NeighboursInTime(List<Lane> lanes, Predicate<Item> wanted, double first, double last) {
    private static final Comparator<Placed> ORDER = Comparator.comparingDouble(Placed::time).thenComparingInt(Placed::lane)
        .thenComparingInt(Placed::index);

    private record Placed(double time, int lane, int index) {
    }

    /** @param cursor the time to start from if there is no item, or if it is on none of the lanes; that time counts as passed */
    Optional<Item> of(Optional<Item> from, double cursor, boolean forward) {
        int home = from.map(item -> Lane.indexOf(lanes, item)).orElse(-1);
        Placed start = home < 0 ? new Placed(cursor, lanes.size(), 0) : placed(home, from.get());
        Comparator<Placed> ahead = forward ? ORDER : ORDER.reversed();
        double distance = Math.max(Math.abs(last - start.time()), Math.abs(start.time() - first));
        Optional<Placed> nearest = Optional.empty();
        // A growing period keeps a step quick among millions of items.
        for (double reach = 1; nearest.isEmpty() && reach <= 4 * (distance + 1); reach *= 4) {
            double begin = forward ? start.time() : start.time() - reach;
            nearest = beginningIn(begin, begin + reach).filter(item -> ahead.compare(item, start) > 0).min(ahead);
        }
        return nearest.map(found -> lanes.get(found.lane()).items().get(found.index()));
    }

    private Stream<Placed> beginningIn(double from, double until) {
        return IntStream.range(0, lanes.size()).boxed().flatMap(lane -> lanes.get(lane).between(Axis.TIME, from, until).stream()
            .filter(wanted).map(item -> placed(lane, item))).filter(item -> item.time() >= from);
    }

    private Placed placed(int lane, Item item) {
        return new Placed(lanes.get(lane).from(item, Axis.TIME), lane, lanes.get(lane).indexOf(item));
    }
}
