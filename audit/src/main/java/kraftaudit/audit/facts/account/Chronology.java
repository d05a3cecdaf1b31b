package kraftaudit.audit.facts.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.Milestone;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.textlog.LogLine;

/** What happened during an incident, in the order of time. */
public final class Chronology {
    private final FaultWords faults;
    private final List<Entry> entries = new ArrayList<>();

    /**
     * @param time   in milliseconds since 1970
     * @param basis  {@code proven}, {@code logged} or {@code inferred}
     * @param place  a line, a record or a copy
     */
    public record Entry(long time, String sentence, String basis, Evidence.Source place) {
        public String source() {
            return words(place);
        }
    }

    private Chronology(Nodes nodes) {
        faults = new FaultWords(nodes);
    }

    public static List<Entry> of(IncidentAccount incident, Nodes nodes) {
        Chronology all = new Chronology(nodes);
        incident.faults().forEach(fault -> all.add(fault, incident));
        incident.voterChanges().forEach(change -> all.add(When.at(change.time()), all.faults.clause(change), change.evidence()));
        incident.lostChanges().forEach(
            change -> all.add(When.at(change.time()), all.faults.clause(change) + ", which was lost", change.evidence()));
        incident.milestones().forEach(all::add);
        incident.heldUp().forEach(all::add);
        all.addPartitions(incident.partitions());
        all.addLosses(incident.losses());
        return all.entries.stream().distinct().sorted(Comparator.comparingLong(Entry::time)).toList();
    }

    private void add(When when, String clause, Evidence evidence) {
        add(SpanWords.listed(when), clause + SpanWords.doubt(when), evidence);
    }

    /** If it can have begun as late as it ended, its latest time would list it after what it led to. */
    private void addStart(Span span, String clause, Evidence evidence) {
        When from = span.from();
        if (SpanWords.isExact(from) || !When.isKnown(from.earliest()) || span.holdsAt(from.latest())) {
            add(from, clause, evidence);
        } else {
            add(from.earliest(), clause + ", then or up to " + Times.lasted(from.width()) + " later", evidence);
        }
    }

    private void add(long time, String clause, Evidence evidence) {
        entries.add(
            new Entry(time, IncidentWords.sentence(clause), evidence.basis().name().toLowerCase(Locale.ROOT), evidence.source()));
    }

    public static String source(Evidence evidence) {
        return words(evidence.source());
    }

    private static String words(Evidence.Source place) {
        return switch (place) {
            case Evidence.Offset(long offset) -> "offset " + offset;
            case Evidence.Line(LogLine line) -> line.toString();
            case Evidence.Copy(int node) -> "copy of node " + node;
        };
    }

    private void add(Fault fault, IncidentAccount incident) {
        addStart(fault.span(), faults.clause(fault), fault.evidence());
        fault.span().until().filter(end -> When.isKnown(end.latest())).ifPresent(end -> {
            Evidence evidence = fault.back().orElse(fault.evidence());
            boolean isUnfencing = incident.milestones().stream().anyMatch(milestone -> milestone.evidence().equals(evidence));
            if (fault.hasEnded() && evidence.basis() == Evidence.Basis.LOGGED) {
                add(When.at(end.earliest()), faults.nodes().brief(fault.nodes()) + " was started again", evidence);
            } else if (!isUnfencing || SpanWords.isExact(end) || evidence.basis() != Evidence.Basis.PROVEN) {
                add(end, faults.back(fault), evidence);
            }
        });
    }

    private void add(Milestone milestone) {
        add(When.at(milestone.time()), faults.nodes().brief(List.of(milestone.node())) + switch (milestone.kind()) {
            case ELECTED -> " was elected leader of the quorum";
            case FENCED -> " was fenced";
            case UNFENCED -> " was unfenced";
        }, milestone.evidence());
    }

