package kraftaudit.audit.facts.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Nodes that real Kafka refused to start, or that started and did not work. The expected answers are what it did. */
class WillItStartTest {
    @TempDir
    private Path folder;

    private Path copy(String name) throws IOException {
        Path capture = folder.resolve("capture");
        Samples.copy(Captures.folder(name), capture);
        return capture;
    }

    /** Removes the files and folders whose names match. */
    private static Path without(Path capture, String names) throws IOException {
        try (Stream<Path> all = Files.walk(capture)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                if (("/" + capture.relativize(path)).replace('\\', '/').matches(".*/(" + names + ")(/.*)?")) {
                    Files.delete(path);
                }
            }
        }
        return capture;
    }

    private static void append(Path settings, String lines) throws IOException {
        Files.writeString(settings, "\n" + lines + "\n", StandardOpenOption.APPEND);
    }

    private static String audit(Path capture, String... options) {
        return Ran.run(Stream.concat(Stream.of("audit", capture.toString()), Stream.of(options)).toArray(String[]::new)).flat();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "new-broker-other-id | Node 2 refuses to start",
        "offsets-rf-3 | No consumer group can work",
        "authorizer-no-super-user | is not in super.users",
        "scram-on-controllers | they log in to each other with SCRAM-SHA-256",
        "future-promoted | with a *-future folder that lacks the newest messages",
        "dir-not-in-log-dirs-after | are not served, because that directory is not in log.dirs",
        "min-isr-3.6.2 | strict-0 is below min ISR"})
    void theFilesAloneShowTheCause(String name, String words) throws IOException {
        String said = audit(without(copy(name), "logs"));
        assertTrue(said.substring(0, said.indexOf("What to do")).contains(words), said);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"new-broker-other-id, N01", "offsets-rf-3, N15", "authorizer-no-super-user, N16"})
    void theTextLogAndTheSettingsMakeOneDiagnosis(String name, String rule) throws IOException {
        String json = Ran.run("audit", "--format=json", Captures.folder(name).toString()).out();
        JsonNode diagnoses = new ObjectMapper().readTree(json).path("diagnoses");
        List<String> rules = diagnoses.findValues("rules").stream().map(JsonNode::toString).filter(ids -> ids.contains(rule))
            .toList();
        assertEquals(1, rules.size());
        assertTrue(rules.get(0).contains("H10"), diagnoses.toString());
    }

    @Test
    void transactionsThatFailInTheTextLogMakeOneDiagnosisWithTheirSetting() throws IOException {
        Path capture = copy("offsets-rf-3");
        append(capture.resolve("node1/server.properties"), "offsets.topic.replication.factor=1");
        Path log = capture.resolve("node1/logs/server.log");
        Files.writeString(log, Files.readString(log).replace("__consumer_offsets", "__transaction_state"));
        String json = Ran.run("audit", "--format=json", capture.toString()).out();
        String rules = new ObjectMapper().readTree(json).path("diagnoses").path(0).path("rules").toString();
        assertTrue(rules.contains("H10") && rules.contains("N15"), rules);
        assertTrue(audit(capture).contains("Set transaction.state.log.replication.factor=1"), audit(capture));
        assertFalse(audit(without(capture, "logs")).contains("transaction.state.log"));
    }

    /** Kafka 3.6 deletes a stray folder (ReplicaManager.deleteStrayReplicas), and later releases rename it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "stray-3.6.2 | keep-0 | nothing | it would delete 1 partition folder with messages (keep-0)",
        "stray-3.6.2 | keep-0 | __cluster_metadata-0 | would set aside or delete",
        "rollback-features | '' | __cluster_metadata-0 | to *-stray"})
    void whatHappensToAStrayFolderDependsOnTheRelease(String name, String unknown, String removed, String words)
        throws IOException {
        Path capture = without(copy(name), removed);
        if (!unknown.isEmpty()) {
            Files.writeString(capture.resolve("node1/data/" + unknown + "/partition.metadata"),
                "version: 0\ntopic_id: c29tZSBvdGhlciB0b3BpYw");
        }
        assertTrue(audit(capture).contains(words), audit(capture));
    }

    /** Node 1 is the controller, and 11 and 12 are brokers. A semicolon separates the lines that are added. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "11 | listener.security.protocol.map=CONTROLLER:SSL,PLAINTEXT:PLAINTEXT | but controller 1 listens with PLAINTEXT",
        "11 | listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SSL | but that of broker 12 uses PLAINTEXT",
        "11 | listeners=B://:1;advertised.listeners=B://b:1;inter.broker.listener.name=B;"
            + "listener.security.protocol.map=CONTROLLER:PLAINTEXT,B:PLAINTEXT | which broker 12 does not advertise",
        "11 | broker.heartbeat.interval.ms=14000 | controller fences broker 11 between two heartbeats",
        "11 | authorizer.class.name= | so ACLs are not enforced everywhere",
        "1 | super.users=User:admin,User:ANONYMOUS | has a comma between two principals",
        "1 | authorizer.class.name= | so ACLs cannot be created or deleted",
        "1 | default.replication.factor=3 | asks for more brokers, and the cluster has 2",
        "1 | super.users=User:admin;allow.everyone.if.no.acl.found=false | No broker can register",
        "11 | remote.log.storage.system.enable=true;remote.log.storage.manager.class.name=a.B | but off for controller 1"})
    void settingsThatDoNotFitThoseOfOtherNodesAreNamed(int node, String lines, String words) throws IOException {
        Path capture = copy("migration-5-finalised");
        append(capture.resolve("node" + node + "/server.properties"), lines.replace(';', '\n'));
        String said = audit(capture, "--stopped");
        assertTrue(said.contains(words), said);
    }

    @Test
    void theSettingsInATextLogCountWhereThereIsNoFile() throws IOException {
        String said = audit(without(copy("offsets-rf-3"), "server.properties"));
        assertTrue(said.contains("__consumer_offsets needs 3 brokers and the cluster has 1"), said);
    }

    @Test
    void aDirectoryOutsideOfLogDirsIsNoReasonToRefuse() {
        assertFalse(audit(Captures.folder("dir-not-in-log-dirs-after")).contains("refuses"));
    }

    @Test
    void aDrainedDirectoryKeepsTheOldLineOfItsCheckpoint() throws IOException {
        Path capture = without(copy("future-promoted"), ".*-future");
        Files.writeString(capture.resolve("node1/b/replication-offset-checkpoint"), "0\n1\none 0 5000\n");
        assertTrue(audit(capture).startsWith("No problem found"), audit(capture));
    }

    @Test
    void anOlderReleaseDoesNotKnowNewerFeatures() {
        String said = audit(Captures.folder("rollback-features"), "--upgrade-to", "3.9");
        assertTrue(said.contains("Kafka 3.9 does not support group.version 1"), said);
    }

    @Test
    void settingsAreComparedWithTheReleaseThatIsAskedAbout() throws IOException {
        Path capture = copy("stray-3.6.2");
        append(capture.resolve("node1/server.properties"), "ssl.enabled.protocols=TLSv1.2,");
        assertFalse(audit(capture).contains("ssl.enabled.protocols"));
        assertTrue(audit(capture, "--upgrade-to", "4.4").contains("Kafka 4.4 does not start with the settings of node 1"));
    }

    @Test
    void confluentServerGetsNoAlarmAndToolsThatItHas() throws IOException {
        Path capture = copy("confluent-feature-name");
        String said = audit(capture, "--upgrade-to", "4.4");
        assertTrue(said.startsWith("No problem found") && said.contains("whose levels are not published"), said);
        append(capture.resolve("node1/server.properties"), "log.dirs=/var/lib/kafka/a,/var/lib/kafka/b,/var/lib/kafka/c");
        Files.createDirectory(capture.resolve("node1/c"));
        assertTrue(audit(capture).contains("kafka-storage format"), audit(capture));
    }

    @Test
    void aValueFromAProviderIsNotExamined() throws IOException {
        Path capture = copy("rollback-features");
        append(capture.resolve("node1/server.properties"), "num.io.threads=${env:THREADS}");
        assertTrue(audit(capture).contains("values that are only decided when the node starts (node 1)"), audit(capture));
        assertTrue(Ran.run("partitions", capture.toString()).flat().contains("Not examined: some of its settings"));
    }

    @Test
    void theFileOfAnotherNodeIsNamedAndNotUsed() throws IOException {
        Path capture = copy("migration-5-finalised");
        Files.write(capture.resolve("node11/server.properties"), Files.readAllBytes(capture.resolve("node12/server.properties")));
        String said = audit(capture);
        assertTrue(said.contains("node11/server.properties, which may not be the file") && !said.contains("refuses"), said);
    }

    @Test
    void aRunningNodeGetsWhatItsFileLacksFromElsewhere() throws IOException {
        Path capture = copy("migration-5-finalised");
        Path file = capture.resolve("node11/server.properties");
        Files.writeString(file, Files.readString(file).replaceAll("(?m)^controller.quorum.voters=.*", ""));
        assertFalse(audit(capture).contains("refuses"));
        assertTrue(audit(capture, "--stopped").contains("its settings name no controller"));
    }

    @Test
    void settingsAloneAreChecked() throws IOException {
        Files.writeString(folder.resolve("kafka.env"), "KAFKA_NODE_ID=1\nKAFKA_LOG_RETENTION_HOURS=a week\n");
        Ran ran = Ran.run("audit", folder.toString());
        assertEquals(ExitCode.INPUT, ran.code());
        assertTrue(ran.flat().contains("log.retention.hours is not a number"), ran.flat());
    }

    @Test
    void withoutIndexesATransactionIsNotKnownToBeCommitted() throws IOException {
        Path capture = without(copy("unclean-2-elected"), ".*index");
        assertFalse(Ran.run("partitions", capture.toString(), "--topic", "ledger").flat().contains("lacks 18 committed"));
    }
}
