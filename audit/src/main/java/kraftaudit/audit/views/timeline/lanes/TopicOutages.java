package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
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

        /** The same partitions, numbered through all topics. */
        private final int[] ids;

        private Part(PartitionSpell spell, List<Entity> partitions, Map<Entity, Integer> known) {
            this.spell = spell;
            this.partitions = partitions;
            numbers = new int[partitions.size()];
            ids = new int[partitions.size()];
            for (int i = 0; i < ids.length; i++) {
                numbers[i] = partitions.get(i).partition();
                ids[i] = known.computeIfAbsent(partitions.get(i), _ -> known.size());
            }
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
    }

    /** The parts that some topics have in one spell. */
    record Share(PartitionSpell spell, List<Part> parts) {
        /** How many different partitions some shares have. */
        static int count(List<Share> shares) {
            BitSet seen = new BitSet();
            for (Share share : shares) {
                for (Part part : share.parts) {
                    for (int id : part.ids) {
                        seen.set(id);
                    }
                }
            }
            return seen.cardinality();
        }
    }

    private final Map<String, List<Part>> byTopic = new HashMap<>();
    private final Map<String, List<Span>> longest = new LinkedHashMap<>();

    private TopicOutages(Analysis analysis) {
        Account account = Accounts.of(analysis);
        Map<Entity, Integer> ids = new HashMap<>();
        for (PartitionSpell spell : account.partitions()) {
            spell.partitions().stream().collect(Collectors.groupingBy(partition -> partition.topic().name())).forEach(
                (topic, own) -> byTopic.computeIfAbsent(topic, _ -> new ArrayList<>(2)).add(new Part(spell, own, ids)));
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

    /** One for each spell of these topics. Thousands of topics can have the same few. */
    List<Share> sharesOf(List<String> topics) {
        Map<PartitionSpell, Share> bySpell = new IdentityHashMap<>();
        List<Share> shares = new ArrayList<>();
        for (String topic : topics) {
            for (Part part : of(topic)) {
                Share share = bySpell.get(part.spell);
                if (share == null) {
                    share = new Share(part.spell, new ArrayList<>());
                    bySpell.put(part.spell, share);
                    shares.add(share);
                }
                share.parts.add(part);
            }
        }
        return shares;
    }

    /** For each incident, the longest time without a break for which one of its partitions took no writes. */
    List<Span> longestOf(String topic) {
        return longest.getOrDefault(topic, List.of());
    }
}
