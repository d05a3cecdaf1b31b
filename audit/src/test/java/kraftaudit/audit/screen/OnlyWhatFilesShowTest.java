package kraftaudit.audit.screen;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.compliance.Retimed;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stray file does not rewrite the story, and a first screen guesses no cause. */
class OnlyWhatFilesShowTest {
    private static final String FAILED_START = """
        [2026-03-01 10:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jController)
        [2026-03-01 10:00:01,000] INFO [ControllerServer id=1] Starting controller (kafka.server.ControllerServer)
        [2026-03-01 10:00:02,000] INFO [ControllerServer id=1] Waiting for the voters (kafka.server.ControllerServer)
        [2026-03-01 10:00:03,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
        java.net.BindException: Address already in use
        """;

    @TempDir
    private Path folder;

    private Ran auditWith(String file, String content) throws IOException {
        WrittenLog log = WrittenLog.of("static 1; lead 1 + kraft 1 + voters 1; begin + mv 21 + end; noop 9");
        WrittenCapture.node(log, 1, 1).checkpoint(0, 0, WrittenCapture.zero(1)).write(folder.resolve("data"));
        Files.writeString(folder.resolve(file), content);
        return Ran.run("audit", folder.toString());
    }

    @ParameterizedTest
    @CsvSource({"README.md, 0", "server.log, 1"})
    void aQuotedLogIsNamedButNotUsed(String file, int code) throws IOException {
        Ran ran = auditWith(file, FAILED_START);
        assertEquals(code, ran.code(), ran.out());
        assertHas(ran.flat(), file);
    }

    @Test
    void aContainerThatMountsNothingBeginsNoMigration() throws IOException {
        Ran ran = auditWith("compose.yaml", """
            services:
              kafka:
                image: confluentinc/cp-kafka:7.6.0
                environment:
                  KAFKA_BROKER_ID: 1
                  KAFKA_ZOOKEEPER_CONNECT: zk:2181
                  KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            """);
        assertFalse(ran.flat().contains("migration"), ran.out());
        assertHas(ran.flat(), "compose.yaml (kafka), which may not be the file that the node uses");
    }

    @Test
    void anEmptyClusterIdOfTheOnlyNodeIsAFact() throws IOException {
        Ran ran = auditWith("data/meta.properties", "version=1\nnode.id=1\ncluster.id=\n");
        assertHas(ran.flat(), "It is empty in meta.properties");
        assertEquals(0, ran.code(), ran.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"LeaderId: 1\nMaxFollowerLag: 0\nMaxFollowerLagTimeMs: 0\n",
        "NodeId\tLogEndOffset\tLag \tLastFetchTimestamp\tStatus\n1\t90\t0\t1700000000000\tLeader\n"})
    void theOutputOfDescribeIsRecognised(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("quorum.txt"), text);
        assertHas(Ran.run("audit", file.toString()).err(), "kafka-metadata-quorum.sh describe", "__cluster_metadata-0");
        assertHas(Ran.run("explain", text).flat(), "kafka-metadata-quorum.sh describe", "__cluster_metadata-0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Kafka", "KRaftController"})
    void confluentsResourcesAreNotStrimzis(String kind) throws IOException {
        Ran ran = auditWith("cluster.yaml", "apiVersion: platform.confluent.io/v1beta1\nkind: " + kind + "\n");
        assertHas(ran.flat(), "Confluent for Kubernetes");
    }

    @Test
    void aPartlyKnownCauseIsNamed() {
        assertHas(Ran.run("audit", "../samples/night-of-trouble").flat(),
            "Why Brokers 11 and 12 were shut down. The files do not show why broker 13 became unavailable.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"shutdown-without-record | The full shutdown left topic orders offline | H01",
        "voters-do-not-resolve | cannot resolve kafka-1:25093 and kafka-2:25093 | the other node"})
    void theScreenSaysWhatTheFilesShow(String capture, String fact, String wrong) throws IOException {
        String said = Ran.run("audit", Audits.input(folder, capture)).flat();
        assertHas(said, fact);
        assertFalse(said.contains(wrong), said);
    }

    @Test
    void commonCausesAreOnlyInTheExplanation() throws IOException {
        Files.writeString(folder.resolve("server.log"), FAILED_START);
        assertFalse(Ran.run("logs", folder.toString()).flat().contains("earlier Kafka process"));
        assertHas(Ran.run("explain", "PORT_IN_USE").flat(), "earlier Kafka process");
    }

    @ParameterizedTest
    @CsvSource({"/tmp/kafka, true", "/srv/kafka, false"})
    void adviceAboutTmpNeedsADirectoryThere(String directory, boolean advised) throws IOException {
        Files.writeString(folder.resolve("server.log"),
            FAILED_START.replace("Address already in use", "No readable meta.properties files found") + """
            [2026-03-01 10:01:00,000] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jController)
            [2026-03-01 10:01:01,000] INFO KafkaConfig values:
            \tlog.dirs = DIRECTORY
            \tnode.id = 1
            \tprocess.roles = [controller]
             (kafka.server.KafkaConfig)
            [2026-03-01 10:01:02,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)
            """.replace("DIRECTORY", directory));
        assertEquals(advised, Ran.run("logs", folder.toString()).flat().contains("below /tmp"));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "3000, true"})
    void aLeaderThatFallsSilentIsNoPartOfARollingRestart(long silence, boolean reported) {
        WrittenLog log = WrittenLog.of("static 1 2 3; lead 3; mv 21; controller 1; controller 2; controller 3; noop 9; "
            + "controller 1 process 2; noop 9; controller 2 process 2; noop 9; lead 1; noop 3; controller 3 process 2; noop 9");
        Retimed.of(WrittenCapture.node(log, 1, 1), offset -> offset < 34 ? 0 : silence).write(folder);
        String said = Ran.run("audit", folder.toString()).flat();
        assertHas(said, "1 rolling restart");
        assertEquals(reported, said.contains("controller 3 restarted without a prompt handover"), said);
    }

    /** Confluent's distributions have Kafka's tools without the suffix. */
    @Test
    void theToolsAreNamedAsInTheReleaseThatWroteTheLogs() throws IOException {
        Captures.unpack(Path.of("src/test/causes/leader-lacked-majority.tar.xz"), folder);
        assertHas(Ran.run("audit", folder.toString()).flat(), "kafka-metadata-quorum.sh --bootstrap-controller");
        for (int node = 1; node <= 4; node++) {
            Path log = folder.resolve("node" + node + "/server.log");
            Files.writeString(log, Files.readString(log).replace("Kafka version: 4.1.0", "Kafka version: 8.1.0-ccs"));
        }
        assertHas(Ran.run("audit", folder.toString()).flat(), "kafka-metadata-quorum --bootstrap-controller");
    }
}
