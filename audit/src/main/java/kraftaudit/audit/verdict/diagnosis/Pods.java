package kraftaudit.audit.verdict.diagnosis;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Script;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Kind;

/**
 * The pods of a cluster on Kubernetes. Strimzi, Bitnami's chart and Confluent for Kubernetes all advertise the address
 * {@code POD.SERVICE.NAMESPACE.svc}.
 *
 * @param names by node id
 */
record Pods(String namespace, Map<Integer, String> names) {
    private static final Pattern ADDRESS = Pattern.compile(
        ".*://([a-z0-9][a-z0-9-]*-(?:0|[1-9][0-9]{0,8}))\\.[a-z0-9-]+\\.([a-z0-9][a-z0-9-]*)\\.svc(?:\\.[^:]*)?:[0-9]+");

    /** Empty unless the metadata log has such an address for every node, and all are in one namespace. */
    static Optional<Pods> of(Analysis analysis) {
        Map<Integer, String> names = new HashMap<>();
        Set<String> namespaces = new HashSet<>();
        analysis.end().stream().flatMap(end -> Stream.concat(end.entities(Kind.BROKER), end.entities(Kind.CONTROLLER)))
            .forEach(node -> node.names(Brokers.ENDPOINTS).stream().map(ADDRESS::matcher).filter(Matcher::matches).findFirst()
                .ifPresent(address -> {
                    names.put(node.nodeId(), address.group(1));
                    namespaces.add(address.group(2));
                }));
        boolean complete = namespaces.size() == 1 && names.keySet().containsAll(Nodes.of(analysis).all());
        return complete ? Optional.of(new Pods(namespaces.iterator().next(), names)) : Optional.empty();
    }

    /** A call of {@code pods.sh} for some nodes. Pods with consecutive numbers are written as {@code kafka-0..59}. */
    String command(String words, List<Integer> nodes) {
        SortedMap<String, SortedSet<Integer>> sets = new TreeMap<>();
        for (String pod : nodes.stream().map(names::get).toList()) {
            int number = pod.lastIndexOf('-') + 1;
            sets.computeIfAbsent(pod.substring(0, number), any -> new TreeSet<>()).add(Integer.valueOf(pod.substring(number)));
        }
        StringBuilder command = new StringBuilder("sh " + Script.PODS + " -n " + namespace + " " + words);
        sets.forEach((set, numbers) -> numbers.stream().filter(first -> !numbers.contains(first - 1)).forEach(first -> {
            int last = first;
            while (numbers.contains(last + 1)) {
                last++;
            }
            command.append(' ').append(set).append(first).append(last > first ? ".." + last : "");
        }));
        return command.toString();
    }
}
