package kraftaudit.gui.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;

/**
 * Finds the next or previous item by offset. Items at the same offset follow in the order of their lanes, and items without an
 * offset come first. A step looks at few items, however many there are.
 */
public final class Neighbours {
    private final List<Lane> lanes;
    private final Predicate<Item> wanted;

    public Neighbours(List<Lane> lanes, Predicate<Item> wanted) {
        this.lanes = lanes;
        this.wanted = wanted;
    }

    /**
     * The item after or before another one. Without an item, or with one from a lane that is not searched, the search starts at
     * its offset or at the cursor.
     *
     * @param highWatermark of the cursor, below 0 for none; the record below it counts as passed
     */
    public Optional<Item> of(Optional<Item> from, long highWatermark, boolean forward) {
        int home = from.map(item -> Lane.indexOf(lanes, item)).orElse(-1);
        Optional<Item> nearest = Optional.empty();
        for (int i = 0; i < lanes.size(); i++) {
            int bound = lanes.get(i).firstAt(bound(i, home, from.map(Item::offsetFrom), highWatermark, forward));
            Optional<Item> on = i == home ? beside(lanes.get(i), from.get(), forward)
                : forward ? first(lanes.get(i), bound) : last(lanes.get(i), bound - 1);
            if (on.isPresent() && (nearest.isEmpty() || (forward ? on.get().offsetFrom() < nearest.get().offsetFrom()
                : on.get().offsetFrom() >= nearest.get().offsetFrom()))) {
                nearest = on;
            }
        }
        return nearest;
    }

    /** Whether an item is an event rather than a state that lasts. */
    static boolean isEvent(Item item) {
        return switch (item.kind()) {
            case LOG, SEGMENT, PROVEN, OBSERVER, BOOTSTRAP -> false;
            default -> true;
        };
    }

    /** Items of a lane at or above this offset come after the start of the search, the others before it. */
    private static long bound(int lane, int home, Optional<Long> from, long highWatermark, boolean forward) {
        if (from.isEmpty()) {
            return Math.max(-1, highWatermark);
        }
        // In the lanes below the item's own, items at the same offset come later. From another lane the search leaves the offset.
        boolean ahead = home >= 0 ? lane > home : !forward;
        return ahead ? from.get() : from.get() + 1;
    }

    private Optional<Item> beside(Lane lane, Item item, boolean forward) {
        int at = lane.indexOf(item);
        return forward ? first(lane, at + 1) : last(lane, at - 1);
    }

    private Optional<Item> first(Lane lane, int at) {
        for (int i = at; i < lane.items().size(); i++) {
            if (wanted.test(lane.items().get(i))) {
                return Optional.of(lane.items().get(i));
            }
        }
        return Optional.empty();
    }

    private Optional<Item> last(Lane lane, int at) {
        for (int i = at; i >= 0; i--) {
            if (wanted.test(lane.items().get(i))) {
                return Optional.of(lane.items().get(i));
            }
        }
        return Optional.empty();
    }
}
