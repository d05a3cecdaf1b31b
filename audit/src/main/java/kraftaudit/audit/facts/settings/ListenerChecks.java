package kraftaudit.audit.facts.settings;

import static kraftaudit.audit.facts.settings.Listener.ADVERTISED;
import static kraftaudit.audit.facts.settings.Listener.BETWEEN_BROKERS;
import static kraftaudit.audit.facts.settings.Listener.BOUND;
import static kraftaudit.audit.facts.settings.Listener.BROKER_PROTOCOL;
import static kraftaudit.audit.facts.settings.Listener.CONTROLLER_NAMES;
import static kraftaudit.audit.facts.settings.Listener.PROTOCOLS;
import static kraftaudit.audit.facts.settings.Values.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kraftaudit.audit.facts.settings.Values.Check;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.Launch;

/** What KafkaConfig demands of the listeners of a node. One mistake often breaks several of these, so the first one counts. */
final class ListenerChecks {
    static final List<Check> ALL = List.of(ListenerChecks::ports, ListenerChecks::ofControllers, ListenerChecks::advertised,
        ListenerChecks::betweenBrokers, ListenerChecks::protocols, ListenerChecks::earlyStart, ListenerChecks::mechanism,
        ListenerChecks::derived);

    private static final String IPV4 = "([0-9]{1,3}\\.){3}[0-9]{1,3}";
    private static final String MECHANISMS = "sasl.enabled.mechanisms";

    private ListenerChecks() {
    }

    private static void ports(Values values) throws Stop {
        List<Listener> bound = Listener.parse(values, BOUND);
        for (Listener one : bound) {
            List<Listener> same = bound.stream().filter(other -> other.port() == one.port() && one.port() != 0).toList();
            if (same.size() < 2) {
                continue;
            }
            boolean mayShare = same.size() == 2 && same.stream().anyMatch(other -> other.host().matches(IPV4))
                && same.stream().anyMatch(other -> other.host().contains(":"));
            require(mayShare && values.behaves(Behaviour.SHARES_PORT_OF_IP_VERSIONS), BOUND,
                "two of its listeners have the port " + one.port());
            if (!same.stream().allMatch(other -> other.host().matches("0\\.0\\.0\\.0|127\\.0\\.0\\.1|::1?"))) {
                throw Values.doubt(Doubt.Kind.NOT_CHECKED, BOUND);
            }
        }
    }

    private static void ofControllers(Values values) throws Stop {
        List<String> ofControllers = Listener.controllerNames(values);
        if (ofControllers.isEmpty()) {
            throw Values.refusal(Refusal.Kind.MISSING, CONTROLLER_NAMES, CONTROLLER_NAMES + " is not set");
        }
        List<String> bound = Listener.names(Listener.parse(values, BOUND));
        if (!values.isController()) {
            require(ofControllers.stream().noneMatch(bound::contains), BOUND,
                "it is only a broker, but has a listener that " + CONTROLLER_NAMES + " names");
            return;
        }
        for (String name : ofControllers) {
            boolean otherCase = bound.contains(Listener.upper(name.trim()));
            require(bound.contains(name), CONTROLLER_NAMES, CONTROLLER_NAMES + " has " + Values.shown(name.trim()) + (otherCase
                ? ", but must have it in upper case and without spaces" : ", but it has no listener of that name"));
        }
        if (!values.isBroker()) {
            require(ofControllers.containsAll(bound), BOUND,
                "it is only a controller, but has a listener that " + CONTROLLER_NAMES + " does not name");
        }
    }

    /** The listeners that a broker tells its clients and other brokers. */
    static List<Listener> ofBroker(Values values) throws Stop {
        List<String> ofControllers = Listener.controllerNames(values);
        return Listener.parse(values, values.isSet(ADVERTISED) ? ADVERTISED : BOUND).stream()
            .filter(listener -> !ofControllers.contains(listener.name())).toList();
    }

    private static void advertised(Values values) throws Stop {
        List<Listener> ofBroker = ofBroker(values);
        List<Listener> given = Listener.parse(values, ADVERTISED);
        if (!values.behaves(Behaviour.HAS_DYNAMIC_QUORUM)) {
            require(values.isBroker() ? ofBroker.containsAll(given) : !values.isSet(ADVERTISED), ADVERTISED,
                "before Kafka " + Behaviour.HAS_DYNAMIC_QUORUM.first() + ", " + ADVERTISED
                    + " must not be set for a controller's listener");
        }
        for (Listener listener : values.isSet(ADVERTISED) ? given : ofBroker) {
            require(!listener.isOnAllInterfaces(), ADVERTISED,
                "it advertises " + Values.shown(listener.toString()) + ", which nobody can connect to");
        }
        if (values.isBroker()) {
            require(!ofBroker.isEmpty(), BOUND, "it is a broker, but advertises no listener for clients and other brokers");
            List<String> bound = Listener.names(Listener.parse(values, BOUND));
            for (Listener listener : ofBroker) {
                require(bound.contains(listener.name()), ADVERTISED,
                    "it advertises " + Values.shown(listener.toString()) + ", but has no listener of that name");
            }
        }
    }

