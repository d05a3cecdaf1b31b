package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.settings.ClusterSettings;
import kraftaudit.audit.settings.NodeSettings;
import kraftaudit.audit.start.Problem.Effect;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Site;

/** Whether the addresses and directories of nodes fit the containers that run them. A node's id need not be known. */
final class ContainerChecks {
    private static final Pattern CONTROLLER = Pattern.compile("(?:([0-9]{1,9})@)?([\\w.-]+):([0-9]{1,5})");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127\\.[0-9.]+");
    private static final String ADVERTISED = "advertised.listeners";
    private static final String OFFSETS_FACTOR = "offsets.topic.replication.factor";
    private static final Map<Network.Kind, String> DEAD_ENDS = Map.of(
        Network.Kind.OTHER_NETWORK, "but shares no network with that container",
        Network.Kind.CLOSED_PORT, "but that Service does not forward this port",
        Network.Kind.EMPTY_SERVICE, "but the selector of that Service does not match the pod's labels",
        Network.Kind.NO_POD, "but the name, serviceName and replicas of the StatefulSet give no pod that name");

    private final NodeSettings node;
    private final Site site;
    /** The containers that run together with it, and itself. */
    private final List<NodeSettings> together;
    private final List<Problem> found = new ArrayList<>();

    /** A container, and the port at which a connection arrives there. */
    private record Arrival(NodeSettings node, int port) {
    }

    private ContainerChecks(NodeSettings node, List<NodeSettings> containers) {
        this.node = node;
        site = site(node);
        together = containers.stream()
            .filter(other -> other == node || !site.scope().isEmpty() && site(other).scope().equals(site.scope())).toList();
    }

    /** Once a cluster has run, its metadata log is the better judge. */
    static List<Problem> of(Analysis analysis) {
        return analysis.last().offset() >= 0 ? List.of() : of(ClusterSettings.of(analysis).byId().values());
    }

    static List<Problem> of(Collection<NodeSettings> nodes) {
        List<NodeSettings> containers = nodes.stream().filter(node -> !node.given().list("process.roles").isEmpty())
            .filter(node -> node.given().launch().filter(Launch::isContainer).isPresent()).toList();
        List<Problem> found = new ArrayList<>();
        for (NodeSettings node : containers) {
            ContainerChecks checks = new ContainerChecks(node, containers);
            if (node.acceptance().refusals().isEmpty()) {
                checks.controllers();
                checks.site.gate().ifPresent(checks::readiness);
                checks.advertised();
                checks.certificates();
                checks.storage();
                checks.replicas();
            }
            found.addAll(checks.found);
        }
        return found;
    }

    /** Whether these checks say what is wrong with an address that several brokers advertise. */
    static boolean covers(NodeSettings node, Endpoint address) {
        if (node.given().launch().filter(launch -> launch.site().hasKnownNetwork()).isEmpty()) {
            return false;
        }
        Network.Kind kind = site(node).network().find(address.host().toLowerCase(Locale.ROOT), address.port()).kind();
        boolean namesContainer = !launch(node).hosts().isEmpty() && (kind == Network.Kind.OWN || kind == Network.Kind.OTHER);
        return isLoopback(address.host()) || namesContainer;
    }

    private static Launch launch(NodeSettings node) {
        return node.given().launch().orElseThrow();
    }

    private static Site site(NodeSettings node) {
        return launch(node).site();
    }

    private static boolean hasId(NodeSettings node) {
        return node.given().nodeId().isPresent();
    }

