package kraftaudit.reader.deployment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.settings.Site;
import tools.jackson.databind.JsonNode;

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
        file -> !file.getKey().endsWith(".sh") && ONLY_IN_NODES.matcher(file.getValue().asString("")).find());

    /** The fields of a container that are read, or that change nothing that is checked. */
    private static final Pattern UNDERSTOOD = Pattern.compile("name|image|imagePullPolicy|command|args|env|envFrom|ports"
        + "|resources|volumeMounts|\\w+Probe|securityContext|terminationMessage\\w+|workingDir|stdin|stdinOnce|tty|resizePolicy");

    private final List<Resource> resources = new ArrayList<>();
    private final Map<String, List<Resource>> byName = new HashMap<>();
    private final Map<String, Integer> countByFile = new HashMap<>();
    private final Map<List<String>, PodNetwork.Around> surroundings = new HashMap<>();
    /** The ConfigMaps that a node's container gets its settings from. */
    private final Set<Resource> referenced = Collections.newSetFromMap(new IdentityHashMap<>());

    private record Resource(String file, JsonNode tree) {
        String name() {
            return tree.path("metadata").path("name").asString("");
        }

        String namespace() {
            return tree.path("metadata").path("namespace").asString("");
        }

        /** An object without a namespace gets the one that it is applied in. */
        boolean isInNamespaceOf(Resource other) {
            return namespace().isEmpty() || other.namespace().isEmpty() || namespace().equals(other.namespace());
        }

        String folder() {
            return file.substring(0, file.lastIndexOf('/') + 1);
        }

        /** People also save only the data of a ConfigMap. */
        boolean is(String kind) {
            return tree.path("kind").asString(tree.has("data") ? "ConfigMap" : "").equals(kind);
        }
    }

    void add(String file, JsonNode document) {
        for (JsonNode tree : Documents.elements(document.has("items") ? document.get("items") : document)) {
            Resource resource = new Resource(file, tree);
            resources.add(resource);
            byName.computeIfAbsent(resource.name(), name -> new ArrayList<>()).add(resource);
            countByFile.merge(file, 1, Integer::sum);
        }
    }

    /** The nodes, by the name of the file that describes them. A file with too many is added to {@code refused}. */
    Map<String, List<Described>> nodes(Map<String, NotReadable> refused) {
        Map<String, List<Described>> byFile = new HashMap<>();
        // The workloads come first, because they show which ConfigMaps are theirs.
        for (Resource resource : resources.stream().sorted(Comparator.comparing(one -> one.is("ConfigMap"))).toList()) {
            List<Described> found = byFile.computeIfAbsent(resource.file(), file -> new ArrayList<>());
            try {
                if (!refused.containsKey(resource.file()) && !referenced.contains(resource)) {
                    for (Described node : resource.is("ConfigMap") ? ofConfigMap(resource) : ofWorkload(resource)) {
                        Deployments.requireRoom(found);
                        found.add(node);
                    }
                }
            } catch (NotReadable why) {
                refused.put(resource.file(), why);
            }
        }
        return byFile;
    }

    private List<Described> ofWorkload(Resource workload) {
        JsonNode pod = PodNetwork.pod(workload.tree()).path("spec");
        List<Described> nodes = new ArrayList<>();
        for (JsonNode each : Documents.elements(pod.path("containers"))) {
            List<Resource> sources = new ArrayList<>();
            Map<String, String> variables = new HashMap<>();
            List<String> gaps = addWholeMaps(workload, each, variables, sources);
            each.propertyStream().map(Map.Entry::getKey).filter(key -> !UNDERSTOOD.matcher(key).matches())
                .filter(key -> !key.equals("lifecycle") || each.get(key).has("postStart"))
                .forEach(key -> gaps.add("what " + Container.shown(key) + " does"));
            boolean hasUnseen = !gaps.isEmpty();
            Documents.elements(each.path("env")).forEach(variable -> variables.put(variable.path("name").asString(""),
                value(workload, variable, variables, sources)));
            String image = each.path("image").asString("its own");
            String script = Documents.words(each.path("command"), each.path("args"));
            List<Container.Mount> mounts = mounts(workload, pod, each, sources);
            if (!StartScript.isNode(image, variables, script, mounts)) {
                continue;
            }
            if (ImageName.of(image).hasKnownScript() && script.isEmpty() && !hasUnseen) {
                variables.putAll(unusable(workload, each));
            }
            if (!pod.path("enableServiceLinks").asString("").equals("false") && hasServiceNamedKafka(workload)) {
                variables.putIfAbsent("KAFKA_PORT", "tcp://address");
            }
            gaps.addAll(PodSpec.gaps(workload.tree(), each));
            around(workload).otherKinds().forEach(kind -> gaps.add("what the " + Container.shown(kind) + " beside it does"));
            boolean hasNamesake = byName.get(workload.name()).stream().anyMatch(other -> !other.isInNamespaceOf(workload));
            String name = hasNamesake ? workload.namespace() + "/" + workload.name() : workload.name();
            nodes.add(StartScript.run(new Container(name, image, variables, script, mounts, Set.of(),
                Math.max(1, workload.tree().at("/spec/replicas").asInt(1)), site(workload, each),
                new Container.Origin(sources.stream().map(Resource::file).distinct().toList(), gaps, hasUnseen, Map.of()))));
            referenced.addAll(sources);
        }
        return nodes;
    }

    /** Those of its namespace. */
    private Stream<Resource> named(String name, Resource workload) {
        return byName.getOrDefault(name, List.of()).stream().filter(workload::isInNamespaceOf);
    }

    /**
     * Values that Kubernetes fills in otherwise than people expect. A pod's name is not a number, and $(NAME) stays as it is
     * unless NAME is defined before it.
     */
    private static Map<String, String> unusable(Resource workload, JsonNode container) {
        List<JsonNode> env = Documents.elements(container.path("env"));
        List<String> names = env.stream().map(variable -> variable.path("name").asString("")).toList();
        Set<String> all = Set.copyOf(names);
        Set<String> earlier = new HashSet<>();
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < env.size(); i++) {
            String written = env.get(i).path("value").asString("");
            boolean isPodName = env.get(i).at("/valueFrom/fieldRef/fieldPath").asString("").equals("metadata.name");
            boolean isUnresolved = !container.has("envFrom") && REFERENCE.matcher(written).results().map(name -> name.group(1))
                .anyMatch(name -> !earlier.contains(name) && (all.contains(name) || name.matches("HOSTNAME|(MY_)?POD_.*")));
            earlier.add(names.get(i));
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
    private String scope(Resource workload) {
        boolean hasAlternative = named(workload.name(), workload).anyMatch(other -> other != workload
            && other.folder().equals(workload.folder()) && PodNetwork.pod(other.tree()).path("spec").has("containers"));
        return hasAlternative ? workload.file() : workload.folder() + ".";
    }

    private PodNetwork.Around around(Resource workload) {
        String scope = scope(workload);
        return surroundings.computeIfAbsent(List.of(scope, workload.namespace()), key ->
            PodNetwork.Around.of(resources.stream().filter(other -> workload.isInNamespaceOf(other) || other.is("Kafka"))
                .filter(other -> scope.equals(other.file()) || scope.equals(other.folder() + ".")).map(Resource::tree).toList()));
    }

    private Site site(Resource workload, JsonNode container) {
        PodNetwork network = new PodNetwork(workload.tree(), around(workload));
        return new Site(scope(workload), workload.namespace().isEmpty() ? Set.of() : Set.of(workload.namespace()),
            PodSpec.hasOtherNames(workload.tree()) ? Network.UNKNOWN : network, PodSpec.volumes(workload.tree(), container),
            Map.of(), Set.of(), false, network.gate(container));
    }

    /** Kubernetes gives each pod variables for every Service that has an address. */
    private boolean hasServiceNamedKafka(Resource workload) {
        return named("kafka", workload).anyMatch(service -> service.is("Service")
            && !service.tree().path("spec").path("clusterIP").asString("").equals("None"));
    }

    /** Returns those that are not here. Each could override the variables before it. */
    private List<String> addWholeMaps(Resource workload, JsonNode container, Map<String, String> variables,
        List<Resource> sources) {
        List<String> gaps = new ArrayList<>();
        for (JsonNode from : Documents.elements(container.path("envFrom"))) {
            Optional<Resource> configMap = configMap(workload, from.path("configMapRef"));
            if (configMap.isPresent()) {
                sources.add(configMap.get());
                configMap.get().tree().path("data").properties()
                    .forEach(entry -> variables.put(from.path("prefix").asString("") + entry.getKey(),
                        entry.getValue().asString("")));
            } else {
                variables.replaceAll((name, value) -> name.startsWith(from.path("prefix").asString("")) ? Shape.UNKNOWN : value);
                gaps.add("the variables of the " + (from.has("secretRef") ? "Secret " : "ConfigMap ")
                    + Container.shown(from.findPath("name").asString("")));
            }
        }
        return gaps;
    }

    private String value(Resource workload, JsonNode variable, Map<String, String> earlier, List<Resource> sources) {
        if (variable.has("valueFrom")) {
            JsonNode reference = variable.get("valueFrom").path("configMapKeyRef");
            Optional<Resource> configMap = configMap(workload, reference);
            configMap.ifPresent(sources::add);
            return configMap.map(found -> found.tree().path("data").path(reference.path("key").asString(""))
                .asString(Shape.UNKNOWN))
                .orElse(Shape.UNKNOWN);
        }
        String written = variable.path("value").asString("");
        // Another variable can be a password, so only numbers are filled in.
        String value = REFERENCE.matcher(written).replaceAll(name -> Matcher.quoteReplacement(
            earlier.getOrDefault(name.group(1), "").matches("[0-9]{1,5}") ? earlier.get(name.group(1)) : Shape.UNKNOWN));
        return value.length() > LONGEST_VALUE ? Shape.UNKNOWN : EnvFile.withoutReferences(value);
    }

    /** One in the workload's own file comes first. Several that differ leave it unknown. */
    private Optional<Resource> configMap(Resource workload, JsonNode reference) {
        List<Resource> named = named(reference.path("name").asString(""), workload)
            .filter(other -> other.is("ConfigMap") && reference.has("name")).toList();
        List<Resource> beside = named.stream().filter(other -> other.file().equals(workload.file())).toList();
        List<Resource> nearest = beside.isEmpty() ? named : beside;
        return nearest.size() == 1 ? Optional.of(nearest.get(0)) : Optional.empty();
    }

    /** The ConfigMaps that may hold its settings are added to {@code sources}. */
    private List<Container.Mount> mounts(Resource workload, JsonNode pod, JsonNode container, List<Resource> sources) {
        Map<JsonNode, JsonNode> volumes = new HashMap<>();
        pod.path("volumes").forEach(volume -> volumes.put(volume.path("name"), volume.path("configMap")));
        List<Container.Mount> mounts = new ArrayList<>();
        for (JsonNode given : Documents.elements(container.path("volumeMounts"))) {
            Optional<Resource> configMap = Optional.ofNullable(volumes.get(given.path("name")))
                .filter(reference -> !reference.has("items")).flatMap(reference -> configMap(workload, reference));
            Container.Mount mount = new Container.Mount(given.path("mountPath").asString(""), inside -> configMap
                .flatMap(found -> Optional.ofNullable(found.tree().path("data").path(given.path("subPath").asString(inside))
                    .stringValue(null)).map(text -> new InputFiles.Text(found.file(), text, false))));
            if (mount.mayHoldSettings() && mount.settings().isPresent()) {
                sources.add(configMap.orElseThrow());
            }
            mounts.add(mount);
        }
        return mounts;
    }

    /** A pod can add to it. A file without a fixed id is a template that an init container or an operator completes. */
    private List<Described> ofConfigMap(Resource configMap) {
        JsonNode data = configMap.tree().path("data");
        Map<String, String> variables = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : data.properties()) {
            if (entry.getKey().matches("(.*\\.)?env")) {
                variables.putAll(EnvFile.variables(entry.getValue().asString("")));
            } else {
                variables.put(entry.getKey(), EnvFile.withoutReferences(entry.getValue().asString("")));
            }
        }
        Container container = Container.ofVariables(configMap.name(), variables,
            new Container.Origin(List.of(), List.of("what the pod that uses it adds"), true, Map.of()));
        Described ofVariables = StartScript.run(container);
        List<Map.Entry<String, JsonNode>> files = NODE_FILE.stream().map(sign -> data.propertyStream().filter(sign).toList())
            .filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
        if (files.isEmpty()) {
            // Among other objects, it can hold the variables of a client.
            boolean isAlone = countByFile.get(configMap.file()) == 1;
            boolean isOfNode = isAlone && !ofVariables.variables().isEmpty() || container.isNode();
            return isOfNode ? List.of(ofVariables) : List.of();
        }
        return files.stream().map(file -> new Described(file.getValue().asString(""), ofVariables.variables(),
            Launch.ofFile(files.size() == 1 ? configMap.name() : file.getKey(), FIXED_ID.matcher(file.getValue().asString(""))
                    .find())))
            .toList();
    }
}
