package kraftaudit.replay.health;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/**
 * The partitions that had one kind of trouble in some episodes.
 *
 * @param partitions   distinct partitions
 * @param lasting      those that still have it at the end of the log
 * @param topics       the topic with the most partitions first
 * @param milliseconds summed over the partitions
 * @param longest      the longest episode, in milliseconds
 * @param from         when the first began; empty if there are none
 * @param until        when the last ended, or the end of the log
 */
public record Reach(int partitions, int lasting, List<Topic> topics, long milliseconds, long longest, Optional<Origin> from,
    Optional<Origin> until) {
    private static final Reach NONE = new Reach(0, 0, List.of(), 0, 0, Optional.empty(), Optional.empty());

    public Reach {
        topics = List.copyOf(topics);
    }

    /** A topic, and how many of its partitions are concerned. */
    public record Topic(Entity topic, int partitions) {
    }

    /** What decides the order, at hand: an outage can reach tens of thousands of topics. */
    private record Rank(boolean isNamed, String name, Topic topic) implements Comparable<Rank> {
        @Override
        public int compareTo(Rank other) {
            int order = Boolean.compare(other.isNamed, isNamed);
            order = order != 0 ? order : Integer.compare(other.topic.partitions(), topic.partitions());
            return order != 0 ? order : name.compareTo(other.name);
        }
    }

    /**
     * @param episodes of partitions, in the order in which they began
     * @param end      the end of the log
     */
    public static Reach of(List<Episode> episodes, Origin end) {
        if (episodes.isEmpty()) {
            return NONE;
        }
        Set<Entity> partitions = new LinkedHashSet<>(2 * episodes.size());
        Set<Entity> lasting = new HashSet<>();
        long sum = 0;
        long longest = 0;
        Origin until = episodes.get(0).until(end);
        for (Episode episode : episodes) {
            Entity partition = episode.partition().orElseThrow();
            partitions.add(partition);
            if (episode.lasts()) {
                lasting.add(partition);
            }
            long lasted = episode.milliseconds(end);
            Origin ended = episode.until(end);
            sum += lasted;
            longest = Math.max(longest, lasted);
            until = ended.offset() > until.offset() ? ended : until;
        }
        return new Reach(partitions.size(), lasting.size(), topics(partitions), sum, longest, Optional.of(episodes.get(0).from()),
            Optional.of(until));
    }

    /** The topics of distinct partitions, the one with the most of them first. */
    public static List<Topic> topics(Collection<Entity> partitions) {
        Map<Entity, Integer> topics = new LinkedHashMap<>();
        partitions.forEach(partition -> topics.merge(partition.topic(), 1, Integer::sum));
        return topics.entrySet().stream()
            .map(one -> new Rank(one.getKey().isNamed(), one.getKey().name(), new Topic(one.getKey(), one.getValue())))
            .sorted().map(Rank::topic).toList();
    }

    public boolean isEmpty() {
        return partitions == 0;
    }
}
