package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The changes that lead from one state to another. A value that is unknown on either side is not a difference. */
final class StateDifferences {
    private final Origin at;
    private final List<Change> changes = new ArrayList<>();

    private StateDifferences(Origin at) {
        this.at = at;
    }

    /** Deletions first, each part in the order of reports. */
    static List<Change> between(ClusterState before, ClusterState after, Origin at) {
        StateDifferences found = new StateDifferences(at);
        for (Kind kind : Kind.values()) {
            int common = 0;
            for (NamedEntity now : after.all(kind)) {
                NamedEntity old = before.find(now.target());
                common += old == null ? 0 : 1;
                found.withPartitions(old, now);
            }
            if (common < before.all(kind).size()) {
                before.all(kind).stream().filter(old -> after.find(old.target()) == null)
                    .forEach(old -> found.withPartitions(old, null));
            }
        }
        if (found.changes.size() > 1) {
            found.changes.sort(Comparator.comparing((Change change) -> change.action() != Action.DELETED)
                .thenComparing(Change::entity, ClusterState::order));
        }
        return found.changes;
    }

    private void withPartitions(NamedEntity old, NamedEntity now) {
        if (old == null || now == null || !old.values().equals(now.values()) || isRenamed(old, now)) {
            compare(old, now);
        }
        int common = 0;
        if (now != null && now.partitionCount() > 0) {
            for (Entity partition : now.partitions().all()) {
                Entity earlier = old == null ? null : old.partitions().get(partition.partition());
                common += earlier == null ? 0 : 1;
                if (earlier == null || !earlier.partitionState().equals(partition.partitionState())) {
                    compare(earlier, partition);
                }
            }
        }
        // A topic that is known only by its later removal can have more partitions than the state lists.
        if (old != null && common < old.partitionCount() && (now == null || !now.isIncomplete())) {
            old.partitions().all().stream().filter(gone -> now == null || now.partitions().get(gone.partition()) == null)
                .forEach(gone -> compare(gone, null));
        }
    }

    private void compare(Entity old, Entity now) {
        // What was created in a gap is known only by later records.
        boolean created = old == null || now != null && !old.isNamed() && now.isNamed();
        List<Difference> differences = of(created ? Values.NONE : old.values(), now == null ? Values.NONE : now.values());
        if (old instanceof NamedEntity && now != null && isRenamed(old, now)) {
            differences.add(new Difference("name", new Value.Text(old.name()), new Value.Text(now.name())));
        }
        if (!differences.isEmpty()) {
            changes.add(new Change((now == null ? old : now).frozen(),
                now == null ? Action.DELETED : created ? Action.CREATED : Action.CHANGED, differences, at, at.offset()));
        }
    }

    /** Only a wrong checkpoint has another name for the id of a topic, or another resource for the id of an ACL. */
    private static boolean isRenamed(Entity old, Entity now) {
        return old.isNamed() && now.isNamed() && !old.name().equals(now.name());
    }

    static List<Difference> of(Values before, Values after) {
        List<Difference> differences = new ArrayList<>();
        for (int i = 0; i < before.names.length; i++) {
            Value now = after.get(before.names[i]);
            if (before.values[i] != Value.UNKNOWN && now != Value.UNKNOWN && !before.values[i].equals(now)) {
                differences.add(new Difference(before.names[i], before.values[i], now));
            }
        }
        for (int i = 0; before.unset == Value.NONE && i < after.names.length; i++) {
            if (after.values[i].isGiven() && before.indexOf(after.names[i]) < 0) {
                differences.add(new Difference(after.names[i], Value.NONE, after.values[i]));
            }
        }
        return differences;
    }
}
