package kraftaudit.reader.deployment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.reader.deployment.Interpolation.Value;
import kraftaudit.reader.settings.Shape;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A service of a Compose project. Each file that describes it lays its part over what is there. */
final class ComposeService {
    /** The keys that give names a meaning which is not worked out. */
    static final List<String> OTHER_NAMES = List.of("network_mode", "extra_hosts", "links", "external_links", "dns", "dns_search",
        "domainname");
    /** The keys that decide what it runs and who reaches it, and that are merged as they are. */
    private static final Set<String> MERGED = Set.of("image", "build", "entrypoint", "command", "scale", "deploy", "profiles",
        "networks", "depends_on", "hostname", "container_name");
    /** The keys that change nothing that is checked. Any key that is in none of the lists, and is not read below, is a gap. */
    private static final Pattern HARMLESS = Pattern.compile("x-.*|!.*|extends|restart|healthcheck|labels|annotations"
        + "|logging|expose|ulimits|(mem|memswap|cpu|oom|stop|cap)_\\w+|cpus|cpuset|shm_size|pids_limit|platform|pull_policy|user"
        + "|group_add|privileged|security_opt|sysctls|init|tty|stdin_open|attach|working_dir|secrets|develop");
    private static final int DEEPEST = 64;

    final ObjectNode spec = JsonNodeFactory.instance.objectNode();
    final Map<String, Mount> mounts = new LinkedHashMap<>();
    final Set<ComposePort> ports = new LinkedHashSet<>();
    final List<String> files = new ArrayList<>();
    final Set<String> gaps = new LinkedHashSet<>();
    /** The variables that were taken to be unset outside its environment. */
    final Set<String> unset = new TreeSet<>();

    private final ComposeProject project;
    private final Map<String, Value> environment = new HashMap<>();
    private final Map<Optional<Path>, JsonNode> envFiles = new LinkedHashMap<>();
    private final Set<List<?>> assignments = new HashSet<>();
    /** The variables whose unknown value was replaced, and the targets of mounts as they were written. */
    private final Set<String> doubtful = new HashSet<>();
    private boolean hasBase;
    private boolean hasUnseen;

    /** @param source the name of a volume or a config, or an absolute path; empty if it is the container's own */
    record Mount(String key, String type, String source, String target, boolean readOnly) {
    }

    ComposeService(ComposeProject project) {
        this.project = project;
    }

    /** Whether something that was not read can add variables. */
    boolean hasUnseen() {
        return hasUnseen;
    }

    /** Something unknown lies over all that it has so far. */
    void cover(String gap) {
        gaps.add(gap);
        hasUnseen = true;
        environment.replaceAll((name, value) -> Value.UNKNOWN);
    }

    /** @param services those of the file that the part is in, which lies in {@code folder} */
    void add(JsonNode part, JsonNode services, Path folder, int depth) throws NotReadable {
        if (part.hasNonNull("extends")) {
            hasBase = true;
            extend(filled(part.get("extends")), services, folder, depth);
        }
        // With a variable from the shell, it could get other files.
        Set<String> inPaths = new HashSet<>();
        project.filled(part.path("extends"), inPaths);
        project.filled(part.path("env_file"), inPaths);
        hasUnseen |= !inPaths.isEmpty();
        Documents.replaced(part).forEach(this::remove);
        for (Map.Entry<String, JsonNode> field : part.properties()) {
            String key = field.getKey();
            project.interpolation.count(key.length());
            switch (key) {
                case "environment" -> environment(field.getValue());
                case "env_file" -> entries(field).forEach(file ->
                    envFiles.put(InputFiles.resolve(folder, file.path("path").asString(file.asString(""))), file));
                case "volumes", "configs", "tmpfs" -> entries(field).forEach(entry -> mount(key, entry, folder));
                case "ports" -> ports(entries(field));
                default -> other(key, field.getValue());
            }
        }
    }

    private void extend(JsonNode base, JsonNode services, Path folder, int depth) throws NotReadable {
        if (depth > DEEPEST) {
            throw new NotReadable("services that extend each other in a circle, or more than " + DEEPEST + " times");
        }
        Optional<Path> file = InputFiles.resolve(folder, base.path("file").asString("")).filter(path -> base.has("file"));
        JsonNode others = base.has("file") ? project.services(file) : services;
        JsonNode part = others.path(base.path("service").asString(base.asString("")));
        if (part.isObject()) {
            add(part, others, file.map(Path::getParent).orElse(folder), depth + 1);
        } else {
            cover("the service that it extends, which is not among the files");
        }
    }

    private void remove(String key) {
        switch (key) {
            case "environment" -> environment.clear();
            case "env_file" -> envFiles.clear();
            case "ports" -> ports.clear();
            case "volumes", "configs", "tmpfs" -> mounts.values().removeIf(mount -> mount.key().equals(key));
            default -> spec.remove(key);
        }
    }

    private void other(String key, JsonNode value) throws NotReadable {
        if (key.equals("command") || key.equals("entrypoint")) {
            // A command can hold a password, and a part of that can look like a variable. So its variables are never named.
            spec.set(key, project.filled(value, new HashSet<>()));
        } else if (MERGED.contains(key) || OTHER_NAMES.contains(key)) {
            JsonNode given = filled(value);
            if (key.matches("networks|depends_on") && given.isArray()) {
                given.forEach(name -> spec.withObjectProperty(key).putIfAbsent(name.asString(""), spec.nullNode()));
            } else {
                spec.set(key, Documents.merged(spec.path(key), given));
            }
        } else if (!HARMLESS.matcher(key).matches() && !value.asString("").equals("false")) {
            hasUnseen = true;
            gaps.add("what " + Container.shown(key) + " does");
        }
    }

