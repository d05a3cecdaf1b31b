package kraftaudit.reader.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Site;

/** The nodes that a set of files describes. The files are read together, because they refer to each other. */
public final class Deployments {
    private static final Pattern STRUCTURED =
        Pattern.compile("(?m)^(data|services|items|kind|apiVersion):|\\A\\s*+(\\[\\s*+)?\\{\\s*+\"");
    private static final Pattern MENTIONS_NODE = Pattern.compile("KAFKA_(CFG_)?(PROCESS_ROLES|NODE_ID|(ADVERTISED_)?LISTENERS)\\b"
        + "|(process\\.roles|node\\.id)[ \\t]*+=");
    private static final Pattern STRIMZI = Pattern.compile("(?m)^[ -]{0,2}kind: *+[\"']?Kafka(NodePool)?[\"']?\\s*?$");
    private static final Pattern TEMPLATE =
        Pattern.compile("\\{\\{-? ?(\\.|\\$|if |range |include |template |define |with )|\\{%");

    private final Map<String, String> texts;
    private final Map<String, List<Described>> nodes = new HashMap<>();
    private final Map<String, NotReadable> refused = new HashMap<>();

    /** @param texts by the names of their files, with {@code /} between folders */
    public Deployments(Map<String, String> texts) {
        this.texts = texts;
        Manifests manifests = new Manifests();
        texts.forEach((name, text) -> {
            try {
                read(name, text, manifests);
            } catch (NotReadable why) {
                refused.put(name, why);
            }
        });
        manifests.nodes().forEach((name, found) -> nodes.get(name).addAll(found));
    }

    private void read(String name, String text, Manifests manifests) throws NotReadable {
        if (!name.matches("(?is).*\\.(ya?ml|json)") && !STRUCTURED.matcher(text).find()) {
            Map<String, String> variables = EnvFile.variables(text);
            boolean isEnvFile = name.endsWith("env") || variables.keySet().stream().anyMatch(key -> key.startsWith("KAFKA_"));
            if (isEnvFile && !Manifests.ONLY_IN_NODES.matcher(text).find()) {
                nodes.put(name, List.of(StartScript.run(Container.ofVariables("", variables, false))));
            }
            return;
        }
        nodes.put(name, new ArrayList<>());
        if (TEMPLATE.matcher(text).find() && name.matches("(?s)(.*/)?templates/.*|.*\\.j2")) {
            throw template();
        }
        for (JsonNode document : documents(text)) {
            Stream.concat(new ComposeFile(name, texts).containers(document).stream(), inspected(document))
                .filter(StartScript::isNode).map(StartScript::run).forEach(nodes.get(name)::add);
            manifests.add(name, document);
        }
    }

    private static List<JsonNode> documents(String text) throws NotReadable {
        try {
            return Documents.read(text);
        } catch (NotReadable malformed) {
            throw TEMPLATE.matcher(text).find() ? template() : malformed;
        }
    }

    private static NotReadable template() {
        return new NotReadable("a template; give what it renders, such as the output of `helm template`");
    }

    /** The output of {@code docker inspect}. */
    private static Stream<Container> inspected(JsonNode document) {
        return Documents.elements(document).stream().filter(container -> container.path("Config").has("Env")).map(container -> {
            JsonNode config = container.get("Config");
            boolean hasMount = container.path("Mounts").findValuesAsText("Destination").stream()
                .anyMatch(target -> Container.isSettingsFile(target) || Container.isSettingsFolder(target));
            return new Container(container.path("Name").asText().replaceFirst("^/", ""), config.path("Image").asText("its own"),
                EnvFile.assignments(config.get("Env").valueStream().map(JsonNode::asText).toList()),
                Documents.words(config.path("Entrypoint"), config.path("Cmd")),
                hasMount ? Container.Mount.UNSEEN : Container.Mount.NONE, false, List.of(), Set.of(), 1, Site.UNKNOWN);
        });
    }

    /** Whether another file's container gets its settings from this one. */
    public boolean isPartOfAnother(String name) {
        boolean hasOwnNodes = nodes.getOrDefault(name, List.of()).stream().anyMatch(node -> !node.launch().name().isEmpty());
        return !hasOwnNodes && all().anyMatch(node -> node.launch().files().contains(name));
    }

    private Stream<Described> all() {
        return nodes.values().stream().flatMap(List::stream);
    }

    /**
     * The nodes of one file; empty if it is a plain properties file.
     *
     * @throws NotReadable if it has settings, and they were not found
     */
    public Optional<List<Described>> nodes(String name) throws NotReadable {
        if (refused.containsKey(name)) {
            throw refused.get(name);
        }
        List<Described> found = nodes.get(name);
        if (found != null && found.isEmpty()) {
            requireNoSettings(name, texts.get(name));
        }
        return Optional.ofNullable(found);
    }

    private void requireNoSettings(String name, String text) throws NotReadable {
        if (STRIMZI.matcher(text).find()) {
            if (all().allMatch(node -> node.properties().isEmpty())) {
                throw new NotReadable("Strimzi's own resources; give the settings that the operator renders from them: the "
                    + "output of `kubectl get configmap -l strimzi.io/kind=Kafka -o yaml`, or the archive of report.sh");
            }
        } else if (name.matches("(?s)(.*/)?[^/]*values[^/]*") && !STRUCTURED.matcher(text).find()) {
            throw new NotReadable("Helm values; give the output of `helm template` or `helm get manifest`");
        } else if (MENTIONS_NODE.matcher(text).find()) {
            throw new NotReadable("settings without a whole Compose service, pod or ConfigMap; for an override file, give the "
                + "output of `docker compose config`; otherwise save the node's variables as kafka.env, or give its "
                + "server.properties");
        }
    }
}
