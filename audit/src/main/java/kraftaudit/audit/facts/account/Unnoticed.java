package kraftaudit.audit.facts.account;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/**
 * A choice among the spells of the account in which partitions depended on a broker whose fault Kafka had not noticed yet. No
 * record shows those, so whatever reports on records takes them from here.
 *
 * @param spells of the states LEADER_DOWN and WAITS, in the order of time
 */
public record Unnoticed(List<PartitionSpell> spells, long filesEnd) {
    public static final Unnoticed NONE = new Unnoticed(List.of(), 0);
    /** A record and a line about one event can be this far apart. */
    private static final long SAME_EVENT_MS = 1_000;

    public Unnoticed {
        spells = List.copyOf(spells);
    }

    private record Index(Unnoticed all, TimeIndex<PartitionSpell> byFault) {
        static Index of(Analysis analysis) {
            return analysis.derived(Index.class, whole -> {
                List<PartitionSpell> spells = Accounts.of(whole).partitions().stream()
                    .filter(spell -> spell.state().isUnnoticed()).toList();
                TimeIndex<PartitionSpell> byFault = new TimeIndex<>();
                spells.stream().filter(spell -> !spell.isRoutine())
                    .forEach(spell -> byFault.add(spell, fault(spell).span().with(spell.span()).core()));
                return new Index(new Unnoticed(spells, Accounts.of(whole).filesEnd()), byFault);
            });
        }

        Unnoticed near(Interval time, Predicate<PartitionSpell> wanted) {
            return new Unnoticed(byFault.near(time).filter(wanted).toList(), all.filesEnd);
        }
    }

    /** Those of the whole history, with what orderly stops did. */
    public static Unnoticed of(Analysis analysis) {
        return Index.of(analysis).all();
    }

    /** Those of the faults that made some nodes go away. */
    public static Unnoticed of(List<Absence> absences, Analysis analysis) {
        return of(List.of(), absences, analysis);
    }

    /** Those of the nodes that went away in an incident, and of the replicas that their leaders dropped in it. */
    public static Unnoticed of(Incident incident, Analysis analysis) {
        return of(List.of(incident), incident.absences(), analysis);
    }

    public static Unnoticed of(List<Incident> incidents, List<Absence> absences, Analysis analysis) {
        Set<Long> drops = incidents.stream().flatMap(incident -> incident.episodes().stream()).map(Episode::trigger)
            .filter(cause -> cause.type() == Cause.Type.ISR_SHRANK).map(Cause::time).collect(Collectors.toSet());
        if (drops.isEmpty() && absences.isEmpty()) {
            return NONE;
        }
        Interval time = Stream.concat(drops.stream().map(Interval::at), absences.stream().map(Absence::extent))
            .reduce((one, other) -> new Interval(Math.min(one.first(), other.first()), Math.max(one.last(), other.last())))
            .orElseThrow();
        return Index.of(analysis).near(time, spell -> spell.endedBy().map(Origin::timestamp).filter(drops::contains).isPresent()
            || absences.stream().anyMatch(absence -> isSame(fault(spell), absence)));
    }

    static boolean isSame(Fault fault, Absence absence) {
        When away = new When(absence.from(), absence.notice().back().orElse(When.NEVER)).widened(SAME_EVENT_MS);
        return fault.nodes().contains(absence.node())
            && away.overlaps(new When(fault.span().from().latest(), fault.span().end().earliest()));
    }

    /** The fault that one of these spells follows from. */
    public static Fault fault(PartitionSpell spell) {
        return spell.faults().getFirst();
    }

    public boolean isEmpty() {
        return spells.isEmpty();
    }

    /** False if the files leave open whether clients felt anything. */
    public boolean isCertain() {
        return spells.stream().anyMatch(PartitionSpell::isCertain);
    }

    public boolean lasts() {
        return spells.stream().anyMatch(spell -> spell.span().lasts());
    }

    public Unnoticed only(Predicate<PartitionSpell> wanted) {
        return new Unnoticed(spells.stream().filter(wanted).toList(), filesEnd);
    }

    public Unnoticed ofPartitions(Predicate<Entity> wanted) {
        return new Unnoticed(spells.stream().map(spell -> spell.of(spell.partitions().stream().filter(wanted).toList()))
            .filter(spell -> !spell.partitions().isEmpty()).toList(), filesEnd);
    }

    public Unnoticed leadersDown() {
        return only(spell -> spell.state() == PartitionSpell.State.LEADER_DOWN);
    }

    /** A partition whose leader was down does not also count as waiting. */
    public Unnoticed waiting() {
        Set<Entity> led = new HashSet<>(leadersDown().partitions());
        return ofPartitions(partition -> !led.contains(partition));
    }

    public List<Entity> partitions() {
        return spells.stream().flatMap(spell -> spell.partitions().stream()).distinct().toList();
    }

    /** There has to be a spell. */
    Span longest() {
        return spells.stream().map(PartitionSpell::span).max(Comparator.comparingLong(span -> span.atLeast(filesEnd)))
            .orElseThrow();
    }

    /** The time for which one partition failed at least. It goes on if the partition was offline once Kafka had noticed. */
    public OptionalLong longestIn(Incident incident, Origin end) {
        Map<Long, Map<Entity, Long>> offline = new HashMap<>();
        incident.of(Episode.Type.OFFLINE).forEach(episode -> offline.computeIfAbsent(episode.began().time(), _ -> new HashMap<>())
            .merge(episode.partition().orElseThrow(), episode.milliseconds(end), Math::max));
        return spells.stream().flatMapToLong(spell -> {
            Map<Entity, Long> after = spell.endedBy().map(Origin::timestamp).map(offline::get).orElse(Map.of());
            return spell.partitions().stream().mapToLong(one -> spell.span().atLeast(filesEnd) + after.getOrDefault(one, 0L));
        }).max();
    }
}
