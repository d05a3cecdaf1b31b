package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.facts.words.PartitionSentences;
import kraftaudit.audit.facts.words.PartitionSentences.Event;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.IdLists;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/**
 * Keeps changes of nothing but a partition's ISR and leader as four numbers each, and puts one into words when it is shown. A
 * week has millions of them, and hardly two are alike.
 */
final class RoutineValues {
    /** Before and after, for each attribute. */
    private static final int WIDTH = 4;
    private static final List<String> ATTRIBUTES = List.of(Partitions.ISR, Partitions.LEADER);
    private static final Set<Event> EVENTS = EnumSet.of(Event.LEADER_CHANGED, Event.ISR_SHRUNK, Event.ISR_GREW, Event.ISR_SET);

    private final IdLists values;

    RoutineValues(int changes) {
        values = new IdLists(WIDTH * changes);
    }

    /** Keeps the leader and the ISR of any change, and says whether that is all of it. */
    boolean keep(Change change, Event event, int index) {
        Difference isr = change.of(Partitions.ISR);
        Difference leader = change.of(Partitions.LEADER);
        int at = WIDTH * index;
        boolean fits = set(at, isr.before()) & set(at + 1, isr.after()) & set(at + 2, leader.before()) & set(at + 3,
            leader.after());
        if (!fits || !EVENTS.contains(event)) {
            return false;
        }
        for (Difference difference : change.differences()) {
            if (!isEpoch(difference.attribute()) && !ATTRIBUTES.contains(difference.attribute())) {
                return false;
            }
        }
        return true;
    }

    private boolean set(int at, Value value) {
        boolean fits = values.set(at, value);
        if (!fits) {
            values.set(at, Value.UNKNOWN);
        }
        return fits;
    }

    Value isr(int index, boolean isAfter) {
        return values.get(WIDTH * index + (isAfter ? 1 : 0));
    }

    Value leader(int index, boolean isAfter) {
        return values.get(WIDTH * index + (isAfter ? 3 : 2));
    }

    private static boolean isEpoch(String attribute) {
        return attribute.equals(Partitions.PARTITION_EPOCH) || attribute.equals(Partitions.LEADER_EPOCH);
    }

    String words(int index) {
        List<Difference> differences = new ArrayList<>();
        for (int attribute = 0; attribute < ATTRIBUTES.size(); attribute++) {
            int at = WIDTH * index + 2 * attribute;
            Value before = values.get(at);
            Value after = values.get(at + 1);
            if (!before.equals(after)) {
                differences.add(new Difference(ATTRIBUTES.get(attribute), before, after));
            }
        }
        return PartitionSentences.routine(differences);
    }
}
