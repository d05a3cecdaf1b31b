package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.state.Entity;

/** The spells of the account by topic. Worked out once, because an incident can have hundreds of thousands of partitions. */
public final class TopicOutages {
    /** The share of one topic in a spell. */
    public static final class Part {
        private final PartitionSpell spell;
        private final List<Entity> partitions;
        /** Counting and ranking need only these, and reading each of many partitions from memory takes long. */
        private final int[] numbers;

        private Part(PartitionSpell spell, List<Entity> partitions) {
            this.spell = spell;
            this.partitions = partitions;
            numbers = partitions.stream().mapToInt(Entity::partition).toArray();
        }

        public PartitionSpell spell() {
            return spell;
        }

        public List<Entity> partitions() {
            return partitions;
        }

        IntStream numbers() {
            return Arrays.stream(numbers);
        }

        /** How many different partitions some parts have. */
        static long count(List<Part> parts) {
            return parts.stream().collect(Collectors.groupingBy(part -> part.partitions.getFirst().topic())).values().stream()
                .map(ofTopic -> ofTopic.stream().flatMapToInt(Part::numbers).sorted().toArray())
                .mapToLong(all -> IntStream.range(0, all.length).filter(i -> i == 0 || all[i] != all[i - 1]).count()).sum();
        }
    }

    private final Map<String, List<Part>> byTopic = new HashMap<>();
    private final Map<String, List<Span>> longest = new LinkedHashMap<>();

    private TopicOutages(Analysis analysis) {
        Account account = Accounts.of(analysis);
        for (PartitionSpell spell : account.partitions()) {
            spell.partitions().stream().collect(Collectors.groupingBy(partition -> partition.topic().name())).forEach(
                (topic, own) -> byTopic.computeIfAbsent(topic, _ -> new ArrayList<>(2)).add(new Part(spell, own)));
        }
        account.incidents().forEach(incident -> incident.impact()
            .forEach(topic -> longest.computeIfAbsent(topic.topic().name(), _ -> new ArrayList<>(2)).add(topic.longest())));
    }

    public static TopicOutages of(Analysis analysis) {
        return analysis.derived(TopicOutages.class, TopicOutages::new);
    }

    /** Those that an incident affected, in the order of the worst incident and of its impact. */
    public List<String> topics() {
        return List.copyOf(longest.keySet());
    }

    /** In the order of time. */
    public List<Part> of(String topic) {
        return byTopic.getOrDefault(topic, List.of());
    }

    /** For each incident, the longest time without a break for which one of its partitions took no writes. */
    List<Span> longestOf(String topic) {
        return longest.getOrDefault(topic, List.of());
    }
}
