package kraftaudit.gui.selection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.lanes.TopicLanes;
import kraftaudit.audit.views.timeline.lanes.TopicOutages;
import kraftaudit.gui.explore.ChangeIndex;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.model.Unfolded;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Partitions;

/**
 * Chooses the lanes of topics and partitions: those of the scope, or else of the incident that the window is about.
 *
 * @param index empty while the changes are being read. Until then, the partitions have only their outages
 */
record TopicRows(Explorer explorer, Scope scope, Story story, Optional<ChangeIndex> index) {
    /** An incident with no more partitions shows each of them at once. */
    private static final int FEW_PARTITIONS = 4;

    private Optional<IncidentAccount> account() {
        return story.account().filter(_ -> scope.isAll());
    }

    /** What is open before the first click. */
    Unfolded usual() {
        if (scope.topic().isPresent()) {
            return Unfolded.NONE.with(scope.topic().get(), Unfolded.FIRST_PARTITIONS);
        }
        List<TopicImpact> impact = account().map(IncidentAccount::impact).orElse(List.of());
        return impact.size() == 1 && impact.getFirst().partitions().size() <= FEW_PARTITIONS
            ? Unfolded.NONE.with(impact.getFirst().topic().name(), impact.getFirst().partitions().size()) : Unfolded.NONE;
    }

    private List<String> topics() {
        TopicOutages outages = TopicOutages.of(explorer.analysis());
        return switch (scope.type()) {
            case TOPIC, PARTITION -> List.of(scope.topic().orElseThrow());
            case PRINCIPAL -> List.of();
            case BROKER -> outages.topicsLacking(scope.broker().getAsInt());
            case ALL -> account().map(own -> own.impact().stream().map(topic -> topic.topic().name()).distinct().toList())
                .orElseGet(outages::topics);
        };
    }

    List<Lane> lanes(Unfolded unfolded) {
        if (explorer.timeline().clock().isEmpty()) {
            return List.of();
        }
        TopicLanes of = new TopicLanes(explorer.analysis(), explorer.timeline().clock());
        List<String> topics = topics();
        int shown = TopicLanes.shown(topics.size(), unfolded.topics());
        List<Lane> lanes = new ArrayList<>();
        for (String topic : topics.subList(0, shown)) {
            lanes.add(explorer.topicLane(topic));
            lanes.addAll(unfolded.of(topic) > 0 ? partitions(of, topic, unfolded.of(topic)) : List.of());
        }
        explorer.otherTopics(topics.subList(shown, topics.size())).ifPresent(lanes::add);
        return lanes;
    }

    private List<Lane> partitions(TopicLanes of, String topic, int wanted) {
        Optional<ClusterState> end = explorer.analysis().end();
        Optional<Entity> entity = end.flatMap(state -> state.topic(topic));
        int[] numbers = scope.type() == Scope.Type.PARTITION
            ? new int[] {Integer.parseInt(scope.name().substring(topic.length() + 1))}
            : of.worstFirst(topic, entity.map(Entity::partitionCount).orElse(0),
                account().map(IncidentAccount::time).orElse(Interval.ALWAYS));
        int shown = TopicLanes.shown(numbers.length, wanted);
        SequencedMap<Integer, List<TopicLanes.State>> states = new LinkedHashMap<>();
        Arrays.stream(numbers, 0, shown).forEach(number -> states.put(number, new ArrayList<>()));
        index.ifPresent(changes -> {
            changes.addStates(topic, states, explorer.timeline().clock().first());
            // One that no copied record has changed was all along as it is at the end.
            entity.filter(_ -> states.containsValue(List.of())).stream()
                .flatMap(its -> end.orElseThrow().partitions(its).stream())
                .filter(partition -> states.containsKey(partition.partition()) && states.get(partition.partition()).isEmpty())
                .forEach(partition -> states.get(partition.partition()).add(ChangeIndex.state(explorer.timeline().clock().first(),
                    end.orElseThrow().certain(partition, Partitions.LEADER), end.orElseThrow()
                        .certain(partition, Partitions.ISR))));
        });
        List<Lane> lanes = new ArrayList<>(of.partitions(topic, states));
        if (shown < numbers.length) {
            lanes.add(of.otherPartitions(topic, numbers.length - shown));
        }
        return lanes;
    }
}