    private void environment(JsonNode given) throws NotReadable {
        // Whether Compose resets a single variable depends on the form in which it was written.
        Documents.replaced(given).forEach(name -> environment.put(name, Value.UNKNOWN));
        for (Map.Entry<String, JsonNode> variable : given.properties()) {
            String name = variable.getKey();
            if (!name.startsWith("!")) {
                set(name, variable.getValue().isNull() ? passed(name) : project.fill(variable.getValue().asString("")));
            }
        }
        for (JsonNode entry : given.isArray() ? given : List.<JsonNode>of()) {
            if (entry.isContainer()) {
                throw new NotReadable("an entry in the list of an environment that is not NAME=value, which Compose refuses");
            }
            Value assignment = project.fill(entry.asString(""));
            String[] parts = assignment.text().split("=", 2);
            if (parts[0].contains(Shape.UNKNOWN)) {
                cover("a variable whose name is filled in");
            } else {
                set(parts[0], parts.length == 1 ? passed(parts[0]) : new Value(parts[1], assignment.unset()));
            }
        }
    }

    private void set(String name, Value value) {
        Optional<String> current = Optional.ofNullable(environment.get(name)).map(Value::text);
        boolean mayRepeatUnknown = hasBase && doubtful.contains(name);
        environment.put(name, mayBeSkipped(name, value.text(), current) || mayRepeatUnknown ? Value.UNKNOWN : value);
        current.filter(text -> text.contains(Shape.UNKNOWN)).ifPresent(any -> doubtful.add(name));
    }

    /** In a chain of extends, Compose can skip a value that an earlier part had, although one between them changed it. */
    private <T> boolean mayBeSkipped(String name, T value, Optional<T> current) {
        boolean isRepeated = !assignments.add(List.of(name, value));
        return isRepeated && hasBase && current.filter(other -> !other.equals(value)).isPresent();
    }

    private Value passed(String name) {
        return project.variable(name).orElse(Value.ofUnset(name));
    }

    private void mount(String key, JsonNode entry, Path folder) {
        List<String> parts = List.of(entry.asString("").split("(?<!^[A-Za-z]):|:(?![\\\\/])|:(?=/[^:]*(:[a-zA-Z,]+)?$)", -1));
        boolean hasSource = parts.size() > 1 && !key.equals("tmpfs");
        String source = entry.path("source").asString(hasSource || key.equals("configs") ? parts.get(0) : "");
        String target = entry.path("target").asString(key.equals("configs") ? "/" + source : parts.get(hasSource ? 1 : 0));
        String type = key.equals("volumes") ? entry.path("type").asString(source.matches("[./~].*") ? "bind" : "volume") : key;
        if (type.equals("bind")) {
            source = InputFiles.resolve(folder, source).map(Path::toString).orElse(source);
        }
        if (target.contains(Shape.UNKNOWN) || entry.path("volume").has("subpath")) {
            hasUnseen = true;
            gaps.add("a volume whose place is not known");
        }
        boolean readOnly = entry.path("read_only").asBoolean(false) || parts.size() > 2 && parts.get(2).matches("(.*,)?ro(,.*)?");
        String written = target;
        target = target.replaceFirst("(?<=.)/$", "");
        // Compose merges by the target as it is written, so the order of two spellings decides.
        boolean hadBothSpellings = doubtful.containsAll(List.of(target, target + "/"));
        doubtful.add(written);
        Mount mount = new Mount(key, type, source, target, readOnly || key.equals("configs"));
        boolean isOpen = mayBeSkipped(target, mount, Optional.ofNullable(mounts.get(target))) || hadBothSpellings;
        mounts.put(target, isOpen ? new Mount(key, type, Shape.UNKNOWN, target, false) : mount);
    }

    private void ports(List<JsonNode> entries) throws NotReadable {
        for (JsonNode entry : entries) {
            List<ComposePort> range = ComposePort.of(entry);
            project.interpolation.count((long) DEEPEST * range.size());
            ports.addAll(range);
            if (range.isEmpty()) {
                gaps.add("an entry of ports");
            }
        }
    }

    private List<JsonNode> entries(Map.Entry<String, JsonNode> field) throws NotReadable {
        return Documents.elements(filled(field.getValue()));
    }

    private JsonNode filled(JsonNode written) throws NotReadable {
        return project.filled(written, unset);
    }

    /** Its environment over its env files. Call it once all parts are there. */
    Map<String, Value> variables() throws NotReadable {
        Map<String, Value> variables = new HashMap<>();
        for (Map.Entry<Optional<Path>, JsonNode> file : envFiles.entrySet()) {
            Optional<InputFiles.Text> text = file.getKey().flatMap(project::part);
            text.ifPresent(found -> files.add(found.name()));
            if (text.isPresent() && !file.getValue().has("format")) {
                project.interpolation.read(text.get(),
                    name -> project.variable(name).or(() -> Optional.ofNullable(environment.get(name))), variables);
            } else {
                variables.replaceAll((name, value) -> Value.UNKNOWN);
                hasUnseen = true;
                gaps.add("the env file " + Container.shown(file.getValue().path("path").asString(file.getValue().asString("")))
                    + (text.isPresent() ? ", which has a format of its own" : ", which is not among the files"));
            }
        }
        variables.putAll(environment);
        return variables;
    }

    /** 1 if that is not known. */
    int replicas() {
        return Math.max(0, (spec.has("scale") ? spec.get("scale") : spec.at("/deploy/replicas")).asInt(1));
    }

    Set<String> profiles() {
        return spec.path("profiles").valueStream().map(JsonNode::asString).collect(Collectors.toSet());
    }
}
