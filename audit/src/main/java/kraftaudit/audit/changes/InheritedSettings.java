package kraftaudit.audit.changes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** The settings of brokers that a topic inherits unless it has its own. */
final class InheritedSettings {
    /** From the broker's key to the topic's, as in Kafka's {@code ServerTopicConfigSynonyms}. */
    static final Map<String, String> TOPIC_KEYS = load();

    private InheritedSettings() {
    }

    private static Map<String, String> load() {
        Properties keys = new Properties();
        try (InputStream in = InheritedSettings.class.getResourceAsStream("topic-synonyms.properties")) {
            keys.load(in);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return keys.stringPropertyNames().stream().collect(Collectors.toUnmodifiableMap(key -> key, keys::getProperty));
    }

    /** Whether a filter names a topic that inherits this attribute of these settings. */
    static boolean reaches(Wanted wanted, ClusterState state, Entity settings, String attribute) {
        Optional<ConfigResource> brokers = settings.resource().filter(resource -> resource.type() == ConfigResource.BROKER);
        if (brokers.isEmpty() || wanted.name().isEmpty() || wanted.principal().isPresent() || !TOPIC_KEYS.containsKey(attribute)
            || !wanted.kinds().isEmpty() && !wanted.kinds().contains(Kind.CONFIG)) {
            return false;
        }
        Wanted named = new Wanted(Set.of(), wanted.name(), OptionalInt.empty(), Optional.empty());
        return state.entities(Kind.TOPIC).filter(named::wants)
            .anyMatch(topic -> !state.setting(ConfigResource.topic(topic.name()), TOPIC_KEYS.get(attribute)).isGiven());
    }
}
