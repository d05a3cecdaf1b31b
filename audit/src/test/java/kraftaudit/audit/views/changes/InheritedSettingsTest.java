package kraftaudit.audit.views.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import kraftaudit.audit.facts.replicas.TopicSettings;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.junit.jupiter.api.Test;

/** The table of inherited settings is Kafka's. {@code -Dgolden.rewrite=true} writes it. */
class InheritedSettingsTest {
    @Test
    void everySynonymOfKafkaIsKnown() throws IOException {
        Map<String, String> kafka = new TreeMap<>();
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.forEach((topic, synonyms) -> synonyms.forEach(synonym ->
            kafka.put(synonym.name(), topic)));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.write(Path.of("src/main/resources/kraftaudit/audit/facts/replicas/topic-synonyms.properties"),
                kafka.entrySet().stream().map(Object::toString).toList());
        }
        assertEquals(kafka, TopicSettings.BY_BROKER_KEY);
    }
}
