package kraftaudit.reader.deployment;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.deployment.ImageFact.Claim;
import kraftaudit.reader.settings.Caveats;
import kraftaudit.reader.settings.Definition;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Launch.Credential;
import kraftaudit.reader.settings.Launch.Image;
import kraftaudit.reader.settings.Shape;

/** What the start script of an image makes of a container's variables. Without a known script, only the values that are set. */
final class StartScript {
    private static final String PREFIX = "KAFKA_";
    private static final String OTHER_PREFIX = "KAFKA_CFG_";
    private static final String ROLES = "process.roles";
    private static final String BOUND = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String STARTS_KAFKA = "kafka-server-start";
    private static final Pattern VARIABLE = Pattern.compile("\\b(KAFKA_\\w++|CLUSTER_ID)");
    private static final Pattern OVERRIDE = Pattern.compile("--override[ =]++[\"']?([a-z0-9.]++)=");
    private static final Pattern ONLY_IMAGES_START = Pattern.compile("(/__cacert_entrypoint\\.sh ?)?((/bin/)?(ba)?sh -c )?"
        + "(exec )?(/etc/(confluent|kafka)/docker/run)?|(/opt/bitnami/scripts/kafka)?/entrypoint\\.sh( \\S*/run\\.sh)?");
    /** The settings whose values are no secrets. */
    private static final Set<String> DEFINED = Definitions.all().stream()
        .filter(definition -> definition.type() != Definition.Type.PASSWORD).map(Definition::name)
        .filter(name -> !name.endsWith(".url") && !name.endsWith(".cmd")).collect(Collectors.toSet());

    private final Container container;
    private final ImageName name;
    private final Map<String, String> variables;
    private final String prefix;
    private final Map<String, String> settings = new HashMap<>();
    private final List<String> gaps;
    private final List<String> files;

    private StartScript(Container container) {
        this.container = container;
        name = ImageName.of(container.image());
        variables = new HashMap<>(container.variables());
        gaps = new ArrayList<>(container.origin().gaps());
        files = new ArrayList<>(container.origin().files());
        // A command can set or remove any variable that it names.
        VARIABLE.matcher(container.script()).results().forEach(named -> variables.put(named.group(), Shape.UNKNOWN));
        prefix = switch (name.image()) {
            case APACHE, CONFLUENT -> PREFIX;
            case BITNAMI -> OTHER_PREFIX;
            case OTHER, UNSTATED -> definedWith(OTHER_PREFIX) >= Math.max(1, definedWith(PREFIX)) ? OTHER_PREFIX : PREFIX;
        };
    }

    static Described run(Container container) {
        return new StartScript(container).run();
    }

    /** Whether a container is a broker or a controller. Clients and tools have variables that begin with KAFKA too. */
    static boolean isNode(String image, Map<String, String> variables, String script, List<Container.Mount> mounts) {
        boolean hasNodeVariables = Stream.of("PROCESS_ROLES", "LISTENERS", "ADVERTISED_LISTENERS")
            .anyMatch(key -> variables.containsKey(PREFIX + key) || variables.containsKey(OTHER_PREFIX + key));
        boolean isKnownImage = ImageName.of(image).image().compareTo(Image.OTHER) < 0;
        return hasNodeVariables || script.contains(STARTS_KAFKA) || isKnownImage
            && (ONLY_IMAGES_START.matcher(script).matches() || mounts.stream().anyMatch(Container.Mount::mayHoldSettings));
    }

    private long definedWith(String start) {
        return variables.keySet().stream().filter(variable -> variable.startsWith(PREFIX) && DEFINED.contains(key(variable)))
            .filter(variable -> variable.startsWith(OTHER_PREFIX) == start.equals(OTHER_PREFIX)).count();
    }

