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
import kraftaudit.replay.state.Entity;

/** A partition has one state at a time. Writes that already fail do not begin to wait when another replica fails too. */
final class Overlaps {
    private Overlaps() {
    }

    /** @param spells in the order of time, like the result */
    static List<PartitionSpell> trimmed(List<PartitionSpell> spells) {
        List<PartitionSpell> trimmed = new ArrayList<>();
        List<PartitionSpell> open = new ArrayList<>();
        Map<PartitionSpell, Set<Entity>> members = new IdentityHashMap<>();
        for (PartitionSpell next : spells) {
            long start = next.span().from().latest();
            open.removeIf(earlier -> earlier.span().end().earliest() <= start);
            List<Entity> rest = next.partitions();
            for (PartitionSpell earlier : next.state() == PartitionSpell.State.WAITS ? open : List.<PartitionSpell>of()) {
                Set<Entity> failing = members.computeIfAbsent(earlier, spell -> new HashSet<>(spell.partitions()));
                Map<Boolean, List<Entity>> isFailing = rest.stream().collect(Collectors.partitioningBy(failing::contains));
                rest = isFailing.get(false);
                if (!isFailing.get(true).isEmpty() && next.span().end().earliest() > earlier.span().end().latest()) {
                    trimmed.add(with(next, isFailing.get(true), next.span().beginning(earlier.span().end())));
                }
            }
            if (!rest.isEmpty()) {
                trimmed.add(rest.size() == next.partitions().size() ? next : with(next, rest, next.span()));
            }
            if (next.isCertain()) {
                open.add(next);
            }
        }
        trimmed.sort(Comparator.comparingLong(spell -> spell.span().from().latest()));
        return trimmed;
    }

    private static PartitionSpell with(PartitionSpell spell, List<Entity> partitions, Span span) {
        return new PartitionSpell(partitions, spell.state(), spell.isCertain(), span, spell.evidence(), spell.faults(),
            spell.endedBy(), spell.isRoutine());
    }
}
