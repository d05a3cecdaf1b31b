package kraftaudit.reader.deployment;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.deployment.Interpolation.Value;
import kraftaudit.reader.settings.Caveats;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.settings.Site;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What {@code docker compose} makes of a file, with the .env and the override file beside it. */
final class ComposeProject {
    /** In the order in which Compose looks for them. */
    private static final List<String> NAMES = List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");
    private static final List<String> OVERRIDES = List.of("compose.override.yml", "compose.override.yaml",
        "docker-compose.override.yml", "docker-compose.override.yaml");
    private static final Pattern UNDERSTOOD = Pattern.compile("x-.*|!.*|version|name|services|networks|volumes|configs|secrets");
    /** Of a volume or a config, unlike a path. */
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");
    private static final Pattern LIKE_NODE = Pattern.compile("(?i).*(kafka|broker|controller|kraft)[-_]?[0-9]*");

    final Interpolation interpolation = new Interpolation();
    final Map<String, ComposeService> services = new LinkedHashMap<>();
    /** The names of the files that only count as a part of it. */
    final Set<String> parts = new HashSet<>();

    private final CapturedFile file;
    private final InputFiles files;
    private final Map<String, Value> variables = new HashMap<>();
    private final Map<String, JsonNode> extended = new HashMap<>();
    private final ObjectNode shared = JsonNodeFactory.instance.objectNode();
    private final List<String> gaps = new ArrayList<>();
    private boolean knowsVariables = true;

    ComposeProject(CapturedFile file, List<JsonNode> documents, InputFiles files) throws NotReadable {
        this.file = file;
        this.files = files;
        Optional<Path> dotEnv = first(List.of(".env"));
        Optional<InputFiles.Text> text = dotEnv.flatMap(this::part);
        if (text.isPresent()) {
            interpolation.read(text.get(), name -> Optional.empty(), variables);
        } else if (dotEnv.isPresent()) {
            knowsVariables = false;
        }
        add(documents);
        Optional<Path> override = first(NAMES).filter(file.path()::equals).flatMap(own -> first(OVERRIDES));
        text = override.flatMap(this::part);
        if (variables.containsKey("COMPOSE_FILE")) {
            services.values().forEach(service -> service.cover("the files in COMPOSE_FILE (give `docker compose config`)"));
        } else if (text.isPresent()) {
            add(documents(text.get()));
        } else if (override.isPresent()) {
            services.values().forEach(service -> service.cover(notGiven(override.get())));
        }
        requireConsistency();
        dotEnv.filter(path -> !knowsVariables).ifPresent(path -> gaps.add(notGiven(path)));
        services.values().stream().flatMap(this::undefined).filter(name -> !name.contains(Shape.UNKNOWN)).findFirst()
            .ifPresent(name -> gaps.add("whether Compose accepts the project, which uses " + Container.shown(name)
                + " and does not define it"));
    }

    /** Services with a profile need not run together. */
    private void requireConsistency() throws NotReadable {
        Map<String, Set<String>> waiting = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (Map.Entry<String, ComposeService> entry : services.entrySet()) {
            ComposeService service = entry.getValue();
            if (!service.profiles().isEmpty() || service.hasUnseen()) {
                continue;
            }
            String name = service.spec.path("container_name").asString("");
            if (!name.isEmpty() && !name.contains(Shape.UNKNOWN) && !names.add(name)) {
                throw new NotReadable("two services with the same container_name, which Compose refuses");
            }
            waiting.put(entry.getKey(), service.spec.path("depends_on").propertyStream().map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
        }
        while (!waiting.isEmpty()) {
            interpolation.count(waiting.size());
            if (!waiting.values().removeIf(needed -> needed.stream().noneMatch(waiting::containsKey))) {
                throw new NotReadable("services that depend on each other in a circle, which Compose refuses");
            }
        }
    }

    private Stream<String> undefined(ComposeService service) {
        Stream<String> mounted = service.mounts.values().stream()
            .filter(mount -> mount.type().matches("volume|configs") && NAME.matcher(mount.source()).matches())
            .filter(mount -> !shared.path(mount.key()).has(mount.source())).map(ComposeService.Mount::source);
        Stream<String> networks = service.spec.path("networks").propertyStream().map(Map.Entry::getKey)
            .filter(name -> !name.equals("default") && !shared.path("networks").has(name));
        Stream<String> others = service.spec.path("depends_on").propertyStream()
            .filter(other -> other.getValue().path("required").asBoolean(true)).map(Map.Entry::getKey)
            .filter(name -> !services.containsKey(name));
        return Stream.of(mounted, networks, others).flatMap(names -> names);
    }

    static boolean hasDefaultName(String name) {
        return NAMES.contains(name.substring(name.lastIndexOf('/') + 1));
    }

    /** Only whether it exists is looked up outside the PATHs. */
    private Optional<Path> first(List<String> names) {
        return names.stream().map(file.path()::resolveSibling)
            .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(path)).findFirst();
    }

