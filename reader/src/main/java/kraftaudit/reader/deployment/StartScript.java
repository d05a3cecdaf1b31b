package kraftaudit.reader.deployment;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Definition;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Jvm;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Launch.Credential;
import kraftaudit.reader.settings.Launch.Fault;
import kraftaudit.reader.settings.Launch.Image;
import kraftaudit.reader.settings.Launch.Obstacle;
import kraftaudit.reader.settings.Shape;

/** What the start script of an image makes of a container's variables. */
final class StartScript {
    private static final String APACHE_CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";
    /** Before this release, kafka-storage.sh format only takes 16 bytes in base64. */
    private static final String TAKES_ANY_CLUSTER_ID = "3.7";
    private static final Pattern UUID = Pattern.compile("[\\w-]{22}(==)?");
    private static final String ROLES = "process.roles";
    private static final String BOUND = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final Pattern VARIABLE = Pattern.compile("\\b(KAFKA_\\w++|CLUSTER_ID)");
    private static final Pattern OVERRIDE = Pattern.compile("--override[ =]++[\"']?([a-z0-9.]++)=");
    private static final Pattern OWN_START = Pattern.compile("/etc/(confluent|kafka)/docker/run|/__cacert_entrypoint\\.sh"
        + "|(/opt/bitnami/scripts/kafka)?/(entrypoint|run)\\.sh");
    private static final Pattern DOES_MORE = Pattern.compile("\\.sh\\b|\\b(source|sed|eval|properties)\\b|(^|\\s)\\.\\s");
    private static final List<String> REFUSED_BY_CONFLUENT = List.of("KAFKA_PORT", "KAFKA_HOST", "KAFKA_ADVERTISED_PORT",
        "KAFKA_ADVERTISED_HOST");
    /** Bitnami's image takes only these without CFG too, and then prefers that form. */
    private static final Set<String> BITNAMI_ALIASES = Set.of(ADVERTISED, "broker.id", "node.id", ROLES,
        "default.replication.factor", "delete.topic.enable", "inter.broker.listener.name", BOUND,
        "listener.security.protocol.map", "log.dirs", "log.flush.interval.messages", "log.flush.interval.ms",
        "log.message.format.version", "log.retention.bytes", "log.retention.hours", "log.segment.bytes", "message.max.bytes",
        "num.io.threads", "num.network.threads", "num.partitions", "num.recovery.threads.per.data.dir",
        "offsets.topic.replication.factor", "socket.receive.buffer.bytes", "socket.request.max.bytes", "socket.send.buffer.bytes",
        "transaction.state.log.min.isr", "transaction.state.log.replication.factor", "zookeeper.connect",
        "zookeeper.connection.timeout.ms", "auto.create.topics.enable", "controller.quorum.bootstrap.servers");
    /** It begins with Kafka's example file, and adds to it. */
    private static final Map<String, String> BITNAMI_DEFAULTS = Map.of("log.dirs", "/bitnami/kafka/data",
        "offsets.topic.replication.factor", "1", "transaction.state.log.replication.factor", "1",
        "transaction.state.log.min.isr", "1", "share.coordinator.state.topic.replication.factor", "1",
        "share.coordinator.state.topic.min.isr", "1", "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");

    private final Container container;
    private final ImageName name;
    private final Map<String, String> variables;
    private final Map<String, String> settings = new HashMap<>();

    private StartScript(Container container) {
        this.container = container;
        name = ImageName.of(container.image(), container.variables());
        variables = new HashMap<>(container.variables());
        // A command can set or remove any variable that it names.
        VARIABLE.matcher(container.script()).results().forEach(named -> variables.put(named.group(), Shape.UNKNOWN));
    }

    static Described run(Container container) {
        return new StartScript(container).run();
    }

    /** Whether a container is a broker or a controller. Clients and tools have variables that begin with KAFKA too. */
    static boolean isNode(Container container) {
        boolean hasNodeVariables = Stream.of("PROCESS_ROLES", "LISTENERS", "ADVERTISED_LISTENERS")
            .anyMatch(key -> Stream.of("KAFKA_", "KAFKA_CFG_").anyMatch(start -> container.variables().containsKey(start + key)));
        boolean isKnownImage = ImageName.of(container.image(), Map.of()).image().compareTo(Image.OTHER) < 0;
        boolean mayGetThemElsewhere = container.hasUnseen() && container.script().isEmpty() || container.mount().exists();
        return hasNodeVariables || isKnownImage && mayGetThemElsewhere;
    }

