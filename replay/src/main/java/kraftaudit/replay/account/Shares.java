package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.health.Dependencies;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;

/** Finds the partitions that depended on the brokers of a fault. */
final class Shares {
    private static final long SLACK_MS = 3_000;
    /** A quorum that can record a handover has fenced a failed broker within this time. */
    private static final long UNNOTICED_MS = 60_000;

    /** By the broker that was relieved, and the drops also by their leader. */
    private final Map<Integer, NavigableMap<Long, List<Dependencies.Share>>> relieved = new HashMap<>();
    private final Map<Integer, NavigableMap<Long, List<Dependencies.Share>>> noted = new HashMap<>();
    private final NavigableMap<Long, Dependencies.Handover> handovers = new TreeMap<>();
    /** The partitions that were taken from their leaders. */
    private final NavigableMap<Long, List<Dependencies.Share>> deposed = new TreeMap<>();
    private final Optional<ClusterState> end;

    Shares(Dependencies dependencies, Optional<ClusterState> end) {
        this.end = end;
        dependencies.handovers().forEach(handover -> handovers.put(handover.at().timestamp(), handover));
        for (Dependencies.Share share : dependencies.relieved()) {
            long time = share.relief().orElseThrow().timestamp();
            of(relieved, share.broker()).computeIfAbsent(time, _ -> new ArrayList<>()).add(share);
            if (share.led()) {
                deposed.computeIfAbsent(time, _ -> new ArrayList<>()).add(share);
            }
            if (share.isDrop()) {
                of(relieved, share.before().leader()).computeIfAbsent(time, _ -> new ArrayList<>()).add(share);
            }
        }
        dependencies.suspected().forEach((suspicion, shares) -> of(noted, suspicion.node()).put(suspicion.time(), shares));
    }

    private static <T> NavigableMap<Long, T> of(Map<Integer, NavigableMap<Long, T>> byNode, int node) {
        return byNode.computeIfAbsent(node, _ -> new TreeMap<>());
    }

    /** Those that a record took from a broker, and then those that it kept throughout. */
    List<Dependencies.Share> of(Fault fault) {
        if (fault.states().contains(NodeState.SLOW_DISK)) {
            return List.of();
        }
        Span span = fault.span();
        long from = Math.max(span.from().earliest(), span.core().first());
        long until = (When.isKnown(span.end().latest()) || span.lasts() ? span.end().latest() : span.core().last()) + SLACK_MS;
        List<Dependencies.Share> shares = new ArrayList<>();
        Set<Entity> seen = new HashSet<>();
        for (int node : fault.nodes()) {
            of(relieved, node).subMap(from, true, Math.max(from, until), true).values().stream().flatMap(List::stream)
                .filter(share -> isPartOf(fault, node, share))
                .filter(share -> isDropOnReturn(fault, share) || seen.add(share.partition()) || share.isDrop())
                .forEach(shares::add);
        }
        for (int node : fault.states().contains(NodeState.DIRECTORY_FAILED) ? List.<Integer>of() : fault.nodes()) {
            kept(node, span, from, until).stream().filter(share -> seen.add(share.partition())).forEach(shares::add);
        }
        return shares;
    }

    /** A leader that was down drops its followers when it wakes up. It had kept the partition until then. */
    private static boolean isDropOnReturn(Fault fault, Dependencies.Share share) {
        return share.isDrop() && fault.isDown() && fault.isOf(share.before().leader());
    }

    /** When other brokers gave up the lead of partitions or were fenced, while a fault lasted that nobody had wanted. */
    Map<Entity, Long> handedOverDuring(Fault fault) {
        Map<Entity, Long> times = new HashMap<>();
        long from = fault.span().from().latest();
        if (!fault.mayBeOrderly()) {
            long until = Math.clamp(fault.span().end().earliest(), from, from + UNNOTICED_MS);
            handovers.subMap(from, true, until, true)
                .forEach((time, handover) -> handover.partitions().forEach(partition -> times.put(partition, time)));
            deposed.subMap(from, true, until, true).forEach((time, shares) -> shares.stream()
                .filter(share -> !fault.nodes().contains(share.broker()))
                .forEach(share -> times.putIfAbsent(share.partition(), time)));
        }
        return times;
    }

    private static boolean isPartOf(Fault fault, int node, Dependencies.Share share) {
        if (fault.isOfLink()) {
            return share.isDrop() && share.broker() == node && fault.nodes().contains(share.before().leader());
        }
        return share.broker() == node || fault.reach().brokers().contains(share.broker());
    }

    private List<Dependencies.Share> kept(int node, Span span, long from, long until) {
        return of(noted, node).subMap(from - SLACK_MS, true, Math.max(from, until), true).values().stream().findFirst()
            .or(() -> end.filter(_ -> span.lasts()).map(state -> Dependencies.in(state, node))).orElse(List.of());
    }
}
