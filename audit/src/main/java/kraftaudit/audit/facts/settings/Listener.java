package kraftaudit.audit.facts.settings;

import static kraftaudit.audit.facts.settings.Values.require;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.settings.Values.Stop;

/**
 * An entry of {@code listeners} or {@code advertised.listeners}.
 *
 * @param name in upper case, as Kafka reads it
 * @param host empty for the default interface
 */
record Listener(String name, String host, int port) {
    static final String BOUND = "listeners";
    static final String ADVERTISED = "advertised.listeners";
    static final String CONTROLLER_NAMES = "controller.listener.names";
    static final String BETWEEN_BROKERS = "inter.broker.listener.name";
    static final String BROKER_PROTOCOL = "security.inter.broker.protocol";
    static final String PROTOCOLS = "listener.security.protocol.map";
    static final String HOST = "[0-9a-zA-Z%._:-]*";

    private static final Pattern ENTRY = Pattern.compile("(.*)://\\[?(" + HOST + ")]?:(-?[0-9]{1,9})");
    private static final Set<String> SECURE = Set.of("SSL", "SASL_SSL", "SASL_PLAINTEXT");

    static List<Listener> parse(Values values, String key) throws Stop {
        List<Listener> listeners = new ArrayList<>();
        for (String entry : values.list(key)) {
            Matcher parts = ENTRY.matcher(entry);
            require(parts.matches() && !parts.group(1).isEmpty(), key,
                key + " has " + Values.shown(entry) + ", but each entry must have the form NAME://host:port");
            listeners.add(new Listener(upper(parts.group(1)), parts.group(2), Integer.parseInt(parts.group(3))));
        }
        require(names(listeners).stream().distinct().count() == listeners.size(), key,
            "two entries of " + key + " have the same name");
        return listeners;
    }

    static List<String> names(List<Listener> listeners) {
        return listeners.stream().map(Listener::name).toList();
    }

    static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }

    /** Kafka compares them as they are written, and older releases do not even remove spaces. */
    static List<String> controllerNames(Values values) throws Stop {
        if (values.definitions().get(CONTROLLER_NAMES).required()) {
            return values.list(CONTROLLER_NAMES);
        }
        List<String> names = values.text(CONTROLLER_NAMES).filter(text -> !text.isEmpty()).map(text -> List.of(text.split(",")))
            .orElse(List.of());
        if (Set.copyOf(names).size() < names.size()) {
            // A repeated name confuses some of Kafka's checks, in other ways in each release.
            throw Values.doubt(Doubt.Kind.NOT_CHECKED, CONTROLLER_NAMES);
        }
        return names;
    }

    /** The name of the listener on which brokers talk to each other. */
    static String betweenBrokers(Values values) throws Stop {
        Optional<String> named = values.text(BETWEEN_BROKERS);
        return upper(named.isPresent() ? named.get() : values.text(BROKER_PROTOCOL).orElseThrow());
    }

    /** The security protocol of each listener name. */
    static Map<String, String> protocols(Values values) throws Stop {
        Map<String, String> byName = new HashMap<>();
        for (Pair pair : Pair.parse(PROTOCOLS, values.text(PROTOCOLS).orElseThrow())) {
            String protocol = upper(pair.value());
            require(!pair.name().isEmpty() && (SECURE.contains(protocol) || protocol.equals("PLAINTEXT")), PROTOCOLS, PROTOCOLS
                + " has " + Values.shown(pair.name() + ":" + pair.value()) + ", but the protocols are PLAINTEXT, SSL, "
                + "SASL_PLAINTEXT and SASL_SSL");
            if (byName.put(upper(pair.name()), protocol) != null) {
                throw Values.doubt(Doubt.Kind.NOT_CHECKED, PROTOCOLS);
            }
        }
        // A text log prints the default map as if it were set.
        if (values.text(PROTOCOLS).map(Values::entries).map(Set::copyOf).equals(values.definitions().get(PROTOCOLS)
            .defaultValue().map(Values::entries).map(Set::copyOf)) && (values.isPrinted() || !values.isSet(PROTOCOLS))) {
            List<String> ofControllers = controllerNames(values);
            boolean secured = ofControllers.stream().anyMatch(SECURE::contains)
                || names(parse(values, BOUND)).stream().anyMatch(SECURE::contains);
            if (!secured) {
                ofControllers.forEach(name -> byName.put(name, "PLAINTEXT"));
            }
        }
        return byName;
    }

    boolean isOnAllInterfaces() {
        return host.equals("0.0.0.0");
    }

    @Override
    public String toString() {
        return name + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
