package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that fail to start, or will. The truth.json of each capture has its cause and its fix. */
@Slow
class FailedStartsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        controller-takes-anothers-id | 103 has the node.id of controller 102 > Stop controller 103 > node.id=103 > Start | killed
        controller-takes-anothers-id | It listens at ctl103.alder.test:22093 > Format | another settings file
        controller-takes-anothers-id | The other machine with that id needs no change | add the server.properties
        voter-behind-own-service | calls its own controller > give voter 1 an address > Start controller 1 | other node
        second-disk-old-level | AT RISK > several log directories > Raise metadata.version to 3.7-IV2 | forged
        compose-id-differs | AT RISK > another cluster id than n9ItYc5q6tAUW938s8Orow > CLUSTER_ID | No problem
        """)
    void theFirstScreenHasTheCauseAndItsStep(String name, String inOrder, String never) throws Exception {
        Path capture = capture(name);

        Audits.assertInOrder(Ran.run("audit", capture.toString()).flat(), inOrder, never);
        assertEquals(List.of(), ScreenRules.check(AuditedFixtures.of(capture).orElseThrow()));
    }

    @Test
    void anotherClusterIdInTheContainerBlocksAnUpgrade() {
        Audits.assertInOrder(Ran.run("audit", "--upgrade-to", "4.4", capture("compose-id-differs").toString()).flat(),
            "another cluster id > CLUSTER_ID > Upgrade to 4.4 BLOCKED", "no obstacle");
    }

    static Path capture(String name) {
        return Captures.unpacked(Path.of("src/test/resources/failed-starts.tar.xz")).resolve(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        org.apache.kafka.common.errors.UnsupportedVersionException: Can't read version 4 of BrokerEndpoint | release is too old
        org.apache.kafka.common.errors.UnsupportedVersionException: Unknown metadata id 28                 | release is too old
        java.lang.UnsupportedOperationException: getSubject is not supported                               | on Java 17
        """)
    void anExceptionNamesTheReleaseThatDoesNotFit(String thrown, String said, @TempDir Path folder) throws Exception {
        Path log = Files.writeString(folder.resolve("server.log"), """
            [2027-01-08 10:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jController)
            [2027-01-08 10:00:01,000] INFO [BrokerServer id=1] Starting broker (kafka.server.BrokerServer)
            [2027-01-08 10:00:02,000] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
            """ + thrown + "\n\tat kafka.Kafka.main(Kafka.scala)\n");

        Audits.assertInOrder(Ran.run("logs", log.toString()).flat(), said, "stack trace");
    }
}
