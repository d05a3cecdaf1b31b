package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.state.Entity;

/** Sums up the spells of an incident for each topic. */
public final class Impacts {
    /** One spell follows another this soon if the same record ends the one and begins the other. */
    private static final long NO_BREAK_MS = 1_000;

    private final long filesEnd;
    private final Map<Sequence, Span> longest = new IdentityHashMap<>();

    /** The spells of a partition so far. Most partitions have the same few, and share one object. */
    private static final class Sequence {
        private final Sequence before;
        private final PartitionSpell last;
        private final boolean isCertain;
        /** Only the certain spells count, if there are any. */
        private final boolean stoppedAll;
        private Sequence next;

        /** The sequence without spells. */
        Sequence() {
            before = null;
            last = null;
            isCertain = false;
            stoppedAll = true;
        }

        Sequence(Sequence before, PartitionSpell last) {
            this.before = before;
            this.last = last;
            isCertain = before.isCertain || last.isCertain();
            stoppedAll = (before.stoppedAll || before.isCertain != isCertain)
                && (last.state().stopsAllClients() || last.isCertain() != isCertain);
        }

        Sequence then(PartitionSpell spell) {
            if (next == null || next.last != spell) {
                next = new Sequence(this, spell);
            }
            return next;
        }

        List<PartitionSpell> spells() {
            return Stream.iterate(this, one -> one.before != null, one -> one.before).map(one -> one.last).toList().reversed();
        }
    }

    private Impacts(long filesEnd) {
        this.filesEnd = filesEnd;
    }

    /** Only the times in which partitions certainly had no working leader. The worst topic comes first. */
    public static List<TopicImpact> withoutLeader(IncidentAccount incident, long filesEnd) {
        return of(incident.partitions().stream().filter(spell -> spell.isCertain() && spell.state().stopsAllClients()).toList(),
            filesEnd);
    }

    /** Only the times in which partitions lacked the node of one fault. */
    public static List<TopicImpact> of(Fault fault, IncidentAccount incident, long filesEnd) {
        return of(incident.partitions().stream().filter(spell -> spell.faults().contains(fault)).toList(), filesEnd);
    }

    /** @param spells in the order of time */
    static List<TopicImpact> of(List<PartitionSpell> spells, long filesEnd) {
        Map<Entity, Map<Entity, Sequence>> byTopic = new LinkedHashMap<>();
        Sequence none = new Sequence();
        for (PartitionSpell spell : spells) {
            for (Entity partition : spell.partitions()) {
                byTopic.computeIfAbsent(partition.topic(), _ -> new LinkedHashMap<>())
                    .compute(partition, (_, sequence) -> (sequence == null ? none : sequence).then(spell));
            }
        }
        Impacts impacts = new Impacts(filesEnd);
        return byTopic.entrySet().stream().map(topic -> impacts.of(topic.getKey(), topic.getValue()))
            .sorted(Comparator.comparing((TopicImpact topic) -> !topic.isCertain())
                .thenComparingLong(topic -> -impacts.length(topic.longest()) / 1000)
                .thenComparingInt(topic -> -topic.partitions().size()).thenComparing(topic -> topic.topic().name()))
            .toList();
    }

    private TopicImpact of(Entity topic, Map<Entity, Sequence> partitions) {
        boolean isCertain = false;
        for (Sequence sequence : partitions.values()) {
            isCertain |= sequence.isCertain;
        }
        List<Entity> own = new ArrayList<>();
        boolean stoppedAll = true;
        Span span = null;
        for (Map.Entry<Entity, Sequence> partition : partitions.entrySet()) {
            Sequence sequence = partition.getValue();
            if (sequence.isCertain == isCertain) {
                own.add(partition.getKey());
                stoppedAll &= sequence.stoppedAll;
                Span next = longest.computeIfAbsent(sequence, this::longestOf);
                span = span == null || next != span && length(next) > length(span) ? next : span;
            }
        }
        return new TopicImpact(topic, own, stoppedAll, isCertain, span);
    }

    private long length(Span span) {
        return Math.min(filesEnd, span.core().last()) - span.core().first();
    }

    private Span longestOf(Sequence spells) {
        List<PartitionSpell> own = spells.spells();
        List<Span> rows = new ArrayList<>();
        for (PartitionSpell next : own.stream().filter(spell -> spell.isCertain() == spells.isCertain).toList()) {
            boolean goesOn = !rows.isEmpty() && next.span().from().latest() <= rows.getLast().end().latest() + NO_BREAK_MS;
            rows.add(goesOn ? rows.removeLast().with(next.span()) : next.span());
        }
        Span row = rows.stream().max(Comparator.comparingLong(this::length)).orElseThrow();
        // It can have begun earlier, while it is open whether clients still reached the broker.
        return own.stream().map(PartitionSpell::span).filter(span -> span.possible().overlaps(Interval.at(row.from().earliest())))
            .findFirst().map(span -> row.beginning(new When(span.from().earliest(), row.from().latest()))).orElse(row);
    }
}
