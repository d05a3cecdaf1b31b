package kraftaudit.audit.facts.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.Definition;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Release;
import kraftaudit.reader.settings.Shape;

/** The settings of a node as one release reads them, with that release's defaults. */
final class Values {
    /** Stands for a host that a provider or a template fills in. */
    static final String UNKNOWN_HOST = "HOST";

    private static final int LONGEST_SHOWN = 80;
    /** Keys that are always taken from a text log, unless it prints null for them. */
    private static final List<String> NULL_IN_DUMP = List.of(Listener.ADVERTISED, Listener.BETWEEN_BROKERS, "log.dirs");

    /** Kafka looks up each word of these, so it accepts none that was withheld. */
    private static final List<String> NAMES = List.of(Listener.BETWEEN_BROKERS, Listener.BROKER_PROTOCOL,
        Listener.CONTROLLER_NAMES, "early.start.listeners", "metrics.recording.level", "sasl.mechanism.inter.broker.protocol");

    private final ServerSettings settings;
    private final Release release;
    private final Map<String, Definition> definitions;

    private Values(ServerSettings settings, Release release) {
        this.settings = settings;
        this.release = release;
        definitions = Definitions.settings(release.toString());
    }

    /** One for each release, in their order. */
    static List<Values> of(ServerSettings settings, List<Release> releases) {
        return releases.stream().map(release -> new Values(settings, release)).toList();
    }

    /** Ends a check before its conclusion: with a refusal, a doubt, or neither if another check reports the cause. */
    static final class Stop extends Exception {
        private static final long serialVersionUID = 1L;

        final transient Optional<Refusal> refusal;
        final transient Optional<Doubt> doubt;

        private Stop(Optional<Refusal> refusal, Optional<Doubt> doubt) {
            super(null, null, false, false);
            this.refusal = refusal;
            this.doubt = doubt;
        }
    }

    /** One of Kafka's conditions. */
    interface Check {
        void run(Values values) throws Stop;
    }

    static Stop refusal(Refusal.Kind kind, String key, String what) {
        return new Stop(Optional.of(new Refusal(kind, key, what)), Optional.empty());
    }

    static Stop doubt(Doubt.Kind kind, String key) {
        return new Stop(Optional.empty(), Optional.of(new Doubt(kind, key)));
    }

    static void require(boolean holds, String key, String otherwise) throws Stop {
        if (!holds) {
            throw refusal(Refusal.Kind.WRONG, key, otherwise);
        }
    }

    /** A value, or a part of one, for a sentence. The reader has already withheld what does not fit its key. */
    static String shown(String value) {
        if (value.isEmpty()) {
            return "empty";
        }
        return Shape.isWithheld(value) || value.length() > LONGEST_SHOWN ? "a text that is not shown here" : value;
    }

    ServerSettings settings() {
        return settings;
    }

    /** Whether the settings are those of a text log, which prints the defaults too, and null for what has none. */
    boolean isPrinted() {
        return settings.form() == ServerSettings.Form.TEXT_LOG;
    }

    Map<String, Definition> definitions() {
        return definitions;
    }

    boolean behaves(Behaviour behaviour) {
        return behaviour.isIn(release);
    }

    boolean isRelease(String name) {
        return release.toString().equals(name);
    }

    boolean defines(String... keys) {
        return Stream.of(keys).allMatch(definitions::containsKey);
    }

    /** Whether the node sets a key that its release knows. */
    boolean isSet(String key) throws Stop {
        if (!defines(key) || settings.leavesAtDefault(key)) {
            return false;
        }
        if (!settings.has(key) && isPrinted() && NULL_IN_DUMP.contains(key)) {
            return false;
        }
        if (!settings.has(key)) {
            throw doubt(Doubt.Kind.LEFT_OUT, "");
        }
        return true;
    }

    /** As it is written, whether or not it is well formed. */
    String written(String key) throws Stop {
        return settings.value(key).or(() -> withUnknownHosts(key)).orElseThrow(() -> doubt(Doubt.Kind.PROVIDER, ""));
    }

    /** Where a provider fills in only hosts or ports, the rest of the addresses is still known. Port 0 clashes with no other. */
    private Optional<String> withUnknownHosts(String key) {
        return Optional.ofNullable(settings.values().get(key)).filter(any -> key.matches(".*listeners|controller\\.quorum\\..*"))
            .map(list -> list.replaceAll("(?<=://|@)[\\w.${}-]*\\$\\{}[\\w.-]*(?=:)", UNKNOWN_HOST))
            .map(list -> list.replaceAll(":[0-9]*\\$\\{}[0-9]*(?=\\s*(,|$))", ":0"))
            .filter(list -> !list.contains("${") && !list.contains("{{"));
    }

    /** The value in force; empty where Kafka has null. */
    Optional<String> text(String key) throws Stop {
        if (!isSet(key)) {
            return Optional.ofNullable(definitions.get(key)).flatMap(Definition::defaultValue);
        }
        String value = written(key);
        if (ValueChecks.fault(definitions.get(key), value).isPresent()) {
            throw new Stop(Optional.empty(), Optional.empty());
        }
        return Optional.of(whole(key, value));
    }

    /** An address or a name that was withheld is malformed. Kafka may accept any other such value. */
    String whole(String key, String value) throws Stop {
        boolean isAddress = List.of(Listener.BOUND, Listener.ADVERTISED).contains(key)
            || key.startsWith("controller.quorum.") && behaves(Behaviour.MATCHES_WHOLE_ADDRESSES);
        if (value.equals(Shape.WITHHELD) && !isAddress && !NAMES.contains(key)) {
            throw doubt(Doubt.Kind.NOT_CHECKED, key.startsWith("listener.name.") ? "a setting of one listener" : key);
        }
        return value;
    }

    Optional<Long> number(String key) throws Stop {
        return text(key).map(Long::parseLong);
    }

    boolean isTrue(String key) throws Stop {
        return text(key).map(Boolean::parseBoolean).orElse(false);
    }

    /** Older releases define many lists as text, split it themselves, and skip empty entries. */
    List<String> list(String key) throws Stop {
        List<String> entries = text(key).map(Values::entries).orElse(List.of());
        if (defines(key) && definitions.get(key).type() != Definition.Type.LIST) {
            return entries.stream().filter(entry -> !entry.isEmpty()).toList();
        }
        return defines(key) && definitions.get(key).has("drops-repeats") ? entries.stream().distinct().toList() : entries;
    }

    static List<String> entries(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split("\\s*,\\s*", -1));
    }

    boolean isBroker() throws Stop {
        return list("process.roles").contains("broker");
    }

    boolean isController() throws Stop {
        return list("process.roles").contains("controller");
    }

    List<String> logDirectories() throws Stop {
        return list(isSet("log.dirs") ? "log.dirs" : "log.dir");
    }
}
