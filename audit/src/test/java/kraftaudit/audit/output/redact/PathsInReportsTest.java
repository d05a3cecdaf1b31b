package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A report shows no word of a path, a class, an address or a partition that a redacted copy would hide. */
class PathsInReportsTest {
    @ParameterizedTest
    @CsvSource({"/Zq7madeUp/Xk4other, /(hidden)/(hidden)", "/etc/Zq7madeUp, /etc/(hidden)", "Zq7madeUp.jks, (hidden)",
        "/etc/zqacme/zqnode.jks, /etc/zqacme/zqnode.jks", "/srv/zqdata/zqorders-3/log, /srv/zqdata/(hidden)/log",
        "zqhorse-42, (hidden)", "zqhorse:4242, (hidden):4242", "com.zqhorse.Staple, (hidden)", "zqhost:9092, zqhost:9092",
        "com.zqacme.Authorizer, com.zqacme.Authorizer"})
    void aNameKeepsOnlyItsKnownWords(String path, String shown, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("server.log"), """
            [2027-01-05 10:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean \
            (kafka.utils.Log4jControllerRegistration$)
            [2027-01-05 10:00:00,100] INFO KafkaConfig values:\s
            \tlog.dirs = /srv/zqdata
            \tlisteners = PLAINTEXT://zqhost:9092
            \tnode.id = 1
            \tssl.keystore.location = /etc/zqacme/zqnode.jks
             (kafka.server.KafkaConfig)
            [2027-01-05 10:00:01,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
            org.apache.kafka.common.config.ConfigException: Could not read properties from file %s
            \tat kafka.Kafka.main(Kafka.scala)
            """.formatted(path));
        String report = Run.of("logs", folder).words();
        assertTrue(report.contains("from file " + shown) && !report.contains("Zq7madeUp") && !report.contains("zqhorse"), report);
    }

    /** Kafka's known message gives the path as a field, which must not make a word like a generated password known. */
    @ParameterizedTest
    @CsvSource({"/etc/Zq7madeUp/node.jks, /etc/(hidden)/node.jks", "/etc/zqacme/node.jks, /etc/zqacme/node.jks"})
    void aKnownMessageKeepsOnlyTheWordsThatAreMadeLikeNames(String path, String shown, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("server.log"), """
            [2027-01-05 10:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean \
            (kafka.utils.Log4jControllerRegistration$)
            [2027-01-05 10:00:01,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
            java.io.IOException: Could not read file %s
            \tat kafka.Kafka.main(Kafka.scala)
            """.formatted(path));

        String report = Run.of("logs", folder).words();

        assertTrue(report.contains("read file " + shown) && !report.contains("Zq7madeUp"), report);
    }
}
