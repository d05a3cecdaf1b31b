package kraftaudit.audit.facts.settings;

import static kraftaudit.audit.facts.settings.Values.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.settings.Values.Check;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.reader.settings.Behaviour;

/** What KafkaConfig demands of a node's id, its roles and the controllers that it names. */
final class RoleChecks {
    static final List<Check> ALL = List.of(RoleChecks::nodeId, RoleChecks::roles, RoleChecks::servers, RoleChecks::voters);

    private static final String VOTERS = "controller.quorum.voters";
    private static final String SERVERS = "controller.quorum.bootstrap.servers";
    private static final Pattern ADDRESS = Pattern.compile("(?:[\\w%.-]*://)?\\[?(" + Listener.HOST + ")]?:([0-9]{1,9})");
    private static final int HIGHEST_PORT = 65_535;

    private RoleChecks() {
    }

    /** Either of its two names will do. */
    private static long nodeId(Values values) throws Stop {
        Optional<Long> node = values.isSet("node.id") ? values.number("node.id") : Optional.empty();
        boolean alsoAsBroker = values.settings().has("broker.id") || node.isEmpty() && values.isSet("broker.id");
        Optional<Long> broker = alsoAsBroker ? values.number("broker.id") : node;
        if (broker.isEmpty()) {
            throw Values.refusal(Refusal.Kind.MISSING, "node.id", "node.id is not set");
        }
        require(node.isEmpty() || node.equals(broker), "broker.id", "node.id and broker.id have different values");
        require(broker.get() >= 0, "node.id", "its id is " + broker.get() + ", but must be at least 0");
        return broker.get();
    }

    private static void roles(Values values) throws Stop {
        List<String> roles = values.list("process.roles");
        require(roles.stream().distinct().count() == roles.size(), "process.roles", "process.roles has a role twice");
        String autoJoin = "controller.quorum.auto.join.enable";
        require(values.isController() || !values.isTrue(autoJoin), autoJoin, "it is only a broker, but has " + autoJoin);
    }

    private static void servers(Values values) throws Stop {
        for (String server : values.list(SERVERS)) {
            host(values, SERVERS, server, "host:port");
        }
    }

    private static void voters(Values values) throws Stop {
        List<Long> ids = new ArrayList<>();
        for (String voter : values.list(VOTERS)) {
            String[] parts = voter.split("@");
            require(parts.length == 2 && parts[0].matches("[+-]?[0-9]{1,9}"), VOTERS, malformed(VOTERS, voter, "id@host:port"));
            if (host(values, VOTERS, parts[1], "id@host:port").equals("0.0.0.0")) {
                // Some releases take it for an address that is filled in later.
                throw Values.doubt(Doubt.Kind.NOT_CHECKED, VOTERS);
            }
            ids.add(Long.parseLong(parts[0]));
        }
        if (ids.isEmpty()) {
            boolean asksServers = !values.list(SERVERS).isEmpty() || values.settings().has(SERVERS) && !values.defines(SERVERS);
            if (!asksServers) {
                throw Values.refusal(Refusal.Kind.MISSING, VOTERS, "its settings name no controller");
            }
            require(values.behaves(Behaviour.HAS_DYNAMIC_QUORUM), VOTERS,
                "before Kafka " + Behaviour.HAS_DYNAMIC_QUORUM.first() + " it needs " + VOTERS);
        } else if (values.isController()) {
            require(ids.contains(nodeId(values)), VOTERS, "it is a controller, but " + VOTERS + " lacks it");
        } else {
            require(!ids.contains(nodeId(values)), VOTERS, "it is only a broker, but " + VOTERS + " lists it");
        }
    }

    private static String host(Values values, String key, String address, String form) throws Stop {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() && !values.behaves(Behaviour.MATCHES_WHOLE_ADDRESSES) && address.matches(".*:[0-9]+")) {
            // These releases skip whatever stands before a host name.
            throw Values.doubt(Doubt.Kind.NOT_CHECKED, key);
        }
        require(parts.matches() && Integer.parseInt(parts.group(2)) <= HIGHEST_PORT, key, malformed(key, address, form));
        return parts.group(1);
    }

    private static String malformed(String key, String entry, String form) {
        return key + " has " + (entry.isEmpty() ? "an empty entry" : Values.shown(entry)) + ", but each entry must have the form "
            + form;
    }
}
