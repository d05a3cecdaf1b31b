package kraftaudit.reader.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Shape;

/** The services of a Compose file. What Compose fills in comes from the shell that runs it, and is unknown. */
final class ComposeFile {
    private final String name;
    private final Map<String, String> texts;

    /** @param texts the other files that are here, by name */
    ComposeFile(String name, Map<String, String> texts) {
        this.name = name;
        this.texts = texts;
    }

    List<Container> containers(JsonNode document) {
        return document.path("services").propertyStream().map(service -> container(service.getKey(), service.getValue()))
            .toList();
    }

    /** The text of the file that Compose lays over this one. */
    private Optional<String> override() {
        return Optional.of(name.replaceFirst("\\.ya?ml$", ".override$0")).filter(other -> !other.equals(name)).map(texts::get);
    }

    private Container container(String service, JsonNode spec) {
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
        return new Container(service, image, variables, Documents.words(spec.path("entrypoint"), spec.path("command")), mount,
            hasUnseen, files, hosts(service, spec), Math.max(1, spec.path("deploy").path("replicas").asInt(1)));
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
            String[] parts = volume.isObject() ? new String[] {volume.path("source").asText(), volume.path("target").asText()}
                : volume.asText().split(":(?=/)|:(?=[a-zA-Z,]++$)");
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

    private static Set<String> hosts(String service, JsonNode spec) {
        List<String> hosts = new ArrayList<>(List.of(service));
        Stream.of("container_name", "hostname").filter(spec::has).forEach(key -> hosts.add(spec.get(key).asText()));
        spec.path("networks").findValues("aliases").forEach(aliases -> aliases.forEach(alias -> hosts.add(alias.asText())));
        boolean hasOtherNames = Stream.of("network_mode", "extra_hosts", "links", "extends").anyMatch(spec::has)
            || hosts.stream().anyMatch(host -> host.contains("$") || host.contains("{{"));
        return hasOtherNames ? Set.of()
            : hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }
}
