package kraftaudit.reader.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.settings.Site;

/** The Kubernetes objects of all files. A workload can refer to a ConfigMap in another file. Secrets are never opened. */
final class Manifests {
    static final Pattern ONLY_IN_NODES = Pattern.compile("(?m)^[ \\t]*+(process\\.roles|node\\.id|broker\\.id)\\s*[=:]");
    private static final Pattern FIXED_ID = Pattern.compile("(?m)^[ \\t]*+(node|broker)\\.id[ \\t]*+[=:][ \\t]*+[0-9]++\\s*?$");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w++)\\)");
    private static final int LONGEST_VALUE = 1 << 16;
    /** How a node's file is recognised in a ConfigMap, the surest way first. */
    private static final List<Predicate<Map.Entry<String, JsonNode>>> NODE_FILE = List.of(
        file -> file.getKey().matches("server\\.(properties|config)"),
        file -> file.getKey().matches("(kafka|broker|controller|strimzi)\\.(properties|config)"),
        file -> !file.getKey().endsWith(".sh") && ONLY_IN_NODES.matcher(file.getValue().asText()).find());

    private final List<Resource> resources = new ArrayList<>();
    /** The ConfigMaps that a node's container gets its settings from. */
    private final Set<Resource> referenced = Collections.newSetFromMap(new IdentityHashMap<>());

    private record Resource(String file, JsonNode tree) {
        String name() {
            return tree.path("metadata").path("name").asText();
        }

        String folder() {
            return file.substring(0, file.lastIndexOf('/') + 1);
        }

        /** People also save only the data of a ConfigMap. */
        boolean is(String kind) {
            return tree.path("kind").asText(tree.has("data") ? "ConfigMap" : "").equals(kind);
        }
    }

    void add(String file, JsonNode document) {
        for (JsonNode tree : Documents.elements(document.has("items") ? document.get("items") : document)) {
            resources.add(new Resource(file, tree));
        }
    }

    /** The nodes, by the name of the file that describes them. */
    Map<String, List<Described>> nodes() {
        Map<String, List<Described>> byFile = new HashMap<>();
        for (Resource workload : resources) {
            byFile.computeIfAbsent(workload.file(), file -> new ArrayList<>()).addAll(ofWorkload(workload));
        }
        resources.stream().filter(resource -> resource.is("ConfigMap") && !referenced.contains(resource))
            .forEach(configMap -> byFile.get(configMap.file()).addAll(ofConfigMap(configMap)));
        return byFile;
    }

    private List<Described> ofWorkload(Resource workload) {
        JsonNode spec = workload.tree().path("spec");
        JsonNode pod = PodNetwork.pod(workload.tree()).path("spec");
        List<Described> nodes = new ArrayList<>();
        for (JsonNode each : Documents.elements(pod.path("containers"))) {
            List<Resource> sources = new ArrayList<>();
            Map<String, String> variables = new HashMap<>();
            if (!pod.path("enableServiceLinks").asText().equals("false") && hasServiceNamedKafka()) {
                variables.put("KAFKA_PORT", "tcp://address");
            }
            boolean hasUnseen = addWholeMaps(workload, each, variables, sources);
            Documents.elements(each.path("env")).forEach(variable -> variables.put(variable.path("name").asText(),
                value(workload, variable, variables, sources)));
            boolean hasOwnScript = each.has("command") || each.has("args")
                || ImageName.of(each.path("image").asText("its own"), Map.of()).image() == Launch.Image.OTHER;
            if (!hasOwnScript && !hasUnseen) {
                variables.putAll(unusable(workload, each));
            }
            Container.Mount mount = mount(workload, pod, each, sources);
            Container container = new Container(workload.name(), each.path("image").asText("its own"), variables,
                Documents.words(each.path("command"), each.path("args")), mount, hasUnseen,
                sources.stream().map(Resource::file).distinct().toList(), Set.of(),
                Math.max(1, spec.path("replicas").asInt(1)), site(workload, pod, each));
            if (StartScript.isNode(container)) {
                nodes.add(StartScript.run(container));
                referenced.addAll(sources);
            }
        }
        return nodes;
    }

    /**
     * Values that Kubernetes fills in otherwise than people expect. A pod's name is not a number, and $(NAME) stays as it is
     * unless NAME is defined before it.
     */
    private static Map<String, String> unusable(Resource workload, JsonNode container) {
        List<JsonNode> env = Documents.elements(container.path("env"));
        List<String> names = env.stream().map(variable -> variable.path("name").asText()).toList();
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < env.size(); i++) {
            List<String> earlier = names.subList(0, i);
            String written = env.get(i).path("value").asText("");
            boolean isPodName = env.get(i).at("/valueFrom/fieldRef/fieldPath").asText().equals("metadata.name");
            boolean isUnresolved = !container.has("envFrom") && REFERENCE.matcher(written).results().map(name -> name.group(1))
                .anyMatch(name -> !earlier.contains(name) && (names.contains(name) || name.matches("HOSTNAME|(MY_)?POD_.*")));
            values.remove(names.get(i));
            if (isPodName && names.get(i).matches("KAFKA_(CFG_)?NODE_ID")) {
                values.put(names.get(i), workload.name() + "-0");
            } else if (isUnresolved && names.get(i).endsWith("LISTENERS")) {
                values.put(names.get(i), written);
            }
        }
        return values;
    }

    /** Two workloads of one name are alternatives, and then only what is in the same file belongs to each. */
    private Site site(Resource workload, JsonNode pod, JsonNode container) {
        List<Resource> inFolder = resources.stream().filter(other -> other.folder().equals(workload.folder())).toList();
        boolean hasAlternative = inFolder.stream().anyMatch(other -> other != workload && other.name().equals(workload.name())
            && PodNetwork.pod(other.tree()).path("spec").has("containers"));
        List<JsonNode> around = inFolder.stream().filter(other -> !hasAlternative || other.file().equals(workload.file()))
            .map(Resource::tree).toList();
        boolean hasOtherNames = pod.path("hostNetwork").asBoolean() || pod.has("hostAliases");
        List<Site.Volume> volumes = Documents.elements(container.path("volumeMounts")).stream()
            .map(mount -> new Site.Volume(mount.path("mountPath").asText(), claim(workload, pod, mount),
                mount.path("readOnly").asBoolean())).toList();
        PodNetwork network = new PodNetwork(workload.tree(), around);
        String deployment = hasAlternative ? workload.file() : workload.folder() + ".";
        Network reachable = hasOtherNames ? Network.UNKNOWN : network;
        return new Site(deployment, reachable, volumes, Map.of(), Set.of(), false, network.gate(container));
    }

    private static Optional<String> claim(Resource workload, JsonNode pod, JsonNode mount) {
        return Documents.elements(pod.path("volumes")).stream()
            .filter(volume -> volume.path("name").equals(mount.path("name")) && !mount.has("subPathExpr"))
            .map(volume -> volume.at("/persistentVolumeClaim/claimName").asText()).filter(name -> !name.isEmpty()).findFirst()
            .map(name -> workload.tree().at("/metadata/namespace").asText() + "/" + name + "/" + mount.path("subPath").asText());
    }

    /** Kubernetes gives each pod variables for every Service that has an address. */
    private boolean hasServiceNamedKafka() {
        return resources.stream().anyMatch(service -> service.is("Service") && service.name().equals("kafka")
            && !service.tree().path("spec").path("clusterIP").asText().equals("None"));
    }

    /** Returns whether one of them is not here. It could override those before it. */
    private boolean addWholeMaps(Resource workload, JsonNode container, Map<String, String> variables, List<Resource> sources) {
        boolean hasUnseen = false;
        for (JsonNode from : Documents.elements(container.path("envFrom"))) {
            Optional<Resource> configMap = configMap(workload, from.path("configMapRef"));
            configMap.ifPresent(sources::add);
            configMap.ifPresent(found -> found.tree().path("data").properties()
                .forEach(entry -> variables.put(from.path("prefix").asText() + entry.getKey(), entry.getValue().asText())));
            hasUnseen |= configMap.isEmpty();
        }
        return hasUnseen;
    }

    private String value(Resource workload, JsonNode variable, Map<String, String> earlier, List<Resource> sources) {
        if (variable.has("valueFrom")) {
            JsonNode reference = variable.get("valueFrom").path("configMapKeyRef");
            Optional<Resource> configMap = configMap(workload, reference);
            configMap.ifPresent(sources::add);
            return configMap.map(found -> found.tree().path("data").path(reference.path("key").asText()).asText(Shape.UNKNOWN))
                .orElse(Shape.UNKNOWN);
        }
        String written = variable.path("value").asText("");
        // Another variable can be a password, so only numbers are filled in.
        String value = REFERENCE.matcher(written).replaceAll(name -> Matcher.quoteReplacement(
            earlier.getOrDefault(name.group(1), "").matches("[0-9]{1,5}") ? earlier.get(name.group(1)) : Shape.UNKNOWN));
        return value.length() > LONGEST_VALUE ? Shape.UNKNOWN : EnvFile.withoutReferences(value);
    }

    /** One in the workload's own file comes first. Several that differ leave it unknown. */
    private Optional<Resource> configMap(Resource workload, JsonNode reference) {
        List<Resource> named = resources.stream()
            .filter(other -> other.is("ConfigMap") && reference.has("name"))
            .filter(other -> other.name().equals(reference.get("name").asText())).toList();
        List<Resource> beside = named.stream().filter(other -> other.file().equals(workload.file())).toList();
        List<Resource> nearest = beside.isEmpty() ? named : beside;
        return nearest.size() == 1 ? Optional.of(nearest.get(0)) : Optional.empty();
    }

    private Container.Mount mount(Resource workload, JsonNode pod, JsonNode container, List<Resource> sources) {
        for (JsonNode mount : Documents.elements(container.path("volumeMounts"))) {
            String target = mount.path("mountPath").asText();
            if (Container.isSettingsFile(target) || Container.isSettingsFolder(target)) {
                Optional<Resource> configMap = Documents.elements(pod.path("volumes")).stream()
                    .filter(volume -> volume.path("name").equals(mount.path("name"))).findFirst()
                    .flatMap(volume -> configMap(workload, volume.path("configMap")));
                Optional<String> text = configMap.map(found -> found.tree().path("data")
                    .path(mount.path("subPath").asText("server.properties"))).filter(JsonNode::isTextual).map(JsonNode::asText);
                text.ifPresent(found -> sources.add(configMap.orElseThrow()));
                return Container.Mount.of(text);
            }
        }
        return Container.Mount.NONE;
    }

    /** A pod can add to it. A file without a fixed id is a template that an init container or an operator completes. */
    private List<Described> ofConfigMap(Resource configMap) {
        JsonNode data = configMap.tree().path("data");
        Map<String, String> variables = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : data.properties()) {
            if (entry.getKey().matches("(.*\\.)?env")) {
                variables.putAll(EnvFile.variables(entry.getValue().asText()));
            } else {
                variables.put(entry.getKey(), EnvFile.withoutReferences(entry.getValue().asText()));
            }
        }
        Container container = Container.ofVariables(configMap.name(), variables, true);
        Described ofVariables = StartScript.run(container);
        List<Map.Entry<String, JsonNode>> files = NODE_FILE.stream().map(sign -> data.propertyStream().filter(sign).toList())
            .filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
        if (files.isEmpty()) {
            // Among other objects, it can hold the variables of a client.
            boolean isAlone = resources.stream().filter(other -> other.file().equals(configMap.file())).count() == 1;
            boolean isOfNode = isAlone && !ofVariables.variables().isEmpty() || StartScript.isNode(container);
            return isOfNode ? List.of(ofVariables) : List.of();
        }
        return files.stream().map(file -> new Described(file.getValue().asText(), ofVariables.variables(),
            Launch.ofFile(files.size() == 1 ? configMap.name() : file.getKey(), FIXED_ID.matcher(file.getValue().asText()).find(),
                List.of()))).toList();
    }
}
