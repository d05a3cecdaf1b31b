package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.state.Entity;

/** The spells of the account by topic. Worked out once, because an incident can have hundreds of thousands of partitions. */
public final class TopicOutages {
    /** The share of one topic in a spell. */
    public record Part(PartitionSpell spell, List<Entity> partitions) {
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
