package kraftaudit.audit.facts.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Release;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value that looks odd enough to be withheld is refused only if KafkaConfig refuses it. */
class LenientSettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        controller.quorum.voters=1@c1:9093@ | false
        controller.quorum.voters=1@c1:9093@2 | true
        listener.security.protocol.map=UN USED:SSL,IN:PLAINTEXT,C:PLAINTEXT | false
        listener.security.protocol.map=IN:TLS,IN:PLAINTEXT,C:PLAINTEXT | false
        listener.security.protocol.map=IN:TLS,C:PLAINTEXT | true
        listener.security.protocol.map=IN,C:PLAINTEXT | true
        """)
    void isRefusedAsByKafka(String line, boolean refused, @TempDir Path folder) throws IOException {
        String text = """
            node.id=11
            process.roles=broker
            listeners=IN://b11:9092
            inter.broker.listener.name=IN
            controller.listener.names=C
            controller.quorum.voters=1@c1:9093
            listener.security.protocol.map=IN:PLAINTEXT,C:PLAINTEXT
            """ + line;
        Path file = Files.writeString(folder.resolve("server.properties"), text);
        ServerSettings read = IdentityFiles.settings(
            new CapturedFile(file, "server.properties", FileKind.SERVER_SETTINGS, text.length(), "")).value().orElseThrow();
        List<Refusal> refusals = Acceptance.of(read, List.of(Release.parse("4.4").orElseThrow())).refusals();
        assertEquals(refused, !refusals.isEmpty(), refusals.toString());
    }
}