    private static String name(NodeSettings node) {
        return hasId(node) ? "node " + node.id() : "the node " + launch(node).name();
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    private void add(String rule, Effect effect, String what, String fix) {
        List<Integer> ids = hasId(node) ? List.of(node.id()) : List.of();
        found.add(Problem.ofNodes(rule, effect, ids, name(node) + " " + what, Action.of(Action.Type.CHANGE_SETTING, ids, fix)));
    }

    private List<Arrival> arrivals(String host, int port) {
        if (isLoopback(host)) {
            return List.of(new Arrival(node, port));
        }
        return together.stream().flatMap(other -> Stream.of(site(other).network().find(host, port))
            .filter(Network.Destination::isOwn).map(destination -> new Arrival(other, destination.port()))).toList();
    }

    /** The file does not show whether such a name resolves. */
    private void unlisted(String what) {
        add("N09", Effect.NOTE, what + ", but no container or Service of its deployment has that name",
            "Check that the name resolves.");
    }

    private void controllers() {
        String key = node.given().list(QuorumChecks.VOTERS).isEmpty() ? QuorumChecks.SERVERS : QuorumChecks.VOTERS;
        for (String entry : node.given().list(key)) {
            Matcher parts = CONTROLLER.matcher(entry);
            if (!parts.matches()) {
                continue;
            }
            Optional<Integer> id = Optional.ofNullable(parts.group(1)).map(Integer::valueOf);
            String host = parts.group(2).toLowerCase(Locale.ROOT);
            int port = Integer.parseInt(parts.group(3));
            String looks = "looks for " + id.map(known -> "controller " + known).orElse("a controller") + " at " + host + ":"
                + port;
            Optional<String> fault = faultOfController(id, host, port);
            if (fault.isPresent()) {
                add("N09", Effect.BROKEN, looks + ", " + fault.get(), "Make " + key + " and the controller's address agree.");
            } else if (isUnlisted(host, port) && isCutOff()) {
                add("N09", Effect.BROKEN, looks + ", but no container has that name", "Add that container, or correct " + key
                    + ".");
            } else if (isUnlisted(host, port)) {
                unlisted(looks);
            }
        }
    }

    /** Whether a controller outside of its Compose file could not connect to it. */
    private boolean isCutOff() {
        return site.closed() && !node.controllerPorts().isEmpty()
            && Collections.disjoint(site.published().values(), node.controllerPorts());
    }

    private boolean isUnlisted(String host, int port) {
        return site.network().find(host, port).kind() == Network.Kind.UNLISTED && arrivals(host, port).isEmpty();
    }

    private Optional<String> faultOfController(Optional<Integer> id, String host, int port) {
        Network.Kind kind = site.network().find(host, port).kind();
        if (DEAD_ENDS.containsKey(kind)) {
            return Optional.of(DEAD_ENDS.get(kind));
        }
        List<Arrival> arrivals = arrivals(host, port);
        if (arrivals.stream().anyMatch(arrival -> !arrival.node().acceptance().refusals().isEmpty())) {
            // That node's refusal already says what is wrong.
            return Optional.empty();
        }
        List<Arrival> right = arrivals.stream().filter(arrival -> mayBeController(arrival.node(), id)).toList();
        if (!right.isEmpty()) {
            boolean isShared = isLoopback(host) && !site.hasKnownNetwork() && !id.equals(Optional.of(node.id()));
            List<Optional<String>> faults = right.stream().map(arrival -> faultOfListener(arrival, host)).toList();
            return isShared || faults.contains(Optional.empty()) ? Optional.empty() : faults.get(0);
        }
        // Compose shows all names of a container. Kubernetes can have Services in other files.
        boolean knowsItsNames = together.stream()
            .anyMatch(other -> id.equals(Optional.of(other.id())) && !launch(other).hosts().isEmpty());
        boolean leadsElsewhere = !arrivals.isEmpty() || knowsItsNames && kind != Network.Kind.UNKNOWN;
        return Optional.of("which is not a name of that controller's container")
            .filter(any -> site.hasKnownNetwork() && leadsElsewhere);
    }

    private static boolean mayBeController(NodeSettings node, Optional<Integer> id) {
        return node.given().isController() && (id.isEmpty() || !hasId(node) || id.get() == node.id());
    }

    private static Optional<String> faultOfListener(Arrival arrival, String host) {
        NodeSettings controller = arrival.node();
        List<Integer> ports = controller.controllerPorts();
        if (ports.isEmpty() || arrival.port() == 0) {
            return Optional.empty();
        }
        if (!ports.contains(arrival.port())) {
            return Optional.of("but that controller listens on port " + English.and(ports));
        }
        return controller.bound().stream().filter(bound -> bound.port() == arrival.port()).findFirst()
            .flatMap(bound -> faultOfInterface(bound, host));
    }

    /** A container's name stands for its address on the network, and not for its loopback interface. */
    private static Optional<String> faultOfInterface(Endpoint bound, String host) {
        return Optional.of("but that listener is bound to " + bound.host() + " only")
            .filter(any -> isLoopback(bound.host()) && !isLoopback(host));
    }

    /** A broker only opens its ports once the quorum has a leader. A single pod finds its own name without a Service. */
    private void readiness(Site.Gate gate) {
        boolean probesBroker = node.given().isController() && !node.controllerPorts().contains(gate.port())
            && node.bound().stream().anyMatch(bound -> bound.port() == gate.port());
        List<String> hosts = node.given().list(QuorumChecks.VOTERS).stream().map(CONTROLLER::matcher).filter(Matcher::matches)
            .map(parts -> parts.group(2)).toList();
        if (!probesBroker || hosts.isEmpty()) {
            return;
        }
        boolean areReplicas = hosts.size() > 1 && hosts.size() == launch(node).replicas();
        boolean needsService = hosts.stream().map(host -> host.split("\\.", -1))
            .allMatch(labels -> gate.services().contains(labels[areReplicas && labels.length > 1 ? 1 : 0]));
        String waits = "is only ready once it has a quorum, but ";
        if (areReplicas && gate.nextPod()) {
            add("N09", Effect.BROKEN, waits + "the StatefulSet starts the other voters only when it is ready",
                "Set podManagementPolicy: Parallel.");
        }
        if (needsService) {
            add("N09", Effect.BROKEN, waits + "the Service of the voters only leads to pods that are ready",
                "Set publishNotReadyAddresses: true on that Service.");
        }
    }

    private void advertised() {
        if (!node.given().isBroker() || !site.hasKnownNetwork()) {
            return;
        }
        for (Endpoint bound : node.bound()) {
            Optional<Endpoint> address = node.address(bound.name()).filter(any -> bound.port() > 0)
                .filter(own -> !own.host().isEmpty() && node.advertisedNames().orElse(List.of()).contains(own.name()));
            address.ifPresent(own -> advertised(own, bound));
        }
    }

    private void advertised(Endpoint address, Endpoint bound) {
        String host = address.host().toLowerCase(Locale.ROOT);
        boolean isForBrokers = node.brokerListener().equals(Optional.of(address.name())) && peers() > 1;
        if (isLoopback(host) && isForBrokers) {
            add("N09", Effect.BROKEN, "advertises " + address + " to the other brokers, where that means their own container",
                "Advertise the name of its container on the inter-broker listener.");
            return;
        }
        Optional<String> fault = isLoopback(host) ? faultOnHost(address, bound) : faultInNetwork(host, address.port(), bound);
        if (fault.isPresent()) {
            add("N09", isForBrokers ? Effect.BROKEN : Effect.AT_RISK, "advertises " + address + ", " + fault.get(),
                "Make " + ADVERTISED + " lead to that listener.");
        } else if (!isLoopback(host) && isUnlisted(host, address.port())) {
            unlisted("advertises " + address);
        }
    }

    /** The containers of the brokers that name the same controllers. */
    private int peers() {
        return together.stream().filter(other -> other.given().isBroker() && (other == node || sharesQuorum(other)))
            .mapToInt(other -> launch(other).replicas()).sum();
    }

    private boolean sharesQuorum(NodeSettings other) {
        return Stream.of(QuorumChecks.VOTERS, QuorumChecks.SERVERS).anyMatch(key -> node.given().list(key).stream()
            .anyMatch(entry -> !LOOPBACK.matcher(entry).find() && other.given().list(key).contains(entry)));
    }

    /** Clients on the host come in through a published port. A listener without one may serve only the container itself. */
    private Optional<String> faultOnHost(Endpoint address, Endpoint bound) {
        Integer inside = site.published().get(address.port());
        if (inside != null && inside != bound.port()) {
            return Optional.of("but that port of the host leads to port " + inside + ", and the listener has " + bound.port());
        }
        if (inside != null) {
            return Optional.of("but clients on the host cannot reach a listener that is bound to " + bound.host())
                .filter(any -> isLoopback(bound.host()));
        }
        return site.published().entrySet().stream().filter(port -> port.getValue() == bound.port()).map(Map.Entry::getKey)
            .sorted().findFirst().map(outside -> "but that listener is published on port " + outside + " of the host");
    }

    private Optional<String> faultInNetwork(String host, int port, Endpoint bound) {
        Network.Destination destination = site.network().find(host, port);
        List<Arrival> arrivals = arrivals(host, port);
        if (DEAD_ENDS.containsKey(destination.kind())) {
            return Optional.of(DEAD_ENDS.get(destination.kind()));
        }
        // People also enter a container's name in the hosts file of the machine, to reach a published port.
        boolean isPublished = Integer.valueOf(bound.port()).equals(site.published().get(port));
        if (destination.isOwn()) {
            boolean misses = destination.port() != 0 && destination.port() != bound.port() && !isPublished;
            return misses ? Optional.of("which arrives at port " + destination.port() + ", but that listener has " + bound.port())
                : faultOfInterface(bound, host);
        }
        if (!arrivals.isEmpty()) {
            return Optional.of("which is an address of " + name(arrivals.get(0).node()));
        }
        boolean isUnreachable = !launch(node).hosts().isEmpty() && !site.published().containsValue(bound.port());
        return Optional.of("but its container does not have that name")
            .filter(any -> destination.kind() == Network.Kind.UNLISTED && isUnreachable);
    }

    private void certificates() {
        if (launch(node).lacking().contains(Launch.Credential.KEY_STORE) && node.given().isBroker()) {
            node.advertisedNames().orElse(List.of()).stream().filter(name -> node.protocol(name).orElse("").endsWith("SSL"))
                .forEach(name -> add(ConnectionChecks.RULE, Effect.AT_RISK, "has no key store, so nobody can connect to its TLS "
                    + "listener " + name, "Set ssl.keystore.location."));
        }
    }

    private static List<String> storage(NodeSettings node) {
        return node.directories().stream().flatMap(directory -> site(node).storageOf(directory).stream()).toList();
    }

    private void storage() {
        together.stream().takeWhile(other -> other != node).filter(other -> !Collections.disjoint(storage(node), storage(other)))
            .findFirst().ifPresent(other -> add("N01", Effect.BROKEN, "has its log directory on the same volume as " + name(other)
                + ", so only one of them can start", "Give each container a volume of its own."));
    }

    /** {@link WorkChecks} counts the brokers by their ids. Here, a script gives each replica its id. */
    private void replicas() {
        if (hasId(node) || !node.given().isController()) {
            return;
        }
        int replicas = launch(node).replicas();
        int voters = node.given().list(QuorumChecks.VOTERS).size();
        long factor = node.number(OFFSETS_FACTOR).orElse(0L);
        boolean isWholeCluster = together.size() == 1 && node.given().isBroker() && voters == replicas;
        if (voters > 0 && voters < replicas) {
            add("N02", Effect.BROKEN, "runs as " + replicas + " controllers, but " + QuorumChecks.VOTERS + " lists only "
                + voters,
                "List every controller there.");
        } else if (isWholeCluster && factor > replicas) {
            add(WorkChecks.RULE, Effect.AT_RISK, "runs as " + English.count(replicas, "broker") + ", so no consumer group can "
                + "work: __consumer_offsets needs " + factor, "Add brokers, or set " + OFFSETS_FACTOR + "=" + replicas + ".");
        }
    }
}
