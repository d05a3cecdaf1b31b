package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.TopicImpact;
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
        private final int highest;

        private Part(PartitionSpell spell, List<Entity> partitions, Map<Entity, Integer> known) {
            this.spell = spell;
            this.partitions = partitions;
            numbers = new int[partitions.size()];
            ids = new int[partitions.size()];
            for (int i = 0; i < ids.length; i++) {
                numbers[i] = partitions.get(i).partition();
                ids[i] = known.computeIfAbsent(partitions.get(i), _ -> known.size());
            }
            highest = Arrays.stream(numbers).max().orElse(-1);
        }

        public PartitionSpell spell() {
            return spell;
        }

        public List<Entity> partitions() {
            return partitions;
        }

        int highest() {
            return highest;
        }

        /** Adds an amount to the element of each of its partitions. */
        void addTo(long[] byNumber, long amount) {
            for (int number : numbers) {
                byNumber[number] += amount;
            }
        }

        /** Those of its partitions that have one of these numbers. */
        List<Entity> among(BitSet wanted) {
            List<Entity> found = new ArrayList<>();
            for (int i = 0; i < numbers.length; i++) {
                if (wanted.get(numbers[i])) {
                    found.add(partitions.get(i));
                }
            }
            return found;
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
    private final Map<IncidentAccount, Map<String, List<TopicImpact>>> impacts =
        Collections.synchronizedMap(new IdentityHashMap<>());
    private final Map<Integer, Set<String>> byNode = new HashMap<>();

    private TopicOutages(Analysis analysis) {
        Account account = Accounts.of(analysis);
        Map<Entity, Integer> ids = new HashMap<>();
        for (PartitionSpell spell : account.partitions()) {
            Map<String, List<Entity>> topics =
                spell.partitions().stream().collect(Collectors.groupingBy(partition -> partition.topic().name()));
            topics.forEach(
                (topic, own) -> byTopic.computeIfAbsent(topic, _ -> new ArrayList<>(2)).add(new Part(spell, own, ids)));
            spell.faults().forEach(fault -> fault.nodes()
                .forEach(node -> byNode.computeIfAbsent(node, _ -> new HashSet<>()).addAll(topics.keySet())));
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

    /** Those of the {@link #topics} that a fault of one node affected. */
    public List<String> topicsLacking(int node) {
        return longest.keySet().stream().filter(byNode.getOrDefault(node, Set.of())::contains).toList();
    }

    /** The incident can be of an earlier log. There are several impacts if the topic was created again. */
    public List<TopicImpact> impactOn(String topic, IncidentAccount incident) {
        return impacts.computeIfAbsent(incident,
            _ -> incident.impact().stream().collect(Collectors.groupingBy(impact -> impact.topic().name())))
            .getOrDefault(topic, List.of());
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