    private Described run() {
        boolean isBitnami = name.image() == Image.BITNAMI || name.image() == Image.OTHER && ImageName.hasBitnamisNames(variables);
        boolean startsKafkaItself = container.script().contains("kafka-server-start");
        boolean ignoresVariables = startsKafkaItself || isBitnami && container.mount().exists();
        if (!ignoresVariables && isBitnami) {
            asBitnami();
        } else if (!ignoresVariables) {
            asApache();
        }
        OVERRIDE.matcher(container.script()).results().forEach(override -> settings.put(override.group(1), Shape.UNKNOWN));
        // Confluent's script writes over a mounted file, unless it is read-only.
        boolean usesFile = name.image() != Image.CONFLUENT && !startsKafkaItself;
        boolean showsFile = !container.mount().exists() || usesFile && container.mount().text().isPresent();
        boolean showsAll = showsAllVariables() && showsFile;
        boolean whole = showsAll && hasKnownDefaults();
        if (whole && !container.mount().exists()) {
            addDefaults();
        }
        Launch launch = new Launch(container.name(), name.image(), name.release(), whole, container.files(), container.hosts(),
            container.replicas(), whole ? clusterId() : Optional.empty(), showsAll ? obstacles() : List.of(),
            container.site(), whole && !container.mount().exists() ? lacking() : Set.of(),
            ignoresVariables ? List.of() : ignored(),
            showsAllVariables() ? JvmOptions.of(container.image(), name.image(), variables) : Jvm.UNKNOWN);
        return new Described(usesFile ? container.mount().text().orElse("") : "", settings, launch);
    }

    /** An env file with both an id and roles is a node's own. One that several nodes share lacks the id. */
    private boolean showsAllVariables() {
        if (container.image().isEmpty() && !(settings.containsKey(ROLES) && (settings.containsKey("node.id")
            || settings.containsKey("broker.id")))) {
            return false;
        }
        Matcher ownStart = OWN_START.matcher(container.script());
        boolean runsImagesScript = container.script().isEmpty()
            || ownStart.find() && !DOES_MORE.matcher(ownStart.replaceAll("")).find();
        return runsImagesScript && !container.hasUnseen();
    }

    /** Up to 3.5, Bitnami's image filled in a whole single node. */
    private boolean hasKnownDefaults() {
        if (name.image() == Image.BITNAMI) {
            return !name.isBefore("3.6") && (name.release().isPresent() || !variables.containsKey("KAFKA_ENABLE_KRAFT"));
        }
        return name.image() != Image.OTHER;
    }

    private void asApache() {
        variables.forEach((variable, value) -> {
            if (variable.startsWith("KAFKA_")) {
                settings.put(key(variable, "KAFKA_").replace("...", "-").replace("..", "_"), value);
            }
        });
        boolean isOnlyController = "controller".equals(settings.get(ROLES));
        if (isOnlyController) {
            settings.remove(ADVERTISED, "");
        }
        boolean lacksListeners = settings.containsKey(BOUND) ? settings.get(BOUND).isEmpty() : showsAllVariables();
        if (lacksListeners && !isOnlyController && !settings.getOrDefault(ADVERTISED, "").isEmpty()) {
            settings.put(BOUND, settings.get(ADVERTISED).replaceAll("://[^:]*:", "://0.0.0.0:"));
        }
    }

    private void asBitnami() {
        variables.forEach((variable, value) -> {
            if (variable.startsWith("KAFKA_CFG_")) {
                settings.put(key(variable, "KAFKA_CFG_"), value);
            }
        });
        variables.forEach((variable, value) -> {
            String key = variable.startsWith("KAFKA_") ? key(variable, "KAFKA_") : "";
            if (BITNAMI_ALIASES.contains(key)) {
                settings.put(key, value);
            } else if (key.endsWith(".command")) {
                settings.put(key.substring(0, key.lastIndexOf('.')), Shape.UNKNOWN);
            }
        });
        // Only some versions of the image have this alias.
        if (variables.containsKey("KAFKA_CONTROLLER_QUORUM_VOTERS")) {
            settings.putIfAbsent("controller.quorum.voters", Shape.UNKNOWN);
        }
    }

