package kraftaudit.audit.nodefacts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.analysis.Analysis;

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
            // The others often complain of a node that has failed, and still work.
            List<NodeFiles> healthy = all.stream()
                .filter(other -> other != node && !other.hasFailed() && (node.hasFailed() || !named.contains(other.id())))
                .toList();
            of(node, healthy).forEach(fact -> shared.merge(List.of(fact.kind(), fact.text()), fact, NodeFact::and));
        }
        return List.copyOf(shared.values());
    }

    private static List<NodeFact> of(NodeFiles node, List<NodeFiles> healthy) {
        List<NodeFact> changes = Changes.of(node);
        List<String> changed = changes.stream().map(NodeFact::subject).toList();
        List<NodeFact> facts = new ArrayList<>(Complaints.of(node));
        facts.addAll(changes);
        Differences.of(node, healthy).stream().filter(fact -> !changed.contains(fact.subject())).forEach(facts::add);
        return facts;
    }

    /** Whether anything on a node has changed since its last good start. */
    public static boolean hasChanged(Analysis analysis, int id) {
        return NodeFiles.of(analysis).stream().anyMatch(node -> node.id() == id && !Changes.of(node).isEmpty());
    }
}
