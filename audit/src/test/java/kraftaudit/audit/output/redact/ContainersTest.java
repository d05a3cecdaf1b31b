package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy keeps what a Compose file shows about its containers, and none of its secrets. */
@Slow
class ContainersTest {
    private static final String SERVICE = """
          kafka-ID:
            image: apache/kafka:4.1.0
            networks: [net-ID]
            ports: ["909ID:9092"]
            volumes: ["/srv/Hazel42-volume:/var/lib/kafka/data"]
            environment:
              CLUSTER_ID: Hazel42-cluster
              KAFKA_NODE_ID: ID
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_LOG_DIRS: /var/lib/kafka/data
              KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-ID:9092
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093
              KAFKA_SSL_KEY_PASSWORD: Hazel42-key
              KAFKA_OPTS: -Dtrust=Hazel42-option
              KAFKA_HAZEL42: unknown
        """;

    @TempDir
    private Path folder;
    private Path original;
    private Path copy;

    @BeforeEach
    void redact() throws IOException {
        original = Files.createDirectory(folder.resolve("original"));
        copy = folder.resolve("copy");
        Files.writeString(original.resolve("compose.yaml"), "services:\n" + SERVICE.replaceAll("(?<!_)ID", "1")
            + SERVICE.replaceAll("(?<!_)ID", "2"));
        Run.redact(original, copy);
    }

    @Test
    void theNetworksAndVolumesAreJudgedAsInTheOriginal() {
        Run audit = Run.of("audit", "--details", copy);

        assertTrue(audit.words().contains("shares no network with that container"), audit.out());
        assertTrue(audit.words().contains("has its log directory on the same volume"), audit.out());
        assertEquals(RedactedCopy.NOTICE + " " + Run.of("audit", "--details", original).words(), audit.words());
    }

    @Test
    void nothingRemainsThatAReportWouldNotShow() throws IOException {
        assertFalse(Run.contents(copy).toString().toLowerCase(Locale.ROOT).contains("hazel42"));
    }

    @Test
    void aDamagedFileIsNamed() throws IOException {
        Path file = copy.resolve("compose.yaml");
        Files.writeString(file, Files.readString(file).substring(0, 200));

        assertTrue(Run.of("audit", copy).words().contains("a damaged file of a redacted copy"));
    }
}
