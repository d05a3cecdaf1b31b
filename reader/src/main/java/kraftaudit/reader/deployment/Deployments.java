package kraftaudit.reader.deployment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.settings.Site;
import tools.jackson.databind.JsonNode;

/** The nodes that a set of files describes. The files are read together, because they refer to each other. */
public final class Deployments {
    private static final Pattern STRUCTURED =
        Pattern.compile("(?m)^(data|services|items|kind|apiVersion):|\\A\\s*+(\\[\\s*+)?\\{\\s*+\"");
    private static final Pattern MENTIONS_NODE = Pattern.compile("KAFKA_(CFG_)?(PROCESS_ROLES|NODE_ID|(ADVERTISED_)?LISTENERS)\\b"
        + "|(process\\.roles|node\\.id)[ \\t]*+=");
    private static final Pattern OF_OPERATOR =
        Pattern.compile("(?m)^[ -]{0,2}kind: *+[\"']?(Kafka(NodePool)?|KRaftController)[\"']?\\s*?$");
    private static final Pattern TEMPLATE =
        Pattern.compile("\\{\\{-? ?(\\.|\\$|if |range |include |template |define |with )|\\{%");

    private static final int MOST_NODES = 500;

    private final InputFiles files;
    private final Map<String, String> texts = new HashMap<>();
    private final Map<String, List<Described>> nodes = new HashMap<>();
    private final Map<String, NotReadable> refused = new HashMap<>();
    private final Set<String> partsOfProjects = new HashSet<>();
    private final Set<String> usedByNodes = new HashSet<>();

    /** @param files all that they may refer to, and themselves */
    public Deployments(List<CapturedFile> described, InputFiles files) {
        this.files = files;
        Manifests manifests = new Manifests();
        for (CapturedFile file : described) {
            files.read(file.path()).ifPresent(text -> texts.put(file.name(), text.content()));
            try {
                if (texts.containsKey(file.name())) {
                    read(file, texts.get(file.name()), manifests);
                }
            } catch (NotReadable why) {
                refused.put(file.name(), why);
            }
        }
        manifests.nodes(refused).forEach((name, found) -> nodes.get(name).addAll(found));
        all().forEach(node -> usedByNodes.addAll(node.launch().files()));
    }

    /** Nodes are compared in pairs. */
    static void requireRoom(List<?> nodes) throws NotReadable {
        if (nodes.size() >= MOST_NODES) {
            throw new NotReadable("more than " + MOST_NODES + " nodes in one file");
        }
    }

    private void read(CapturedFile file, String text, Manifests manifests) throws NotReadable {
        String name = file.name();
        if (name.matches("(?is).*\\.(gz|zst|xz|bz2)")) {
            throw new NotReadable("a compressed file; unpack it");
        }
        if (name.matches("(?s)(.*/)?kustomization\\.ya?ml")) {
            throw new NotReadable("a kustomization, which can change any manifest; give the output of `kubectl kustomize`");
        }
        if (!name.matches("(?is).*\\.(ya?ml|json)") && !STRUCTURED.matcher(text).find()) {
            Map<String, String> variables = EnvFile.variables(text);
            boolean isEnvFile = name.endsWith("env") || variables.keySet().stream().anyMatch(key -> key.startsWith("KAFKA_"));
            if (isEnvFile && !Manifests.ONLY_IN_NODES.matcher(text).find()) {
                nodes.put(name, List.of(StartScript.run(Container.ofVariables("", variables, Container.Origin.PLAIN))));
            }
            return;
        }
        List<Described> found = new ArrayList<>();
        nodes.put(name, found);
        if (TEMPLATE.matcher(text).find() && name.matches("(?s)(.*/)?templates/.*|.*\\.j2")) {
            throw template();
        }
        List<JsonNode> documents = documents(text);
        if (documents.stream().anyMatch(document -> document.path("services").isObject())) {
            ComposeProject project = new ComposeProject(file, documents, files);
            project.nodes().stream().map(StartScript::run).forEach(found::add);
            project.parts.stream().filter(part -> !ComposeProject.hasDefaultName(part)).forEach(partsOfProjects::add);
            if (project.isFragment()) {
                throw new NotReadable("only a part of a Compose project (an override file, or a service without an image); give "
                    + "the project's folder, or the output of `docker compose config`");
            }
        }
        for (JsonNode document : documents) {
            for (Container container : inspected(document).filter(Container::isNode).toList()) {
                requireRoom(found);
                found.add(StartScript.run(container));
            }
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

    /** Both operators have a resource of the kind Kafka. */
    private static NotReadable ofOperator(String text) {
        if (text.contains("platform.confluent.io/")) {
            return new NotReadable("resources of Confluent for Kubernetes; give the settings that the operator renders from "
                + "them: the file kafka.properties of each pod");
        }
        return new NotReadable("Strimzi's own resources; give the settings that the operator renders from them: the "
            + "output of `kubectl get configmap -l strimzi.io/kind=Kafka -o yaml`, or the archive of report.sh");
    }

    private static NotReadable template() {
        return new NotReadable("a template; give what it renders, such as the output of `helm template`");
    }

    /** The output of {@code docker inspect}. */
    private static Stream<Container> inspected(JsonNode document) {
        return Documents.elements(document).stream().filter(container -> container.path("Config").has("Env")).map(container -> {
            JsonNode config = container.get("Config");
            List<Container.Mount> mounts = Documents.texts(container.path("Mounts"), "Destination").stream()
                .map(target -> new Container.Mount(target, inside -> Optional.empty())).toList();
            return new Container(container.path("Name").asString("").replaceFirst("^/", ""),
                config.path("Image").asString("its own"),
                EnvFile.assignments(config.get("Env").valueStream().map(JsonNode::asString).toList()),
                Documents.words(config.path("Entrypoint"), config.path("Cmd")), mounts, Set.of(), 1, Site.UNKNOWN,
                Container.Origin.PLAIN);
        });
    }

    /** Whether it only counts together with another file. */
    public boolean isPartOfAnother(String name) {
        boolean hasOwnNodes = nodes.getOrDefault(name, List.of()).stream().anyMatch(node -> !node.launch().name().isEmpty());
        return partsOfProjects.contains(name) || !hasOwnNodes && usedByNodes.contains(name);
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
        if (OF_OPERATOR.matcher(text).find()) {
            if (all().allMatch(node -> node.properties().isEmpty())) {
                throw ofOperator(text);
            }
        } else if (name.matches("(?s)(.*/)?[^/]*values[^/]*") && !STRUCTURED.matcher(text).find()) {
            throw new NotReadable("Helm values; give the output of `helm template` or `helm get manifest`");
        } else if (name.contains("compose") && text.lines().anyMatch(line -> line.startsWith("include:"))) {
            throw new NotReadable("a project that uses include, which is not followed; give the output of "
                + "`docker compose config`");
        } else if (text.contains("kafka-server-start")) {
            throw new NotReadable("a start script that writes the settings; give the properties file from the running pod");
        } else if (MENTIONS_NODE.matcher(text).find()) {
            throw new NotReadable("settings that no running Compose service, pod or ConfigMap has; save the node's variables as "
                + "kafka.env, or give its server.properties");
        }
    }
}
