package kraftaudit.audit.facts.replicas;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** The settings of topics in the newest supported release that have a default among the settings of brokers. */
public final class TopicSettings {
    /** From the broker's key to the topic's, as in Kafka's {@code ServerTopicConfigSynonyms}. */
    public static final Map<String, String> BY_BROKER_KEY = load();

    private TopicSettings() {
    }

    private static Map<String, String> load() {
        Properties keys = new Properties();
        try (InputStream in = TopicSettings.class.getResourceAsStream("topic-synonyms.properties")) {
            keys.load(in);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return keys.stringPropertyNames().stream().collect(Collectors.toUnmodifiableMap(key -> key, keys::getProperty));
    }
}