    private void add(QuorumSpell spell) {
        boolean isLate = spell.state() == QuorumSpell.State.LATE_COMMITS;
        addStart(spell.span(), isLate ? "commits began to be late" : "the quorum stopped committing", spell.evidence());
        spell.span().until().filter(_ -> isLate || spell.stalled().isPresent())
            .ifPresent(end -> add(end, isLate ? "the late commits ended" : "the quorum committed again", spell.evidence()));
    }

    /** If a spell is dated a little more closely than its fault, it is still not listed before that. */
    private static Span afterItsFault(PartitionSpell spell) {
        When from = spell.span().from();
        return spell.faults().stream().map(fault -> fault.span().from())
            .filter(began -> SpanWords.isExact(began) && began.overlaps(from) && SpanWords.listed(began) > SpanWords.listed(from))
            .findFirst().map(spell.span()::beginning).orElse(spell.span());
    }

    /** Partitions that changed within one second share an entry. */
    private void addPartitions(List<PartitionSpell> spells) {
        record Step(long second, PartitionSpell.State state, boolean isCertain) {
        }
        spells.stream()
            .collect(
                Collectors
                    .groupingBy(spell -> new Step(SpanWords.listed(spell.span().from()) / 1000, spell.state(), spell.isCertain()),
                        LinkedHashMap::new, Collectors.toList()))
            .forEach((step, same) -> addStart(afterItsFault(same.getFirst()), ImpactWords.begins(step.state(),
                step.isCertain(), names(same.stream().flatMap(spell -> spell.partitions().stream()))),
                same.getFirst().evidence()));
        Map<Long, Set<Entity>> continued = new HashMap<>();
        spells.forEach(
            spell -> continued.computeIfAbsent(spell.span().from().earliest(), _ -> new HashSet<>()).addAll(spell.partitions()));
        spells.stream().filter(spell -> spell.isCertain() && When.isKnown(spell.span().end().latest()))
            .collect(
                Collectors.groupingBy(spell -> SpanWords.listed(spell.span().end()) / 1000, TreeMap::new, Collectors.toList()))
            .values().forEach(same -> addEnd(same, spells, continued));
    }

    private void addEnd(List<PartitionSpell> ended, List<PartitionSpell> all, Map<Long, Set<Entity>> continued) {
        PartitionSpell first = ended.getFirst();
        long time = first.span().end().latest();
        Set<Entity> stillOut = all.stream().filter(spell -> spell.span().holdsAt(time + 1000))
            .flatMap(spell -> spell.partitions().stream()).collect(Collectors.toSet());
        List<Entity> writable = ended.stream()
            .flatMap(spell -> spell.partitions().stream()
                .filter(partition -> !continued.getOrDefault(spell.span().end().earliest(), Set.of()).contains(partition)))
            .filter(partition -> !stillOut.contains(partition)).toList();
        if (!writable.isEmpty()) {
            add(first.span().end(), names(writable.stream()) + " took writes again",
                first.endedBy().map(at -> Evidence.proven(at.offset())).orElse(first.evidence()).by(Inference.NEEDED_REPLICA));
        }
    }

    private static String names(Stream<Entity> partitions) {
        List<Entity> all = partitions.distinct().toList();
        return all.size() > 3 ? Names.count(all.size(), "partition")
            : (all.size() == 1 ? "partition " : "partitions ") + English.and(all.stream().map(Entity::name).sorted().toList());
    }

    private void addLosses(List<Loss> losses) {
        losses.stream().filter(loss -> loss.costsMessages() && loss.evidence().basis() == Evidence.Basis.LOGGED)
            .collect(Collectors.groupingBy(loss -> loss.time() / 1000, TreeMap::new, Collectors.toList())).values()
            .forEach(same -> add(When.at(same.getFirst().time()),
                "a replica discarded " + Names.count(same.stream().mapToLong(loss -> loss.count().orElse(0)).sum(), "message")
                    + " of "
                    + ImpactWords.partitions(same.stream().map(loss -> loss.partitions().getFirst()).distinct().toList()),
                same.getFirst().evidence()));
    }
}
