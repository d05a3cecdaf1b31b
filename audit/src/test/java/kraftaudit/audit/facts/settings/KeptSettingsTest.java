package kraftaudit.audit.facts.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Will it start?" from nothing but settings, in the files that people keep. */
class KeptSettingsTest {
    private static final int SEEDS = Integer.getInteger("seeds", 1);
    private static final String STARTS = "Nothing in these settings keeps Kafka from starting";
    private static final String UNKNOWN = "Nothing was found that keeps Kafka from starting, but some settings could not be "
        + "checked";
    private static final String REFUSED = "Kafka will not start";
    private static final String IMPAIRED = "the cluster will not work";
    /** Each with the answer that it must get. KafkaConfig refuses those that are REFUSED; a key alone is removed. */
    private static final Map<String, String> MISTAKES = new TreeMap<>(Map.of("num.io.threads=4", STARTS,
        "inter.broker.listener.name=NOPE", REFUSED, "controller.listener.names", REFUSED, "log.retention.hours=7d", REFUSED,
        "listener.security.protocol.map", REFUSED, "advertised.listeners=INSIDE://0.0.0.0:9092", REFUSED, "node.id=9", REFUSED,
        "controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4.example.org:9093", IMPAIRED,
        "offsets.topic.replication.factor=4", IMPAIRED,
        "listener.security.protocol.map=INSIDE:PLAINTEXT,QUORUM:SSL", IMPAIRED));
    private static final String NODE = """
        services:
          kafka:
            image: apache/kafka:4.0.0
            environment:
              CLUSTER_ID: kRaftAuditSampleClust0
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
              KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
        """;
    private static final String POD = """
        kind: Service
        metadata: {name: kafka}
        ---
        kind: Pod
        metadata: {name: k}
        spec:
          containers:
          - image: confluentinc/cp-kafka:7.9.0
            env:
            - {name: CLUSTER_ID, valueFrom: {secretKeyRef: {name: s, key: id}}}
            - {name: KAFKA_PROCESS_ROLES, value: broker}
            - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: index}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://$(POD_IP):9092'}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '100@c:9093'}
        """;

    @TempDir
    private Path folder;

    private static SortedMap<String, String> node(int id, int port) {
        return new TreeMap<>(Map.of("node.id", "" + id, "process.roles", "broker,controller",
            "listeners", "INSIDE://:" + port + ",QUORUM://:9093", "advertised.listeners", "INSIDE://k" + id + ":" + port,
            "listener.security.protocol.map", "INSIDE:PLAINTEXT,QUORUM:PLAINTEXT", "inter.broker.listener.name", "INSIDE",
            "controller.listener.names", "QUORUM", "controller.quorum.voters", "1@k1:9093,2@k2:9093,3@k3:9093",
            "offsets.topic.replication.factor", "3"));
    }

    /** The headline and the reasons, without the names of files. */
    private List<String> answer(KeptForm form, List<SortedMap<String, String>> nodes) throws IOException {
        Path written = Files.createTempDirectory(folder, "form");
        form.write(written, nodes);
        String said = Ran.run("audit", written.toString(), "--upgrade-to", "4.0").out().replaceAll("\n +(?=\\S)", " ");
        return said.lines().filter(line -> !line.matches("No invalid value was found in .* for Kafka [0-9.]+"
            + "( Not examined: the image and the container that get these variables.)?|"))
            .map(line -> line.replaceFirst("start with [^:]*:", "start:")).toList();
    }

    @Slow
    @Test
    void everyFormGivesTheAnswerOfThePlainFiles() throws IOException {
        Random random = new Random(1);
        for (int seed = 0; seed < SEEDS; seed++) {
            for (Map.Entry<String, String> mistake : MISTAKES.entrySet()) {
                int port = 10_000 + random.nextInt(20_000);
                List<SortedMap<String, String>> nodes = List.of(node(1, port), node(2, port), node(3, port));
                String[] parts = mistake.getKey().split("=");
                nodes.get(random.nextInt(3)).compute(parts[0], (key, sound) -> parts.length == 1 ? null : parts[1]);
                List<String> plain = answer(KeptForm.PROPERTIES, nodes);
                assertTrue(plain.get(0).contains(mistake.getValue()), mistake + ": " + plain);
                for (KeptForm form : KeptForm.values()) {
                    List<String> kept = answer(form, nodes);
                    // An env file does not name its image, and Bitnami's and Confluent's scripts are not known.
                    boolean isOpen = form == KeptForm.COMPOSE_BITNAMI || form == KeptForm.COMPOSE_CONFLUENT
                        || mistake.getValue().equals(STARTS)
                            && List.of(KeptForm.ENV, KeptForm.EXPORT, KeptForm.ENVIRON).contains(form);
                    if (isOpen) {
                        assertTrue(kept.get(0).startsWith(UNKNOWN) || !kept.get(0).startsWith(STARTS)
                            && kept.get(0).equals(plain.get(0)), form + " with " + mistake + ": " + kept);
                    } else {
                        assertEquals(plain, kept, form + " with " + mistake);
                    }
                }
            }
        }
    }