    private static String key(String variable, String prefix) {
        return variable.substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '.');
    }

    private void addDefaults() {
        if (name.image() == Image.BITNAMI) {
            BITNAMI_DEFAULTS.forEach(settings::putIfAbsent);
        } else if (name.image() == Image.CONFLUENT) {
            settings.merge("log.dirs", "/var/lib/kafka/data", (given, standard) -> given.isEmpty() ? standard : given);
        }
    }

    /** Without one, Apache's image has the same for all containers, and Bitnami's makes one up for each. */
    private Optional<String> clusterId() {
        Optional<String> given = clusterIdVariable().map(variables::get);
        if (given.isPresent()) {
            return given.map(id -> id.replaceFirst("==$", "")).filter(id -> id.matches("[\\w-]{1,64}"));
        }
        return switch (name.image()) {
            case APACHE -> Optional.of(APACHE_CLUSTER_ID);
            case BITNAMI -> Optional.of("a random one for " + container.name()).filter(any -> !container.name().isEmpty());
            default -> Optional.empty();
        };
    }

    private Optional<String> clusterIdVariable() {
        List<String> names = name.image() == Image.BITNAMI ? List.of("KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CLUSTER_ID")
            : List.of("CLUSTER_ID");
        return names.stream().filter(variable -> !variables.getOrDefault(variable, "").isEmpty()).findFirst();
    }

    /** Bitnami's script writes these settings itself. */
    private Set<Credential> lacking() {
        if (name.image() != Image.APACHE && name.image() != Image.CONFLUENT) {
            return Set.of();
        }
        Set<Credential> lacking = EnumSet.allOf(Credential.class);
        variables.forEach((variable, value) -> {
            boolean mayNameFile = value.contains("login.config") || value.contains(Shape.UNKNOWN) || value.contains("@");
            if (variable.contains("JAAS") || variable.matches(".*_(OPTS|OPTIONS|ARGS)") && mayNameFile) {
                lacking.remove(Credential.JAAS);
            }
            if (variable.contains("KEYSTORE") || variable.contains("ENGINE_FACTORY") || variable.contains("PROVIDER")) {
                lacking.remove(Credential.KEY_STORE);
            }
        });
        return lacking;
    }

    private List<String> ignored() {
        if (name.image().compareTo(Image.OTHER) >= 0) {
            return List.of();
        }
        Set<String> defined = Definitions.all().stream().map(Definition::name).collect(Collectors.toSet());
        return variables.keySet().stream().filter(variable -> variable.matches("KAFKA_[A-Z0-9_]{1,80}")).filter(variable -> {
            String key = key(variable, variable.startsWith("KAFKA_CFG_") ? "KAFKA_CFG_" : "KAFKA_");
            return !defined.contains(key) || !settings.containsKey(key);
        }).sorted().toList();
    }

    private List<Obstacle> obstacles() {
        List<Obstacle> found = new ArrayList<>();
        if (settings.containsKey(ROLES) && name.isBefore(TAKES_ANY_CLUSTER_ID)) {
            clusterIdVariable().filter(variable -> !variables.get(variable).contains(Shape.UNKNOWN))
                .filter(variable -> !UUID.matcher(variables.get(variable).strip()).matches())
                .ifPresent(variable -> found.add(new Obstacle(variable, Fault.NO_UUID, true)));
        }
        boolean isConfluent = name.image() == Image.CONFLUENT;
        if (isConfluent || name.image() == Image.UNSTATED) {
            REFUSED_BY_CONFLUENT.stream().filter(this::isSet)
                .forEach(variable -> found.add(new Obstacle(variable, Fault.SET, isConfluent)));
        }
        if (!isSet("KAFKA_PROCESS_ROLES") || !isConfluent && name.image() != Image.APACHE) {
            return found;
        }
        // Later versions of the scripts may ask for less.
        boolean isKnownScript = name.isBefore(isConfluent ? "4.1" : "3.9");
        String advertised = variables.getOrDefault("KAFKA_ADVERTISED_LISTENERS", "");
        boolean isOnlyController = variables.get("KAFKA_PROCESS_ROLES").equals("controller");
        if (isOnlyController && isSet("KAFKA_ADVERTISED_LISTENERS")) {
            found.add(new Obstacle("KAFKA_ADVERTISED_LISTENERS", Fault.SET, isKnownScript));
        }
        boolean wantsDynamicQuorum = variables.get("KAFKA_PROCESS_ROLES").contains("controller")
            && isSet("KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS") && !container.mount().exists();
        if (!isConfluent && wantsDynamicQuorum) {
            // It formats without --standalone or any other flag for a dynamic quorum.
            need(found, name.isBefore("4.4"), "KAFKA_CONTROLLER_QUORUM_VOTERS");
        }
        if (isConfluent) {
            need(found, true, "CLUSTER_ID");
            if (!isOnlyController) {
                need(found, true, "KAFKA_ADVERTISED_LISTENERS");
            }
            if (advertised.contains("SSL://")) {
                need(found, isKnownScript, "KAFKA_SSL_KEYSTORE_FILENAME", "KAFKA_SSL_KEY_CREDENTIALS",
                    "KAFKA_SSL_KEYSTORE_CREDENTIALS");
            }
            if (advertised.contains("SASL_")) {
                need(found, isKnownScript, "KAFKA_OPTS");
            }
        }
        return found;
    }

    private void need(List<Obstacle> found, boolean certain, String... needed) {
        Stream.of(needed).filter(variable -> variables.getOrDefault(variable, "").isEmpty())
            .forEach(variable -> found.add(new Obstacle(variable, Fault.MISSING, certain)));
    }

    /** Whether it certainly has a value. */
    private boolean isSet(String variable) {
        return !variables.getOrDefault(variable, "").replace(Shape.UNKNOWN, "").isEmpty();
    }
}
