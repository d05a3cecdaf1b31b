package kraftaudit.audit.facts.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.settings.Values.Check;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Site;

/** Settings with which a node fails to start because of what its container has, or lacks. */
final class SiteChecks {
    static final List<Check> ALL = List.of(SiteChecks::boundHosts, SiteChecks::hostPorts, SiteChecks::volumes,
        SiteChecks::logins, SiteChecks::keyStore, SiteChecks::heap);

    private static final Set<Network.Kind> FOREIGN = Set.of(Network.Kind.OTHER, Network.Kind.OTHER_NETWORK, Network.Kind.NO_POD,
        Network.Kind.OWN_SERVICE, Network.Kind.CLOSED_PORT);

    private SiteChecks() {
    }

    private static Site site(Values values) {
        return values.settings().launch().map(Launch::site).orElse(Site.UNKNOWN);
    }

    private static boolean lacks(Values values, Launch.Credential credential) {
        return values.settings().launch().filter(launch -> launch.lacking().contains(credential)).isPresent();
    }

    /** Whatever a name that Compose does not know resolves to, it is not an address of the container. */
    private static void boundHosts(Values values) throws Stop {
        boolean knowsOwnNames = values.settings().launch().filter(launch -> !launch.hosts().isEmpty()).isPresent();
        for (Listener listener : Listener.parse(values, Listener.BOUND)) {
            String host = listener.host().toLowerCase(Locale.ROOT);
            if (host.equals("localhost") || listener.host().contains(Values.UNKNOWN_HOST)) {
                continue;
            }
            Network.Kind kind = site(values).network().find(host, listener.port()).kind();
            boolean isUnlisted = kind == Network.Kind.UNLISTED || host.equals("host.docker.internal");
            UseChecks.require(!FOREIGN.contains(kind) && !(isUnlisted && knowsOwnNames), Listener.BOUND, "it cannot bind "
                + Values.shown(listener.toString()) + ", because that host is not an address of its own container");
        }
    }

    private static void hostPorts(Values values) throws Stop {
        Optional<Integer> port = site(values).contested().stream().min(Integer::compare);
        if (port.isPresent()) {
            throw Values.refusal(Refusal.Kind.UNUSABLE, "ports", "another container also publishes port " + port.get()
                + " of the host, and only the first to start gets it");
        }
    }

    private static void heap(Values values) throws Stop {
        UseChecks.require(values.settings().launch().filter(Launch::heapIsInverted).isEmpty(), "KAFKA_HEAP_OPTS",
            "Java does not start, because -Xms in KAFKA_HEAP_OPTS is larger than -Xmx");
    }

    private static void volumes(Values values) throws Stop {
        for (String directory : values.settings().directories()) {
            UseChecks.require(site(values).volumeOf(directory).filter(Site.Volume::readOnly).isEmpty(), "log.dirs",
                "its log directory " + Values.shown(directory) + " is on a read-only volume");
        }
    }

    private static void logins(Values values) throws Stop {
        if (!lacks(values, Launch.Credential.JAAS)) {
            return;
        }
        for (Listener listener : Listener.parse(values, Listener.BOUND)) {
            UseChecks.require(!Listener.protocols(values).getOrDefault(listener.name(), "").startsWith("SASL_"),
                "sasl.jaas.config", "its listener " + Values.shown(listener.name()) + " uses SASL, but it has neither a "
                    + "sasl.jaas.config for that listener nor a JAAS file in KAFKA_OPTS");
        }
    }

    /** A broker tries a handshake with itself on the inter-broker listener, and has to reach a controller. */
    private static void keyStore(Values values) throws Stop {
        if (!lacks(values, Launch.Credential.KEY_STORE) || !values.isBroker()) {
            return;
        }
        List<String> needed = new ArrayList<>(List.of(Listener.betweenBrokers(values)));
        if (values.isController() && values.settings().voterIds().size() == 1) {
            Listener.controllerNames(values).stream().limit(1).forEach(needed::add);
        }
        for (String name : needed) {
            UseChecks.require(!Listener.protocols(values).getOrDefault(name, "").endsWith("SSL"), "ssl.keystore.location",
                "its listener " + Values.shown(name) + " uses TLS, but it has no key store");
        }
    }
}
