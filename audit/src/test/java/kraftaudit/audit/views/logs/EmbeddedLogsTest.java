package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** Log lines in base64, and in the files that describe a deployment. */
class EmbeddedLogsTest {
    private static final String LINE = "[2026-03-02 10:00:00,000] INFO [BrokerServer id=1] Up??? (kafka.server.BrokerServer)\n";
    private static final String HALT = "[2026-03-02 10:00:01,000] ERROR Shutdown broker because all log dirs in /data have "
        + "failed (kafka.log.LogManager)\n";
    private static final String ADVICE = " (it is in base64; decode it with `base64 -d`";
    private static final String CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: kafka\ndata:\n";
    private static final String POD = """
        # The broker
        ---
        kind: Pod
        apiVersion: v1
        metadata:
          name: kafka-0
        spec:
          containers:
          - name: kafka
            image: apache/kafka:4.0.0
            env:
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: broker}
        status:
          message: |
        """;

    @TempDir
    private Path folder;

    private String logsOf(String text) throws IOException {
        return Ran.run("logs", Files.writeString(folder.resolve("server.log"), text).toString()).flat();
    }

    @Test
    void anUnfinishedEntryDoesNotSwallowLinesInAnotherForm() throws IOException {
        String unfinished = "[2026-03-02 10:00:00,500] INFO KafkaConfig values:\n\tnode.id = 1\n";
        String wrapped = (LINE.repeat(300) + HALT).replaceAll("(?m)^.+$", "{\"message\": \"$0\"}");

        Audits.assertHas(logsOf(LINE.repeat(600) + unfinished + wrapped), "halted", "not understood");
    }

    @Test
    void aHaltWithoutATimeIsFoundAmongOtherLines() throws IOException {
        Audits.assertHas(logsOf(LINE.repeat(20) + HALT.substring(HALT.indexOf("ERROR"))), "halted");
    }

    @Test
    void dockersJsonIsReadInsideTheFieldOfAShipper() throws IOException {
        ObjectMapper json = new ObjectMapper();
        String export = (LINE.repeat(5) + HALT).lines().map(line -> json.createObjectNode().put("log", line).toString())
            .map(docker -> json.createObjectNode().put("message", docker) + System.lineSeparator()).collect(Collectors.joining());

        Audits.assertHas(logsOf(export), "Node 1 halted at 2026-03-02 10:00:01");
    }

    @Test
    void theRefusalOfAnotherProgramsLogSaysWhatToGive() throws IOException {
        Path log = Files.writeString(folder.resolve("connect.log"),
            "[2026-03-02 10:00:00,000] INFO Kafka Connect started (org.apache.kafka.connect.runtime.Connect)");

        Audits.assertHas(Ran.run("logs", log.toString()).err(), "Kafka Connect", "give the server.log");
    }

    private static String encoded(String form) throws IOException {
        byte[] log = (LINE.repeat(5000) + HALT).getBytes(StandardCharsets.UTF_8);
        String whole = Base64.getEncoder().encodeToString(log);
        String line = Base64.getEncoder().encodeToString(LINE.strip().getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(log);
        }
        return switch (form) {
            case "mail.eml" -> "Content-Transfer-Encoding: base64\r\n\r\n" + Base64.getMimeEncoder().encodeToString(log);
            case "folded.txt" -> whole.replaceAll(".{70}", "$0\n");
            case "url" -> Base64.getUrlEncoder().withoutPadding().encodeToString(log);
            case "lines.log" -> (line + "\n").repeat(3);
            case "records.json" -> ("{\"data\":\"" + line + "\"}\n").repeat(3);
            case "secret.yaml" -> CONFIG_MAP.replace("ConfigMap", "Secret") + "  server.log: " + whole;
            case "packed.b64" -> Base64.getMimeEncoder().encodeToString(packed.toByteArray());
            default -> whole;
        };
    }

    private Ran run(String command) {
        return Ran.run(command, folder.toString());
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"server.log", "mail.eml", "folded.txt", "url", "lines.log", "records.json", "secret.yaml",
        "packed.b64"})
    void aLogInBase64IsNamedWithWhatToDo(String name) throws IOException {
        Files.writeString(folder.resolve(name), encoded(name));
        Ran alone = run("logs");
        assertEquals(ExitCode.INPUT, alone.code());
        assertTrue(alone.flat().contains("they could not be read. Not examined: " + name + ADVICE), alone.out());
        Files.writeString(folder.resolve("controller.log"), LINE);
        String beside = run("logs").flat();
        assertTrue(beside.contains("what could be read of these logs. Not examined: " + name + ADVICE), beside);
    }

    @Test
    void anAuditNamesItToo() throws IOException {
        Samples.copy(Captures.folder("migration-5-finalised"), folder.resolve("capture"));
        Files.writeString(folder.resolve("folded.txt"), encoded("folded.txt"));
        String said = run("audit").flat();
        assertTrue(said.contains("folded.txt" + ADVICE), said);
    }

    @Test
    void otherBase64IsNoLogAndCannotHideOne() throws IOException {
        byte[] key = new byte[2000];
        new Random(1).nextBytes(key);
        Files.writeString(folder.resolve("key.pem"), "H4sI" + Base64.getMimeEncoder().encodeToString(key));
        Files.writeString(folder.resolve("server.log"), LINE.replace("Up", encoded("lines.log").replace('\n', ',')) + HALT);
        String said = run("logs").flat();
        assertTrue(said.startsWith("Node 1 halted") && !said.contains("Not examined"), said);
    }

    private static String quoting(String form, String lines) {
        return switch (form) {
            case "compose.yml" -> "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    environment:\n      KAFKA_NODE_ID: 1\n"
                + "      KAFKA_PROCESS_ROLES: broker\nx-seen: |\n" + lines.indent(2);
            case "map.json" -> "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"data\":{\"server.properties\":"
                + "\"node.id=1\\nprocess.roles=broker\",\"seen\":\"" + lines.replace("\n", "\\n") + "\"}}";
            case "parser.yaml" -> CONFIG_MAP + "  examples: |\n" + lines.indent(4);
            default -> POD + lines.indent(4);
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"pod.yaml", "pod.txt", "compose.yml", "map.json", "parser.yaml"})
    void quotedLinesDoNotChangeWhatAManifestSays(String name) throws IOException {
        Files.writeString(folder.resolve(name), quoting(name, "nothing\n"));
        Ran plain = run("audit");
        Files.writeString(folder.resolve(name), quoting(name, LINE + LINE + HALT));
        Ran quoting = run("audit");
        assertEquals(plain.out() + plain.err(), quoting.out() + quoting.err());
        assertFalse(run("logs").flat().contains("halted"));
    }

    @Test
    void aLogThatAManifestStoresOrThatFollowsOneIsRead() throws IOException {
        Files.writeString(folder.resolve("dump"), quoting("parser.yaml", LINE.repeat(10) + HALT));
        assertTrue(run("logs").flat().startsWith("Node 1 halted"));
        Files.writeString(folder.resolve("dump"), POD + LINE + HALT);
        assertTrue(run("logs").flat().startsWith("Node 1 halted"));
    }
}
