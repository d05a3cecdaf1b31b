package kraftaudit.audit.rules.nodefacts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** Chooses the nodes in trouble, and gathers their facts. */
public final class NodeFacts {

    private NodeFacts() {
    }

    /**
     * The facts about each node that has failed or has an ongoing problem, the failed ones first. Nodes share an equal fact.
     *
     * @param problems the nodes of each ongoing problem, the most urgent first
     */
    public static List<NodeFact> of(Analysis analysis, List<List<Integer>> problems) {
        List<NodeFiles> all = NodeFiles.of(analysis);
        List<Integer> named = problems.stream().flatMap(List::stream).distinct().toList();
        List<NodeFiles> troubled = all.stream().filter(node -> named.contains(node.id()) || node.failure().isPresent())
            .sorted(Comparator.comparing((NodeFiles node) -> !node.hasFailed()).thenComparing(node -> named.indexOf(node.id())))
            .toList();
        Map<List<Object>, NodeFact> shared = new LinkedHashMap<>();
        for (NodeFiles node : troubled) {
            // The others often complain of a node with a more urgent problem, and still work.
            List<NodeFiles> healthy = all.stream().filter(other -> other != node && !other.hasFailed())
                .filter(other -> node.hasFailed() || rank(other, problems) > rank(node, problems)).toList();
            of(node, healthy).forEach(fact -> shared.merge(List.of(fact.kind(), fact.text()), fact, NodeFact::and));
        }
        return List.copyOf(shared.values());
    }

    private static long rank(NodeFiles node, List<List<Integer>> problems) {
        return problems.stream().takeWhile(nodes -> !nodes.contains(node.id())).count();
    }

    private static List<NodeFact> of(NodeFiles node, List<NodeFiles> healthy) {
        List<NodeFact> changes = Changes.of(node);
        List<String> changed = changes.stream().map(NodeFact::subject).toList();
        List<NodeFact> facts = new ArrayList<>(Complaints.of(node));
        String logged = facts.stream().map(NodeFact::text).collect(Collectors.joining(" "));
        changes.stream().sorted(Comparator.comparing(change -> !logged.contains(change.subject()))).forEach(facts::add);
        Differences.of(node, healthy).stream().filter(fact -> !changed.contains(fact.subject())).forEach(facts::add);
        return facts;
    }

    /** A clause for each setting in which the nodes of one role differ. Retired controllers do not count. */
    public static List<String> unequalSettings(Analysis analysis) {
        return Stream.concat(BrokerOverride.of(analysis).stream().map(BrokerOverride::clause),
            Differences.among(members(analysis)).stream()).toList();
    }

    /** The settings that changed with the last start of a running node, and in which it now differs from all its peers. */
    public static List<NodeFact> newDifferences(Analysis analysis) {
        List<NodeFiles> all = members(analysis);
        List<NodeFact> facts = new ArrayList<>();
        for (NodeFiles node : all) {
            boolean isRunning = node.process().filter(process -> process.ending().isEmpty()).isPresent();
            List<String> changed = isRunning ? Changes.of(node).stream().map(NodeFact::subject).toList() : List.of();
            if (!changed.isEmpty()) {
                Differences.of(node, all.stream().filter(other -> other != node).toList()).stream()
                    .filter(fact -> changed.contains(fact.subject())).forEach(facts::add);
            }
        }
        return facts;
    }

    private static List<NodeFiles> members(Analysis analysis) {
        return NodeFiles.of(analysis).stream().filter(node -> Nodes.of(analysis).all().contains(node.id())).toList();
    }

    /** Whether a node's last start failed, and something has changed since its last good one. */
    public static boolean failsSinceChange(Analysis analysis, int id) {
        return NodeFiles.of(analysis).stream().filter(node -> node.id() == id)
            .filter(node -> node.failure().filter(end -> end.kind() == Ending.Kind.FAILED_START).isPresent())
            .anyMatch(node -> !Changes.of(node).isEmpty());
    }

    /** The nodes whose last start failed, and whose last good start printed no settings to compare with. */
    public static List<Integer> withoutEarlierSettings(Analysis analysis) {
        return NodeFiles.of(analysis).stream().filter(node -> node.id() >= 0)
            .filter(node -> node.failure().filter(end -> end.kind() == Ending.Kind.FAILED_START).isPresent())
            .filter(node -> node.lastGoodStart().filter(good -> good.settings().isEmpty()).isPresent()).map(NodeFiles::id)
            .toList();
    }

    /** The keys of the settings and ids that have changed on a node since its last good start. */
    public static List<String> changedKeys(Analysis analysis, int id) {
        return NodeFiles.of(analysis).stream().filter(node -> node.id() == id).flatMap(node -> Changes.of(node).stream())
            .map(NodeFact::subject).toList();
    }

    /** What a node is still repeating most about other nodes, if the catalogue knows it. */
    public static Optional<LogEvent> knownComplaint(Analysis analysis, int id) {
        return NodeFiles.of(analysis).stream().filter(node -> node.id() == id).flatMap(Complaints::saidBy)
            .filter(said -> said.kind() == NodeFact.Kind.COMPLAINT).map(Complaints.Said::event)
            .filter(Meaning.Trait.ABOUT_PEER::isIn).findFirst();
    }

    /** From a text log alone: what its last process repeated most, if that ended with this error and it says no more. */
    public static List<String> complaintsBeforeGivingUp(NodeLog log, LogEvent error) {
        return log.current().filter(process -> process.ending().flatMap(Ending::cause).equals(Optional.of(error))).stream()
            .flatMap(process -> new Complaints(process, log.settings(), -1, List.of(), TextLogs.NONE).said().stream())
            .filter(said -> said.kind() == NodeFact.Kind.COMPLAINT)
            .map(said -> said.text() + " (" + LogWords.times(said.event().count()) + ", " + said.event().line() + ")").toList();
    }
}
