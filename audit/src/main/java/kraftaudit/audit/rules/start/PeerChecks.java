package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Site;

/** Settings of a new cluster's nodes that contradict each other. Once it has run, its metadata log is the better judge. */
final class PeerChecks {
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
            checks.settings.controllers().forEach(checks::boundToLoopback);
            // With one address for all voters, nothing shows which nodes share a host.
            if (!checks.sharedAddress()) {
                checks.sharedDirectories();
            }
            if (analysis.nodes().isEmpty()) {
                checks.clusterIds();
            }
        }
        return checks.found;
    }

    private void add(RuleId rule, Effect effect, List<Integer> nodes, String what, String fix) {
        found.add(Problem.ofNodes(rule, effect, nodes, what, Action.of(Action.Type.CHANGE_SETTING, nodes, fix)));
    }

    /** Two files with one id can be alternatives, but the containers of one file run together. */
    private void sharedIds(List<FileReading<ServerSettings>> files) {
        Map<Map.Entry<String, Integer>, Integer> containers = new LinkedHashMap<>();
        for (FileReading<ServerSettings> file : files) {
            file.value().ifPresent(node -> node.nodeId().ifPresent(id -> containers.merge(Map.entry(file.file().name(), id),
                files.stream().filter(other -> other.file().equals(file.file())).flatMap(other -> other.value().stream())
                    .filter(other -> other.nodeId().equals(node.nodeId())).flatMap(other -> other.launch().stream())
                    .filter(other -> other.site().sharesGroupWith(node.launch().map(Launch::site).orElse(Site.UNKNOWN)))
                    .mapToInt(Launch::replicas).sum(), Math::max)));
        }
        containers.forEach((where, count) -> {
            if (count > 1) {
                List<Integer> ids = List.of(where.getValue());
                found.add(Problem.ofNodes(RuleId.N01, Effect.BROKEN, ids, count + " containers in " + where.getKey()
                    + " have the node id " + where.getValue(),
                    MemberAdvice.forNewCluster("Each container of a new cluster needs a node.id of its own.").on(ids)));
            }
        });
    }

    /** Reports a list in which several voters have the same address, and returns whether there is one. */
    private boolean sharedAddress() {
        for (NodeSettings node : settings.controllers()) {
            List<String> addresses = node.given().wholeValue(QuorumChecks.VOTERS).stream()
                .flatMap(any -> node.given().list(QuorumChecks.VOTERS).stream()).distinct()
                .map(entry -> entry.replaceFirst(".*@", "").toLowerCase(Locale.ROOT)).toList();
            Optional<String> shared = addresses.stream().filter(one -> Collections.frequency(addresses, one) > 1).findFirst();
            // The addresses of a container are checked against its network.
            if (shared.isPresent() && node.given().launch().isEmpty()) {
                List<Integer> all = List.copyOf(settings.byId().keySet());
                Action fix = Action.of(Action.Type.CHANGE_SETTING, all, "Give each voter its own host or port in "
                    + QuorumChecks.VOTERS + ", and keep the ids as they are.");
                found.add(Problem.ofNodes(ConnectionChecks.RULE, Effect.BROKEN, all, "several voters have the address "
                    + shared.get() + " in " + QuorumChecks.VOTERS + ", so requests for a vote reach the wrong node", fix)
                    .assessed(one -> one.as(Assessment.Role.CAUSE)));
                return true;
            }
        }
        return false;
    }

    /** A host name can resolve to the loopback address, so only IP addresses count. Containers have checks of their own. */
    private void boundToLoopback(NodeSettings controller) {
        List<Endpoint> bound = controller.bound().stream().filter(one -> controller.controllerListeners().contains(one.name()))
            .toList();
        List<String> asked = controller.given().controllers();
        boolean isLocal = !bound.isEmpty() && bound.stream().allMatch(one -> ContainerNode.isLoopback(one.host()));
        boolean isCalledRemotely = !asked.isEmpty() && asked.stream()
            .allMatch(address -> address.matches("(?!127\\.|0\\.)[0-9.]+:[0-9]+"));
        if (isLocal && isCalledRemotely && controller.given().launch().isEmpty() && settings.byId().size() > 1) {
            add(RuleId.N09, Effect.BROKEN, List.of(controller.id()), "controller " + controller.id() + " listens only on "
                + KafkaTools.hostAndPort(bound.get(0)) + ", but the nodes look for the quorum at " + English.and(asked),
                "In listeners, bind the controller listener to an address that the other nodes can reach.");
        }
    }

    /** A container has a file system of its own, so this is only about plain files. */
    private void sharedDirectories() {
        Map<List<String>, List<Integer>> users = new LinkedHashMap<>();
        for (NodeSettings node : settings.byId().values()) {
            host(node).filter(any -> node.given().launch().isEmpty()).ifPresent(host -> node.directories().stream()
                .filter(directory -> directory.matches("(/|[A-Za-z]:)[^$]*")).distinct()
                .forEach(directory -> users.computeIfAbsent(List.of(host, directory), any -> new ArrayList<>()).add(node.id())));
        }
        users.forEach((place, ids) -> {
            if (ids.size() > 1) {
                add(RuleId.N01, Effect.BROKEN, ids, Names.nodes("node", ids) + " run on " + place.get(0) + " with the same log "
                    + "directory " + place.get(1) + ", so only one of them can start", "Give each node its own log.dirs.");
            }
        });
    }

    /** Where the other nodes reach it. A node that finds a controller on localhost runs there too. */
    private static Optional<String> host(NodeSettings node) {
        List<String> controllers = Stream.of(QuorumChecks.VOTERS, QuorumChecks.SERVERS)
            .flatMap(key -> node.given().list(key).stream()).toList();
        if (controllers.stream().anyMatch(entry -> ContainerNode.isLoopback(entry.replaceAll(".*@|:[0-9]+$", "")))) {
            return Optional.of("localhost");
        }
        Optional<String> listener = node.given().isBroker() ? node.brokerListener()
            : node.controllerListeners().stream().findFirst();
        return controllers.stream().filter(entry -> entry.startsWith(node.id() + "@")).findFirst()
            .map(entry -> entry.replaceAll(".*@|:[0-9]+$", "")).or(() -> listener.flatMap(node::address).map(Endpoint::host))
            .filter(host -> host.matches("[\\w.-]+") && !host.equals("0.0.0.0") && !ContainerNode.isLoopback(host));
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
        found.add(Problem.ofNodes(RuleId.N02, amongControllers > 1 ? Effect.BROKEN : Effect.AT_RISK,
            List.copyOf(settings.byId().keySet()), "the nodes disagree on the voters: " + QuorumChecks.VOTERS + " lists "
                + String.join(", but ", lists), MemberAdvice.forNewCluster("All nodes of a new cluster need the same list.")));
    }

    private void clusterIds() {
        Map<String, List<Integer>> byId = new LinkedHashMap<>();
        settings.byId().forEach((id, node) -> node.given().launch().filter(Launch::whole).flatMap(Launch::clusterId)
            .ifPresent(cluster -> byId.computeIfAbsent(cluster, any -> new ArrayList<>()).add(id)));
        if (byId.size() > 1) {
            String wrapped = byId.keySet().stream().anyMatch(id -> id.startsWith("Some("))
                ? " Do not use the tag 3.7.0, which formats with Some(ID) instead of the id (KAFKA-16473)." : "";
            add(RuleId.N01, Effect.BROKEN, byId.values().stream().flatMap(List::stream).sorted().toList(),
                    "new log directories get "
                + "different cluster ids: " + English.and(byId.values().stream().map(ids -> "one on " + Names.nodes("node", ids))
                .toList()), "Give all containers the same cluster id in their environment." + wrapped);
        }
    }
}