    private Described run() {
        boolean isEnvFile = name.image() == Image.UNSTATED && prefix.equals(PREFIX);
        boolean hasOwnScript = hasOwnScript();
        if (!name.hasKnownScript() && !isEnvFile) {
            gaps.add("what the start script of " + (container.image().isEmpty() ? "its image" : "this image and tag")
                + " adds or checks");
        }
        boolean isKnown = (name.hasKnownScript() || isEnvFile) && !hasOwnScript;
        if (!container.script().contains(STARTS_KAFKA)) {
            readVariables(isKnown);
        }
        OVERRIDE.matcher(container.script()).results().forEach(override -> settings.put(override.group(1), Shape.UNKNOWN));
        int gapsWithoutFile = gaps.size();
        Optional<String> file = mountedFile(isKnown);
        boolean isComplete = isComplete(isEnvFile, file.isPresent());
        boolean whole = isKnown && isComplete && gaps.size() == gapsWithoutFile && !container.origin().hasUnseen();
        if (isKnown) {
            hideWhatMayBeDerived();
        }
        hiddenVolume();
        boolean onlyVariables = whole && file.isEmpty();
        List<String> missing = hasOwnScript ? List.of() : fatalVariables(Claim.NEEDS, onlyVariables);
        List<String> forbidden = hasOwnScript ? List.of() : fatalVariables(Claim.REFUSES, onlyVariables);
        Image image = name.image() == Image.UNSTATED && !isEnvFile ? Image.BITNAMI : name.image();
        Launch launch = new Launch(container.name(), image, name.release(), whole, files, container.hosts(), container.replicas(),
            clusterId(whole), missing, forbidden, container.site(),
            onlyVariables && !isEnvFile ? lacking() : Set.of(), isKnown && !isEnvFile ? ignored() : List.of(),
            whole && !container.image().contains("kafka-native") && HeapOptions.isInverted(variables),
            caveats(isKnown, hasOwnScript));
        return new Described(file.orElse(""), settings, launch);
    }

    private boolean hasOwnScript() {
        boolean hasOwnCommand = !ONLY_IMAGES_START.matcher(container.script()).matches();
        if (hasOwnCommand) {
            gaps.add("what its own command sets, also with --override (give the properties file that Kafka gets)");
        }
        List<String> covering = container.mounts().stream()
            .filter(mount -> name.subjects(Claim.OWNS).stream().anyMatch(mount::overlaps))
            .map(mount -> "what is mounted over the image's own files at " + Container.shown(mount.target())).toList();
        gaps.addAll(covering);
        return hasOwnCommand || !covering.isEmpty();
    }

    /** A script that is not known may skip an empty variable, and may take the other prefix too. */
    private void readVariables(boolean isKnown) {
        Map<String, String> ofOtherPrefix = new HashMap<>();
        variables.forEach((variable, value) -> {
            if (variable.startsWith(PREFIX)) {
                boolean isOwn = variable.startsWith(OTHER_PREFIX) == prefix.equals(OTHER_PREFIX);
                (isOwn ? settings : ofOtherPrefix).put(key(variable), value.isEmpty() && !isKnown ? Shape.UNKNOWN : value);
            }
        });
        if (!name.hasKnownScript()) {
            ofOtherPrefix.forEach((key, value) -> settings.compute(key, (same, own) -> value.equals(own) ? own : Shape.UNKNOWN));
        }
    }

    private static String key(String variable) {
        return variable.replaceFirst("^KAFKA_(CFG_)?", "").toLowerCase(Locale.ROOT).replace('_', '.').replace("...", "-")
            .replace("..", "_");
    }

    /** A script that is not known may prefer the file or the variables. */
    private Optional<String> mountedFile(boolean isKnown) {
        Optional<String> used = Optional.empty();
        for (Container.Mount mount : container.mounts()) {
            boolean isRead = name.subjects(Claim.READS).stream().anyMatch(mount::overlaps);
            if (!isRead && !mount.mayHoldSettings()) {
                continue;
            }
            Optional<InputFiles.Text> text = mount.settings().filter(any -> mount.mayHoldSettings());
            text.ifPresent(found -> files.add(found.name()));
            if (text.isEmpty()) {
                gaps.add("the volume at " + Container.shown(mount.target()) + ", which may hold further settings");
            } else if (isKnown && !isRead) {
                gaps.add("the file at " + Container.shown(mount.target()) + ", where this image does not read it");
            } else {
                used = text.map(InputFiles.Text::content);
            }
        }
        if (used.isPresent() && !isKnown) {
            settings.replaceAll((key, value) -> Shape.UNKNOWN);
        }
        return used;
    }

    /** An env file with both an id and roles is a node's own. One that several nodes share lacks the id. */
    private boolean isComplete(boolean isEnvFile, boolean hasFile) {
        boolean hasId = settings.containsKey("node.id") || settings.containsKey("broker.id");
        if (isEnvFile && !(hasId && settings.containsKey(ROLES))) {
            gaps.add("the variables that the node gets from elsewhere");
            return false;
        }
        if (name.image() == Image.APACHE && settings.isEmpty() && !hasFile && gaps.isEmpty()) {
            gaps.add("the image's own settings, which it uses when it gets none");
            return false;
        }
        return true;
    }

