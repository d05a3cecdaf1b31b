package kraftaudit.audit.views.incidents;

import java.util.Collections;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Unnoticed;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** Chooses faults by node, name and kind. A fault needs only one of the given types of incident or kinds of thing. */
public record FaultFilter(Wanted things, Set<Incident.Type> types, Set<Break.Kind> breaks, Set<Own> own) {

    public static final FaultFilter ALL = new FaultFilter(Wanted.ALL, Set.of(), Set.of(), Set.of());

    /** The kinds of fault that {@code incidents} lists although they are no {@link Incident}. */
    public enum Own { STALLED_VOTER_CHANGE, LATE_COMMITS, DISCARDED_WRITES }

    public FaultFilter {
        things = new Wanted(things.kinds(), things.name().filter(name -> !name.equals("*")), things.broker(), things.principal());
        types = Set.copyOf(types);
        breaks = Set.copyOf(breaks);
        own = Set.copyOf(own);
    }

    /** A restore, a wipe or a split concerns every node and every kind of thing, so only other kinds of break leave it out. */
    boolean wants(Break event) {
        return breaks.isEmpty() || breaks.contains(event.cause()) || types.contains(Incident.Type.SPLIT)
            || event.cause() == Break.Kind.RESTORE_OR_WIPE && breaks.stream().anyMatch(Break.Kind::isSuccession);
    }

    /** These stop the quorum, as the lack of a leader does. */
    boolean wants(Own kind) {
        return own.contains(kind)
            || wantsKind(Incident.Type.NO_QUORUM_LEADER, Set.of(Kind.CONTROLLER, Kind.CLUSTER));
    }

    /** The account has no types, so only a name or a node can choose one of its incidents. */
    boolean wants(IncidentAccount incident) {
        Wanted named = named(OptionalInt.empty());
        Set<Integer> nodes = incident.faults().stream().flatMap(fault -> fault.nodes().stream()).collect(Collectors.toSet());
        Stream<Entity> partitions = incident.partitions().stream().flatMap(spell -> spell.partitions().stream());
        return types.isEmpty() && breaks.isEmpty() && own.isEmpty() && things.kinds().isEmpty()
            && things.broker().stream().allMatch(nodes::contains) && (named.isAll() || partitions.anyMatch(named::wants));
    }

    boolean wants(Change change) {
        return (types.isEmpty() && own.isEmpty() ? things : named(things.broker())).wants(change);
    }

    boolean wants(Incident incident, Analysis analysis) {
        Wanted named = named(OptionalInt.empty());
        Predicate<Entity> isWanted = partition -> named.isAll() || named.wants(partition);
        boolean isRecorded = incident.episodes().stream()
            .filter(episode -> named.isAll() || episode.partition().filter(isWanted).isPresent())
            .anyMatch(episode -> wantsKind(incident.type(), kinds(episode)));
        return things.broker().stream().allMatch(node -> concerns(incident, node))
            && (isRecorded || wantsKind(incident.type(), Set.of(Kind.PARTITION, Kind.TOPIC))
            && Unnoticed.of(incident, analysis).partitions().stream().anyMatch(isWanted));
    }

    /** No record says which partitions it has reached, so it counts for all that its nodes hold. */
    boolean wants(Unrecorded fault, Analysis analysis) {
        if (fault.nodes().isEmpty()) {
            return wantsKind(Incident.Type.NO_QUORUM_LEADER, Set.of(Kind.CONTROLLER, Kind.CLUSTER));
        }
        Nodes nodes = Nodes.of(analysis);
        return Stream.concat(fault.nodes().stream(), fault.blame().nodes().stream()).anyMatch(node -> {
            boolean isBroker = nodes.brokers().contains(node);
            boolean isController = !isBroker || nodes.quorum().voters().contains(node);
            boolean asBroker = isBroker && wantsKind(Incident.Type.BROKERS_DOWN, Set.of(Kind.BROKER));
            boolean asController = isController && wantsKind(Incident.Type.VOTERS_BEHIND, Set.of(Kind.CONTROLLER, Kind.CLUSTER));
            return (asBroker || asController) && things.broker().orElse(node) == node && holdsNamed(node, analysis);
        });
    }

    private boolean holdsNamed(int node, Analysis analysis) {
        Wanted held = named(OptionalInt.of(node));
        return things.name().isEmpty()
            || analysis.end().stream().flatMap(end -> end.entities(Kind.PARTITION)).anyMatch(held::wants);
    }

    private Wanted named(OptionalInt broker) {
        return new Wanted(Set.of(), things.name(), broker, Optional.empty());
    }

    private boolean wantsKind(Incident.Type type, Set<Kind> kinds) {
        boolean wantsAll = types.isEmpty() && breaks.isEmpty() && own.isEmpty() && things.kinds().isEmpty();
        return wantsAll || types.contains(type) || !Collections.disjoint(kinds, things.kinds());
    }

    private static boolean concerns(Incident incident, int node) {
        return incident.brokers().contains(node) || incident.alreadyDown().contains(node)
            || incident.absences().stream().anyMatch(absence -> absence.node() == node);
    }

    private static Set<Kind> kinds(Episode episode) {
        if (episode.partition().isPresent()) {
            return Set.of(Kind.PARTITION, Kind.TOPIC);
        }
        return episode.isOfBroker() ? Set.of(Kind.BROKER) : Set.of(Kind.CONTROLLER, Kind.CLUSTER);
    }
}
