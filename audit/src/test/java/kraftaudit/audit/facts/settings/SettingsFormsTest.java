package kraftaudit.audit.facts.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Shell;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings as people save them, beside the directories of a real cluster. */
class SettingsFormsTest {

    private static final String EXAMPLE = """
        process.roles=broker,controller
        node.id=1
        controller.quorum.bootstrap.servers=localhost:9093
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        controller.listener.names=CONTROLLER
        log.dirs=/tmp/kraft-combined-logs
        """;

    @TempDir
    private Path folder;
    private Path capture;
    private Path settings;

    @BeforeEach
    void copy() throws IOException {
        capture = folder.resolve("capture");
        Samples.copy(Captures.folder("migration-5-finalised"), capture);
        settings = capture.resolve("node11/server.properties");
    }

    private String said(String command) {
        return Ran.run(command, capture.toString()).flat();
    }

    private void append(String lines) throws IOException {
        Files.writeString(settings, "\n" + lines + "\n", StandardOpenOption.APPEND);
    }

    /** KafkaConfig refuses each of these. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"node.id=11 # first | is not a number", "process.roles=Broker | only broker and",
        "inter.broker.listener.name=INTERNAL | no advertised listener has that name",
        "inter.broker.listener.name=controller | which is a listener of the controller",
        "listeners=PLAINTEXT://:9092,CONTROLLER://:9093 | it is only a broker",
        "advertised.listeners=OTHER://${env:HOST}:9092 | but has no listener of that name",
        "advertised.listeners=PLAINTEXT://host:99999 | advertised.listeners has the port 99999",
        "log.retention.hours=168 # a week | on the same line count", "num.partitions=1ssl.key.password=x | is not a number",
        "inter.broker.listener.name=PLAINTEXTssl.key.password=x | no advertised listener has that name",
        "'num.io.threads=2\\\nnum.network.threads=1' | is not a number"})
    void whatKafkaRefusesIsNamed(String line, String words) throws IOException {
        append(line);
        String said = said("audit");
        assertTrue(said.contains("refuses to start") && said.contains(words), said);
    }

    @Test
    void theExampleThatComesWithKafkaRaisesNoAlarm() throws IOException {
        Files.writeString(settings, EXAMPLE);
        String said = said("audit");
        assertTrue(said.contains("settings of broker 11") && !said.contains("refuses"), said);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_NODE_ID=21", "export KAFKA_CFG_NODE_ID=\"21\"", "KAFKA_NODE_ID=21 # one for each",
        "{\"data\": {\"KAFKA_NODE_ID\": \"21\"}}",
        "{\"data\": {\"server.properties\": \"process.roles=broker\\nnode.id=21\"}}",
        "data:\n  server.properties: |\n    node.id=21", "PATH=/bin\0KAFKA_NODE_ID=21\0HOME=/\0",
        "KAFKA_NODE_ID=21\nKAFKA_CFG_NODE_ID=21", "data:\n  KAFKA_NODE_ID: '21' # one for each",
        "data:\n  server.properties: |\n    node.id=21\n  old.properties: |\n    node.id=11",
        "data:\n  server.properties: \"process.roles=broker\\n\\\n    node.id=\\\n    \\ \\x321\\n\"\nkind: ConfigMap",
        "data:\n  server.properties: 'process.roles=broker\n\n    node.id=21\n\n    '",
        "items:\n- data:\n    node-21.properties: >-\n      process.roles=broker\n\n      node.id=21\n  kind: ConfigMap"})
    void variablesAndConfigMapsAreRead(String text) throws IOException {
        Files.writeString(settings, text);
        String said = said("audit");
        assertTrue(said.contains("node id 21"), said);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, byte order mark", "UTF-16LE, UTF-16"})
    void anEncodingThatKafkaMisreadsIsNamed(String encoding, String words) throws IOException {
        Files.writeString(settings, "\ufeff" + Files.readString(settings), Charset.forName(encoding));
        assertTrue(said("audit").contains(words));
        assertNotExamined("whether the file has the same encoding on the node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_NODE_ID=$ID", "KAFKA_LISTENERS=PLAINTEXT://$(POD_IP):9092", "KAFKA_NUM_IO_THREADS=${N=8}",
        "KAFKA_CFG_NODE_ID=11\nKAFKA_COMPRESSION_TYPE=none",
        "data:\n  server.properties: |\n    node.id=11\n  client.properties: |\n    compression.type=none"})
    void whatKafkaNeverSeesIsNotRefused(String text) throws IOException {
        Files.writeString(settings, text);
        String said = said("audit");
        assertTrue(!said.contains("refuses") && !said.contains("node11/server.properties"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\1\2 \3"})
    void aFileWithoutSettingsIsNotExamined(String text) throws IOException {
        Files.writeString(settings, text);
        assertNotExamined("node11/server.properties, in which no setting of a node was found");
    }

    @Test
    void settingsAloneAreCheckedForTheReleaseOfAnUpgrade() throws IOException {
        String file = write("alone/server.properties", EXAMPLE + "log.segment.bytes=1000").toString();
        assertTrue(Ran.run("audit", file, "--upgrade-to", "4.4").flat().contains("Kafka 4.4 does not start with"));
        assertTrue(Ran.run("audit", file, "--upgrade-to", "3.9")
            .flat().matches(".*No invalid value was found in \\S+ for Kafka 3\\.9\\..*"));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"User:CN=a,OU=b c;User:CN=d, O=e,1.2.840.113549.1.9.1=#16",
        "User\\:CN\\=a,\\\n  OU\\=b c;User:CN=d, O=e,1.2.840.113549.1.9.1=#16"})
    void distinguishedNamesStayWhole(String users) throws Exception {
        append("super.users=" + users);
        Files.writeString(folder.resolve("collect.sh"), Ran.run("collect").out());
        assertEquals(0, Shell.run("sh", folder, Map.of(), "sh collect.sh capture/node11 >node11.tar").code());
        for (Path input : List.of(capture, folder.resolve("node11.tar"))) {
            try (KraftAudit read = KraftAudit.read(input)) {
                assertEquals("User:CN=a,OU=b c;User:CN=d, O=e,1.2.840.113549.1.9.1=#16",
                    Inside.report(read).clusters().get(0).analysis().settings().get(11).values().get("super.users"));
            }
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"super.users=User:admin;\\\nssl.truststore.password=CANARY",
        "super.users=User:admin;\\\n  ssl.key.password : CAN\\\n  CANARY",
        "advertised.listeners=SASL_SSL://admin:a@CANARY@host:9092", "super.users=User:admin ssl.key.password=CANARY",
        "num.io.threads=2 password=CANARY", "broker.rack=a;ssl.key.password=CANARY", "num.partitions=1ssl.key.password=CANARY",
        "metric.reporters=a.B \\\n password=\"CANARY\";", "log.retention.hours 1 confluent.license = CANARY",
        "super.users=User:CN=a,OU=b password=CANARY", "super.users=User:CN=a,password=x;User:CANARY", "broker.rack=a CANARY==",
        "log.segment.bytes=1048576 # the password is CANARY", "zookeeper.connect=a:CANARY@zk1:2181,a:CAN@CANARY@zk2:2181",
        "log.retention.bytes=-1 //CANARY", "num.partitions=3 ; it is CANARY", "log.dirs=/data CANARY", "num.partitions=CANARY",
        "listeners=A://${env:HOST:-CANARY}:9092", "process.roles=broker,CANARY", "super.users=User:a;CANARY",
        "zookeeper.connect=zk:2181 password=a@CANARY", "zookeeper.connect=zk:2181 # the password is a@CANARY"})
    void aPasswordInAHarmlessValueIsDropped(String lines) throws Exception {
        append(lines);
        try (KraftAudit read = KraftAudit.read(capture)) {
            String kept = Inside.report(read).clusters().get(0).analysis().settings().get(11).toString();
            assertTrue(kept.contains("node.id=11") && !kept.contains("CANARY"), kept);
        }
        Files.writeString(folder.resolve("collect.sh"), Ran.run("collect").out());
        Shell ran = Shell.run("sh", folder, Map.of(), "sh collect.sh capture/node11 >node11.tar 2>/dev/null; "
            + "grep -ac node.id=11 node11.tar; grep -ac CANARY node11.tar");
        assertTrue(ran.printed().matches("[1-9]\n0\n"), ran.printed());
    }

    @Test
    void aNodeThatWasNeverFormattedIsCollectedWithItsSettings() throws Exception {
        append("num.io.threads=many");
        Files.createDirectory(folder.resolve("data"));
        Files.writeString(folder.resolve("collect.sh"), Ran.run("collect").out());
        assertEquals(1, Shell.run("sh", folder, Map.of(), "sh collect.sh data capture/node11/server.properties >new.tar").code());
        String said = Ran.run("audit", folder.resolve("new.tar").toString()).flat();
        assertTrue(said.contains("num.io.threads is not a number") && said.contains("collect found no formatted"), said);
    }

    /** KafkaRaftServer refuses a log directory without meta.properties, whatever else it holds. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"README | @/capture/node11,@/other | '' | 0 | other had no meta.properties",
        "README | @/capture/node11,@/other | other | 1 | other had no meta.properties",
        "README | @/other | '' | 0 | node11/data, where its data is",
        "lost+found | @/other | '' | 0 | other had no meta.properties"})
    void collectNotesALogDirectoryThatIsNotFormatted(String entry, String directories, String argument, int code, String words)
        throws Exception {
        Files.createDirectories(folder.resolve("other").resolve(entry));
        append("log.dirs=" + directories.replace("@", folder.toRealPath().toString()));
        Files.writeString(folder.resolve("collect.sh"), Ran.run("collect").out());
        assertEquals(code, Shell.run("sh", folder, Map.of(), "sh collect.sh capture/node11 " + argument + " >n.tar").code());
        String said = Ran.run("audit", "--details", folder.resolve("n.tar").toString()).flat();
        assertTrue(said.contains(words) && said.contains("N01"), said);
    }

    @Test
    void settingsCountInAFolderOfArchivesToo() throws Exception {
        append("node.id=21");
        assertEquals(0, Shell.run("sh", capture, Map.of(), "for n in node*; do tar -czf $n.tgz $n && rm -r $n; done").code());
        assertTrue(said("audit").contains("node id 21"));
    }

    @Test
    void aListOfAddressesMayGoOnInTheNextLine() throws Exception {
        append("controller.quorum.bootstrap.servers=a.example.com:9093,\\\n  b.example.com:9093");
        try (KraftAudit read = KraftAudit.read(capture)) {
            assertEquals(List.of("a.example.com:9093", "b.example.com:9093"),
                Inside.report(read).clusters().get(0).analysis().settings().get(11).list("controller.quorum.bootstrap.servers"));
        }
    }

    @Test
    void aLogDirectoryThatWasNeverFormattedKeepsTheNodeFromStarting() throws IOException {
        Files.createDirectory(capture.resolve("node11/second"));
        append("log.dirs=/var/lib/kafka/data,/var/lib/kafka/second");
        assertTrue(said("audit").contains("node11/second is in log.dirs, but is empty and not formatted"));
    }

    @Test
    void groupsNeedAsManyBrokersAsTheirTopicHasReplicas() throws IOException {
        Path single = folder.resolve("single");
        Samples.copy(Captures.folder("stray-3.6.2"), single);
        Files.writeString(single.resolve("node1/server.properties"), "\noffsets.topic.replication.factor=3\n",
            StandardOpenOption.APPEND);
        assertTrue(Ran.run("audit", single.toString()).flat()
            .contains("__consumer_offsets needs 3 brokers and the cluster has 1"));
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(capture.resolve(name).getParent());
        return Files.writeString(capture.resolve(name), text);
    }

    private void assertNotExamined(String words) {
        String said = said("audit");
        assertTrue(said.substring(said.indexOf("Not examined")).contains(words), said);
    }

    /** KafkaDockerWrapper appends the variables to a mounted file, so theirs are the values that count. */
    @ParameterizedTest
    @CsvSource({"node11/server.properties, node11/kafka.env, ''", "node11/config/server.properties, node11/config/.env, ''",
        "node11/data/server.properties, node11/kafka.env, ''", "node11/server.properties, eleven.env, KAFKA_NODE_ID=11"})
    void variablesLieOverTheFileOfTheirNode(String file, String variables, String more) throws IOException {
        append("num.io.threads=8");
        String text = Files.readString(settings);
        Files.delete(settings);
        write(file, text);
        write(variables, "KAFKA_NUM_IO_THREADS=many\n" + more);
        String said = said("audit");
        assertTrue(said.contains("refuses to start") && said.contains("num.io.threads is not a number"), said);
        assertTrue(said.contains("Correct the variable for num.io.threads in " + variables), said);
    }

