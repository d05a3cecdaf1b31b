package kraftaudit.audit.rules.controllers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import kraftaudit.audit.rules.controllers.ControllerState.Role;
import kraftaudit.replay.account.nodes.CauseKind;

/** Combines the roles, the terms and the outages of one controller into states that do not overlap. */
final class StateSweep {
    private final int node;
    private final NavigableMap<Long, Role> roles;
    /** The end of each of its terms, by the beginning. */
    private final NavigableMap<Long, Long> terms;
    private final List<ControllerState> states = new ArrayList<>();

    StateSweep(int node, NavigableMap<Long, Role> roles, NavigableMap<Long, Long> terms) {
        this.node = node;
        this.roles = roles;
        this.terms = terms;
    }

    List<ControllerState> between(long first, long last, List<Outage> outages) {
        NavigableSet<Long> borders = new TreeSet<>(List.of(first, last));
        borders.addAll(roles.keySet());
        borders.addAll(terms.keySet());
        borders.addAll(terms.values());
        outages.forEach(outage -> borders.addAll(List.of(outage.from(), outage.until())));
        Deque<Outage> coming = new ArrayDeque<>(outages.stream().sorted(Comparator.comparingLong(Outage::from)).toList());
        List<Outage> current = new ArrayList<>();
        for (long time : borders.subSet(first, true, last, true)) {
            while (!coming.isEmpty() && coming.peek().from() <= time) {
                current.add(coming.poll());
            }
            Role role = roles.floorEntry(time).getValue();
            current.stream().filter(outage -> outage.from() == time && outage.until() == time)
                .forEach(moment -> add(time, time, role, Optional.of(moment)));
            if (terms.getOrDefault(time, -1L) == time) {
                add(time, time, Role.LEADER, Optional.empty());
            }
            current.removeIf(outage -> outage.until() <= time);
            Optional<Outage> outage = current.stream().min(Comparator.comparing(Outage::type));
            if (time < last) {
                period(time, borders.higher(time), role, outage);
            } else if (outage.isPresent()) {
                add(time, time, role, outage);
            }
        }
        return List.copyOf(states);
    }

    /** A leader's own records outweigh any sign of an outage, unless it stood still between two of them. */
    private void period(long from, long until, Role role, Optional<Outage> outage) {
        Map.Entry<Long, Long> term = terms.floorEntry(from);
        if (term != null && from < term.getValue()) {
            add(from, until, Role.LEADER, outage.filter(known -> known.cause() == CauseKind.FROZEN));
        } else {
            add(from, until, role, outage);
        }
    }

    private void add(long from, long until, Role role, Optional<Outage> outage) {
        int last = states.size() - 1;
        if (last < 0 || states.get(last).role() != role || !looksAlike(states.get(last).outage(), outage)) {
            states.add(new ControllerState(node, from, until, role, outage));
            return;
        }
        ControllerState earlier = states.remove(last);
        states.add(new ControllerState(node, earlier.from(), until, role,
            earlier.outage().map(first -> first.through(outage.orElseThrow()))));
    }

    private static boolean looksAlike(Optional<Outage> earlier, Optional<Outage> later) {
        return earlier.equals(later) || earlier.isPresent() && later.filter(earlier.get()::isContinuedBy).isPresent();
    }
}
