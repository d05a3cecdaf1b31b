package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/** Changes of partitions in words, the most important part first. */
public final class PartitionSentences {
    /** Attributes that have words of their own, or that only follow from other changes. */
    private static final Set<String> TOLD =
        Set.of(Partitions.LEADER, Partitions.LEADER_RECOVERY_STATE, Partitions.ADDING_REPLICAS,
        Partitions.REMOVING_REPLICAS, Partitions.LEADER_EPOCH, Partitions.PARTITION_EPOCH, Partitions.DIRECTORIES);

    private static final List<String> SHOWN = List.of(Partitions.REPLICAS, Partitions.ISR, Partitions.ELIGIBLE_LEADER_REPLICAS,
        Partitions.LAST_KNOWN_ELR, Partitions.ADDING_REPLICAS, Partitions.REMOVING_REPLICAS, Partitions.LEADER_RECOVERY_STATE);

    /** The most important thing that happened to a partition, worst first. */
    public enum Event {
        LEADER_LOST("lost its leader", "lost their leader"),
        UNCLEAN_LEADER("got an unclean leader", "got an unclean leader"),
        LAST_LEADER("got its last leader back after a crash", "got their last leader back after a crash"),
        LEADER_BACK("has a leader again", "have a leader again"),
        LEADER_CHANGED("got another leader", "got another leader"),
        REASSIGNMENT("began to move to other brokers", "began to move to other brokers"),
        REASSIGNED("moved to other brokers", "moved to other brokers"),
        CANCELLED("had its reassignment cancelled", "had their reassignment cancelled"),
        MOVE_ENDED("is no longer being reassigned", "are no longer being reassigned"),
        ISR_SHRUNK("has fewer replicas in sync", "have fewer replicas in sync"),
        ISR_GREW("has more replicas in sync", "have more replicas in sync"),
        /** After a gap in the log nobody knows which they were before. */
        ISR_SET("has its replicas in sync set", "have their replicas in sync set"),
        ELIGIBLE("has other eligible leaders", "have other eligible leaders"),
        DIRECTORIES("has its directories assigned", "have their directories assigned"),
        RECOVERED("has a leader that has recovered", "have a leader that has recovered"),
        CREATED("was created", "were created"),
        DELETED("was deleted", "were deleted"),
        OTHER("has a new leader epoch", "have a new leader epoch");

        private final String one;
        private final String many;

        Event(String one, String many) {
            this.one = one;
            this.many = many;
        }
    }

    private PartitionSentences() {
    }

    /** {@code 12 partitions lost their leader, 388 got another leader}. */
    public static String summary(List<Change> partitions) {
        Map<Event, Integer> counts = new EnumMap<>(Event.class);
        partitions.forEach(partition -> counts.merge(event(partition), 1, Integer::sum));
        return summary(counts);
    }

    /** @param counts in the order of the events; at least one */
    public static String summary(Map<Event, Integer> counts) {
        String summary = counts.entrySet().stream()
            .map(event -> event.getValue() + " " + (event.getValue() == 1 ? event.getKey().one : event.getKey().many))
            .collect(Collectors.joining(", "));
        int first = counts.values().iterator().next();
        return first + " partition" + (first == 1 ? "" : "s") + summary.substring(Integer.toString(first).length());
    }

    public static Event event(Change change) {
        if (change.action() != Action.CHANGED) {
            return change.action() == Action.CREATED ? Event.CREATED : Event.DELETED;
        }
        PartitionChange typed = PartitionChange.of(change);
        return switch (typed.election()) {
            case OUT_OF_SYNC, UNCLEAN -> Event.UNCLEAN_LEADER;
            case LAST_LEADER -> Event.LAST_LEADER;
            case CLEAN -> typed.before().leader() == PartitionState.NO_LEADER ? Event.LEADER_BACK : Event.LEADER_CHANGED;
            case NONE -> change.has(Partitions.LEADER) ? Event.LEADER_LOST : switch (typed.reassignment()) {
                case BEGUN -> Event.REASSIGNMENT;
                case DONE -> Event.REASSIGNED;
                case CANCELLED -> Event.CANCELLED;
                case ENDED -> Event.MOVE_ENDED;
                case NONE -> minor(change, typed);
            };
        };
    }

