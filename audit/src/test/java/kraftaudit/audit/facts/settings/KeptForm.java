package kraftaudit.audit.facts.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The forms in which people keep the settings of a cluster. The nodes are named k1, k2 and so on. */
public enum KeptForm {
    PROPERTIES, ENV, EXPORT, ENVIRON, COMPOSE_MAP, COMPOSE_LIST, COMPOSE_ANCHOR, COMPOSE_ENV_FILES, COMPOSE_MOUNT,
    COMPOSE_BITNAMI, COMPOSE_CONFLUENT, STATEFUL_SETS, PODS_AS_JSON, ENV_FROM, CONFIG_MAP_FILES, STRIMZI_REPORT, DOCKER_INSPECT;

    private static final String APACHE = "apache/kafka:4.0.0";
    private static final String CLUSTER = "CLUSTER_ID";
    private static final String ID = "kRaftAuditSampleClust0";

    /** Writes the settings of each node into a folder. */
    public void write(Path folder, List<SortedMap<String, String>> nodes) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            files("k" + (i + 1), nodes.get(i), nodes.get(0), i == 0).forEach((name, text) -> files.merge(name, text,
                String::concat));
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            String start = file.getKey().equals("compose.yaml") ? "services:\n" : "";
            Files.writeString(folder.resolve(file.getKey()), start + file.getValue());
        }
    }

    private Map<String, String> files(String name, Map<String, String> settings, Map<String, String> first, boolean isFirst) {
        Map<String, String> variables = variables(settings, "KAFKA_");
        String service = "  " + name + ":\n    image: " + APACHE + "\n";
        return switch (this) {
            case PROPERTIES -> Map.of(name + "/server.properties", lines(settings, "%s=%s"));
            case ENV -> Map.of(name + "/kafka.env", lines(variables, "%s=%s # a comment"));
            case EXPORT -> Map.of(name + "/env", lines(variables, "declare -x %s=\"%s\"").replace(",", ",\\\n"));
            case ENVIRON -> Map.of(name + "/env", lines(variables, "%s=%s").replace('\n', '\0'));
            case COMPOSE_MAP -> compose(service + "    environment:\n" + lines(variables, "      %s: '%s'"));
            case COMPOSE_LIST -> compose(service + "    environment:\n" + lines(variables, "      - %s=%s"));
            case COMPOSE_ANCHOR -> compose(service + anchored(variables, variables(first, "KAFKA_"), isFirst));
            case COMPOSE_ENV_FILES -> Map.of("compose.yaml", service + "    env_file: [./" + name + ".env]\n",
                name + ".env", lines(variables, "%s=%s"));
            case COMPOSE_MOUNT -> Map.of("compose.yaml", service + "    volumes: ['./" + name + ":/mnt/shared/config:ro']\n",
                name + "/server.properties", lines(settings, "%s=%s"));
            case COMPOSE_BITNAMI -> compose("  " + name + ":\n    image: docker.io/bitnami/kafka:4.0\n    environment:\n"
                + lines(variables(settings, "KAFKA_CFG_"), "      %s: '%s'").replace(CLUSTER, "KAFKA_CLUSTER_ID"));
            case COMPOSE_CONFLUENT -> compose("  " + name + ":\n    image: confluentinc/cp-kafka:8.0.1\n    environment:\n"
                + lines(variables, "      %s: '%s'"));
            case STATEFUL_SETS -> Map.of("kafka.yaml", workload(name) + "        env:\n"
                + lines(variables, "        - {name: %s, value: '%s'}"));
            case PODS_AS_JSON -> Map.of(name + ".json", pod(name, variables));
            case ENV_FROM -> Map.of("kafka.yaml", workload(name) + "        envFrom: [{configMapRef: {name: " + name + "}}]\n",
                "variables.yaml", configMap(name) + lines(variables, "  %s: '%s'"));
            case CONFIG_MAP_FILES -> Map.of("files.yaml", (isFirst ? configMap("all") : "") + "  " + name + ".properties: |\n"
                + lines(settings, "    %s=%s"));
            case STRIMZI_REPORT -> Map.of("reports/configs/" + name + ".cfg", lines(settings, "%s=%s"),
                "reports/configmaps/" + name + ".yaml", configMap(name) + "  server.config: |-\n" + lines(settings, "    %s=%s"),
                "reports/kafkas/all.yaml", isFirst ? "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\n" : "");
            case DOCKER_INSPECT -> Map.of(name + ".json", inspected(name, variables));
        };
    }

    private static Map<String, String> variables(Map<String, String> settings, String prefix) {
        Map<String, String> variables = new TreeMap<>(Map.of(CLUSTER, ID));
        settings.forEach((key, value) -> variables.put(prefix + key.toUpperCase(Locale.ROOT).replace('.', '_'), value));
        return variables;
    }

    private static String lines(Map<String, String> values, String format) {
        return values.entrySet().stream().map(entry -> String.format(Locale.ROOT, format, entry.getKey(), entry.getValue()))
            .collect(Collectors.joining("\n", "", "\n"));
    }

    private static Map<String, String> compose(String service) {
        return Map.of("compose.yaml", service);
    }

    /** A node merges the first one's variables if it has them all. */
    private static String anchored(Map<String, String> variables, Map<String, String> ofFirst, boolean isFirst) {
        if (isFirst || !variables.keySet().containsAll(ofFirst.keySet())) {
            return "    environment:" + (isFirst ? " &shared\n" : "\n") + lines(variables, "      %s: '%s'");
        }
        Map<String, String> own = new TreeMap<>(variables);
        own.entrySet().removeAll(ofFirst.entrySet());
        return "    environment:\n" + lines(own, "      %s: '%s'") + "      <<: *shared\n";
    }

    private static String workload(String name) {
        return "---\nkind: StatefulSet\nmetadata: {name: " + name + "}\nspec:\n  template:\n    spec:\n      containers:\n"
            + "      - image: " + APACHE + "\n";
    }

    private static String configMap(String name) {
        return "---\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata:\n";
    }

    private static String pod(String name, Map<String, String> variables) {
        ObjectNode pod = JsonNodeFactory.instance.objectNode().put("kind", "Pod");
        pod.putObject("metadata").put("name", name);
        ArrayNode env = pod.putObject("spec").putArray("containers").addObject().put("image", APACHE).putArray("env");
        variables.forEach((variable, value) -> env.addObject().put("name", variable).put("value", value));
        return pod.toPrettyString();
    }

    private static String inspected(String name, Map<String, String> variables) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        ObjectNode config = all.addObject().put("Name", "/" + name).putObject("Config").put("Image", APACHE);
        config.putArray("Cmd").add("/etc/kafka/docker/run");
        ArrayNode env = config.putArray("Env");
        variables.forEach((variable, value) -> env.add(variable + "=" + value));
        return all.toPrettyString();
    }
}
