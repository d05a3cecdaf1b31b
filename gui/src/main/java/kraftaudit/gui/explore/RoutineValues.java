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

    /** Keeps a change at an index if it is one of those, and says whether it did. */
    boolean keep(Change change, Event event, int index) {
        if (!EVENTS.contains(event)) {
            return false;
        }
        for (Difference difference : change.differences()) {
            if (!isEpoch(difference.attribute()) && !keep(difference, index)) {
                return false;
            }
        }
        return true;
    }

    private boolean keep(Difference difference, int index) {
        int attribute = ATTRIBUTES.indexOf(difference.attribute());
        int at = WIDTH * index + 2 * attribute;
        return attribute >= 0 && values.set(at, difference.before()) && values.set(at + 1, difference.after());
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