    /** Only 3.9.0 refuses what it derives for a controller's listener that is not advertised. */
    private static void derived(Values values) throws Stop {
        String release = values.settings().launch().flatMap(Launch::release).orElse("");
        if (!values.isRelease(Behaviour.HAS_DYNAMIC_QUORUM.first()) || release.matches("3\\.9\\.[1-9].*")) {
            return;
        }
        List<String> advertised = Listener.names(Listener.parse(values, ADVERTISED));
        for (Listener listener : Listener.parse(values, BOUND)) {
            if (listener.isOnAllInterfaces() && Listener.controllerNames(values).contains(listener.name())
                && !advertised.contains(listener.name())) {
                require(!release.equals("3.9.0"), ADVERTISED, "Kafka 3.9.0 advertises " + Values.shown(listener.toString())
                    + ", which nobody can connect to, unless " + ADVERTISED + " has that listener too");
                throw Values.doubt(Doubt.Kind.UNREAD, "whether it runs Kafka 3.9.0, which refuses the controller's listener on "
                    + "0.0.0.0 unless advertised.listeners has that listener too");
            }
        }
    }

    private static void betweenBrokers(Values values) throws Stop {
        boolean named = values.isSet(BETWEEN_BROKERS);
        String name = Listener.betweenBrokers(values);
        require(!name.isEmpty(), BETWEEN_BROKERS, BETWEEN_BROKERS + " is empty");
        String is = named ? BETWEEN_BROKERS + " is " + Values.shown(name)
            : "without " + BETWEEN_BROKERS + " it talks to other brokers on " + Values.shown(name);
        if (values.isBroker() || named && values.behaves(Behaviour.RESERVES_CONTROLLER_LISTENERS)) {
            require(!Listener.controllerNames(values).contains(name), BETWEEN_BROKERS,
                is + ", which is a listener of the controller");
        }
        if (values.isBroker()) {
            require(Listener.names(ofBroker(values)).contains(name), BETWEEN_BROKERS,
                is + ", but no advertised listener has that name");
        }
        require(!named || !values.isSet(BROKER_PROTOCOL), BROKER_PROTOCOL,
            "it sets both " + BETWEEN_BROKERS + " and " + BROKER_PROTOCOL);
    }

    private static void protocols(Values values) throws Stop {
        Map<String, String> protocols = Listener.protocols(values);
        List<String> used = new ArrayList<>(Listener.names(Listener.parse(values, BOUND)));
        used.addAll(Listener.names(Listener.parse(values, ADVERTISED)));
        Listener.controllerNames(values).forEach(name -> used.add(Listener.upper(name)));
        values.text(BETWEEN_BROKERS).ifPresent(name -> used.add(Listener.upper(name)));
        for (String name : used) {
            require(protocols.containsKey(name), PROTOCOLS, PROTOCOLS + " has no entry for " + Values.shown(name));
        }
        require(!values.isSet("control.plane.listener.name"), "control.plane.listener.name",
            "control.plane.listener.name is set, which only works with ZooKeeper");
    }

    private static void earlyStart(Values values) throws Stop {
        String key = "early.start.listeners";
        require(Listener.names(Listener.parse(values, BOUND)).containsAll(values.list(key)), key,
            key + " names a listener that the node does not have, or is not in upper case");
    }

    private static void mechanism(Values values) throws Stop {
        String name = Listener.betweenBrokers(values);
        String protocol = values.isSet(BETWEEN_BROKERS) ? Listener.protocols(values).getOrDefault(name, "") : name;
        if (protocol.startsWith("SASL_")) {
            String key = "sasl.mechanism.inter.broker.protocol";
            String mechanism = values.text(key).orElseThrow();
            require(mechanisms(values, name).contains(mechanism), key, "it logs in to other brokers with "
                + Values.shown(mechanism) + " (" + key + "), but " + MECHANISMS + " does not have that mechanism");
        }
    }

    /** The SASL mechanisms that a listener accepts. */
    static List<String> mechanisms(Values values, String listener) throws Stop {
        String own = "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + MECHANISMS;
        if (values.settings().has(own)) {
            return Values.entries(values.whole(own, values.written(own)));
        }
        if (!values.settings().leavesAtDefault(own)) {
            throw Values.doubt(Doubt.Kind.LEFT_OUT, "");
        }
        return values.list(MECHANISMS);
    }
}