    private static String notGiven(Path path) {
        return path.getFileName() + Caveats.NOT_GIVEN;
    }

    Optional<InputFiles.Text> part(Path path) {
        Optional<InputFiles.Text> text = files.read(path);
        text.filter(other -> !path.equals(file.path())).ifPresent(other -> parts.add(other.name()));
        return text;
    }

    private static List<JsonNode> documents(InputFiles.Text part) throws NotReadable {
        try {
            return Documents.read(part.content());
        } catch (NotReadable why) {
            throw new NotReadable("a project whose " + part.name() + " is " + why.getMessage());
        }
    }

    /** Those of a file that a service extends; none if it is not here. */
    JsonNode services(Optional<Path> path) throws NotReadable {
        Optional<InputFiles.Text> text = path.flatMap(this::part);
        if (text.isPresent() && !extended.containsKey(text.get().name())) {
            List<JsonNode> documents = documents(text.get());
            extended.put(text.get().name(), documents.size() == 1 ? documents.get(0).path("services") : shared.nullNode());
        }
        return text.map(found -> extended.get(found.name())).orElse(shared.nullNode());
    }

    private void add(List<JsonNode> documents) throws NotReadable {
        for (JsonNode document : documents) {
            if (document.has(Documents.REPEATED)) {
                throw new NotReadable("a key twice in one mapping, which Compose refuses (line "
                    + document.get(Documents.REPEATED) + ")");
            }
            JsonNode given = document.path("services");
            Documents.replaced(given).forEach(services::remove);
            for (Map.Entry<String, JsonNode> service : given.properties()) {
                if (service.getValue().isObject()) {
                    services.computeIfAbsent(service.getKey(), name -> new ComposeService(this))
                        .add(service.getValue(), given, file.path().getParent(), 0);
                }
            }
            for (String key : List.of("networks", "volumes", "configs")) {
                shared.set(key, Documents.merged(shared.path(key), document.path(key)));
            }
            document.propertyStream().map(Map.Entry::getKey).filter(key -> !UNDERSTOOD.matcher(key).matches())
                .forEach(key -> gaps.add("what " + Container.shown(key) + " adds"));
        }
    }

    Optional<Value> variable(String name) {
        return knowsVariables ? Optional.ofNullable(variables.get(name)) : Optional.of(Value.UNKNOWN);
    }

    Value fill(String text) throws NotReadable {
        return interpolation.fill(text, this::variable);
    }

    /** A copy with all variables filled in. Those that are unset are added to {@code unset}. */
    JsonNode filled(JsonNode written, Set<String> unset) throws NotReadable {
        if (written.isString()) {
            Value value = fill(written.asString(""));
            unset.addAll(value.unset());
            return shared.stringNode(value.text());
        }
        interpolation.count(1);
        ObjectNode object = shared.objectNode();
        for (Map.Entry<String, JsonNode> field : written.properties()) {
            object.set(field.getKey(), filled(field.getValue(), unset));
        }
        ArrayNode array = shared.arrayNode();
        for (int i = 0; written.has(i); i++) {
            array.add(filled(written.get(i), unset));
        }
        if (written.isObject()) {
            return object;
        }
        return written.isArray() ? array : written;
    }

    /** Whether it is meant to be laid over another file. */
    boolean isFragment() {
        return file.name().contains(".override.") || services.values().stream()
            .anyMatch(service -> !service.spec.has("image") && !service.spec.has("build") && !service.hasUnseen());
    }

