package kraftaudit.replay.copy;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;

/**
 * The events of a log, by offset. Whoever needs events of few types asks for these, so that a log with a million registrations
 * does not cost every rule a walk through all of them.
 */
public final class LogEvents extends AbstractList<LogState.Sourced> implements RandomAccess {
    private final List<LogState.Sourced> all;
    private final Map<Class<?>, BitSet> byType = new HashMap<>();

    public LogEvents(List<LogState.Sourced> events) {
        all = List.copyOf(events);
        for (int i = 0; i < all.size(); i++) {
            byType.computeIfAbsent(all.get(i).event().getClass(), type -> new BitSet()).set(i);
        }
    }

    @Override
    public LogState.Sourced get(int index) {
        return all.get(index);
    }

    @Override
    public int size() {
        return all.size();
    }

    /** The events of these types. */
    @SafeVarargs
    public final List<LogState.Sourced> of(Class<? extends Event>... types) {
        BitSet wanted = new BitSet();
        for (Class<? extends Event> type : types) {
            wanted.or(byType.getOrDefault(type, new BitSet()));
        }
        List<LogState.Sourced> found = new ArrayList<>(wanted.cardinality());
        for (int i = wanted.nextSetBit(0); i >= 0; i = wanted.nextSetBit(i + 1)) {
            found.add(all.get(i));
        }
        return found;
    }

    /** The events of one type, without the copy that each was read from. */
    public <E extends Event> Stream<E> only(Class<E> type) {
        return of(type).stream().map(sourced -> type.cast(sourced.event()));
    }

    /** The events from an offset on. */
    public List<LogState.Sourced> from(long offset) {
        return all.subList(Sorted.first(all.size(), i -> all.get(i).event().at().offset() >= offset), all.size());
    }
}
