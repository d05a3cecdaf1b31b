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
    private final Map<PartitionSpell, Set<Entity>> members = new IdentityHashMap<>();

    /** A spell for the partitions that it shares with another one, and for the others. Either can have none. */
    private record Split(PartitionSpell shared, PartitionSpell others) {
    }

    private Overlaps() {
    }

    static List<PartitionSpell> trimmed(List<PartitionSpell> spells) {
        Overlaps overlaps = new Overlaps();
        return overlaps.afterDoubts(overlaps.afterFailures(overlaps.interruptedByDownLeaders(spells)));
    }

    private Split split(PartitionSpell spell, PartitionSpell other) {
        Set<Entity> ofOther = members.computeIfAbsent(other, _ -> new HashSet<>(other.partitions()));
        Map<Boolean, List<Entity>> isShared = spell.partitions().stream().collect(Collectors.partitioningBy(ofOther::contains));
        return new Split(spell.of(isShared.get(true)), spell.of(isShared.get(false)));
    }

    private static List<PartitionSpell> inOrder(List<PartitionSpell> spells) {
        return spells.stream().filter(spell -> !spell.partitions().isEmpty())
            .sorted(Comparator.comparingLong(spell -> spell.span().from().latest())).toList();
    }

    /** @param spells in the order of time */
    private List<PartitionSpell> afterFailures(List<PartitionSpell> spells) {
        List<PartitionSpell> trimmed = new ArrayList<>();
        List<PartitionSpell> open = new ArrayList<>();
        for (PartitionSpell next : spells) {
            long start = next.span().from().latest();
            open.removeIf(earlier -> earlier.span().end().earliest() <= start);
            PartitionSpell rest = next;
            for (PartitionSpell earlier : next.state() == PartitionSpell.State.WAITS ? open : List.<PartitionSpell>of()) {
                Split failing = split(rest, earlier);
                rest = failing.others();
                if (next.span().end().earliest() > earlier.span().end().latest()) {
                    trimmed.add(failing.shared().during(next.span().beginning(earlier.span().end())));
                }
            }
            trimmed.add(rest);
            if (next.isCertain()) {
                open.add(next);
            }
        }
        return inOrder(trimmed);
    }

    /** Writes that certainly waited from some time on can have waited earlier, if it is open whether they worked until then. */
    private List<PartitionSpell> afterDoubts(List<PartitionSpell> spells) {
        TimeIndex<PartitionSpell> doubts = new TimeIndex<>();
        spells.stream().filter(spell -> !spell.isCertain()).forEach(spell -> doubts.add(spell, spell.span().core()));
        List<PartitionSpell> all = new ArrayList<>();
        for (PartitionSpell spell : spells) {
            When from = spell.span().from();
            PartitionSpell rest = spell;
            boolean waits = spell.isCertain() && spell.state() == PartitionSpell.State.WAITS;
            for (PartitionSpell doubt : waits ? doubts.near(Interval.at(from.earliest())).toList() : List.<PartitionSpell>of()) {
                if (doubt.span().from().latest() < from.earliest() && doubt.span().holdsAt(from.earliest())) {
                    Split open = split(rest, doubt);
                    rest = open.others();
                    When earlier = new When(doubt.span().from().earliest(), from.latest());
                    all.add(open.shared().during(spell.span().beginning(earlier)));
                }
            }
            all.add(rest);
        }
        return inOrder(all);
    }

    private List<PartitionSpell> interruptedByDownLeaders(List<PartitionSpell> spells) {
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
        return inOrder(all);
    }

    /** What is left of a spell before and after a worse one, and for the other partitions. */
    private List<PartitionSpell> without(PartitionSpell spell, PartitionSpell worse) {
        Span span = spell.span();
        Span hole = worse.span();
        if (Math.max(span.from().latest(), hole.from().latest()) >= Math.min(span.end().earliest(), hole.end().earliest())) {
            return List.of(spell);
        }
        Split struck = split(spell, worse);
        PartitionSpell own = struck.shared();
        List<PartitionSpell> parts = new ArrayList<>(List.of(struck.others()));
        if (span.from().latest() < hole.from().earliest()) {
            parts.add(own.interruptedAt(hole.from()));
        }
        if (hole.end().earliest() < span.end().earliest()) {
            parts.add(own.during(span.beginning(hole.end())));
        }
        return parts.stream().filter(part -> !part.partitions().isEmpty()).toList();
    }
}
