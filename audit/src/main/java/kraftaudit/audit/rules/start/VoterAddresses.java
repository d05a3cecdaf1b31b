package kraftaudit.audit.rules.start;

import static kraftaudit.audit.rules.start.ContainerNode.DEAD_ENDS;
import static kraftaudit.audit.rules.start.ContainerNode.hasId;
import static kraftaudit.audit.rules.start.ContainerNode.isLoopback;
import static kraftaudit.audit.rules.start.ContainerNode.launch;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.ContainerNode.Arrival;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Site;

/** Whether a container can reach the controllers at the addresses in its settings. */
final class VoterAddresses {
    private static final Pattern CONTROLLER = Pattern.compile("(?:([0-9]{1,9})@)?([\\w.-]+):([0-9]{1,5})");
    private static final Pattern SHORT_POD_NAME = Pattern.compile("[\\w-]+-[0-9]+\\.([\\w-]+)(\\.[\\w-]+(\\.svc)?)?");

    private final ContainerNode container;
    private final NodeSettings node;
    private final Site site;

    VoterAddresses(ContainerNode container) {
        this.container = container;
        node = container.node();
        site = container.site();
    }

    void check() {
        controllers();
        site.gate().ifPresent(this::readiness);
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
                container.add(RuleId.N09, Effect.BROKEN, looks + ", " + fault.get(),
                    MemberAdvice.forNewCluster("In a new cluster, make " + key + " and the controller's address agree."));
            } else if (container.isUnlisted(host, port) && isCutOff()) {
                container.add(RuleId.N09, Effect.BROKEN, looks + ", but no container has that name",
                    MemberAdvice.forNewCluster("In a new cluster, add that container, or correct " + key + "."));
            } else if (container.isUnlisted(host, port)) {
                container.unlisted(looks);
            }
        }
    }

    /** Whether a controller outside of its Compose file could not connect to it. */
    private boolean isCutOff() {
        return site.closed() && !node.controllerPorts().isEmpty()
            && Collections.disjoint(site.published().values(), node.controllerPorts());
    }

    private Optional<String> faultOfController(Optional<Integer> id, String host, int port) {
        Network.Kind kind = site.network().find(host, port).kind();
        if (DEAD_ENDS.containsKey(kind)) {
            return Optional.of(DEAD_ENDS.get(kind));
        }
        List<Arrival> arrivals = container.arrivals(host, port);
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
        if (arrivals.stream().anyMatch(arrival -> container.together().stream()
            .anyMatch(other -> other != arrival.node() && hasId(other) && other.id() == arrival.node().id()))) {
            // Two containers have one id. That is the mistake, and it is reported.
            return Optional.empty();
        }
        // Compose shows all names of a container. Kubernetes can have Services in other files.
        boolean knowsItsNames = container.together().stream()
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
            .flatMap(bound -> ContainerNode.faultOfInterface(bound, host));
    }

    /** A broker only opens its ports once it has registered with the active controller. */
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
            container.add(RuleId.N09, Effect.BROKEN, waits + "the StatefulSet starts the other voters only when it is ready",
                "Set podManagementPolicy: Parallel.");
        }
        if (needsService) {
            container.add(RuleId.N09, Effect.BROKEN, waits + "the Service of the voters only leads to pods that are ready",
                "Set publishNotReadyAddresses: true on that Service.");
        } else if (hosts.size() == 1 && isShortNameOfPod(hosts.get(0), gate)) {
            container.add(RuleId.N09, Effect.NOTE, "is only ready once its broker has reached " + hosts.get(0)
                    + ", but Kubernetes "
                + "normally resolves that name only for a pod that is ready",
                "Use the pod's fully qualified name, or set publishNotReadyAddresses: true on its Service.");
        }
    }

    /** A pod finds its bare and its fully qualified name in /etc/hosts. Any form between them needs the cluster's DNS. */
    private boolean isShortNameOfPod(String host, Site.Gate gate) {
        Matcher name = SHORT_POD_NAME.matcher(host);
        return name.matches() && gate.services().contains(name.group(1))
            && site.network().find(host, 0).kind() == Network.Kind.OWN;
    }
}
