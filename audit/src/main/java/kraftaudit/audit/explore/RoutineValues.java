package kraftaudit.audit.explore;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftaudit.audit.words.PartitionSentences;
import kraftaudit.audit.words.PartitionSentences.Event;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/**
 * Keeps a change of nothing but a partition's ISR and leader as four numbers, and puts it into words when it is shown. A week has
 * millions of them, and hardly two are alike.
 */
final class RoutineValues {
    /** Before and after, for each attribute. */
    static final int WIDTH = 4;
    private static final List<String> ATTRIBUTES = List.of(Partitions.ISR, Partitions.LEADER);
    private static final Set<Event> EVENTS = EnumSet.of(Event.LEADER_CHANGED, Event.ISR_SHRUNK, Event.ISR_GREW, Event.ISR_SET);

    private final List<Value> values = new ArrayList<>();
    private final Map<Value, Integer> numbers = new HashMap<>();

    /** Writes the numbers of a change at its index, and says whether it is one of those. */
    boolean keep(Change change, Event event, int[] into, int index) {
        if (!EVENTS.contains(event)) {
            return false;
        }
        for (Difference difference : change.differences()) {
            int attribute = ATTRIBUTES.indexOf(difference.attribute());
            if (attribute >= 0) {
                into[WIDTH * index + 2 * attribute] = number(difference.before());
                into[WIDTH * index + 2 * attribute + 1] = number(difference.after());
            } else if (!isEpoch(difference.attribute())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isEpoch(String attribute) {
        return attribute.equals(Partitions.PARTITION_EPOCH) || attribute.equals(Partitions.LEADER_EPOCH);
    }

    /** Counts from 1, so that an attribute that stayed has 0. */
    private int number(Value value) {
        return numbers.computeIfAbsent(value, added -> {
            values.add(added);
            return values.size();
        });
    }

    String words(int[] kept, int index) {
        List<Difference> differences = new ArrayList<>();
        for (int attribute = 0; attribute < ATTRIBUTES.size(); attribute++) {
            int at = WIDTH * index + 2 * attribute;
            if (kept[at] > 0) {
                differences.add(new Difference(ATTRIBUTES.get(attribute), values.get(kept[at] - 1),
                    values.get(kept[at + 1] - 1)));
            }
        }
        return PartitionSentences.routine(differences);
    }
}
