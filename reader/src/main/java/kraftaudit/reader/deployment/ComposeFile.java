package kraftaudit.reader.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.settings.Site;

/** The services of a Compose file. What Compose fills in comes from the shell that runs it, and is unknown. */
final class ComposeFile {
    private static final Pattern PUBLISHED = Pattern.compile("(?:([0-9.]+):)?([0-9]{1,5}):([0-9]{1,5})(?:/tcp)?");
    private static final String ANY_ADDRESS = "0.0.0.0";

    private final String name;
    private final Map<String, String> texts;

    /** @param texts the other files that are here, by name */
    ComposeFile(String name, Map<String, String> texts) {
        this.name = name;
        this.texts = texts;
    }

    List<Container> containers(JsonNode document) {
        return document.path("services").propertyStream().map(service -> container(service.getKey(), document)).toList();
    }

    /** The text of the file that Compose lays over this one. */
    private Optional<String> override() {
        return Optional.of(name.replaceFirst("\\.ya?ml$", ".override$0")).filter(other -> !other.equals(name)).map(texts::get);
    }

    private Container container(String service, JsonNode document) {
        JsonNode services = document.path("services");
        JsonNode spec = services.get(service);
        Map<String, String> variables = new HashMap<>();
        List<String> files = new ArrayList<>();
        // Compose fills in references from this file, so its variables are not those of a node of their own.
        Optional.of(resolved(".env")).filter(texts::containsKey).ifPresent(files::add);
        boolean hasUnseen = name.contains(".override.") || override().isPresent() || spec.has("extends");
        for (JsonNode file : Documents.elements(spec.path("env_file"))) {
            String path = resolved(file.isObject() ? file.path("path").asText() : file.asText());
            if (texts.containsKey(path)) {
                variables.putAll(EnvFile.variables(texts.get(path)));
                files.add(path);
            } else {
                variables.replaceAll((variable, overridden) -> Shape.UNKNOWN);
                hasUnseen = true;
            }
        }
        environment(spec.path("environment"))
            .forEach((variable, value) -> variables.put(variable, EnvFile.withoutReferences(value)));
        override().ifPresent(text -> variables.replaceAll((variable, value) -> text.contains(variable) ? Shape.UNKNOWN : value));
        Optional<String> source = mounted(spec);
        source.filter(texts::containsKey).ifPresent(files::add);
        Container.Mount mount = source.map(path -> Container.Mount.of(Optional.ofNullable(texts.get(path))))
            .orElse(Container.Mount.NONE);
        String image = spec.has("build") || !spec.has("image") ? "its own" : spec.get("image").asText();
        Network network = ComposeNetwork.of(service, services);
        Set<String> hosts = network == Network.UNKNOWN ? Set.of() : ComposeNetwork.names(service, spec);
        // Another file can add names, networks, ports and volumes.
        Site site = name.contains(".override.") || override().isPresent() ? Site.UNKNOWN : site(spec, document, network);
        return new Container(service, image, variables, Documents.words(spec.path("entrypoint"), spec.path("command")), mount,
            hasUnseen, files, hosts, Math.max(1, spec.path("deploy").path("replicas").asInt(1)), site);
    }

    private static Map<String, String> environment(JsonNode environment) {
        if (environment.isArray()) {
            return EnvFile.assignments(environment.valueStream().map(JsonNode::asText).toList());
        }
        return environment.propertyStream().collect(Collectors.toMap(Map.Entry::getKey,
            variable -> variable.getValue().isTextual() ? variable.getValue().asText() : Shape.UNKNOWN));
    }

    /** The name of the file that it gets as its server.properties. */
    private Optional<String> mounted(JsonNode spec) {
        for (JsonNode volume : Stream.of("volumes", "configs").flatMap(key -> Documents.elements(spec.path(key)).stream())
            .toList()) {
            String[] parts = sourceAndTarget(volume);
            if (parts.length > 1 && Container.isSettingsFile(parts[1])) {
                return Optional.of(resolved(parts[0]));
            }
            if (parts.length > 1 && Container.isSettingsFolder(parts[1])) {
                return Optional.of(resolved(parts[0] + "/server.properties"));
            }
        }
        return Optional.empty();
    }

