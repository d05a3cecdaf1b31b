package kraftaudit.reader.record;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.reader.record.MessageDefinition.FieldDefinition;
import kraftaudit.reader.text.Jackson;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;

/** The metadata records that a release defines. */
public final class JarRecords {
    private static final String CLUSTER_ID = "ClusterId";
    /** These limits keep the work small, even if structures contain each other. */
    private static final int HIGHEST_VERSION = 100;
    private static final int MOST_FIELDS = 500;

    private final SortedMap<Integer, MessageDefinition> definitions = new TreeMap<>();
    private Optional<ClusterIdRecord> clusterId = Optional.empty();

    /** The record of KIP-1262, with its definition in Kafka's JSON form. */
    public record ClusterIdRecord(int apiKey, JsonNode schema) {
    }

    private JarRecords() {
    }

    public static JarRecords of(KafkaJar jar) throws KafkaJar.Unusable {
        JarRecords records = new JarRecords();
        try {
            for (byte[] json : jar.contents()) {
                records.add(MessageDefinition.read(new ByteArrayInputStream(json)), json);
            }
        } catch (IOException | IllegalArgumentException _) {
            throw new KafkaJar.Unusable("one of its record definitions is not valid");
        }
        if (records.definitions.isEmpty()) {
            throw new KafkaJar.Unusable("it is not Kafka's jar, because it defines no metadata record");
        }
        return records;
    }

    private void add(MessageDefinition definition, byte[] json) {
        if (!definition.type().equals("metadata") || definition.versions().isNone()) {
            return;
        }
        int key = definition.apiKey().orElse(Short.MAX_VALUE);
        if (key == Short.MAX_VALUE || definitions.put(key, definition) != null
            || definition.versions().highest() > HIGHEST_VERSION) {
            throw new IllegalArgumentException("no key of its own, or too many versions");
        }
        roomAfter(definition.fields(), definition.structs(), MOST_FIELDS);
        for (int version = definition.versions().lowest(); version <= definition.versions().highest(); version++) {
            RecordSchema.of(definition, version, "");
        }
        if (definition.name().equals(CLUSTER_ID + "Record") && definition.fields().stream()
            .anyMatch(field -> field.name().equals(CLUSTER_ID) && field.type().equals("string"))) {
            clusterId = Optional.of(new ClusterIdRecord(key,
                Jackson.MAPPER.reader().with(JsonReadFeature.ALLOW_JAVA_COMMENTS).readTree(new ByteArrayInputStream(json))));
        }
    }

    private static int roomAfter(List<FieldDefinition> fields, Map<String, List<FieldDefinition>> structs, int room) {
        int left = room;
        for (FieldDefinition field : fields) {
            if (left == 0) {
                throw new IllegalArgumentException("too many fields");
            }
            left = roomAfter(field.fields().isEmpty() ? structs.getOrDefault(field.type().replace("[]", ""), List.of())
                : field.fields(), structs, left - 1);
        }
        return left;
    }

    SortedMap<Integer, MessageDefinition> definitions() {
        return definitions;
    }

    public Optional<ClusterIdRecord> clusterId() {
        return clusterId;
    }

    /** Whether a record is named after the cluster id or has only that field, as KIP-1262 in another form would. */
    public boolean mentionsClusterId() {
        return definitions.values().stream().anyMatch(definition -> definition.name().startsWith(CLUSTER_ID)
            || definition.fields().size() == 1 && definition.fields().getFirst().name().equals(CLUSTER_ID));
    }

    /** Whether a log of this release can have such a record. That includes the types that Kafka has retired. */
    public boolean allows(int key, int version) {
        MessageDefinition definition = definitions.get(key);
        return definition != null ? version <= definition.versions().highest()
            : key < definitions.lastKey() && Schemas.builtIn().highestVersion(key).orElse(-1) >= version;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JarRecords records && definitions.equals(records.definitions);
    }

    @Override
    public int hashCode() {
        return definitions.keySet().hashCode();
    }
}