    private String said(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
        return Ran.run("audit", folder.toString()).flat();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"x | x | " + STARTS,
        "1@kafka:9093 | 1@kafka:9094 | listens on port 9093", "1@kafka:9093 | 1@kafak:9093 | not a name of that controller's",
        "1@kafka:9093 | kafka:9093 | must have the form id@host:port", "1@kafka:9093 | 1@localhost:9 | listens on port 9093",
        "KAFKA_PROCESS_ROLES | KAFKA_PROCESS_ROLE | process.roles is not set",
        "ID: 1 | ID: ${ID:-one} | Assumed to be unset: ID.", "ID: 1 | ID: ${ID} | " + UNKNOWN,
        "//kafka:9092 | //${HOST}:${PORT} | " + UNKNOWN,
        "PLAINTEXT://kafka:9092 | OTHER://${HOST}:${PORT} | has no listener of that name",
        "image: | deploy: {replicas: 2}\\n    image: | 2 containers in compose.yaml have the node id 1",
        "KAFKA_NODE_ID: 1 | A: b | node.id is not set",
        "environment:\\n      CLUSTER_ID: kRaftAuditSampleClust0\\n      KAFKA_NODE_ID: 1"
            + " | env_file: gone.env\\n    environment: | " + UNKNOWN,
        "environment:\\n      CLUSTER_ID: kRaftAuditSampleClust0\\n      KAFKA_NODE_ID: 1"
            + " | command: export KAFKA_NODE_ID=1; /etc/kafka/docker/run\\n    environment: | " + UNKNOWN,
        "apache/kafka:4.0.0\\n    environment:\\n      CLUSTER_ID | confluentinc/cp-kafka:7.9.0\\n    environment:\\n      ID"
            + " | start script ends because CLUSTER_ID is not set"})
    void aComposeFileIsReadAsComposeAndTheImageReadIt(String sound, String changed, String words) throws IOException {
        String said = said("compose.yaml", NODE.replace(sound.replace("\\n", "\n"), changed.replace("\\n", "\n")));
        assertTrue(said.contains(words), said);
    }

    @Test
    void aServiceNamedKafkaMayEndOnlyConfluentsImage() throws IOException {
        String said = said("pod.yaml", POD);
        assertTrue(said.startsWith(REFUSED) && said.contains("KAFKA_PORT"), said);
        assertFalse(said("pod.yaml", POD + "  enableServiceLinks: false").contains("KAFKA_PORT"));
        assertFalse(said("pod.yaml", POD.replace("confluentinc/cp-kafka:7.9.0", "apache/kafka:3.9.0")).contains("KAFKA_PORT"));
    }

    @Test
    void anOverrideFileCanCorrectAVariable() throws IOException {
        assertTrue(said("compose.yaml", NODE + "      KAFKA_NUM_IO_THREADS: 0").startsWith(REFUSED));
        assertTrue(said("compose.override.yaml", "services: {kafka: {environment: {KAFKA_NODE_ID: 1, KAFKA_NUM_IO_THREADS: 2}}}")
            .startsWith(STARTS));
    }

    @Test
    void variablesThatAreNotANodesAreNotRefused() throws IOException {
        said(".env", "KAFKA_NODE_ID=1\nKAFKA_PROCESS_ROLES=broker");
        said("app.yaml", "kind: ConfigMap\ndata: {KAFKA_COMPRESSION_TYPE: none}\n---\nkind: Pod\nimage: my/kafka-client");
        String said = said("compose.yaml", NODE);
        assertTrue(said.startsWith(STARTS), said);
        assertTrue(said("compose.yaml", NODE.replace("apache/kafka", "my/own").replace("//kafka", "//_{HOST}"))
            .startsWith(UNKNOWN));
    }

    @Test
    void whatAnInitContainerAddsIsUnknown() throws IOException {
        assertTrue(said("configmap.yaml", "data:\n  server.properties: |\n    process.roles=broker\n    num.io.threads=__N__")
            .startsWith(UNKNOWN));
    }

    @Test
    void bitnamisVariablesBesideAFileAreUnknown() throws IOException {
        KeptForm.PROPERTIES.write(folder, List.of(node(1, 9092)));
        assertTrue(said("k1/env", "KAFKA_CFG_NODE_ID=1\nKAFKA_CFG_NUM_IO_THREADS=0").startsWith(UNKNOWN));
        assertTrue(said("k1/env", "KAFKA_NODE_ID=1\nKAFKA_NUM_IO_THREADS=0").startsWith(REFUSED));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"values.yaml | kraft: {enabled: true} | helm template",
        "templates/a.yaml | kind: Pod\\nimage: {{ .Values.image }}/kafka\\nname: KAFKA_NODE_ID | a template",
        "cluster.yaml | apiVersion: kafka.strimzi.io/v1beta2\\nkind: Kafka | kubectl get configmap",
        "compose.yml | services:\\n  a: [KAFKA_NODE_ID: CANARY\\n b | malformed YAML in line",
        "play.yml | - env: {KAFKA_NODE_ID: CANARY} | save the node's variables",
        "loop.yml | KAFKA_NODE_ID: &a [*a] | too deep or too large",
        "server.properties.txt | process.roles=broker | looks like a settings file"})
    void aFormThatIsNotReadIsNamedWithWhatToDo(String name, String text, String words) throws IOException {
        String alone = said(name, text.replace("\\n", "\n"));
        assertTrue(alone.contains(name) && alone.contains(words) && !alone.contains("CANARY"), alone);
        assertTrue(said("compose.yaml", NODE).startsWith(UNKNOWN));
        Samples.copy(Captures.folder("stray-3.6.2"), folder.resolve("capture"));
        Files.delete(folder.resolve("compose.yaml"));
        String said = Ran.run("audit", folder.toString()).flat();
        assertTrue(said.substring(said.indexOf("Not examined")).contains(words), said);
    }

    @Slow
    @Test
    void aliasesCannotFillTheMemory() throws IOException {
        StringBuilder text = new StringBuilder("KAFKA_NODE_ID: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            text.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        assertTrue(said("laughs.yaml", text.toString()).contains("too deep or too large"));
    }
}