    /** The containers of Kafka's nodes. */
    List<Container> nodes() throws NotReadable {
        List<Container> nodes = new ArrayList<>();
        ComposeNetwork.Names names = new ComposeNetwork.Names(services);
        for (Map.Entry<String, ComposeService> entry : services.entrySet()) {
            ComposeService service = entry.getValue();
            Map<String, Value> given = service.variables();
            Map<String, String> values = new HashMap<>();
            Map<String, Set<String>> unset = new HashMap<>(Map.of("", service.unset));
            given.forEach((name, value) -> {
                values.put(name, value.text());
                unset.put(name, value.unset());
            });
            JsonNode spec = service.spec;
            String image = spec.has("build") || !spec.has("image") ? "its own" : spec.get("image").asString("");
            String script = Documents.words(spec.path("entrypoint"), spec.path("command"));
            List<Container.Mount> mounts = mounts(service);
            boolean mayBeNode = service.hasUnseen() && script.isEmpty()
                && (!spec.has("image") && !spec.has("build") || LIKE_NODE.matcher(entry.getKey()).matches());
            if (service.replicas() > 0 && (mayBeNode || StartScript.isNode(image, values, script, mounts))) {
                Deployments.requireRoom(nodes);
                Network network = names.of(entry.getKey());
                Set<String> hosts = network == Network.UNKNOWN ? Set.of() : ComposeNetwork.names(entry.getKey(), spec);
                List<String> all = Stream.of(gaps.stream(), service.gaps.stream(), ComposeService.OTHER_NAMES.stream()
                    .filter(spec::has).map(key -> "where its addresses lead, because of " + key)).flatMap(some -> some).toList();
                nodes.add(new Container(entry.getKey(), image, values, script, mounts, hosts, service.replicas(),
                    site(service, network, names), new Container.Origin(service.files, all, service.hasUnseen(), unset)));
            }
        }
        return nodes;
    }

    private List<Container.Mount> mounts(ComposeService service) throws NotReadable {
        List<Container.Mount> mounts = new ArrayList<>();
        for (ComposeService.Mount mount : service.mounts.values()) {
            boolean isConfig = mount.type().equals("configs");
            JsonNode config = isConfig ? filled(shared.path("configs").path(mount.source()), service.unset) : shared.nullNode();
            Optional<Path> source = InputFiles.resolve(file.path().getParent(), config.path("file").asString(mount.source()))
                .filter(path -> config.has("file") || mount.type().equals("bind"));
            mounts.add(new Container.Mount(mount.target(), inside -> config.has("content")
                ? Optional.of(new InputFiles.Text(file.name(), config.get("content").asString(""), false))
                : source.flatMap(path -> files.read(path.resolve(inside)))));
        }
        return mounts;
    }

    /** A swarm spreads its services over several hosts. */
    private Site site(ComposeService service, Network network, ComposeNetwork.Names names) {
        if (!service.gaps.isEmpty()) {
            return Site.UNKNOWN;
        }
        boolean isPlaced = service.spec.path("deploy").has("placement");
        Map<Integer, Integer> published = new HashMap<>();
        ComposeNetwork.published(service).forEach(port -> published.putIfAbsent(port.outside(), port.inside()));
        List<Site.Volume> volumes = service.mounts.values().stream().filter(mount -> !isPlaced)
            .map(mount -> new Site.Volume(mount.target(), storage(mount), mount.readOnly(), !mount.type().equals("tmpfs")))
            .toList();
        boolean isOpen = !gaps.isEmpty()
            || shared.path("networks").valueStream().anyMatch(joint -> joint.has("external") || joint.has("name"));
        return new Site(file.name(), service.profiles(), network, volumes, published,
            isPlaced ? Set.of() : names.contested(service), !isOpen, Optional.empty());
    }

    private Optional<String> storage(ComposeService.Mount mount) {
        return Optional.of(shared.path("volumes").path(mount.source()).path("name").asString(mount.source()))
            .filter(source -> !source.isEmpty() && !source.contains("$") && !source.contains("{{"));
    }
}