    private static Event minor(Change change, PartitionChange typed) {
        if (change.has(Partitions.ISR)) {
            return typed.before().isrCount() < 0 ? Event.ISR_SET
                : typed.after().isrCount() < typed.before().isrCount() ? Event.ISR_SHRUNK : Event.ISR_GREW;
        }
        if (change.has(Partitions.ELIGIBLE_LEADER_REPLICAS) || change.has(Partitions.LAST_KNOWN_ELR)) {
            return Event.ELIGIBLE;
        }
        return change.has(Partitions.LEADER_RECOVERY_STATE) ? Event.RECOVERED : typed.changesReplicas() ? Event.REASSIGNED
            : change.has(Partitions.DIRECTORIES) ? Event.DIRECTORIES : Event.OTHER;
    }

    private static int count(Value value) {
        return value instanceof Value.Ids ids ? ids.count() : 0;
    }

    static String of(Change change) {
        if (change.action() == Action.DELETED) {
            return "deleted";
        }
        if (change.action() == Action.CREATED) {
            return "created: leader " + change.of(Partitions.LEADER).after() + ", ISR " + change.of(Partitions.ISR).after();
        }
        List<String> parts = new ArrayList<>();
        leader(change, parts);
        for (Difference difference : change.differences()) {
            if (!TOLD.contains(difference.attribute())) {
                parts.add(ChangeSentences.step(name(difference.attribute()), difference));
            }
        }
        if (change.has(Partitions.ADDING_REPLICAS) || change.has(Partitions.REMOVING_REPLICAS)) {
            parts.add("reassignment " + switch (PartitionChange.of(change).reassignment()) {
                case BEGUN -> "under way" + added("adding", change.of(Partitions.ADDING_REPLICAS))
                    + added("removing", change.of(Partitions.REMOVING_REPLICAS));
                case DONE -> "done";
                case CANCELLED -> "cancelled";
                default -> "done or cancelled";
            });
        }
        if (parts.isEmpty()) {
            parts.add(change.has(Partitions.DIRECTORIES) ? Event.DIRECTORIES.one : "has a new leader epoch");
        }
        return String.join("; ", parts);
    }

    /** The state of a partition, in the order of {@code kafka-topics}. */
    public static String state(Entity partition) {
        StringBuilder words = new StringBuilder("leader " + partition.value(Partitions.LEADER));
        for (String attribute : SHOWN) {
            if (partition.value(attribute).isGiven() || attribute.equals(Partitions.ISR)
                || attribute.equals(Partitions.REPLICAS)) {
                words.append("; ").append(name(attribute)).append(' ').append(partition.value(attribute));
            }
        }
        return words.toString();
    }

    private static String added(String word, Difference difference) {
        return difference.after().isGiven() ? ", " + word + " " + difference.after() : "";
    }

    private static void leader(Change change, List<String> parts) {
        Difference leader = change.of(Partitions.LEADER);
        PartitionChange.Election election = PartitionChange.of(change).election();
        if (election == PartitionChange.Election.LAST_LEADER) {
            parts.add("got its last leader " + leader.after() + " back after a crash, which Kafka marks as unclean");
        } else if (election.isUnclean()) {
            parts.add("got the unclean leader " + leader.after());
        } else if (change.has(Partitions.LEADER)) {
            parts.add(cleanLeader(leader));
        }
        if (change.has(Partitions.LEADER_RECOVERY_STATE) && !change.entity().partitionState().isRecovering()) {
            parts.add("leader " + leader.after() + " has recovered");
        }
    }

    private static String cleanLeader(Difference leader) {
        return count(leader.after()) == 0 ? "lost its leader" + (leader.before().isGiven() ? " " + leader.before() : "")
            : !leader.before().isGiven() ? "has leader " + leader.after()
            : count(leader.before()) == 0 ? "has leader " + leader.after() + " again"
            : "leader " + leader.before() + " → " + leader.after();
    }

    /** The words for a change of nothing but the ISR, the leader or both, without an unclean election. */
    public static String routine(List<Difference> differences) {
        List<String> parts = new ArrayList<>();
        for (Difference difference : differences) {
            if (difference.attribute().equals(Partitions.LEADER)) {
                parts.add(0, cleanLeader(difference));
            } else {
                parts.add(ChangeSentences.step(name(difference.attribute()), difference));
            }
        }
        return String.join("; ", parts);
    }

    private static String name(String attribute) {
        return switch (attribute) {
            case Partitions.ISR -> "ISR";
            case Partitions.ELIGIBLE_LEADER_REPLICAS -> "eligible leader replicas";
            case Partitions.LAST_KNOWN_ELR -> "last known eligible leader replicas";
            case Partitions.ADDING_REPLICAS -> "adding";
            case Partitions.REMOVING_REPLICAS -> "removing";
            case Partitions.LEADER_RECOVERY_STATE -> "leader";
            default -> attribute;
        };
    }
}