    private String resolved(String path) {
        Deque<String> parts = new ArrayDeque<>(List.of(name.split("/")));
        parts.pollLast();
        for (String part : path.split("/")) {
            if (part.equals("..") && !parts.isEmpty()) {
                parts.removeLast();
            } else if (!part.equals(".")) {
                parts.add(part);
            }
        }
        return String.join("/", parts).replace("//", "/");
    }

    /** A port of the host that leads to a port of a container. */
    private record Port(String address, int outside, int inside) {
        boolean collidesWith(Port other) {
            boolean overlaps = address.equals(other.address) || address.equals(ANY_ADDRESS) || other.address.equals(ANY_ADDRESS);
            return outside == other.outside && overlaps;
        }
    }

    /** Services of different profiles need not run together, and a swarm spreads its services over several hosts. */
    private Site site(JsonNode spec, JsonNode document, Network network) {
        List<Port> ports = ports(spec);
        boolean isPlaced = spec.path("deploy").has("placement");
        List<Port> ofOthers = document.path("services").valueStream().filter(other -> other != spec && !isPlaced)
            .filter(other -> !other.has("profiles") || other.get("profiles").equals(spec.path("profiles")))
            .flatMap(other -> ports(other).stream()).toList();
        Set<Integer> contested = ports.stream().filter(port -> ofOthers.stream().anyMatch(port::collidesWith)).map(Port::outside)
            .collect(Collectors.toSet());
        List<Site.Volume> volumes = isPlaced ? List.of()
            : Documents.elements(spec.path("volumes")).stream().map(volume -> volume(volume, spec.path("profiles"))).toList();
        boolean isOpen = document.has("include") || spec.has("external_links")
            || document.path("networks").valueStream().anyMatch(shared -> shared.has("external") || shared.has("name"));
        return new Site(name, network, volumes,
            ports.stream().collect(Collectors.toMap(Port::outside, Port::inside, (first, second) -> first)), contested, !isOpen,
            Optional.empty());
    }

    private static List<Port> ports(JsonNode spec) {
        return Documents.elements(spec.path("ports")).stream()
            .map(port -> port.isObject() ? port.path("host_ip").asText(ANY_ADDRESS) + ":" + port.path("published").asText() + ":"
                + port.path("target").asText() + "/" + port.path("protocol").asText("tcp") : port.asText())
            .map(PUBLISHED::matcher).filter(Matcher::matches)
            .map(parts -> new Port(Objects.requireNonNullElse(parts.group(1), ANY_ADDRESS), Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3))))
            .filter(port -> port.outside() > 0 && !spec.has("network_mode")).toList();
    }

    private Site.Volume volume(JsonNode volume, JsonNode profiles) {
        String[] parts = sourceAndTarget(volume);
        if (parts.length < 2) {
            return new Site.Volume(volume.asText(), Optional.empty(), false);
        }
        boolean readOnly = volume.path("read_only").asBoolean() || parts.length > 2 && parts[2].matches("(.*,)?ro(,.*)?");
        Optional<String> source = Optional.of(parts[0]).filter(path -> !path.isEmpty() && !path.contains("{{"))
            .map(path -> profiles + (path.startsWith(".") ? "./" + resolved(path) : path.replaceFirst("/$", "")));
        return new Site.Volume(parts[1], source, readOnly);
    }

    private static String[] sourceAndTarget(JsonNode volume) {
        return volume.isObject() ? new String[] {volume.path("source").asText(), volume.path("target").asText()}
            : volume.asText().split(":(?=/)|:(?=[a-zA-Z,]++$)");
    }
}
