package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the things that are near a time, so that a long history is not searched from its start for each of its events. */
public final class TimeIndex<T> {
    private static final long SLOT_MS = 60_000;
    /** What lasts longer is found by every search. */
    private static final long MOST_SLOTS = 60;

    private final List<T> things = new ArrayList<>();
    private final Map<T, Integer> places = new IdentityHashMap<>();
    private final NavigableMap<Long, List<Integer>> bySlot = new TreeMap<>();
    private final List<Integer> lengthy = new ArrayList<>();

    /** A thing can be added again with further times, and keeps its place. Times are in milliseconds since 1970. */
    public void add(T thing, long from, long until) {
        if (places.putIfAbsent(thing, things.size()) == null) {
            things.add(thing);
        }
        long first = Math.min(from, until) / SLOT_MS;
        long last = Math.max(from, until) / SLOT_MS;
        if (last - first > MOST_SLOTS) {
            lengthy.add(places.get(thing));
            return;
        }
        for (long slot = first; slot <= last; slot++) {
            bySlot.computeIfAbsent(slot, any -> new ArrayList<>()).add(places.get(thing));
        }
    }

    public void add(T thing, Interval times) {
        add(thing, times.first(), times.last());
    }

    public boolean has(T thing) {
        return places.containsKey(thing);
    }

    public Stream<T> near(Interval times) {
        return near(times.first(), times.last());
    }

    /** All that overlap these times, and some more, in the order in which they were first added. */
    public Stream<T> near(long from, long until) {
        Stream<Integer> close = bySlot.subMap(Math.min(from, until) / SLOT_MS, true, Math.max(from, until) / SLOT_MS, true)
            .values().stream().flatMap(List::stream);
        return Stream.concat(close, lengthy.stream()).distinct().sorted().map(things::get);
    }
}
