package kraftaudit.simulation.restart;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.simulation.restart.Cluster.Topic;
import kraftaudit.simulation.restart.Disk.Message;

/** Knows which acknowledged messages were on a disk before the plan, and asks afterwards where they are. */
final class Judge {
    /** Trying every order is slow, and many partitions differ only in their broker ids. */
    private static final Map<List<Object>, List<Integer>> PLACES_OF_LEADERS = new ConcurrentHashMap<>();

    private final Cluster cluster;
    private final Map<Topic, Set<Message>> onDisks = new HashMap<>();
    /** What the worst order of starts would take without any plan. */
    private final Set<Message> lostWithoutPlan = new HashSet<>();

    /** @param unseen nodes that nobody copied. What only they hold is not the plan's to keep, if it goes on without them */
    Judge(Cluster cluster, Set<Integer> unseen) {
        this.cluster = cluster;
        for (Topic topic : cluster.topics) {
            Set<Message> messages = new HashSet<>();
            topic.disks.forEach((broker, disk) -> {
                boolean superseded = unseen.contains(broker) && disk.missedUncleanLeader;
                messages.addAll(superseded ? List.of() : disk.log.values());
                messages.addAll(unseen.contains(broker) ? List.of() : disk.behindHole.values());
            });
            topic.deleted.forEach((broker, disk) -> messages.addAll(unseen.contains(broker) ? List.of() : disk.log.values()));
            messages.removeIf(message -> !topic.acknowledged.contains(message) || message.offset() < topic.expired);
            messages.removeAll(topic.superseded);
            onDisks.put(topic, messages);
        }
    }

    /** @param metadata what the quorum starts with, in which {@code unfenced} are the brokers that seem to run */
    void noteWorstCase(Function<Topic, Assignment> metadata, Set<Integer> unfenced) {
        for (Topic topic : cluster.topics) {
            Set<Integer> leaders = plainLeaders(metadata.apply(topic), unfenced);
            for (Message message : onDisks.get(topic)) {
                boolean inGap = topic.disks.values().stream()
                    .anyMatch(disk -> message.offset() < disk.end && !disk.log.containsKey(message.offset()));
                if (inGap || leaders.stream().anyMatch(id -> !topic.disks.get(id).log.containsValue(message))) {
                    lostWithoutPlan.add(message);
                }
            }
        }
    }

    /** Every broker that leads first in some order of a start without a plan. */
    Set<Integer> plainLeaders(Assignment assignment, Set<Integer> unfenced) {
        Map<Integer, Integer> stages = new TreeMap<>();
        assignment.replicas.forEach(id -> stages.put(id, cluster.serves(id) ? 3 : stageOfDead(id, unfenced)));
        List<Integer> replicas = assignment.replicas;
        List<Object> question = new ArrayList<>(List.of(assignment.hasElr, assignment.minIsr, assignment.allowsUnclean,
            assignment.notesAnyLeader, assignment.lastKnownElr.size()));
        replicas.forEach(id -> question.add(List.of(stages.get(id), cluster.stoppedCleanly.contains(id), assignment.leader == id,
            assignment.isr.contains(id), assignment.elr.contains(id), assignment.lastKnownElr.contains(id))));
        return PLACES_OF_LEADERS.computeIfAbsent(question, any -> {
            Set<Integer> leaders = new HashSet<>();
            tryEveryOrder(assignment, stages, leaders, new HashSet<>());
            return leaders.stream().map(replicas::indexOf).toList();
        }).stream().map(replicas::get).collect(Collectors.toCollection(HashSet::new));
    }

    /** The acknowledged messages that were on a disk, and that nobody has asked Kafka to remove. */
    Set<Message> wanted(Topic topic) {
        return onDisks.get(topic);
    }

    private static int stageOfDead(int broker, Set<Integer> unfenced) {
        return unfenced.contains(broker) ? 0 : 1;
    }

    /** @param stages 0 for a dead broker that is not fenced yet, 1 once it is, 2 when it has registered and 3 when it serves */
    private void tryEveryOrder(Assignment state, Map<Integer, Integer> stages, Set<Integer> leaders, Set<List<Object>> seen) {
        if (stages.getOrDefault(state.leader, 0) == 3) {
            leaders.add(state.leader);
        } else if (seen.add(List.of(stages, state.leader, state.isr, state.elr, state.lastKnownElr))) {
            for (int broker : stages.keySet().stream().filter(id -> stages.get(id) < 3).toList()) {
                Map<Integer, Integer> next = new TreeMap<>(stages);
                next.merge(broker, 1, Integer::sum);
                Set<Integer> unfenced = next.keySet().stream().filter(id -> next.get(id) % 3 == 0).collect(Collectors.toSet());
                Assignment after = state.copy();
                switch (next.get(broker)) {
                    case 1 -> after.fence(broker, unfenced);
                    case 2 -> after.register(broker, cluster.stoppedCleanly.contains(broker), unfenced);
                    default -> after.electIfOffline(unfenced, false);
                }
                tryEveryOrder(after, next, leaders, seen);
            }
        }
    }

    /** Consumers must get the same messages whoever leads. A gap may only stay where the plan has named a choice. */
    Optional<String> unequal(Set<String> named) {
        for (Topic topic : cluster.topics) {
            if (!cluster.isLed(topic) || named.contains(topic.name)) {
                continue;
            }
            Disk leader = topic.disks.get(topic.assignment.leader);
            Optional<Message> skipped = topic.assignment.isr.stream().filter(cluster::serves)
                .flatMap(id -> topic.disks.get(id).log.values().stream()).filter(onDisks.get(topic)::contains)
                .filter(message -> !leader.log.containsValue(message)).findFirst();
            if (skipped.isPresent()) {
                return Optional.of(topic.name + " has a leader with a gap at " + skipped.get());
            }
        }
        return Optional.empty();
    }

    /** Any replica in sync can become the leader, so each of them has to have a message. */
    Optional<String> lost(Set<Message> saved) {
        for (Topic topic : cluster.topics) {
            for (Message message : onDisks.get(topic)) {
                boolean readable = cluster.isLed(topic)
                    ? topic.assignment.isr.stream().filter(cluster::serves)
                        .allMatch(id -> topic.disks.get(id).log.containsValue(message))
                    : topic.disks.values().stream().anyMatch(disk -> disk.log.containsValue(message));
                boolean waitsOnItsDisk = Stream.of(topic.disks, topic.deleted).flatMap(disks -> disks.entrySet().stream())
                    .filter(entry -> !cluster.running.contains(entry.getKey()) && !cluster.isLed(topic)).map(Map.Entry::getValue)
                    .anyMatch(disk -> disk.behindHole.containsValue(message) || disk.log.containsValue(message));
                if (!readable && !waitsOnItsDisk && !saved.contains(message) && !lostWithoutPlan.contains(message)) {
                    return Optional.of(topic.name + " has lost " + message);
                }
            }
        }
        return Optional.empty();
    }
}
