package kraftaudit.audit.facts.nodes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.print.English;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * The nodes of a cluster as a plan needs them: their roles, and which are down.
 *
 * @param all      the voters, the brokers and every node with a copy
 * @param shutDown the brokers that a planned shutdown has left down, and the controllers whose text logs end with one
 * @param examined the brokers whose partition folders were examined
 * @param controllers those that are registered or have that role, and need not be voters
 * @param unconfirmed the brokers that only count as running because nothing shows otherwise
 */
public record Nodes(QuorumAtEnd quorum, List<Integer> brokers, List<Integer> all, Map<Integer, Liveness> states,
    List<Integer> shutDown, List<Integer> examined, List<Integer> controllers, List<Integer> unconfirmed) {

    private static final String NODE = "node";
    private static final int MOST_LISTED = 8;
    private static final int MOST_IN_BRIEF = 5;

    /** Worked out once for each analysis. */
    public static Nodes of(Analysis analysis) {
        return analysis.derived(Nodes.class, Nodes::examine);
    }

    private static Nodes examine(Analysis analysis) {
        QuorumAtEnd quorum = QuorumSigns.atEnd(analysis);
        List<Integer> examined = analysis.nodes().stream().filter(NodeCopy::hasFolders).map(NodeCopy::id).toList();
        List<Integer> brokers = union(List.of(registered(analysis, Kind.BROKER), examined, brokersToBe(analysis)));
        List<Integer> copied = analysis.nodes().stream().map(NodeCopy::id).filter(id -> !analysis.absences().isRetired(id))
            .toList();
        List<Integer> all = union(List.of(quorum.voters(), brokers, copied));
        List<Integer> shutDown = analysis.incidents().stream().filter(Incident::planned)
            .flatMap(routine -> routine.of(Episode.Type.BROKER_DOWN).stream())
            .filter(down -> down.lasts() && down.began().type() != Cause.Type.REGISTERED).map(Episode::node)
            .filter(id -> !analysis.replicas().states().runsWithoutBroker(id)).toList();
        List<Integer> controllers = quorum.voters().stream().filter(id -> !brokers.contains(id))
            .filter(id -> analysis.replicas().liveness(id) != Liveness.RUNNING && Histories.of(analysis).node(id).isLeftStopped())
            .toList();
        return new Nodes(quorum, brokers, all, states(all, analysis.replicas()::liveness), union(List.of(shutDown, controllers)),
            examined, union(List.of(registered(analysis, Kind.CONTROLLER), unregistered(analysis))),
            analysis.replicas().states().unconfirmed());
    }

    /** Controllers cannot register before 3.7, or without a leader. */
    private static List<Integer> unregistered(Analysis analysis) {
        return analysis.nodes().stream()
            .filter(node -> node.settings().filter(own -> own.isController() && !own.isBroker()).isPresent())
            .map(NodeCopy::id).toList();
    }

    /** Until the first election, only the settings show which nodes are brokers. */
    private static List<Integer> brokersToBe(Analysis analysis) {
        if (analysis.last().offset() >= 0) {
            return List.of();
        }
        return analysis.nodes().stream().filter(node -> node.settings().filter(ServerSettings::isBroker).isPresent())
            .map(NodeCopy::id).toList();
    }

    private static List<Integer> registered(Analysis analysis, Kind kind) {
        return analysis.entitiesAtEnd(kind).map(Entity::nodeId).toList();
    }

    /** The nodes during a recovery, which stops each of them before it starts it. */
    public static Nodes recovering(List<Integer> voters, List<Integer> brokers, List<Integer> others) {
        List<Integer> all = union(List.of(voters, brokers, others));
        return new Nodes(QuorumAtEnd.recovered(voters), brokers, all, states(all, id -> Liveness.STOPPED), List.of(), List.of(),
            List.of(), List.of());
    }

    private static List<Integer> union(List<List<Integer>> lists) {
        return lists.stream().flatMap(Collection::stream).filter(id -> id >= 0).distinct().sorted().toList();
    }

    private static Map<Integer, Liveness> states(List<Integer> ids, Function<Integer, Liveness> liveness) {
        return ids.stream().collect(Collectors.toUnmodifiableMap(Function.identity(), liveness));
    }

    public Liveness liveness(int node) {
        return states.getOrDefault(node, Liveness.UNKNOWN);
    }

    /** Whether a broker other than these shows no sign of being down. Otherwise the whole cluster may have been stopped. */
    public boolean othersServe(List<Integer> ids) {
        return !quorum.hasNoLeader() && brokers.stream().anyMatch(id -> !ids.contains(id) && !liveness(id).mayBeDown());
    }

    /**
     * Such as {@code brokers 11 and 12} or {@code controller 1 and broker 11}. If one of them has both roles, all are
     * called nodes. Controllers come first, and none is left out.
     */
    public String name(List<Integer> ids) {
        Map<String, List<Integer>> byRole = ids.stream()
            .collect(Collectors.groupingBy(this::role, LinkedHashMap::new, Collectors.toList()));
        return byRole.containsKey(NODE) ? name(NODE, ids) : byRole.entrySet().stream()
            .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
            .map(same -> name(same.getKey(), same.getValue())).collect(Collectors.joining(" and "));
    }

    /** The same in a few words: of many nodes, only the number is given. */
    public String brief(List<Integer> ids) {
        return ids.size() <= MOST_IN_BRIEF ? name(ids) : counted(ids);
    }

    /** Such as {@code 29 brokers}. */
    String counted(List<Integer> ids) {
        List<String> roles = ids.stream().map(this::role).distinct().toList();
        return English.count(ids.size(), roles.size() == 1 ? roles.get(0) : NODE);
    }

    private String role(int id) {
        boolean isBroker = brokers.contains(id);
        if (isBroker == (quorum.voters().contains(id) || controllers.contains(id))) {
            return NODE;
        }
        return isBroker ? "broker" : "controller";
    }

    private static String name(String role, List<Integer> ids) {
        return role + (ids.size() == 1 ? " " : "s ") + listed(ids);
    }

    static String listed(List<Integer> ids) {
        return English.and(ids.size() <= MOST_LISTED ? ids : ranges(ids));
    }

    /** Such as {@code 1}, {@code 2} and {@code 101 to 160}. */
    private static List<String> ranges(List<Integer> ids) {
        List<String> ranges = new ArrayList<>();
        int first = 0;
        while (first < ids.size()) {
            int last = first;
            while (last + 1 < ids.size() && ids.get(last + 1) == ids.get(last) + 1) {
                last++;
            }
            last = last - first < 2 ? first : last;
            ranges.add(last == first ? ids.get(first).toString() : ids.get(first) + " to " + ids.get(last));
            first = last + 1;
        }
        return ranges;
    }
}
