package kraftaudit.audit.views.changes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.Value;

/**
 * What is left of many changes: only the difference between the first and the last moment. A topic that was deleted and created
 * again under the same name counts as one topic that changed.
 */
final class NetChanges implements Consumer<LoggedChange> {
    private final Map<Kind, Map<String, Net>> byName = new TreeMap<>();

    /** The first state and the last change of an entity. */
    private static final class Net {
        private final Map<String, Difference> differences = new TreeMap<>();
        private final boolean wasThere;
        private LoggedChange last;
        private boolean unclean;

        Net(LoggedChange first) {
            this.wasThere = first.change().action() != Action.CREATED;
        }

        void add(LoggedChange logged) {
            last = logged;
            unclean |= logged.change().entity().kind() == Kind.PARTITION
                && PartitionChange.of(logged.change()).election().isUnclean();
            for (Difference difference : logged.change().differences()) {
                differences.merge(difference.attribute(), difference,
                    (first, now) -> new Difference(first.attribute(), first.before(), now.after()));
            }
        }

        Optional<LoggedChange> change() {
            Change change = last.change();
            List<Difference> left = differences.values().stream()
                .filter(difference -> !difference.before().equals(difference.after())).toList();
            boolean isThere = change.action() != Action.DELETED;
            if (left.isEmpty() || !wasThere && !isThere && !change.entity().kind().hasLooseAttributes()) {
                return Optional.empty();
            }
            // A replica that caught up in between and was then elected looks like an unclean leader in the sum.
            boolean misleading = change.entity().kind() == Kind.PARTITION && !unclean && PartitionChange.of(new Change(
                change.entity(), action(left, isThere), left, change.at(), change.baseOffset())).election().isUnclean();
            return Optional.of(new LoggedChange(new Change(change.entity(), action(left, isThere), left, change.at(),
                misleading ? -1 : change.baseOffset()), last.cluster()));
        }

        private Action action(List<Difference> left, boolean isThere) {
            boolean loose = last.change().entity().kind().hasLooseAttributes();
            boolean before = loose ? left.stream().anyMatch(difference -> difference.before() != Value.NONE) : wasThere;
            boolean after = loose ? left.stream().anyMatch(difference -> difference.after().isGiven()) : isThere;
            return !after ? Action.DELETED : !before ? Action.CREATED : Action.CHANGED;
        }
    }

    @Override
    public void accept(LoggedChange logged) {
        byName.computeIfAbsent(logged.change().entity().kind(), kind -> new LinkedHashMap<>())
            .computeIfAbsent(key(logged.change()), name -> new Net(logged)).add(logged);
    }

    /** Many ACLs have the name of one resource; they come and go, and never change. */
    private static String key(Change change) {
        Difference first = change.differences().get(0);
        return change.entity().kind() != Kind.ACL ? change.entity().name()
            : change.entity().name() + " " + first.attribute() + " " + first.before() + first.after();
    }

    /** The differences, by kind and name. */
    List<LoggedChange> changes() {
        List<LoggedChange> changes = new ArrayList<>();
        byName.values().forEach(nets -> nets.values().stream().flatMap(net -> net.change().stream())
            .sorted(Comparator.<LoggedChange, String>comparing(logged -> logged.change().entity().topic().name())
                .thenComparingInt(logged -> logged.change().entity().partition())).forEach(changes::add));
        return changes;
    }
}
