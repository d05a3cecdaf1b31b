package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of a real capture of Kafka 3.6.2, in which node 2 fails to start and nodes 0 and 1 work. */
class NodeFactsTest {

    private static final String SECRET = "Zq7-planted-9Xk";
    private static final String EARLY_FAILURE = """
        [2027-01-01 19:34:38,000] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jController)
        [2027-01-01 19:34:38,500] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
        java.lang.RuntimeException: outer
        \tat kafka.Kafka.main(Kafka.scala)
        Caused by: java.lang.ArithmeticException: the root cause
        \tat kafka.Kafka.main(Kafka.scala)
        """;

    @TempDir
    private Path folder;

    @BeforeEach
    void copy() throws IOException {
        Samples.copy(PackedCaptures.ofScreens("password-changed"), folder);
    }

    private void append(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text + "\n", StandardOpenOption.APPEND);
    }

    private List<String> facts(String kind) throws Exception {
        return Audits.audit(folder.toString()).at("/answers/nodeFacts").valueStream()
            .filter(fact -> fact.get("kind").asString().equals(kind))
            .map(fact -> fact.get("nodes") + " " + fact.get("text").asString()).toList();
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        num.replica.fetchers=7                 | [2] num.replica.fetchers was 1, and is now 7
        process.roles=broker                   | [2] process.roles lost controller
        ssl.key.password=x                     | [2] ssl.key.password was not set, and is now a value that is not shown
        process.roles=controller, broker       | ''
        auto.leader.rebalance.enable=TRUE      | ''
        log.cleaner.min.cleanable.ratio=0.50   | ''
        num.replica.fetchers=${env:FETCHERS}   | ''
        """)
    void theFileIsComparedWithTheLastGoodStart(String line, String expected) throws Exception {
        append("node2/logs/server.log", EARLY_FAILURE);
        append("node2/server.properties", line);
        assertEquals(expected, String.join(";", facts("CHANGED")));
        assertEquals(List.of("[2] ArithmeticException: the root cause"), facts("FATAL_ERROR"));
    }

    @Test
    void onlyAValueOnWhichThePeersAgreeDiffers() throws Exception {
        append("node0/server.properties", "queued.max.requests=9\nnum.replica.fetchers=2\nbroker.rack=a");
        append("node1/server.properties", "queued.max.requests=9\nnum.replica.fetchers=3\nbroker.rack=a");
        assertEquals(List.of("[2] listener.name.controller.plain.sasl.jaas.config is not the same as on nodes 0 and 1",
            "[2] queued.max.requests is 500, but 9 on nodes 0 and 1"), facts("DIFFERS"));
    }

    @Test
    void anUnknownComplaintAtLevelInfoIsCountedForTheLastProcess() throws Exception {
        complain("Could not open /etc/kafka/plugin.conf");
        Audits.assertHas(Ran.run("audit", folder.toString()).flat(),
            "Node 2 logged 5 times: Could not open /etc/kafka/plugin.conf (node2/logs/server.log:");
    }

    private void complain(String text) throws IOException {
        append("node2/logs/server.log", EARLY_FAILURE.lines().findFirst().orElseThrow());
        append("node2/logs/server.log",
            "[2027-01-01 19:34:38,050] INFO [ControllerServer id=2] Starting controller (kafka.server.ControllerServer)");
        for (int i = 1; i <= 5; i++) {
            append("node2/logs/server.log", "[2027-01-01 19:34:38," + i + "00] INFO [BrokerServer id=2] " + text
                + " (kafka.server.BrokerServer)");
        }
    }

    @Slow
    @Test
    void noPlantedSecretAppears(@TempDir Path output) throws Exception {
        complain("Could not log in with password " + SECRET + " as '" + SECRET + "', token=" + SECRET);
        append("node2/server.properties", Stream.of("ssl.truststore.password=", "sasl.jaas.config=M required password=",
            "sasl.oauthbearer.token.endpoint.url=https://user:", "num.io.threads=", "log.cleanup.policy=delete ", "my.key=",
            "listener.name.controller.ssl.truststore.password=", "").map(key -> key + SECRET).collect(Collectors.joining("\n")));
        StringBuilder all = new StringBuilder(Ran.run("audit", "--details", folder.toString()).out());
        Audits.assertHas(all.toString(), "ssl.truststore.password", "token.endpoint.url", "Could not log in");
        all.append(Ran.run("audit", "--output", output.resolve("case").toString(), folder.toString()).out());
        try (Stream<Path> files = Files.walk(output)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        assertFalse(all.toString().contains("planted"));
    }

    @Test
    void manyChangesStillFitOnAScreen() throws Exception {
        append("node2/server.properties", Stream.of("queued.max.requests", "num.replica.fetchers", "num.partitions",
            "background.threads", "max.connections", "fetch.max.bytes", "message.max.bytes", "replica.fetch.max.bytes")
            .map(key -> key + "=4096").collect(Collectors.joining("\n")));
        Ran screen = Ran.run("audit", folder.toString());
        assertTrue(screen.lines().size() <= 40 && screen.flat().contains("more with `audit --details`"), screen.out());
        assertEquals(8, facts("CHANGED").size());
    }

    @Test
    void aHealthyClusterHasNoFacts() throws Exception {
        assertEquals("[]", Audits.audit(Captures.folder("orderly-end").toString()).at("/answers/nodeFacts").toString());
    }
}
