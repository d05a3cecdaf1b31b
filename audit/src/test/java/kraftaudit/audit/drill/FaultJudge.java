package kraftaudit.audit.drill;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kraftaudit.audit.drill.Truth.Injected;
import kraftaudit.audit.faults.Heard.Command;
import kraftaudit.audit.faults.Told;
import kraftaudit.audit.faults.Told.State;

/**
 * Holds all that one command tells about a capture against all that was injected. Repeats of one kind on one node may be folded
 * into one diagnosis, or one entry of {@code logs}; {@code incidents} has to list each.
 */
record FaultJudge(Truth truth, Command command, List<Told> told) {
    private static final long EARLY_MS = 3_000;
    /** A node that leaves no sign of its end is missed when its session expires. */
    private static final long LATE_MS = Testbed.SESSION_MS + EARLY_MS;
    private static final String NOT_SHOWN = "NOT_SHOWN";

    /** What can be wrong about a fault that happened. */
    enum Mistake {
        /** Nothing has its kind and its node. */
        UNTOLD,
        TOLD_TWICE,
        MISDATED,
        CALLED_OVER,
        SAID_TO_LAST
    }

    /** Empty if the fault is told once and rightly. */
    Set<Mistake> mistakes(Injected fault) {
        Set<Mistake> found = EnumSet.noneOf(Mistake.class);
        if (fault.nodes().isEmpty()) {
            found.addAll(mistakes(fault, any -> true));
        }
        fault.nodes().forEach(node -> found.addAll(mistakes(fault, nodes -> nodes.contains(node))));
        return found;
    }

    private Set<Mistake> mistakes(Injected fault, Predicate<List<Integer>> place) {
        List<Told> there = told.stream().filter(one -> place.test(one.nodes())).toList();
        List<Told> ofKind = there.stream().filter(one -> one.kind().equals(fault.kind())).toList();
        List<Injected> same = injected(fault.kind()).stream().filter(other -> place.test(other.nodes())).toList();
        boolean isDated = ofKind.stream().anyMatch(one -> isTimeOf(fault, one));
        List<Told> own = ofKind.stream()
            .filter(one -> isDated ? one.time() < 0 || isTimeOf(fault, one) : !isOfAnother(one, fault)).toList();
        List<Told> meanwhile = there.stream().filter(one -> isTimeOf(fault, one)).toList();
        Set<Mistake> found = EnumSet.noneOf(Mistake.class);
        if (own.isEmpty() && command != Command.INCIDENTS) {
            own = ofKind;
        }
        if (own.isEmpty()) {
            found.add(Mistake.UNTOLD);
        } else if (isToldTwice(fault, same, ofKind, meanwhile)) {
            found.add(Mistake.TOLD_TWICE);
        }
        if (own.stream().anyMatch(one -> one.time() >= 0 && !isTimeOf(fault, one) && !isOfAnother(one, fault))) {
            found.add(Mistake.MISDATED);
        }
        List<Told> about = own.isEmpty() ? meanwhile : own;
        if (fault.lasts() && !about.isEmpty() && about.stream().allMatch(one -> one.state() == State.OVER)) {
            found.add(Mistake.CALLED_OVER);
        }
        if (!fault.lasts() && own.stream().anyMatch(one -> one.state() == State.LASTS && !hasLasting(one))) {
            found.add(Mistake.SAID_TO_LAST);
        }
        return found;
    }

    /** Whether there are more entries than faults, or a second one has this fault's time, if only without a cause. */
    private boolean isToldTwice(Injected fault, List<Injected> same, List<Told> ofKind, List<Told> meanwhile) {
        int byTheWay = fault.nodes().stream().mapToInt(node -> incidental(fault.kind(), node)).max().orElse(0);
        List<Told> dated = meanwhile.stream().filter(one -> one.kind().equals(fault.kind()) || one.kind().equals(NOT_SHOWN))
            .filter(one -> truth.faults().stream().noneMatch(other -> other != fault && fits(other, one))).toList();
        return tellings(fault, ofKind) > same.size() + byTheWay || tellings(fault, dated) > 1;
    }

    /**
     * A loss or a doubt is a diagnosis apart from the fault behind it. Only {@code audit} joins what several nodes report about
     * a fault of the whole cluster.
     */
    private long tellings(Injected fault, List<Told> entries) {
        boolean byNode = fault.nodes().isEmpty() && command != Command.AUDIT;
        return entries.stream().filter(one -> one.state() != State.OPEN)
            .collect(Collectors.groupingBy(one -> byNode ? one.nodes() : List.of(), Collectors.counting())).values().stream()
            .max(Long::compare).orElse(0L);
    }

    private static boolean isTimeOf(Injected fault, Told one) {
        return one.time() >= fault.earliest() - EARLY_MS && one.time() <= fault.latest() + LATE_MS;
    }

    private static boolean isAt(Injected fault, Told one) {
        return fault.nodes().isEmpty() || !Collections.disjoint(fault.nodes(), one.nodes());
    }

    private static boolean fits(Injected fault, Told one) {
        return isAt(fault, one) && isTimeOf(fault, one) && (one.kind().equals(fault.kind()) || one.kind().equals(NOT_SHOWN));
    }

    private List<Injected> injected(String kind) {
        return truth.faults().stream().filter(fault -> fault.kind().equals(kind)).toList();
    }

    /** Whether an entry is dated by another fault. A fold has the time of one of its faults. */
    private boolean isOfAnother(Told one, Injected fault) {
        return truth.faults().stream().anyMatch(other -> other != fault && fits(other, one));
    }

    private boolean hasLasting(Told one) {
        return injected(one.kind()).stream().anyMatch(fault -> fault.lasts() && isAt(fault, one));
    }

    /** How often that happened to a node in the course of routine or of another fault. */
    private int incidental(String kind, int node) {
        return switch (kind) {
            case "STOPPED" -> Collections.frequency(truth.stopped(), node);
            case "KILLED" -> Collections.frequency(truth.hung(), node);
            default -> 0;
        };
    }

    /** The entries with a cause that did not happen at their nodes, and those that last when no fault does. */
    List<Told> invented() {
        return told.stream().filter(one -> !happened(one)).toList();
    }

    private boolean happened(Told one) {
        List<Injected> same = injected(one.kind());
        if (same.isEmpty() && one.state() == State.LASTS && truth.lasting().isEmpty()) {
            return false;
        }
        if (one.kind().equals(NOT_SHOWN)) {
            return !truth.faults().isEmpty() || one.state() == State.OPEN;
        }
        if (one.nodes().isEmpty()) {
            return !same.isEmpty();
        }
        return one.nodes().stream().allMatch(node -> incidental(one.kind(), node) > 0
            || same.stream().anyMatch(fault -> fault.nodes().isEmpty() || fault.nodes().contains(node)));
    }
}
