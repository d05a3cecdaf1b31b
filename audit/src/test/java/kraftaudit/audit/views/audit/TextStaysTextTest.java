package kraftaudit.audit.views.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Shell;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.AbortTransactionRecord;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.BeginTransactionRecord;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.DelegationTokenRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Seeded texts with quotes, substitutions and control characters go into every string of a capture. None may act. */
final class TextStaysTextTest {
    private static final List<String> PIECES = List.of("'", "\"", "$(touch ran)", "`touch ran`", "\ntouch ran\n", ";touch ran;",
        "\n\n    touch ran\n", "\u001b[2J", "\r", "\t", "\\", "\nnode.id=9\n", "<blink>", "[a](b)", "%s", "!!", " ", "*",
        "\u0007");

    @TempDir
    private Path folder;
    private Random random = new Random(0);

    private String text() {
        return "h" + random.ints(6, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining()) + "h";
    }

    /** Also with characters that not every locale allows in the name of a file. */
    private String wide() {
        return text() + (random.nextBoolean() ? "\u202e\u009b" : "é");
    }

    @Test
    void shellAndPropertiesReadBackWhatWasQuoted() throws Exception {
        List<String> texts = Stream.concat(Stream.of("", " a", "=ls", "~", "[::1]:9093"), Stream.generate(this::wide).limit(200))
            .toList();
        for (String text : texts) {
            Properties read = new Properties();
            read.load(new StringReader("key=" + Quote.property(text)));
            assertEquals(Map.of("key", text), read);
        }
        for (String shell : Shell.all().toList()) {
            Shell ran = Shell.run(shell, folder, Map.of(), "printf '%s|' "
                + texts.stream().map(Quote::shell).collect(Collectors.joining(" ")));
            assertTrue(shell.equals("sh") || ran.printed().equals(String.join("|", texts) + "|"), shell);
            assertFalse(Files.exists(folder.resolve("ran")));
        }
    }

