package kraftaudit.audit.facts.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The answer for settings alone, as a pipeline gets it. */
class SettingsAloneTest {
    private static final String CLEAR = "NO_OBSTACLE";
    private static final Map<String, String> SOUND = Map.of("NODE_ID", "1", "PROCESS_ROLES", "broker,controller",
        "LISTENERS", "PLAINTEXT://:9092,CONTROLLER://:9093", "ADVERTISED_LISTENERS", "PLAINTEXT://k:9092",
        "CONTROLLER_LISTENER_NAMES", "CONTROLLER", "CONTROLLER_QUORUM_VOTERS", "1@k:9093", "NUM_IO_THREADS", "2",
        "OFFSETS_TOPIC_REPLICATION_FACTOR", "1", "TRANSACTION_STATE_LOG_REPLICATION_FACTOR", "1");
    /** KafkaConfig refuses each of these. */
    private static final List<Map.Entry<String, String>> FAULTS = List.of(Map.entry("NUM_IO_THREADS", "0"),
        Map.entry("ADVERTISED_LISTENERS", "PLAINTEXT://0.0.0.0:9092"), Map.entry("NODE_ID", "2"),
        Map.entry("CONTROLLER_LISTENER_NAMES", "NOPE"));
    private static final String PLAIN = """
        node.id=#
        process.roles=%s
        listeners=%s://:900#
        controller.listener.names=CONTROLLER
        controller.quorum.voters=1@%s:9001
        offsets.topic.replication.factor=1
        log.dirs=/data
        """;

    @TempDir
    private Path folder;

