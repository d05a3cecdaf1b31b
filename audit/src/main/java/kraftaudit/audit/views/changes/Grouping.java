package kraftaudit.audit.views.changes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/**
 * Puts changes with the same cause together. The controller decides on a cause and its consequences at once and writes them as
 * one batch, but a batch can hold several decisions; so a partition belongs to a broker's change only if it has to do with that
 * broker.
 */
final class Grouping {
    private final Consumer<ChangeGroup> listener;
    private final List<LoggedChange> batch = new ArrayList<>();

    Grouping(Consumer<ChangeGroup> listener) {
        this.listener = listener;
    }

    void add(LoggedChange change) {
        if (!batch.isEmpty() && !isOneBatch(batch.get(0).change(), change.change())) {
            finish();
        }
        batch.add(change);
    }

    private static boolean isOneBatch(Change one, Change other) {
        return one.baseOffset() == other.baseOffset() && one.at().epoch() == other.at().epoch();
    }

    /** Passes on the changes of the last batch. */
    void finish() {
        List<ChangeGroup> groups = groups(batch, true);
        batch.clear();
        groups.forEach(listener);
    }

    /**
     * Groups partitions and settings with their topics.
     *
     * @param oneBatch whether the changes were decided together, so that a broker's change can have caused others
     */
    static List<ChangeGroup> groups(List<LoggedChange> changes, boolean oneBatch) {
        Map<String, LoggedChange> topics = new HashMap<>();
        Map<Integer, LoggedChange> brokers = new LinkedHashMap<>();
        for (LoggedChange logged : changes) {
            Change change = logged.change();
            if (change.entity().kind() == Kind.TOPIC) {
                topics.put(change.entity().name(), logged);
            } else if (change.entity().kind() == Kind.BROKER && oneBatch) {
                brokers.putIfAbsent(change.entity().nodeId(), logged);
            }
        }
        Map<LoggedChange, List<LoggedChange>> effects = new IdentityHashMap<>();
        List<LoggedChange> causes = new ArrayList<>();
        List<LoggedChange> without = new ArrayList<>();
        for (LoggedChange logged : changes) {
            LoggedChange cause = cause(logged.change(), topics, brokers);
            if (cause != null) {
                effects.computeIfAbsent(cause, key -> new ArrayList<>()).add(logged);
            } else if (logged.change().entity().kind() == Kind.PARTITION && oneBatch) {
                without.add(logged);
            } else {
                causes.add(logged);
            }
        }
        List<ChangeGroup> groups = new ArrayList<>();
        causes.forEach(cause -> groups.add(new ChangeGroup(Optional.of(cause), effects.getOrDefault(cause, List.of()))));
        if (!without.isEmpty()) {
            groups.add(new ChangeGroup(Optional.empty(), without));
        }
        if (oneBatch && groups.size() > 1) {
            groups.sort(Comparator.comparingLong(group -> group.first().change().at().offset()));
        }
        return groups;
    }

    /** The change that this one follows from, or null. */
    private static LoggedChange cause(Change change, Map<String, LoggedChange> topics, Map<Integer, LoggedChange> brokers) {
        if (change.entity().kind() == Kind.PARTITION && change.action() == Action.CHANGED) {
            for (Map.Entry<Integer, LoggedChange> broker : brokers.entrySet()) {
                if (concerns(change, broker.getKey())) {
                    return broker.getValue();
                }
            }
        } else if (change.entity().kind() == Kind.PARTITION) {
            return topics.get(change.entity().topic().name());
        } else if (change.entity().kind() == Kind.CONFIG && change.action() != Action.CHANGED) {
            return change.entity().resource().filter(ConfigResource::isTopic).map(topic -> topics.get(topic.name())).orElse(null);
        }
        return null;
    }

    /** Whether a broker began or ceased to lead a partition, or joined or left its in-sync replicas. */
    private static boolean concerns(Change change, int broker) {
        return differs(change.of(Partitions.LEADER), broker) || differs(change.of(Partitions.ISR), broker)
            || PartitionChange.of(change).drops(broker);
    }

    private static boolean differs(Difference difference, int broker) {
        return has(difference.before(), broker) != has(difference.after(), broker);
    }

    private static boolean has(Value value, int broker) {
        return value instanceof Value.Ids ids && ids.has(broker);
    }
}
