import java.util.List;
import org.apache.kafka.common.config.ConfigDef;

/** Prints the name and type of every setting that the Kafka on the class path defines for what its log can configure. */
final class ConfigTypes {
    /** Classes that not every release has, each with the static member that holds its definitions. */
    private static final List<String> DEFINITIONS = List.of(
        "kafka.server.KafkaConfig configDef",
        "org.apache.kafka.storage.internals.log.LogConfig configDefCopy",
        "org.apache.kafka.server.config.QuotaConfig brokerQuotaConfigs",
        "org.apache.kafka.server.config.QuotaConfigs brokerQuotaConfigs",
        "org.apache.kafka.server.metrics.ClientMetricsConfigs configDef",
        "org.apache.kafka.coordinator.group.GroupConfig CONFIG_DEF");

    private ConfigTypes() {
    }

    public static void main(String[] args) throws ReflectiveOperationException {
        for (String definition : DEFINITIONS) {
            String[] words = definition.split(" ");
            try {
                Class<?> owner = Class.forName(words[0]);
                Object found = words[1].equals("CONFIG_DEF") ? owner.getField(words[1]).get(null)
                    : owner.getMethod(words[1]).invoke(null);
                ((ConfigDef) found).configKeys().values().forEach(key -> System.out.println(key.name + " " + key.type));
            } catch (ClassNotFoundException absent) {
                System.err.println("not in this release: " + words[0]);
            }
        }
    }
}