    private byte[] records(long offset) {
        RegisterControllerRecord controller = new RegisterControllerRecord().setControllerId(1);
        controller.endPoints().add(new RegisterControllerRecord.ControllerEndpoint().setName(wide()).setHost(wide()).setPort(1));
        RegisterBrokerRecord broker = new RegisterBrokerRecord().setBrokerId(11).setRack(wide());
        broker.endPoints().add(new RegisterBrokerRecord.BrokerEndpoint().setName(wide()).setHost(wide()));
        broker.features().add(new RegisterBrokerRecord.BrokerFeature().setName(wide()));
        Uuid id = new Uuid(7, 7);
        return Batches.data(offset, 1, WrittenLog.START + 9000, Stream.<ApiMessage>of(controller, broker,
            new TopicRecord().setName(wide()).setTopicId(id),
            new PartitionRecord().setTopicId(id).setPartitionId(0).setReplicas(List.of(11)).setIsr(List.of(11)).setLeader(-1),
            new ConfigRecord().setResourceType((byte) 2).setResourceName(wide()).setName("cleanup.policy").setValue(wide()),
            new ConfigRecord().setResourceType((byte) 4).setName(wide()).setValue(wide()),
            new AccessControlEntryRecord().setId(id).setResourceType((byte) 2).setPatternType((byte) 3).setOperation((byte) 3)
                .setPermissionType((byte) 3).setResourceName(wide()).setPrincipal("User:" + wide()).setHost(wide()),
            new ClientQuotaRecord().setKey(wide())
                .setEntity(List.of(new ClientQuotaRecord.EntityData().setEntityType(wide()).setEntityName(wide()))),
            new UserScramCredentialRecord().setName(wide()).setMechanism((byte) 1),
            new DelegationTokenRecord().setTokenId(wide()).setOwner(wide()).setRequester(wide()).setRenewers(List.of(wide())),
            new FeatureLevelRecord().setName(wide()).setFeatureLevel((short) 1),
            new BeginTransactionRecord().setName(wide()), new AbortTransactionRecord().setReason(wide()))
            .map(record -> DataValues.of(record, 0)).toArray(byte[][]::new));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void inEveryOutput(int seed) throws Exception {
        random = new Random(seed);
        WrittenLog log = WrittenLog.of("lead 1 epoch 1 by 1; mv 21; noop 4");
        String clusterId = wide();
        Path capture = folder.resolve("c'$(touch ran)");
        Path data = capture.resolve(text());
        NodeDirectory node = log.directory().segment(0, log.bytes(), records(log.endOffset()))
            .staticQuorumState(1, 1, List.of(1)).inLog(text(), new byte[1]);
        node.write(capture.resolve(text()));
        node.file("meta.properties", ("version=1\nnode.id=1\ncluster.id=" + Quote.property(clusterId))
            .getBytes(StandardCharsets.UTF_8)).write(data);
        Path recovered = folder.resolve("recovered");
        Ran ran = Ran.run("recover", "--voters", "1", "--dynamic", "--accept-loss", "--margin", "1", "--format", "json",
            "--output", recovered.toString(), capture.toString());
        assertEquals(0, ran.code(), ran.err());
        Properties meta = new Properties();
        meta.load(new StringReader(Files.readString(recovered.resolve("node1/meta.properties"))));
        assertEquals(List.of(4, clusterId, "1"), List.of(meta.size(), meta.get("cluster.id"), meta.get("node.id")));

        // Now the texts are in a voters record too.
        Samples.copy(recovered.resolve("node1"), capture.resolve(text()));
        for (Map.Entry<String, String> output : EveryOutput.of(capture, folder.resolve("case")).entrySet()) {
            check(output.getKey(), output.getValue());
        }
        follow(ran.json().get("guide"), data, recovered);
        assertFalse(Files.exists(folder.resolve("ran")));
    }

    private void check(String name, String output) throws Exception {
        assertEquals(List.of(), output.replace("\r\n", "\n").codePoints().filter(c -> c != '\n' && Quote.isHidden(c)).boxed()
            .toList(), name);
        assertFalse((name.endsWith("html") || name.endsWith("svg")) && output.contains("<blink"), name);
        if (name.startsWith("recover") && name.endsWith("text")) {
            assertTrue(output.lines().filter(line -> !line.startsWith("    ")).map(line -> line.replaceAll("\\\\.", ""))
                .noneMatch(line -> line.contains("<blink") || line.contains("[a]") || line.contains("`touch")), output);
            assertFalse(output.contains("\n    touch"), output);
        }
        for (String advice : output.lines().filter(line -> line.matches(" +kraft-audit .*")).toList()) {
            assertEquals(new Shell(0, ""), Shell.run("bash", folder, Map.of(), "kraft-audit() { :; }\n" + advice), advice);
        }
    }

    /** Kafka's scripts are missing here, so nothing is started or contacted. */
    private void follow(JsonNode guide, Path data, Path recovered) throws Exception {
        Path config = Files.writeString(folder.resolve("config"), "node.id=1\n");
        Map<String, String> variables = Map.of("KAFKA", folder.toString(), "CONFIG", config.toString(), "DATA", data.toString(),
            "OLD", folder + "/old", "RECOVERED", recovered.toString(), "BROKER", "none");
        String waiting = guide.get("steps").findParents("title").stream()
            .filter(step -> step.get("title").asString().contains("Wait")).findFirst().orElseThrow().at("/parts/1/text")
            .asString();
        for (JsonNode part : guide.get("steps").findParents("kind")) {
            String text = part.get("text").asString();
            if (part.get("kind").asString().equals("COMMANDS") && !text.equals(waiting)) {
                Shell ran = Shell.run("bash", folder, variables, text);
                assertFalse(ran.printed().contains("syntax") || ran.printed().contains("unexpected"), ran.printed());
            } else if (part.get("kind").asString().equals("SETTINGS")) {
                assertTrue(text.lines().allMatch(line -> line.matches("node.id=1|(controller\\.|listeners|advertised).*")), text);
            }
        }
        assertEquals(-1, Files.mismatch(recovered.resolve("node1/meta.properties"), data.resolve("meta.properties")));
    }

    @Test
    void inCompletion() throws Exception {
        List<String> names = new ArrayList<>(List.of("h$(touch ran)", "h`touch ran`", "h';touch ran;'"));
        Stream.generate(this::text).limit(20).forEach(names::add);
        for (String name : names) {
            WrittenLog.of("lead 1 epoch 1 by 1").directory().write(folder.resolve(name));
        }
        String copies = Ran.run("completion", "--copies", folder.toString()).out();
        assertTrue(copies.contains(names.get(0)) && names.containsAll(copies.lines().toList()), copies);
        Files.writeString(folder.resolve("copies"), copies);
        Files.writeString(folder.resolve("script"), Ran.run("completion", "bash").out());
        // What is offered is then read as the shell would read it after Enter.
        Shell ran = Shell.run("bash", folder, Map.of(), """
            source ./script; kraft-audit() { cat copies; }; compopt() { [ "$*" != '+o default' ] || echo 'no files'; }
            for COMP_LINE in 'kraft-audit '{audit,dump,'audit --output','completion --copies','recover --from'}' h'; do
              COMP_WORDS=($COMP_LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); COMPREPLY=(); _kraft_audit 2>/dev/null
              for word in "${COMPREPLY[@]}"; do eval "printf '%s\\n' $word"; done
            done""");
        assertEquals(copies, ran.printed());
        assertFalse(Files.exists(folder.resolve("ran")));
    }
}
