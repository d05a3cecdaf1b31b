package kraftaudit.reader.identity;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Caveats;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.HarmlessKeys;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.SettingValue;
import kraftaudit.reader.settings.Shape;

/**
 * What the settings of a node say about harmless keys. The values of other keys are not kept.
 *
 * @param values       trimmed, as Kafka does
 * @param overriddenIn for each key whose value comes from variables that lie over the file, the name of their file
 * @param launch       how its container is started; empty for a plain file
 * @param comparable   all settings, also the secret ones, in a form that only allows comparing them
 */
@SuppressWarnings("exports")
public record ServerSettings(SortedMap<String, String> values, Form form, SortedMap<String, String> overriddenIn,
    Optional<Launch> launch, ComparableSettings comparable) {
    /** The keys that are kept, and that {@code collect} copies. None can hold a credential. */
    public static final List<String> KEYS = List.copyOf(HarmlessKeys.ALL);

    private static final List<String> EXAMPLES = List.of("/tmp/kafka-logs", "/tmp/kraft-combined-logs", "/tmp/kraft-broker-logs",
        "/tmp/kraft-controller-logs");

    public ServerSettings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        overriddenIn = Collections.unmodifiableSortedMap(new TreeMap<>(overriddenIn));
    }

    /** Where the settings come from, which decides what a missing key means. */
    public enum Form {
        /** A whole properties file. */
        FILE,
        /** What {@code collect} took from a file: all harmless keys, but not those of single listeners. */
        COLLECTED,
        /** What the first releases of {@code collect} took, which were only some thirty keys. */
        COLLECTED_EARLIER,
        /** The variables of a container, to which its image adds settings of its own. */
        VARIABLES,
        /** Some of what a running process printed into its text log, defaults included. */
        TEXT_LOG
    }

    /** These settings with the variables of a container over them, which come from a file of the given name. */
    public ServerSettings under(ServerSettings variables, String name) {
        SortedMap<String, String> all = new TreeMap<>(values);
        if (variables.launch.filter(container -> container.image() == Launch.Image.BITNAMI).isPresent()) {
            // It is not known whether that image prefers the file or the variables.
            variables.values.forEach((key, value) -> all.compute(key, (same, own) -> value.equals(own) ? own : Shape.UNKNOWN));
        } else {
            all.putAll(variables.values);
        }
        SortedMap<String, String> sources = new TreeMap<>(overriddenIn);
        variables.values.keySet().forEach(key -> sources.put(key, name));
        Set<String> overridden = new HashSet<>(variables.values.keySet());
        overridden.addAll(variables.comparable.values().keySet());
        return new ServerSettings(all, form, sources, launch, comparable.with(overridden,
            key -> Shape.UNKNOWN.equals(all.get(key)) ? SettingValue.UNKNOWN : variables.compared(key)));
    }

    /** The value of any setting, for comparing it with that of another source. */
    public SettingValue compared(String key) {
        Caveats caveats = launch.map(Launch::caveats).orElse(Caveats.NONE);
        if (caveats.mayBeRewritten() || caveats.assumed().contains(key) || Shape.UNKNOWN.equals(values.get(key))
                || comparable == ComparableSettings.NONE) {
            return SettingValue.UNKNOWN;
        }
        boolean hasAllKeys = (form == Form.FILE || form == Form.VARIABLES) && isWhole();
        boolean isCovered = hasAllKeys || has(key) || leavesAtDefault(key) || comparable.printed().contains(key);
        return comparable.values().getOrDefault(key, isCovered ? SettingValue.DEFAULT : SettingValue.UNKNOWN);
    }

    /** Only the harmless keys count. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ServerSettings that && values.equals(that.values) && form == that.form
            && overriddenIn.equals(that.overriddenIn) && launch.equals(that.launch);
    }

    @Override
    public int hashCode() {
        return Objects.hash(values, form, overriddenIn, launch);
    }

    /** Whether the node has Kafka's default for a key that is missing here. If not, its value is unknown. */
    public boolean leavesAtDefault(String key) {
        return !has(key) && switch (form) {
            case FILE, VARIABLES -> isWhole() && HarmlessKeys.contains(key);
            case COLLECTED -> HarmlessKeys.ALL.contains(key);
            case COLLECTED_EARLIER -> HarmlessKeys.ALWAYS_COLLECTED.contains(key);
            case TEXT_LOG -> false;
        };
    }

    private boolean isWhole() {
        return launch.map(Launch::whole).orElse(form != Form.VARIABLES);
    }

    /** Whether the file sets the key, even to something that only the node can resolve. */
    public boolean has(String key) {
        return values.containsKey(key);
    }

    /** Empty if the key is not set, or a config provider or a template fills it in. */
    public Optional<String> value(String key) {
        return Optional.ofNullable(values.get(key)).filter(value -> !value.contains("${") && !value.contains("{{"));
    }

    /** Also empty if the value was withheld as a possible secret, or if it rests on an assumption about its container. */
    public Optional<String> wholeValue(String key) {
        Caveats caveats = launch.map(Launch::caveats).orElse(Caveats.NONE);
        return value(key).filter(value -> !Shape.isWithheld(value))
            .filter(value -> !caveats.mayBeRewritten() && !caveats.assumed().contains(key));
    }

    /** The parts between commas. */
    public List<String> list(String key) {
        return value(key).stream().flatMap(value -> Stream.of(value.split(","))).map(String::trim)
            .filter(part -> !part.isEmpty()).toList();
    }

    public OptionalInt nodeId() {
        return number(has("node.id") ? "node.id" : "broker.id");
    }

    /** The ids in controller.quorum.voters, sorted. */
    public List<Integer> voterIds() {
        return list("controller.quorum.voters").stream().filter(voter -> voter.matches("[0-9]{1,9}@.*"))
            .map(voter -> Integer.valueOf(voter.substring(0, voter.indexOf('@')))).sorted().toList();
    }

    /** The min.insync.replicas that a node gets from this file, which is 1 if it sets none. */
    public OptionalInt minIsr() {
        return has("min.insync.replicas") ? number("min.insync.replicas").stream().filter(least -> least > 0).findFirst()
            : OptionalInt.of(1);
    }

    private OptionalInt number(String key) {
        return value(key).filter(text -> text.matches("[0-9]{1,10}") && Long.parseLong(text) <= Integer.MAX_VALUE).stream()
            .mapToInt(Integer::parseInt).findFirst();
    }

    public boolean isController() {
        return list("process.roles").contains("controller");
    }

    public boolean isBroker() {
        return list("process.roles").contains("broker");
    }

    public boolean isInZooKeeperMode() {
        return has("zookeeper.connect") && values.getOrDefault("process.roles", "").isEmpty();
    }

    /** Whether it names a log directory of the example settings that come with Kafka. */
    public boolean hasExampleDirectories() {
        return !Collections.disjoint(EXAMPLES, directories());
    }

    /** All log directories, that of the metadata log first. */
    public List<String> directories() {
        List<String> data = list(has("log.dirs") ? "log.dirs" : "log.dir");
        boolean unresolved = Stream.of("metadata.log.dir", "log.dirs").anyMatch(key -> has(key) && value(key).isEmpty())
            || Stream.concat(list("metadata.log.dir").stream(), data.stream()).anyMatch(Shape::isWithheld);
        return unresolved ? List.of() : Stream.concat(list("metadata.log.dir").stream(), data.stream())
            .map(path -> path.replaceFirst("(?<=.)/$", "")).distinct().toList();
    }

    /** Host and port of each controller that the node asks for the leader. */
    public List<String> controllers() {
        List<String> servers = list("controller.quorum.bootstrap.servers");
        return (servers.isEmpty() ? list("controller.quorum.voters") : servers).stream()
            .map(address -> address.substring(address.indexOf('@') + 1)).toList();
    }
}
