package kraftaudit.audit.facts.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.ServerSettings;

/** The settings in force on one node. Each answer is empty unless it is known, and the same for all possible releases. */
public final class NodeSettings {
    private final int id;
    private final ServerSettings given;
    private final Releases releases;
    private final Acceptance acceptance;
    private final List<Values> readings;
    /** Each node is compared with every other, so these are parsed once. */
    private final Map<String, Optional<Endpoint>> addresses = new ConcurrentHashMap<>();
    private final Map<String, Optional<String>> protocols = new ConcurrentHashMap<>();
    private final Optional<List<String>> advertisedNames;
    private final List<String> directories;

    NodeSettings(int id, ServerSettings given, Releases releases, List<Doubt> aboutFile) {
        this.id = id;
        this.given = given;
        this.releases = releases;
        readings = Values.of(given, releases.possible());
        Acceptance ofValues = Acceptance.of(readings);
        acceptance = new Acceptance(ofValues.refusals(), Stream.concat(ofValues.doubts().stream(), aboutFile.stream()).toList());
        advertisedNames = agreed(values -> Optional.of(Listener.names(ListenerChecks.ofBroker(values))));
        directories = given.directories().isEmpty() ? agreed(values -> Optional.of(values.logDirectories())).orElse(List.of())
            : given.directories();
    }

    public static NodeSettings of(int id, ServerSettings given, Releases releases) {
        return new NodeSettings(id, given, releases, List.of());
    }

    private interface Question<T> {
        Optional<T> ask(Values values) throws Stop;
    }

    private <T> Optional<T> agreed(Question<T> question) {
        List<Optional<T>> answers = readings.stream().map(values -> {
            try {
                return question.ask(values);
            } catch (Stop unknown) {
                return Optional.<T>empty();
            }
        }).distinct().toList();
        return answers.size() == 1 ? answers.get(0) : Optional.empty();
    }

    public int id() {
        return id;
    }

    public ServerSettings given() {
        return given;
    }

    public Releases releases() {
        return releases;
    }

    public Acceptance acceptance() {
        return acceptance;
    }

    public Optional<String> text(String key) {
        return agreed(values -> values.text(key));
    }

    public Optional<Long> number(String key) {
        return agreed(values -> values.number(key));
    }

    public Optional<Boolean> flag(String key) {
        return text(key).map(Boolean::parseBoolean);
    }

    /** The name of the listener on which it talks to other brokers. */
    public Optional<String> brokerListener() {
        return agreed(values -> Optional.of(Listener.betweenBrokers(values)));
    }

    /** The names of the controllers' listeners. It connects to the first. */
    public List<String> controllerListeners() {
        return agreed(values -> Optional.of(Listener.controllerNames(values).stream().map(Listener::upper).toList()))
            .orElse(List.of());
    }

    /** The names of the listeners that it tells other brokers. */
    public Optional<List<String>> advertisedNames() {
        return advertisedNames;
    }

    /** The address that it advertises for a listener, or else the one that it binds. The host is empty if Kafka chooses it. */
    public Optional<Endpoint> address(String listener) {
        return addresses.computeIfAbsent(listener, any -> agreed(values -> {
            List<Listener> all = new ArrayList<>(Listener.parse(values, Listener.ADVERTISED));
            all.addAll(Listener.parse(values, Listener.BOUND));
            return all.stream().filter(one -> one.name().equals(listener)).findFirst()
                .filter(one -> one.port() > 0 && !one.host().equals(Values.UNKNOWN_HOST))
                .map(one -> new Endpoint(one.name(), one.host(), one.port()));
        }));
    }

    /** The addresses that it binds. A port that is unknown is 0. */
    public List<Endpoint> bound() {
        return agreed(values -> Optional.of(Listener.parse(values, Listener.BOUND).stream()
            .map(one -> new Endpoint(one.name(), one.host(), one.port())).toList())).orElse(List.of());
    }

    /** Its log directories, which can be Kafka's default. */
    public List<String> directories() {
        return directories;
    }

    /** The ports on which it listens as a controller; none if one of them is unknown. */
    public List<Integer> controllerPorts() {
        List<String> names = controllerListeners();
        return agreed(values -> Optional.of(Listener.parse(values, Listener.BOUND).stream()
            .filter(one -> names.contains(one.name())).map(Listener::port).toList())).filter(ports -> !ports.contains(0))
            .orElse(List.of());
    }

    /** Such as {@code SASL_SSL}. */
    public Optional<String> protocol(String listener) {
        return protocols.computeIfAbsent(listener,
            any -> agreed(values -> Optional.ofNullable(Listener.protocols(values).get(listener))));
    }

    /** The SASL mechanisms that a listener accepts. */
    public Optional<List<String>> mechanisms(String listener) {
        return agreed(values -> Optional.of(ListenerChecks.mechanisms(values, listener)));
    }
}
