package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.state.Entity;

/** Sums up the spells of an incident for each topic. */
final class Impacts {
    /** One spell follows another this soon if the same record ends the one and begins the other. */
    private static final long NO_BREAK_MS = 1_000;

    private final List<PartitionSpell> spells;
    private final long filesEnd;
    /** Most partitions have the same few spells, which are given by their places in the list. */
    private final Map<List<Integer>, Span> longest = new HashMap<>();

    private Impacts(List<PartitionSpell> spells, long filesEnd) {
        this.spells = spells;
        this.filesEnd = filesEnd;
    }

    /** @param spells in the order of time */
    static List<TopicImpact> of(List<PartitionSpell> spells, long filesEnd) {
        Map<Entity, Map<Entity, List<Integer>>> byTopic = new LinkedHashMap<>();
        for (int i = 0; i < spells.size(); i++) {
            for (Entity partition : spells.get(i).partitions()) {
                byTopic.computeIfAbsent(partition.topic(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(partition, _ -> new ArrayList<>(2)).add(i);
            }
        }
        Impacts impacts = new Impacts(spells, filesEnd);
        return byTopic.entrySet().stream().map(topic -> impacts.of(topic.getKey(), topic.getValue()))
            .sorted(Comparator.comparing((TopicImpact topic) -> !topic.isCertain())
                .thenComparingLong(topic -> -impacts.length(topic.longest()) / 1000)
                .thenComparingInt(topic -> -topic.partitions().size()).thenComparing(topic -> topic.topic().name()))
            .toList();
    }

    private TopicImpact of(Entity topic, Map<Entity, List<Integer>> partitions) {
        boolean isCertain = partitions.values().stream().flatMap(List::stream).anyMatch(place -> spells.get(place).isCertain());
        Predicate<Integer> counts = place -> spells.get(place).isCertain() == isCertain;
        List<Map.Entry<Entity, List<Integer>>> own =
            partitions.entrySet().stream().filter(partition -> partition.getValue().stream().anyMatch(counts)).toList();
        boolean stoppedAll = own.stream().flatMap(partition -> partition.getValue().stream()).filter(counts)
            .allMatch(place -> spells.get(place).state().stopsAllClients());
        Span span = own.stream().map(partition -> longest.computeIfAbsent(partition.getValue(), this::longestOf))
            .max(Comparator.comparingLong(this::length)).orElseThrow();
        return new TopicImpact(topic, own.stream().map(Map.Entry::getKey).toList(), stoppedAll, isCertain, span);
    }

    private long length(Span span) {
        return Math.min(filesEnd, span.core().last()) - span.core().first();
    }

    private Span longestOf(List<Integer> places) {
        List<PartitionSpell> own = places.stream().map(spells::get).toList();
        boolean isCertain = own.stream().anyMatch(PartitionSpell::isCertain);
        List<Span> rows = new ArrayList<>();
        for (PartitionSpell next : own.stream().filter(spell -> spell.isCertain() == isCertain).toList()) {
            boolean goesOn = !rows.isEmpty() && next.span().from().latest() <= rows.getLast().end().latest() + NO_BREAK_MS;
            rows.add(goesOn ? rows.removeLast().with(next.span()) : next.span());
        }
        Span row = rows.stream().max(Comparator.comparingLong(this::length)).orElseThrow();
        // It can have begun earlier, while it is open whether clients still reached the broker.
        return own.stream().map(PartitionSpell::span).filter(span -> span.possible().overlaps(Interval.at(row.from().earliest())))
            .findFirst().map(span -> row.beginning(new When(span.from().earliest(), row.from().latest()))).orElse(row);
    }
}
