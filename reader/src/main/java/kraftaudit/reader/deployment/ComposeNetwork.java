package kraftaudit.reader.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Network;

/**
 * The names of a Compose file's containers, as one of them sees them.
 *
 * @param apart those of containers with which it shares no network
 */
record ComposeNetwork(Set<String> own, Set<String> others, Set<String> apart) implements Network {
    static Network of(String service, JsonNode services) {
        JsonNode spec = services.get(service);
        Set<String> own = names(service, spec);
        boolean hasOtherNames = Stream.of("network_mode", "extra_hosts", "links", "extends").anyMatch(spec::has)
            || own.stream().anyMatch(name -> name.contains("$") || name.contains("{{"));
        if (hasOtherNames) {
            return UNKNOWN;
        }
        Set<String> others = new HashSet<>();
        Set<String> apart = new HashSet<>();
        services.properties().forEach(other -> {
            boolean isApart = Collections.disjoint(networks(spec), networks(other.getValue()))
                && Stream.of("network_mode", "extends").noneMatch(other.getValue()::has);
            (isApart ? apart : others).addAll(names(other.getKey(), other.getValue()));
        });
        return new ComposeNetwork(own, others, apart);
    }

    static Set<String> names(String service, JsonNode spec) {
        Stream<JsonNode> given = Stream.of("container_name", "hostname").filter(spec::has).map(spec::get);
        Stream<JsonNode> aliases = spec.path("networks").findValues("aliases").stream().flatMap(JsonNode::valueStream);
        return Stream.concat(Stream.of(service), Stream.concat(given, aliases).map(JsonNode::asText))
            .map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    private static Set<String> networks(JsonNode spec) {
        Set<String> names = new HashSet<>();
        JsonNode networks = spec.path("networks");
        networks.fieldNames().forEachRemaining(names::add);
        if (networks.isArray()) {
            networks.forEach(name -> names.add(name.asText()));
        }
        return names.isEmpty() ? Set.of("default") : names;
    }

    @Override
    public Destination find(String host, int port) {
        return new Destination(kind(host), port);
    }

    private Kind kind(String host) {
        if (own.contains(host)) {
            return Kind.OWN;
        }
        if (others.contains(host)) {
            return Kind.OTHER;
        }
        if (apart.contains(host)) {
            return Kind.OTHER_NETWORK;
        }
        // Compose also names a container after its project, its service and a number.
        String withoutNumber = host.replaceFirst("[-_][0-9]+$", "");
        boolean mayBeGenerated = !withoutNumber.equals(host)
            && others.stream().anyMatch(name -> withoutNumber.endsWith("-" + name) || withoutNumber.endsWith("_" + name));
        return mayBeGenerated || !host.matches("[\\w-]+") ? Kind.UNKNOWN : Kind.UNLISTED;
    }
}
