package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.state.Entity;

/**
 * A partition has one state at a time. Writes that already fail do not begin to wait when another replica fails too, and a leader
 * that is down neither refuses a write nor lets it wait.
 */
final class Overlaps {
    private Overlaps() {
    }

    /** @param spells in the order of time, like the result */
    static List<PartitionSpell> trimmed(List<PartitionSpell> spells) {
        List<PartitionSpell> trimmed = new ArrayList<>();
        List<PartitionSpell> open = new ArrayList<>();
        Map<PartitionSpell, Set<Entity>> members = new IdentityHashMap<>();
        for (PartitionSpell next : interruptedByDownLeaders(spells)) {
            long start = next.span().from().latest();
            open.removeIf(earlier -> earlier.span().end().earliest() <= start);
            List<Entity> rest = next.partitions();
            for (PartitionSpell earlier : next.state() == PartitionSpell.State.WAITS ? open : List.<PartitionSpell>of()) {
                Set<Entity> failing = members.computeIfAbsent(earlier, spell -> new HashSet<>(spell.partitions()));
                Map<Boolean, List<Entity>> isFailing = rest.stream().collect(Collectors.partitioningBy(failing::contains));
                rest = isFailing.get(false);
                if (!isFailing.get(true).isEmpty() && next.span().end().earliest() > earlier.span().end().latest()) {
                    trimmed.add(next.of(isFailing.get(true)).during(next.span().beginning(earlier.span().end())));
                }
            }
            if (!rest.isEmpty()) {
                trimmed.add(rest.size() == next.partitions().size() ? next : next.of(rest));
            }
            if (next.isCertain()) {
                open.add(next);
            }
        }
        trimmed.sort(Comparator.comparingLong(spell -> spell.span().from().latest()));
        return afterDoubts(trimmed);
    }

    /** Writes that certainly waited from some time on can have waited earlier, if it is open whether they worked until then. */
    private static List<PartitionSpell> afterDoubts(List<PartitionSpell> spells) {
        TimeIndex<PartitionSpell> doubts = new TimeIndex<>();
        spells.stream().filter(spell -> !spell.isCertain()).forEach(spell -> doubts.add(spell, spell.span().core()));
        List<PartitionSpell> all = new ArrayList<>();
        for (PartitionSpell spell : spells) {
            When from = spell.span().from();
            List<Entity> rest = spell.partitions();
            boolean waits = spell.isCertain() && spell.state() == PartitionSpell.State.WAITS;
            for (PartitionSpell doubt : waits ? doubts.near(Interval.at(from.earliest())).toList() : List.<PartitionSpell>of()) {
                if (doubt.span().from().latest() < from.earliest() && doubt.span().holdsAt(from.earliest())) {
                    Set<Entity> open = new HashSet<>(doubt.partitions());
                    Map<Boolean, List<Entity>> isOpen = rest.stream().collect(Collectors.partitioningBy(open::contains));
                    rest = isOpen.get(false);
                    When earlier = new When(doubt.span().from().earliest(), from.latest());
                    all.add(spell.of(isOpen.get(true)).during(spell.span().beginning(earlier)));
                }
            }
            all.add(rest.size() == spell.partitions().size() ? spell : spell.of(rest));
        }
        return all.stream().filter(spell -> !spell.partitions().isEmpty()).toList();
    }

    private static List<PartitionSpell> interruptedByDownLeaders(List<PartitionSpell> spells) {
        TimeIndex<PartitionSpell> down = new TimeIndex<>();
        spells.stream().filter(spell -> spell.isCertain() && spell.state() == PartitionSpell.State.LEADER_DOWN)
            .forEach(spell -> down.add(spell, spell.span().core()));
        List<PartitionSpell> all = new ArrayList<>();
        for (PartitionSpell spell : spells) {
            List<PartitionSpell> parts = List.of(spell);
            if (!spell.state().stopsAllClients()) {
                for (PartitionSpell worse : down.near(spell.span().core()).toList()) {
                    parts = parts.stream().flatMap(part -> without(part, worse).stream()).toList();
                }
            }
            all.addAll(parts);
        }
        all.sort(Comparator.comparingLong(spell -> spell.span().from().latest()));
        return all;
    }

    /** What is left of a spell before and after a worse one, and for the other partitions. */
    private static List<PartitionSpell> without(PartitionSpell spell, PartitionSpell worse) {
        Span span = spell.span();
        Span hole = worse.span();
        if (Math.max(span.from().latest(), hole.from().latest()) >= Math.min(span.end().earliest(), hole.end().earliest())) {
            return List.of(spell);
        }
        Set<Entity> struck = new HashSet<>(worse.partitions());
        Map<Boolean, List<Entity>> isStruck = spell.partitions().stream().collect(Collectors.partitioningBy(struck::contains));
        PartitionSpell own = spell.of(isStruck.get(true));
        List<PartitionSpell> parts = new ArrayList<>(List.of(spell.of(isStruck.get(false))));
        if (span.from().latest() < hole.from().earliest()) {
            parts.add(own.interruptedAt(hole.from()));
        }
        if (hole.end().earliest() < span.end().earliest()) {
            parts.add(own.during(span.beginning(hole.end())));
        }
        return parts.stream().filter(part -> !part.partitions().isEmpty()).toList();
    }
}
