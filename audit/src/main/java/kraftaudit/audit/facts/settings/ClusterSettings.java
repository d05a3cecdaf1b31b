package kraftaudit.audit.facts.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.node.NodeCopy;

/**
 * The settings of all nodes of a cluster, each with the releases that it may run.
 *
 * @param byId also has the nodes of which nothing else was copied
 */
public record ClusterSettings(SortedMap<Integer, NodeSettings> byId, List<NodeSettings> brokers, List<NodeSettings> controllers) {
    /** Worked out once for each analysis. */
    public static ClusterSettings of(Analysis analysis) {
        return analysis.derived(ClusterSettings.class, self -> {
            SortedMap<Integer, NodeSettings> byId = new TreeMap<>();
            Map<Integer, List<NodeCopy>> copies = self.nodes().stream().collect(Collectors.groupingBy(NodeCopy::id));
            self.settings().forEach((id, settings) -> byId.put(id,
                new NodeSettings(id, settings, Releases.of(self, id), aboutFile(copies.getOrDefault(id, List.of())))));
            return new ClusterSettings(Collections.unmodifiableSortedMap(byId),
                byId.values().stream().filter(node -> node.given().isBroker()).toList(),
                byId.values().stream().filter(node -> node.given().isController()).toList());
        });
    }

    /** What is odd about a readable file as a whole, and not about one key, is its encoding. */
    private static List<Doubt> aboutFile(List<NodeCopy> copies) {
        boolean misread = copies.stream().flatMap(copy -> copy.settingsFile().stream()).filter(file -> file.value().isPresent())
            .flatMap(file -> file.oddities().stream()).anyMatch(oddity -> oddity.field().isEmpty());
        return misread ? List.of(new Doubt(Doubt.Kind.ENCODING, "")) : List.of();
    }

    /** Whether it is neither shown that Kafka accepts the settings of a node, nor that it refuses a value in them. */
    public boolean isInDoubt(int node) {
        return !byId.containsKey(node) || !byId.get(node).acceptance().isDecided();
    }

    /** What was not examined of the settings, each with its nodes. */
    public Map<String, List<Integer>> doubts() {
        Map<String, List<Integer>> nodes = new LinkedHashMap<>();
        byId.forEach((id, node) -> node.acceptance().doubts().stream().limit(1)
            .forEach(doubt -> nodes.computeIfAbsent(doubt.words(), words -> new ArrayList<>()).add(id)));
        return nodes;
    }
}
