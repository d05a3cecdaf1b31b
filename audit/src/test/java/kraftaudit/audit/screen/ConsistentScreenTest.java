package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Screens that could contradict their own facts. The truth.md of each capture says what real Kafka was doing. */
class ConsistentScreenTest {
    @TempDir
    private Path folder;

    @Slow
    @ParameterizedTest(name = "{0} without {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "members/roles-split | nothing | --running | 1 | AT RISK Node 0 has 3 replicas | Start node",
        "members/roles-split | nothing | --running | 1 | unregister --id 0 --bootstrap-server kafka-3 | down",
        "members/roles-split-unregistered | nothing | --running | 0 | Node 0 leading | without a leader",
        "members/broker-old-list | nothing | --stopped=5 | 1 | lacks the leader, controller 3. [H14 | [H10",
        "members/broker-old-list | nothing | --stopped=5 | 1 | Node 5 ended with: IllegalStateException | Also",
        "members/broker-old-list | nothing | --stopped=5 | 1 | 4. Start broker 5 | Do not start",
        "members/live-voter-removed | .*/logs/.* | --running | 1 | DOWN The quorum has no leader | No problem",
        "members/clone-same-node-id | .*server.properties | --running | 1 | have acted as controller 1 | was killed",
        "members/observers-only | .*node2/.* | --running | 0 | controller 2 (registered, but not voting) | recover",
        "voters/static-list-rewritten | nothing | --running | 0 | The voters are unknown | controllers 4 and 5",
        "causes/shutdown-without-record | nothing | --running | 0 | It has no metadata.version record | the cause",
        "members/recovered-from-standalone | .*node2/.* | --running | 1 | Controller 2 leading | Stop Kafka",
        "causes/listener-renamed | nothing | --running | 1 | may be the cause: Node 3 talks | do not show the cause",
        "causes/requests-too-large | nothing | --stopped | 1 | socket.request.max.bytes | cannot reach",
        "causes/disks-exchanged | nothing | --running | 1 | have each other's disks | node.id=",
        "causes/ids-exchanged | nothing | --running | 0 | OVER Node 2 failed to start | DOWN",
        "causes/offsets-expired | nothing | --running | 0 | __consumer_offsets to delete | What to do",
        "causes/broker-cut-off | .*/logs/.* | --running | 1 | Broker 11 is running, but fenced | Start broker",
        "causes/short-campaign | nothing | --stopped | 0 | All nodes are stopped. | What to do",
        "causes/controller-freezes | .*node3/.* | --running | 0 | Node 3 unknown whether it follows | recover"})
    void theScreenFitsWhatHappened(String capture, String without, String option, int code, String said, String unsaid)
        throws IOException {
        Captures.unpack(Path.of("src/test", capture + ".tar.xz"), folder);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).filter(path -> path.toUri().getPath().matches(without))
                .toList()) {
                Files.delete(file);
            }
        }

        Ran ran = Ran.run("audit", folder.toString(), option);

        assertTrue(ran.flat().contains(said), ran.out());
        assertFalse(ran.flat().contains(unsaid), ran.out());
        assertEquals(code, ran.code(), ran.out());
    }

    @Test
    void aDynamicQuorumIsNamedWithItsFormatOptions() throws IOException {
        String said = auditOfSettings("192.0.2.1");

        assertTrue(said.startsWith("Nothing in these settings keeps Kafka from starting. That assumes Kafka 3.9"), said);
        assertTrue(said.contains("a dynamic quorum with controller 1") && said.contains("--standalone"), said);
        assertFalse(said.contains("controller.quorum.voters"), said);
    }

    @Test
    void aControllerOnLoopbackCannotBeReachedAtAnotherAddress() throws IOException {
        String said = auditOfSettings("localhost");

        assertTrue(said.contains("listens only on localhost:9093, but the nodes look for the quorum at 192.0.2.1:9093"), said);
    }

    private String auditOfSettings(String controllerHost) throws IOException {
        String common = """
            controller.quorum.bootstrap.servers=192.0.2.1:9093
            controller.listener.names=CONTROLLER
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            """;
        Files.writeString(folder.resolve("controller.properties"),
            common + "process.roles=controller\nnode.id=1\nlisteners=CONTROLLER://" + controllerHost + ":9093\n");
        Files.writeString(folder.resolve("broker.properties"),
            common + "process.roles=broker\nnode.id=2\nlisteners=PLAINTEXT://192.0.2.2:9092\n");
        return Ran.run("audit", folder.toString()).flat();
    }
}
