package kraftaudit.audit.facts.disk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.settings.Definition;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Value;

/**
 * Finds the retention settings of topics on one broker. The topic's own value comes first, then the dynamic ones of the broker
 * and of all brokers, its server.properties, what its text log printed, and Kafka's default.
 */
final class BrokerSettings {
    /** A default is only known if all releases agree on it. */
    private static final Map<String, Optional<Found>> DEFAULTS = defaults();

    private final Optional<ClusterState> state;
    private final NodeCopy node;
    private final Optional<ServerSettings> printed;
    private final Map<String, RetentionSettings> byTopic = new ConcurrentHashMap<>();

    /** @param value empty if the setting is unknown */
    private record Found(Optional<String> value) {
        static final Found UNKNOWN = new Found(Optional.empty());
    }

    BrokerSettings(Analysis analysis, NodeCopy node) {
        state = analysis.end();
        this.node = node;
        printed = analysis.textLogs().ofNode(node.id()).stream().flatMap(log -> log.settings().stream()).findFirst();
    }

    RetentionSettings of(String topic) {
        return byTopic.computeIfAbsent(topic, this::find);
    }

    private synchronized RetentionSettings find(String topic) {
        Optional<List<String>> policy = value(topic, "cleanup.policy", "log.cleanup.policy")
            .map(list -> Stream.of(list.split(",")).map(String::trim).toList());
        boolean tiered = state.filter(end -> end.isTiered(topic)).isPresent();
        // Until Kafka closes a preallocated segment, its file is longer than its messages.
        boolean lengthsMislead = value(topic, "preallocate", "log.preallocate").flatMap(BrokerSettings::flag).orElse(false)
            && !node.disks().stream().allMatch(disk -> disk.stoppedInOrder() || !disk.servedBroker());
        OptionalLong bytes = number(value(topic, "retention.bytes", "log.retention.bytes"));
        return new RetentionSettings(policy.map(words -> words.contains("delete")),
            policy.map(words -> words.contains("compact")), retentionMs(topic),
            lengthsMislead && bytes.orElse(-1) >= 0 ? OptionalLong.empty() : bytes,
            number(value(topic, "segment.bytes", "log.segment.bytes").filter(text -> !text.startsWith("-"))),
            number(value(topic, "min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms")),
            number(value(topic, "max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms")),
            ratio(value(topic, "min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio")),
            ofNode("log.cleaner.enable").flatMap(Found::value).flatMap(BrokerSettings::flag), tiered);
    }

    private OptionalLong retentionMs(String topic) {
        Optional<Found> millis = ofTopic(topic, "retention.ms").or(() -> ofBroker("log.retention.ms"));
        if (millis.isPresent()) {
            return number(millis.get().value());
        }
        Optional<Found> minutes = ofNode("log.retention.minutes");
        TimeUnit unit = minutes.isPresent() ? TimeUnit.MINUTES : TimeUnit.HOURS;
        return number(minutes.or(() -> ofNode("log.retention.hours")).flatMap(Found::value)).stream().map(unit::toMillis)
            .findFirst();
    }

    private Optional<String> value(String topic, String topicKey, String brokerKey) {
        return ofTopic(topic, topicKey).or(() -> ofBroker(brokerKey)).flatMap(Found::value);
    }

    /** Like the methods below, it is empty if the key is known not to be set. */
    private Optional<Found> ofTopic(String topic, String key) {
        return dynamic(ConfigResource.topic(topic), key);
    }

    private Optional<Found> ofBroker(String key) {
        return dynamic(ConfigResource.broker(node.id()), key).or(() -> dynamic(ConfigResource.ALL_BROKERS, key))
            .or(() -> ofNode(key));
    }

    private Optional<Found> dynamic(ConfigResource resource, String key) {
        Value value = state.map(end -> end.setting(resource, key)).orElse(Value.UNKNOWN);
        if (value == Value.NONE) {
            return Optional.empty();
        }
        return Optional.of(value instanceof Value.Text text ? new Found(Optional.of(text.text().trim())) : Found.UNKNOWN);
    }

    private Optional<Found> ofNode(String key) {
        List<ServerSettings> sources = Stream.concat(node.settings().stream(), printed.stream()).toList();
        Optional<Found> given = sources.stream().filter(source -> source.has(key)).map(source -> new Found(source.value(key)))
            .findFirst();
        if (given.isPresent()) {
            return given;
        } else if (sources.stream().noneMatch(source -> shows(source, key))) {
            return Optional.of(Found.UNKNOWN);
        }
        return DEFAULTS.getOrDefault(key, Optional.of(Found.UNKNOWN));
    }

    /** Whether a key that is missing from these settings is not set on the node. */
    private static boolean shows(ServerSettings source, String key) {
        if (source.form() == ServerSettings.Form.TEXT_LOG) {
            // It prints null for the keys that take precedence over this one, unless they are set.
            return source.has("log.retention.hours") && (key.equals("log.retention.ms") || key.equals("log.retention.minutes"));
        }
        return !source.values().isEmpty() && source.leavesAtDefault(key);
    }

    private static Map<String, Optional<Found>> defaults() {
        Map<String, Optional<Found>> defaults = new HashMap<>();
        for (Definition definition : Definitions.all()) {
            defaults.merge(definition.name(), definition.defaultValue().map(value -> new Found(Optional.of(value))),
                (one, other) -> one.equals(other) ? one : Optional.of(Found.UNKNOWN));
        }
        return Map.copyOf(defaults);
    }

    private static Optional<Boolean> flag(String text) {
        boolean yes = text.equalsIgnoreCase("true");
        return yes || text.equalsIgnoreCase("false") ? Optional.of(yes) : Optional.empty();
    }

    private static OptionalLong number(Optional<String> text) {
        try {
            return text.stream().mapToLong(Long::parseLong).findFirst();
        } catch (NumberFormatException refusedByKafka) {
            return OptionalLong.empty();
        }
    }

    private static OptionalDouble ratio(Optional<String> text) {
        try {
            return text.stream().mapToDouble(Double::parseDouble).findFirst();
        } catch (NumberFormatException refusedByKafka) {
            return OptionalDouble.empty();
        }
    }
}
