package kraftaudit.simulation.restart;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.simulation.restart.Cluster.Topic;
import kraftaudit.simulation.restart.Disk.Message;

/** Notes what consumers would get from one topic after each possible start without a plan, and holds the plan against that. */
final class PlainStart {
    private static final Comparator<Message> BY_POSITION = Comparator.comparingInt(Message::epoch)
        .thenComparingLong(Message::offset);

    private final Topic topic;
    private final Set<Message> wanted;
    private final Map<Integer, List<Message>> before = new HashMap<>();
    private final Set<Integer> leaders;

    PlainStart(History history, Judge judge, Topic topic) {
        this.topic = topic;
        wanted = judge.wanted(topic);
        topic.disks.forEach((broker, disk) -> before.put(broker, disk.stored()));
        leaders = judge.plainLeaders(topic.assignment, history.cluster.unfenced);
        if (history.committed.containsKey(topic)) {
            leaders.addAll(judge.plainLeaders(history.committed.get(topic), history.committedUnfenced));
        }
    }

    private List<Message> missing(int plainLeader) {
        Disk leader = topic.disks.get(topic.assignment.leader);
        return before.get(plainLeader).stream().filter(wanted::contains).filter(message -> !leader.log.containsValue(message))
            .toList();
    }

    /**
     * A finished plan has to keep in the topic what any plain start keeps. If no replica has everything, it may name the choice
     * and save the rest instead, but even then its leader must not end before one of Kafka's.
     */
    Optional<String> beatsFinishedPlan(boolean named, Set<Message> saved) {
        for (int leader : leaders) {
            List<Message> missing = missing(leader);
            if (missing.isEmpty()) {
                continue;
            }
            if (!named || !saved.containsAll(missing) || anyHadEverything() || endsBefore(topic.assignment.leader, leader)) {
                return Optional.of(topic.name + " lacks " + missing.get(0) + ", which a plain start keeps on broker " + leader);
            }
        }
        return Optional.empty();
    }

    /** If a plan is broken off before any controller is released, the leader has to have all that it had. */
    Optional<String> beatsUnfinishedPlan() {
        return missing(topic.assignment.leader).stream().findFirst()
            .map(message -> topic.name + " lacks " + message + ", which the plan has cut from its leader");
    }

    private boolean anyHadEverything() {
        return before.values().stream().anyMatch(own -> before.values().stream().allMatch(own::containsAll));
    }

    private boolean endsBefore(int broker, int other) {
        Message last = Collections.max(before.get(other), BY_POSITION);
        return before.get(broker).stream().allMatch(message -> BY_POSITION.compare(message, last) < 0);
    }
}