    /** The shell scripts that were read derive missing listeners from the advertised ones, and drop an empty variable. */
    private void hideWhatMayBeDerived() {
        boolean advertises = settings.containsKey(ADVERTISED) && !"controller".equals(settings.get(ROLES));
        if (advertises && settings.getOrDefault(BOUND, "").isEmpty()) {
            settings.put(BOUND, Shape.UNKNOWN);
            gaps.add("the listeners that its image derives without KAFKA_LISTENERS");
        }
        settings.replace(ADVERTISED, "", Shape.UNKNOWN);
    }

    private void hiddenVolume() {
        for (String path : name.subjects(Claim.DECLARES)) {
            List<String> around = container.mounts().stream().map(mount -> mount.target().replaceFirst("/?$", "/"))
                .filter((path + "/")::startsWith).toList();
            if (!around.isEmpty() && !around.contains(path + "/") && settings.getOrDefault("log.dirs", path).contains(path)) {
                gaps.add("whether " + path + " is on its volume (some tags of this image put a volume of their own there)");
            }
        }
    }

    /** A part of a password can look like a variable, so only those in harmless places are named. */
    private Caveats caveats(boolean isKnown, boolean hasOwnScript) {
        Set<String> unset = new TreeSet<>(container.origin().unset().getOrDefault("", Set.of()));
        boolean mayHaveOtherFiles = container.origin().hasUnseen() && !unset.isEmpty();
        Set<String> assumed = new HashSet<>(isKnown && !mayHaveOtherFiles ? Set.of() : settings.keySet());
        container.origin().unset().forEach((variable, names) -> {
            String key = variable.startsWith(PREFIX) ? key(variable) : "";
            boolean isHarmless = DEFINED.contains(key) || variable.matches("CLUSTER_ID|KAFKA_HEAP_OPTS|(KAFKA_)?JMX_PORT");
            if (isHarmless) {
                unset.addAll(names);
            }
            if (!names.isEmpty()) {
                assumed.addAll(key.equals(ADVERTISED) ? List.of(key, BOUND) : List.of(key));
            }
        });
        return new Caveats(gaps, unset.stream().map(Container::shown).toList(), assumed, hasOwnScript);
    }

    /** @param whole whether all variables are known, so that the image uses its default if none has an id */
    private Optional<String> clusterId(boolean whole) {
        return Optional.ofNullable(variables.get("CLUSTER_ID")).filter(id -> !id.isEmpty())
            .or(() -> name.subjects(Claim.FORMATS).stream().filter(id -> whole && name.hasKnownScript()).findFirst())
            .map(id -> id.replaceFirst("==$", "")).filter(id -> id.matches("[\\w-]{1,64}"))
            .map(id -> name.subjects(Claim.WRAPS).isEmpty() ? id : "Some(" + id + ")");
    }

    private Set<Credential> lacking() {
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
        return variables.keySet().stream().filter(variable -> variable.matches("KAFKA_[A-Z0-9_]{1,80}"))
            .filter(variable -> !DEFINED.contains(key(variable)) || !settings.containsKey(key(variable))).sorted().toList();
    }

    /** Returns the variables on which the script ends. What was not read for this tag is only a doubt. */
    private List<String> fatalVariables(Claim claim, boolean onlyVariables) {
        List<String> fatal = new ArrayList<>();
        for (ImageFact fact : name.facts().stream().filter(one -> one.claim() == claim).toList()) {
            // The shell scripts see only the variables, but the format also reads a mounted file.
            boolean seesAll = fact.when() == ImageFact.When.DYNAMIC_QUORUM ? onlyVariables : !container.origin().hasUnseen();
            for (String variable : fact.subjectsFor(variables)) {
                String value = variables.getOrDefault(variable, "");
                boolean isMissing = claim == Claim.NEEDS && value.isEmpty() && name.image() != Image.UNSTATED;
                boolean ends = isMissing || claim == Claim.REFUSES && !value.replace(Shape.UNKNOWN, "").isEmpty();
                if (ends && seesAll && !fact.tags().isEmpty()) {
                    fatal.add(variable);
                } else if (ends) {
                    gaps.add(0, "whether its image starts " + (isMissing ? "without " : "with ") + variable + " (some tags do not"
                        + (variable.equals("KAFKA_PORT") ? "; Kubernetes sets it for a Service named kafka)" : ")"));
                }
            }
        }
        return fatal;
    }
}
