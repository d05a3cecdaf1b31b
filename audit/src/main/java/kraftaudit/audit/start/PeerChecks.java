package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.English;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.settings.ClusterSettings;
import kraftaudit.audit.settings.NodeSettings;
import kraftaudit.audit.start.Problem.Effect;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Launch;

/** Settings of a new cluster's nodes that contradict each other. Once it has run, its metadata log is the better judge. */
final class PeerChecks {
    private static final Pattern VOTER = Pattern.compile("([0-9]{1,9})@([\\w.-]+):([0-9]{1,5})");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127\\.[0-9.]+");

    private final ClusterSettings settings;
    private final List<Problem> found = new ArrayList<>();

    private PeerChecks(ClusterSettings settings) {
        this.settings = settings;
    }

    static List<Problem> of(Analysis analysis) {
        if (analysis.last().offset() >= 0) {
            return List.of();
        }
        PeerChecks checks = new PeerChecks(ClusterSettings.of(analysis));
        checks.sharedIds(analysis.looseSettings());
        if (checks.found.isEmpty()) {
            checks.voters();
            checks.settings.byId().values().forEach(checks::voterAddresses);
            checks.settings.brokers().forEach(checks::loopback);
            if (analysis.nodes().isEmpty()) {
                checks.clusterIds();
            }
        }
        return checks.found;
    }

    private void add(String rule, Effect effect, List<Integer> nodes, String what, String fix) {
        found.add(Problem.ofNodes(rule, effect, nodes, what, Action.of(Action.Type.CHANGE_SETTING, nodes, fix)));
    }

    /** Two files with one id can be alternatives, but the containers of one file run together. */
    private void sharedIds(List<FileReading<ServerSettings>> files) {
        Map<Map.Entry<String, Integer>, Integer> containers = new LinkedHashMap<>();
        for (FileReading<ServerSettings> file : files) {
            file.value().ifPresent(node -> node.nodeId().ifPresent(id -> containers.merge(Map.entry(file.file().name(), id),
                node.launch().map(Launch::replicas).orElse(0), Integer::sum)));
        }
        containers.forEach((where, count) -> {
            if (count > 1) {
                add("N01", Effect.BROKEN, List.of(where.getValue()), count + " containers in " + where.getKey()
                    + " have the node id " + where.getValue(), "Give each container a node.id of its own.");
            }
        });
    }

    private void voters() {
        Map<List<Integer>, List<NodeSettings>> byVoters = settings.byId().values().stream()
            .filter(node -> !node.given().voterIds().isEmpty())
            .collect(Collectors.groupingBy(node -> node.given().voterIds(), LinkedHashMap::new, Collectors.toList()));
        if (byVoters.size() < 2) {
            return;
        }
        long amongControllers = byVoters.values().stream()
            .filter(nodes -> nodes.stream().anyMatch(node -> node.given().isController())).count();
        List<String> lists = new ArrayList<>();
        byVoters.forEach((voters, nodes) -> lists.add(English.and(voters) + " on " + Names.nodes("node", WorkChecks.ids(nodes))));
        add("N02", amongControllers > 1 ? Effect.BROKEN : Effect.AT_RISK, List.copyOf(settings.byId().keySet()),
            "the nodes disagree on the voters: " + QuorumChecks.VOTERS + " lists " + String.join(", but ", lists),
            "Give all nodes the same " + QuorumChecks.VOTERS + ".");
    }

    /** Only containers of one network are known to reach each other directly, without an alias or a forwarded port. */
    private void voterAddresses(NodeSettings node) {
        for (String entry : node.given().list(QuorumChecks.VOTERS)) {
            Matcher parts = VOTER.matcher(entry);
            NodeSettings voter = parts.matches() ? settings.byId().get(Integer.valueOf(parts.group(1))) : null;
            if (voter == null) {
                continue;
            }
            String host = parts.group(2).toLowerCase(Locale.ROOT);
            boolean isLoopback = LOOPBACK.matcher(host).matches();
            boolean asksItself = isLoopback && voter == node && node.given().launch().filter(Launch::isContainer).isPresent();
            if (!asksItself && (hosts(node).isEmpty() || hosts(voter).isEmpty())) {
                continue;
            }
            boolean isItsHost = isLoopback ? voter == node : hosts(voter).contains(host);
            // Compose also names a container after its project and its service.
            boolean mayBeItsHost = !isLoopback && (host.contains(".") || hosts(voter).stream().anyMatch(name ->
                host.matches(".+[-_]" + Pattern.quote(name) + "[-_][0-9]+")));
            List<Integer> ports = voter.controllerPorts();
            String looks = "node " + node.id() + " looks for controller " + voter.id() + " at " + host + ":" + parts.group(3);
            if (!isItsHost && !mayBeItsHost) {
                add("N09", Effect.BROKEN, List.of(node.id()), looks + ", which is not a name of that controller's container",
                    "Correct " + QuorumChecks.VOTERS + ".");
            } else if (isItsHost && !ports.isEmpty() && !ports.contains(Integer.valueOf(parts.group(3)))) {
                add("N09", Effect.BROKEN, List.of(node.id()), looks + ", but that controller listens on port "
                    + English.and(ports), "Correct " + QuorumChecks.VOTERS + ".");
            }
        }
    }

    private void loopback(NodeSettings broker) {
        if (settings.brokers().size() > 1 && !hosts(broker).isEmpty()) {
            broker.brokerListener().flatMap(broker::address).filter(address -> LOOPBACK.matcher(address.host()).matches())
                .ifPresent(address -> add("N09", Effect.BROKEN, List.of(broker.id()), "broker " + broker.id() + " advertises "
                    + address + " to the other brokers, where that means their own container",
                    "Advertise the name of its container on the inter-broker listener."));
        }
    }

    private static Set<String> hosts(NodeSettings node) {
        return node.given().launch().map(Launch::hosts).orElse(Set.of());
    }

    private void clusterIds() {
        Map<String, List<Integer>> byId = new LinkedHashMap<>();
        settings.byId().forEach((id, node) -> node.given().launch().flatMap(Launch::clusterId)
            .ifPresent(cluster -> byId.computeIfAbsent(cluster, any -> new ArrayList<>()).add(id)));
        if (byId.size() > 1) {
            add("N01", Effect.BROKEN, byId.values().stream().flatMap(List::stream).sorted().toList(), "new log directories get "
                + "different cluster ids: " + English.and(byId.values().stream().map(ids -> "one on " + Names.nodes("node", ids))
                .toList()), "Give all containers the same cluster id in their environment.");
        }
    }
}
