package kraftaudit.audit.facts.account;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.account.Impacts;
import kraftaudit.replay.account.facts.Factor;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.state.Entity;

/** What an incident meant for clients. Clauses have no full stop. */
public record ImpactWords(long filesEnd) {
    /** More partitions are only counted. */
    static final int MOST_NAMED = 3;

    /** The worst of it; empty if neither a partition nor the quorum was in trouble. */
    public Optional<String> worst(IncidentAccount incident) {
        return worst(incident.impact(), incident.heldUp());
    }

    /** The same for a fault that is not the incident's cause. */
    Optional<String> worst(Fault other, IncidentAccount incident) {
        return worst(Impacts.of(other, incident, filesEnd), incident.factors().stream()
            .flatMap(factor -> factor instanceof Factor.NobodyCouldFence(QuorumSpell spell, List<Trigger> own)
                && Trigger.faults(own).contains(other) ? Stream.of(spell) : Stream.empty()).toList());
    }

    private Optional<String> worst(List<TopicImpact> impact, List<QuorumSpell> heldUp) {
        List<TopicImpact> certain = impact.stream().filter(TopicImpact::isCertain).toList();
        if (!certain.isEmpty()) {
            return Optional.of(topics(certain));
        }
        return heldUp.stream().max(Comparator.comparingLong(spell -> spell.span().atLeast(filesEnd))).map(this::clause)
            .or(() -> Optional.of(impact).filter(all -> !all.isEmpty()).map(this::topics));
    }

    private String topics(List<TopicImpact> all) {
        TopicImpact worst = all.getFirst();
        int partitions = all.stream().mapToInt(topic -> topic.partitions().size()).sum();
        String names = all.size() > 3 ? Names.count(all.size(), "topic")
            : English.and(all.stream().map(topic -> Names.topic(topic.topic())).toList());
        String subject = partitions == 1 ? "partition " + worst.partitions().getFirst().name()
            : Names.count(partitions, "partition") + " of " + names;
        return subject + what(worst.isCertain(), all.stream().allMatch(TopicImpact::stoppedAllClients))
            + SpanWords.ofWorst(worst.longest(), partitions, "the worst of them", filesEnd);
    }

    private static String what(boolean isCertain, boolean lackedLeader) {
        if (lackedLeader) {
            return (isCertain ? " had" : " may have had") + " no working leader";
        }
        return (isCertain ? " took" : " may have taken") + " no writes with acks=all";
    }

    /** Such as {@code payments: 2 of 3 partitions had no working leader, the worst for 41 s}. */
    public String topic(TopicImpact topic, int of) {
        int count = topic.partitions().size();
        return Names.topic(topic.topic()) + ": " + Names.number(count)
            + (of >= count ? " of " + Names.count(of, "partition") : count == 1 ? " partition" : " partitions")
            + what(topic.isCertain(), topic.stoppedAllClients())
            + SpanWords.ofWorst(topic.longest(), count, "the worst", filesEnd);
    }

    /** The part of an outage that stopped all clients, unless the lines of the topics say that already. */
    Optional<String> withoutLeader(IncidentAccount incident) {
        List<TopicImpact> all = Impacts.withoutLeader(incident, filesEnd);
        Set<Entity> said = incident.impact().stream().filter(TopicImpact::stoppedAllClients).map(TopicImpact::topic)
            .collect(Collectors.toSet());
        return all.stream().allMatch(topic -> said.contains(topic.topic())) ? Optional.empty()
            : Optional.of((incident.perhapsFrozen().isEmpty() ? "in all, " : "for certain, ") + topics(all));
    }

    String clause(QuorumSpell spell) {
        String length = SpanWords.length(spell.span(), filesEnd);
        return switch (spell.state()) {
            case NO_COMMITS -> "the quorum committed nothing " + length;
            case LATE_COMMITS -> "the quorum committed late " + length;
            case NONE_TO_SPARE -> "the quorum had no voter to spare " + length;
        };
    }

    static String partitions(List<String> names) {
        return names.size() <= MOST_NAMED ? English.and(names) : Names.count(names.size(), "partition");
    }

    /** What some partitions were like from the start of a spell on. */
    static String begins(PartitionSpell.State state, boolean isCertain, String partitions) {
        String condition = isCertain ? "" : "unless clients and followers still reached the broker, ";
        return switch (state) {
            case NO_LEADER -> partitions + " had no leader" + (isCertain ? "" : " in the metadata");
            case LEADER_DOWN -> condition + partitions + " had no working leader";
            case REFUSES -> partitions + " had too few replicas in sync for acks=all";
            case WAITS -> condition + "writes with acks=all to " + partitions + " waited for a replica";
        };
    }
}