    private Path write(Map<String, String> files) throws IOException {
        Path project = Files.createTempDirectory(folder, "project");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(project.resolve(file.getKey()).getParent());
            Files.writeString(project.resolve(file.getKey()), file.getValue());
        }
        return project;
    }

    private static JsonNode audit(Path... paths) throws IOException {
        Stream<String> words = Stream.concat(Stream.of("audit", "--format", "json"), Stream.of(paths).map(Path::toString));
        return new ObjectMapper().readTree(Ran.run(words.toArray(String[]::new)).out());
    }

    private String answer(Map<String, String> files) throws IOException {
        return audit(write(files)).path("answer").asString();
    }

    /** Spreads the variables over five files. */
    private static Map<String, String> project(Map<String, String> variables, Random random) {
        Map<String, String> files = new TreeMap<>(Map.of(".env", "", "env/shared", "",
            "base.yml", "services:\n base:\n  image: apache/kafka:4.1.0\n  environment:\n   A: b\n",
            "compose.yaml", "services:\n k:\n  extends: {file: base.yml, service: base}\n  env_file: env/shared\n"
                + "  environment:\n   A: b\n",
            "compose.override.yaml", "services:\n k:\n  environment:\n   A: b\n"));
        List<String> names = List.copyOf(files.keySet());
        new TreeMap<>(variables).forEach((key, value) -> {
            String name = names.get(random.nextInt(names.size()));
            files.merge(name, (name.contains("env") ? "KAFKA_%s=%s\n" : "   KAFKA_%s: %s\n").formatted(key, value),
                String::concat);
            if (name.equals(".env")) {
                files.merge("compose.yaml", "   KAFKA_%s: ${KAFKA_%<s:-%s}\n".formatted(key, SOUND.get(key)), String::concat);
            }
        });
        return files;
    }

    @Slow
    @Test
    void lessOfAFaultyProjectIsNeverAllClear() throws IOException {
        for (int seed = 0; seed < 16; seed++) {
            assertEquals(CLEAR, answer(project(SOUND, new Random(seed * 7919L))), "seed " + seed);
            Map.Entry<String, String> fault = FAULTS.get(seed % FAULTS.size());
            Map<String, String> variables = new HashMap<>(SOUND);
            variables.put(fault.getKey(), fault.getValue());
            Map<String, String> files = project(variables, new Random(seed * 7919L));
            assertEquals("REFUSED", answer(files), files.toString());
            Path whole = write(files);
            for (String name : files.keySet()) {
                assertNotEquals(CLEAR, audit(files.keySet().stream().filter(other -> !other.equals(name)).map(whole::resolve)
                    .toArray(Path[]::new)).path("answer").asString(), name + " not given: " + files);
                // Nothing refers to an override file, so without it the project is another one, and may be sound.
                if (!name.contains("override")) {
                    Map<String, String> fewer = new TreeMap<>(files);
                    fewer.remove(name);
                    assertNotEquals(CLEAR, answer(fewer), name + " deleted: " + files);
                }
            }
            for (String hidden : List.of("${HIDDEN}", "${HIDDEN:-" + SOUND.get(fault.getKey()) + "}", "{{hidden}}x")) {
                variables.put(fault.getKey(), hidden);
                assertNotEquals(CLEAR, answer(project(variables, new Random(seed * 7919L))), variables.toString());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"2, irregular, 0", "0, irregular, 1", "0, never, 0", "${N}, irregular, 0", "${N}, note, 1",
        "2, '', 3", "0, '', 3"})
    void theExitCodeIsOnlyAVerdictOnRequest(String threads, String failOn, int code) throws IOException {
        Map<String, String> variables = new HashMap<>(SOUND);
        variables.put("NUM_IO_THREADS", threads);
        String path = write(project(variables, new Random(1))).toString();
        assertEquals(code, (failOn.isEmpty() ? Ran.run("audit", path) : Ran.run("audit", "--fail-on", failOn, path)).code());
    }

    @Test
    void whatCannotBeReadNeverPasses() throws IOException {
        Path project = write(Map.of("compose.yaml", "services: ["));
        assertEquals(ExitCode.INPUT, Ran.run("audit", "--fail-on", "irregular", project.toString()).code());
    }

    private static String single(String image, String more) {
        return "services:\n k:\n  image: " + image + "\n  environment:\n" + SOUND.entrySet().stream()
            .map(variable -> "   KAFKA_" + variable.getKey() + ": " + variable.getValue() + "\n").collect(Collectors.joining())
            + more.replace("\\n", "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"apache/kafka:4.1.0 | '  restart: always' | NO_OBSTACLE | true | true",
        "apache/kafka:latest | '' | UNKNOWN | false | false", "confluentinc/cp-kafka:8.3.2 | '' | UNKNOWN | false | false",
        "apache/kafka:4.0.99 | '' | UNKNOWN | false | false", "apache/kafka:4.1.0-own | '' | UNKNOWN | false | false",
        "confluentinc/cp-kafka:7.9.0 | '' | REFUSED | false | false",
        "confluentinc/cp-kafka:7.9.0 | '   CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg' | UNKNOWN | false | false",
        "example.org:5000/apache/kafka:4.1.0@sha256:ab | '' | NO_OBSTACLE | true | true",
        "apache/kafka:4.1.0 | '  volumes_from: [other]' | UNKNOWN | true | false",
        "apache/kafka:4.1.0 | '  command: sh /start' | UNKNOWN | false | false",
        "apache/kafka:4.1.0 | '  volumes: [./run:/etc/kafka/docker/run]' | UNKNOWN | false | false",
        "apache/kafka:4.1.0 | '  env_file: ${WHICH:-.env}' | UNKNOWN | false | false"})
    void whatIsNotModelledIsUnknown(String image, String more, String answer, boolean knowsValue, boolean knowsDefault)
        throws Exception {
        Path project = write(Map.of("compose.yaml", single(image, more), ".env", "A=b"));
        assertEquals(answer, audit(project).path("answer").asString());
        ServerSettings settings = NodeCopies.settingsAmong(CaptureFinder
            .findWithTextLogsOrSettings(List.of(CaptureFinder.Given.inPlace(project))).others()).get(0).value().orElseThrow();
        assertEquals(List.of(knowsValue, knowsDefault),
            List.of(settings.wholeValue("num.io.threads").isPresent(), settings.leavesAtDefault("min.insync.replicas")));
    }

    /** {@code docker-compose config} 5.5.1 refuses those that are UNKNOWN. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"volumes: [d:/x] | UNKNOWN", "volumes: [d:/x]\\nvolumes: {d: } | NO_OBSTACLE",
        "networks: [n] | UNKNOWN", "networks: [default] | NO_OBSTACLE", "configs: [c] | UNKNOWN", "depends_on: [z] | UNKNOWN",
        "depends_on: [z]\\n z: {image: z} | NO_OBSTACLE"})
    void aProjectThatUsesWhatItDoesNotDefine(String more, String answer) throws IOException {
        assertEquals(answer, answer(Map.of("compose.yaml", single("apache/kafka:4.1.0", "  " + more))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"/d/logs | volumes: [./d:/d] | NO_OBSTACLE", "/d/logs | tmpfs: [/d] | NO_OBSTACLE",
        "/data/logs | volumes: [./d:/data]\\n  tmpfs: [/data/logs] | IMPAIRED",
        "/var/lib/kafka/data | volumes: [./d:/var/lib/kafka] | UNKNOWN",
        "/var/lib/kafka/logs | volumes: [./d:/var/lib/kafka] | NO_OBSTACLE",
        "/var/lib/kafka/data | volumes: [./d:/var/lib/kafka/data] | NO_OBSTACLE"})
    void anotherMountCanHideTheVolume(String directory, String mounts, String answer) throws IOException {
        assertEquals(answer, answer(Map.of("compose.yaml",
            single("apache/kafka:4.1.0", "   KAFKA_LOG_DIRS: " + directory + "\n  " + mounts))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"x | x | NO_OBSTACLE", "dnsPolicy: ClusterFirst | dnsPolicy: Default | UNKNOWN",
        "dnsPolicy: ClusterFirst | runtimeClassName: r | UNKNOWN", "{name: d, hostPath | {name: e, hostPath | UNKNOWN",
        "dnsPolicy: ClusterFirst | initContainers: [{volumeMounts: [{name: d}]}] | UNKNOWN",
        "dnsPolicy: ClusterFirst | initContainers: [{name: d}] | NO_OBSTACLE", "Filesystem: false | Filesystem: true | UNKNOWN",
        "kind: Secret | kind: NetworkPolicy | UNKNOWN", "kind: Secret | kind: Kafka | UNKNOWN",
        "mountPath: /cache | mountPath: /data/logs | IMPAIRED"})
    void whatAPodHasBesideItsVariables(String sound, String changed, String answer) throws IOException {
        String pod = """
            kind: Secret
            ---
            kind: Pod
            metadata: {name: k}
            spec:
              dnsPolicy: ClusterFirst
              volumes: [{name: d, hostPath: {path: /d}}, {name: t, emptyDir: {}}]
              containers:
              - image: apache/kafka:4.1.0
                securityContext: {readOnlyRootFilesystem: false}
                volumeMounts: [{name: d, mountPath: /data}, {name: t, mountPath: /cache}]
                env: [%s, {name: KAFKA_LOG_DIRS, value: /data/logs}]
            """.formatted(env());
        assertEquals(answer, answer(Map.of("pod.yaml", pod.replace(sound, changed))));
    }

    @Test
    void listenersThatAnImageMayDeriveAreUnknown() throws IOException {
        assertEquals("UNKNOWN", answer(Map.of("compose.yaml", single("apache/kafka:4.1.0", "").replace("KAFKA_LISTENERS", "A"))));
    }

    @Test
    void aPasswordIsNoMisspeltVariable() throws IOException {
        JsonNode document = audit(write(Map.of("compose.yaml", single("apache/kafka:4.1.0", "   KAFKA_SSL_KEY_PASSWORD: x"))));
        assertEquals(List.of(), document.findValuesAsString("rule").stream().filter("N13"::equals).toList());
    }

    private static String env() {
        return SOUND.entrySet().stream().map(one -> "{name: KAFKA_" + one.getKey() + ", value: '" + one.getValue() + "'}")
            .collect(Collectors.joining(", ")).replace("k:", "localhost:");
    }

    @Test
    void unsetVariablesAreNamedUnlessTheyMayBePartOfASecret() throws IOException {
        JsonNode document = audit(write(Map.of("compose.yaml", single("apache/kafka:${TAG:-4.1.0}",
            "   KAFKA_NUM_PARTITIONS: ${N:-2}\n   KAFKA_SSL_KEY_PASSWORD: pa$CANARY\n"))));
        assertEquals("[\"N\",\"TAG\"]", document.at("/nodes/0/assumedUnset").toString());
        assertFalse(document.toString().contains("CANARY"));
    }

    @Test
    void nothingOutsideThePathsIsRead() throws IOException {
        Path outside = Files.writeString(folder.resolve("outside"), "KAFKA_NUM_NETWORK_THREADS=0");
        for (String path : List.of("../outside", "env/link")) {
            Path project = write(Map.of("compose.yaml", single("apache/kafka:4.1.0", "  env_file: " + path), "env/other", "x"));
            Files.createSymbolicLink(project.resolve("env/link"), outside);
            assertEquals("UNKNOWN", audit(project).path("answer").asString());
        }
    }

    @ParameterizedTest
    @CsvSource({"a, a, IMPAIRED", "a, b, NO_OBSTACLE"})
    void joinedOutputsOfKubectlKeepTheirNamespaces(String first, String second, String answer) throws IOException {
        String list = "apiVersion: v1\nitems:\n- kind: Pod\n  metadata: {name: %s, namespace: %s}\n"
            + "  spec: {containers: [{image: 'apache/kafka:4.1.0', env: [" + env() + "]}]}\nkind: List\n";
        JsonNode document = audit(write(Map.of("all.yaml", list.formatted("x", first) + list.formatted("y", second))));
        assertEquals(List.of(2, answer), List.of(document.get("nodes").size(), document.get("answer").asString()));
        document = audit(write(Map.of("all.yaml", list.formatted("x", "a") + list.formatted("x", "b"))));
        assertEquals(List.of("all.yaml (a/x)", "all.yaml (b/x)"), document.findValuesAsString("source"));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"localhost, '', '', N01 IRREGULAR", "c, '', '', ''",
        "c, '', advertised.listeners=PLAINTEXT://c:9002, N01 IRREGULAR",
        "c, '', default.replication.factor=2, N15 IRREGULAR", "c, '', num.partitions=6, N15 NOTE", "c, '', num.partitions=1, ''",
        "c, group.consumer.max.session.timeout.ms=70000, '', ''", "c, '', delete.topic.enable=false, N15 NOTE",
        "c, num.partitions=6, num.partitions=6, ''", "c, auto.create.topics.enable=false, '', N15 NOTE"})
    void aSharedDirectoryAndSettingsOnTheWrongRole(String host, String ofController, String ofBroker, String expected)
        throws IOException {
        JsonNode document = audit(write(Map.of(
            "a/server.properties", PLAIN.formatted("controller", "CONTROLLER", host).replace("#", "1") + ofController,
            "b/server.properties", PLAIN.formatted("broker", "PLAINTEXT", host).replace("#", "2") + ofBroker)));
        assertEquals(expected, document.get("findings").valueStream()
            .filter(finding -> !finding.get("message").asString().contains("__transaction_state"))
            .map(finding -> finding.get("rule").asString() + " " + finding.get("severity").asString())
            .collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource({"apache/kafka:4.1.0, IRREGULAR", "confluentinc/cp-kafka:7.9.0, NOTE"})
    void theWrongRoleIsOnlyANoteIfAnImageMayAddTheSetting(String image, String severity) throws IOException {
        String controller = single(image, "").replace("broker,controller", "controller").replace("PLAINTEXT://:9092,", "")
            .replace("KAFKA_ADVERTISED", "UNUSED").replaceAll(".*FACTOR.*\n", "");
        String broker = single(image, "   KAFKA_DEFAULT_REPLICATION_FACTOR: 2\n").replace("services:\n k", " b")
            .replace("ID: 1", "ID: 2").replace(",controller", "").replace(",CONTROLLER://:9093", "").replace("//k:", "//b:");
        assertEquals(List.of(severity), audit(write(Map.of("compose.yaml", controller + broker))).get("findings").valueStream()
            .filter(finding -> finding.get("message").asString().contains("default.replication.factor"))
            .map(finding -> finding.get("severity").asString()).toList());
    }

    /** Kafka 3.9.0 refused these listeners at a real start; its next release accepts them. */
    @ParameterizedTest
    @CsvSource({"3.9.0, REFUSED", "3.9, UNKNOWN", "3.9.1, NO_OBSTACLE"})
    void aControllerOnTheWildcardAddress(String tag, String answer) throws IOException {
        assertEquals(answer, answer(Map.of("compose.yaml", single("apache/kafka:" + tag, "").replace("//:", "//0.0.0.0:"))));
    }
}
