package kraftaudit.audit.rules.start;

import static kraftaudit.audit.rules.start.ContainerNode.DEAD_ENDS;
import static kraftaudit.audit.rules.start.ContainerNode.isLoopback;
import static kraftaudit.audit.rules.start.ContainerNode.launch;
import static kraftaudit.audit.rules.start.ContainerNode.name;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.ContainerNode.Arrival;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Site;

/** Whether the addresses that a broker in a container advertises lead to its listeners. */
final class AdvertisedAddresses {
    private static final String ADVERTISED = "advertised.listeners";

    private final ContainerNode container;
    private final NodeSettings node;
    private final Site site;

    AdvertisedAddresses(ContainerNode container) {
        this.container = container;
        node = container.node();
        site = container.site();
    }

    /** Whether these checks say what is wrong with an address that several brokers advertise. */
    static boolean covers(NodeSettings node, Endpoint address) {
        if (node.given().launch().filter(launch -> launch.site().hasKnownNetwork()).isEmpty()) {
            return false;
        }
        Network.Kind kind = ContainerNode.site(node).network().find(address.host().toLowerCase(Locale.ROOT), address.port())
            .kind();
        boolean namesContainer = !launch(node).hosts().isEmpty() && (kind == Network.Kind.OWN || kind == Network.Kind.OTHER);
        return isLoopback(address.host()) || namesContainer;
    }

    void check() {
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
        boolean isForBrokers = node.brokerListener().equals(Optional.of(address.name())) && hasPeer();
        if (isLoopback(host) && isForBrokers) {
            container.add(RuleId.N09, Effect.BROKEN, "advertises " + address
                + " to the other brokers, where that means their own container",
                "Advertise the name of its container on the inter-broker listener.");
            return;
        }
        Optional<String> fault = isLoopback(host) ? faultOnHost(address, bound) : faultInNetwork(host, address.port(), bound);
        if (fault.isPresent()) {
            container.add(RuleId.N09, isForBrokers ? Effect.BROKEN : Effect.AT_RISK, "advertises " + address + ", " + fault.get(),
                "Make " + ADVERTISED + " lead to that listener.");
        } else if (!isLoopback(host) && container.isUnlisted(host, address.port())) {
            container.unlisted("advertises " + address);
        }
    }

    /** Whether another container runs a broker that names the same controllers. */
    private boolean hasPeer() {
        return launch(node).replicas() > 1
            || container.together().stream().anyMatch(other -> other != node && other.given().isBroker() && sharesQuorum(other));
    }

    private boolean sharesQuorum(NodeSettings other) {
        return Stream.of(QuorumChecks.VOTERS, QuorumChecks.SERVERS).anyMatch(key -> node.given().list(key).stream()
            .anyMatch(entry -> !ContainerNode.LOOPBACK.matcher(entry).find() && other.given().list(key).contains(entry)));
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
        List<Arrival> arrivals = container.arrivals(host, port);
        if (DEAD_ENDS.containsKey(destination.kind())) {
            return Optional.of(DEAD_ENDS.get(destination.kind()));
        }
        // People also enter a container's name in the hosts file of the machine, to reach a published port.
        boolean isPublished = Integer.valueOf(bound.port()).equals(site.published().get(port));
        if (destination.isOwn()) {
            boolean misses = destination.port() != 0 && destination.port() != bound.port() && !isPublished;
            return misses ? Optional.of("which arrives at port " + destination.port() + ", but that listener has " + bound.port())
                : ContainerNode.faultOfInterface(bound, host);
        }
        if (!arrivals.isEmpty()) {
            return Optional.of("which is an address of " + name(arrivals.get(0).node()));
        }
        boolean isUnreachable = !launch(node).hosts().isEmpty() && !site.published().containsValue(bound.port());
        return Optional.of("but its container does not have that name")
            .filter(any -> destination.kind() == Network.Kind.UNLISTED && isUnreachable);
    }
}
