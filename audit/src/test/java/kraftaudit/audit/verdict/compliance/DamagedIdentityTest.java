package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.kafka.metadata.properties.MetaProperties;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A meta.properties supports a PASS only if Kafka's own parser still reads the node's identity from it. */
@Slow
class DamagedIdentityTest {
    @ParameterizedTest
    @ValueSource(strings = {"version=1", "version = 1", "version=01", "versiom=1", "#version=1", "version=0", "version=2",
        "version=3", "version=", "version=x", "\u0000\u0000\u0000\u0000=1"})
    void theVersionLineDecides(String line, @TempDir Path folder) throws Exception {
        Path copies = folder.resolve("copies");
        Captures.unpack(Samples.all().resolve("voter-changes.tar.xz"), copies);
        Path file = copies.resolve("voter-changes/node1/data/meta.properties");
        String intact = Files.readString(file, StandardCharsets.ISO_8859_1);
        String edited = intact.replace("version=1", line);
        Files.writeString(file, edited, StandardCharsets.ISO_8859_1);
        String expected = readByKafka(edited).equals(Optional.of(readByKafka(intact).orElseThrow())) ? "PASS" : "INCOMPLETE";

        Ran checked = Ran.run("check", "--format", "csv", copies.toString());

        assertEquals(expected, checked.csv().stream().filter(row -> row.get("control").equals("cluster-id-same")).findFirst()
            .orElseThrow().get("result"), checked.out());
        assertEquals(expected.equals("PASS") ? 0 : 1, checked.code());
    }

    private static Optional<MetaProperties> readByKafka(String text) throws Exception {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        try {
            return Optional.of(new MetaProperties.Builder(properties).build());
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }
}