    @Test
    void aVariableCanCorrectTheFile() throws IOException {
        String before = said("audit");
        append("num.io.threads=many");
        write("node11/kafka.env", "KAFKA_NUM_IO_THREADS=2");
        assertEquals(before, said("audit"));
    }

    @Test
    void variablesLieOverTheFileOfANodeWithoutACopy() throws IOException {
        write("node13/server.properties", Files.readString(settings) + "\nnode.id=13\nbroker.id=13\n");
        write("node13/kafka.env", "KAFKA_NUM_IO_THREADS=many");
        assertTrue(said("audit").contains("Node 13 does not start with its settings: num.io.threads is not a number"));
        assertTrue(Ran.run("audit", capture.resolve("node13").toString()).flat()
            .contains("Kafka does not start with server.properties and kafka.env: num.io.threads is not a number"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "kafka.env | KAFKA_NUM_IO_THREADS=many | kafka.env, for which it is not clear which node uses it",
        "server.properties | num.io.threads=many | server.properties, for which it is not clear",
        "old/server.properties | node.id=11 | old/server.properties, which differs from another settings file of its node",
        "node11/kafka.properties | node.id=11 | node11/kafka.properties and node11/server.properties, which differ",
        "node11/configmap.yaml | 'data: {server.properties: node.id=11' | node11/configmap.yaml, which could not be read",
        "node11/configmap.json | {\"data\": | node11/configmap.json, which could not be read"})
    void aFileThatIsNotUsedIsNamed(String name, String text, String words) throws IOException {
        write(name, text);
        assertNotExamined(words);
    }

    @Test
    void settingsInAnArchiveOfTheirOwnAreNamed() throws Exception {
        write("conf/kafka.env", "KAFKA_NUM_IO_THREADS=many");
        assertEquals(0, Shell.run("sh", capture, Map.of(), "tar -cf conf.tar conf && rm -r conf").code());
        assertNotExamined("conf.tar/conf/kafka.env");
    }

    @Test
    void filesThatAddNothingAreNotNamed() throws IOException {
        String before = said("audit");
        write("node11/.env", "KAFKA_HEAP_OPTS=-Xmx1g\nTAG=latest");
        write("backup/server.properties", Files.readString(settings));
        assertEquals(before, said("audit"));
    }

    @Test
    void anEnvFileAboutSomethingElseIsNotTakenForSettings() throws IOException {
        Path other = write("other/.env", "POSTGRES_DB=shop\n").getParent();
        Ran ran = Ran.run("audit", other.toString());
        assertEquals(ExitCode.INPUT, ran.code());
        assertEquals("Nothing was audited, because no log directory, text log or setting of Kafka was found.",
            ran.flat().strip());
    }

    @ParameterizedTest
    @ValueSource(strings = {"elsewhere.properties", "dangling"})
    void aLinkIsNamedAndNotFollowed(String target) throws IOException {
        Files.move(settings, folder.resolve("elsewhere.properties"));
        Files.createSymbolicLink(settings, folder.resolve(target));
        assertNotExamined("node11/server.properties, which is a symbolic link");
    }

    @Test
    void aLinkThatIsGivenAsAPathIsRead() throws IOException {
        append("num.io.threads=many");
        Files.createSymbolicLink(settings, Files.move(settings, folder.resolve("elsewhere")));
        String said = Ran.run("audit", capture.toString(), settings.toString()).flat();
        assertTrue(said.contains("num.io.threads is not a number") && !said.contains("symbolic link"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "tar -cf ../node11.tar . && rm -r ../node11"})
    void aMountedConfigMapIsReadWhereItsLinksLead(String then) throws Exception {
        append("num.io.threads=many");
        assertEquals(0, Shell.run("sh", settings.getParent(), Map.of(), "mkdir ..2026_01 && mv server.properties ..2026_01 && "
            + "ln -s ..2026_01 ..data && ln -s ..data/server.properties . && " + then).code());
        String said = said("audit");
        assertTrue(said.contains("num.io.threads is not a number") && !said.contains("symbolic link"), said);
    }
}
