package kraftaudit.gui.explore;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.audit.views.timeline.lanes.TopicOutages;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.health.Episode;

/**
 * The part of a cluster that somebody wants to see.
 *
 * @param name as Kafka's tools call it: {@code orders}, {@code orders-3}, {@code 2}, {@code User:alice}
 */
public record Scope(Type type, String name) {
    public static final Scope ALL = new Scope(Type.ALL, "");

    /** What the name stands for. */
    public enum Type { ALL, TOPIC, BROKER, PRINCIPAL, PARTITION }

    public static Scope topic(String name) {
        return new Scope(Type.TOPIC, name);
    }

    public static Scope partition(String name) {
        return new Scope(Type.PARTITION, name);
    }

    public static Scope broker(int id) {
        return new Scope(Type.BROKER, Integer.toString(id));
    }

    public static Scope principal(String name) {
        return new Scope(Type.PRINCIPAL, name);
    }

    public boolean isAll() {
        return type == Type.ALL;
    }

    /** Such as {@code topic orders}. */
    public String words() {
        return isAll() ? "the cluster" : type.name().toLowerCase(Locale.ROOT) + " " + name;
    }

    /** The topic itself, or that of a partition. */
    public Optional<String> topic() {
        return switch (type) {
            case TOPIC -> Optional.of(name);
            case PARTITION -> Optional.of(topicOf(name));
            case ALL, BROKER, PRINCIPAL -> Optional.empty();
        };
    }

    public OptionalInt broker() {
        return type == Type.BROKER ? OptionalInt.of(Integer.parseInt(name)) : OptionalInt.empty();
    }

    public Optional<String> principal() {
        return type == Type.PRINCIPAL ? Optional.of(name) : Optional.empty();
    }

    static String topicOf(String partition) {
        int dash = partition.lastIndexOf('-');
        return dash < 0 ? partition : partition.substring(0, dash);
    }

    /** The filter of {@code changes} that means the same. A partition includes the changes of its topic. */
    Wanted wanted() {
        return new Wanted(Set.of(), topic(), broker(), principal());
    }

    /** The filter of {@code logs} that means the same. */
    ChosenLogs.Filter ofLogs() {
        return new ChosenLogs.Filter(Long.MIN_VALUE, Long.MAX_VALUE, broker().stream().boxed().collect(Collectors.toSet()),
            Set.of(), topic().map(any -> name::equals), principal());
    }

    /** @param hasReplicaOn whether a broker has a replica of the partition */
    boolean includes(String partition, IntPredicate hasReplicaOn) {
        return switch (type) {
            case ALL -> true;
            case TOPIC -> partition.lastIndexOf('-') == name.length() && partition.startsWith(name);
            case PARTITION -> partition.equals(name);
            case BROKER -> hasReplicaOn.test(broker().getAsInt());
            case PRINCIPAL -> false;
        };
    }

    boolean includes(Episode episode) {
        if (isAll() || episode.isOfBroker() && broker().equals(OptionalInt.of(episode.node()))) {
            return true;
        }
        return episode.partition().filter(partition -> includes(partition.name(), episode.state().replicas()::has)).isPresent();
    }

    /** Whether an incident kept one of its partitions from taking writes or cost it messages, or has a fault of its broker. */
    boolean isIn(IncidentAccount incident, TopicOutages outages) {
        return switch (type) {
            case ALL -> true;
            case PRINCIPAL -> false;
            case BROKER -> incident.faults().stream().anyMatch(fault -> fault.nodes().contains(broker().getAsInt()));
            case TOPIC, PARTITION -> impactOf(incident, outages).anyMatch(impact -> type == Type.TOPIC
                || impact.partitions().stream().anyMatch(partition -> partition.name().equals(name)))
                || incident.losses().stream().filter(Loss::costsMessages).flatMap(loss -> loss.partitions().stream())
                    .anyMatch(partition -> includes(partition, _ -> false));
        };
    }

    /** What an incident did to its topic. */
    Stream<TopicImpact> impactOf(IncidentAccount incident, TopicOutages outages) {
        return topic().stream().flatMap(topic -> outages.impactOn(topic, incident).stream());
    }
}
