package kraftaudit.reader.deployment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Network;
import tools.jackson.databind.JsonNode;

/**
 * The names of a Compose project's containers, as one of them sees them.
 *
 * @param networks those that it is on
 */
record ComposeNetwork(Set<String> own, Set<String> networks, Names all) implements Network {
    /** Who has which name, and who publishes which port of the host. */
    static final class Names {
        private final Map<String, ComposeService> services;
        private final Map<String, List<ComposeService>> byName = new HashMap<>();
        private final Map<Integer, List<Map.Entry<ComposeService, ComposePort>>> byPort = new HashMap<>();

        Names(Map<String, ComposeService> services) {
            this.services = services;
            services.forEach((name, service) -> {
                if (service.replicas() > 0) {
                    names(name, service.spec).forEach(one -> byName.computeIfAbsent(one, any -> new ArrayList<>()).add(service));
                    published(service).forEach(port -> byPort.computeIfAbsent(port.outside(), any -> new ArrayList<>())
                        .add(Map.entry(service, port)));
                }
            });
        }

        Network of(String name) {
            ComposeService service = services.get(name);
            Set<String> own = names(name, service.spec);
            boolean isKnown = ComposeService.OTHER_NAMES.stream().noneMatch(service.spec::has) && service.gaps.isEmpty()
                && own.stream().noneMatch(one -> one.contains("$") || one.contains("{{"));
            return isKnown ? new ComposeNetwork(own, ComposeNetwork.networks(service.spec), this) : UNKNOWN;
        }

        /** Services of different profiles need not run together. */
        Set<Integer> contested(ComposeService service) {
            return published(service).stream().filter(port -> service.replicas() > 1 || byPort.get(port.outside()).stream()
                .filter(other -> other.getKey() != service && other.getValue().sharesAddressWith(port))
                .map(other -> other.getKey().profiles())
                .anyMatch(theirs -> theirs.isEmpty() || theirs.equals(service.profiles())))
                .map(ComposePort::outside).collect(Collectors.toSet());
        }
    }

    static List<ComposePort> published(ComposeService service) {
        return service.ports.stream()
            .filter(port -> port.outside() > 0 && port.protocol().equals("tcp") && !service.spec.has("network_mode")).toList();
    }

    static Set<String> names(String service, JsonNode spec) {
        Stream<JsonNode> given = Stream.of("container_name", "hostname").filter(spec::has).map(spec::get);
        Stream<JsonNode> aliases = spec.path("networks").findValues("aliases").stream().flatMap(JsonNode::valueStream);
        return Stream.concat(Stream.of(service), Stream.concat(given, aliases).map(JsonNode::asString))
            .map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    private static Set<String> networks(JsonNode spec) {
        Set<String> names = spec.path("networks").propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet());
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
        if (all.byName.containsKey(host)) {
            boolean isApart = all.byName.get(host).stream().allMatch(other -> !other.spec.has("network_mode")
                && !other.hasUnseen() && Collections.disjoint(networks, networks(other.spec)));
            return isApart ? Kind.OTHER_NETWORK : Kind.OTHER;
        }
        // Compose also names a container after its project, its service and a number.
        String withoutNumber = host.replaceFirst("[-_][0-9]+$", "");
        boolean mayBeGenerated = !withoutNumber.equals(host) && IntStream.range(1, withoutNumber.length())
            .anyMatch(at -> "-_".indexOf(host.charAt(at - 1)) >= 0 && all.byName.containsKey(withoutNumber.substring(at)));
        return mayBeGenerated || !host.matches("[\\w-]+") ? Kind.UNKNOWN : Kind.UNLISTED;
    }
}
