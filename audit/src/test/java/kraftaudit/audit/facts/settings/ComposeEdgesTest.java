package kraftaudit.audit.facts.settings;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.cli.Ran;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Compose refuses or reads besides is never an all-clear, and no part of a password is shown. */
class ComposeEdgesTest {

    private static final String PROJECT = """
        services:
          k:
            image: apache/kafka:4.1.0
            environment:
              - KAFKA_NODE_ID=1
              - KAFKA_PROCESS_ROLES=controller
              - KAFKA_LISTENERS=CONTROLLER://:9093
              - KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
              - KAFKA_CONTROLLER_QUORUM_VOTERS=1@k:9093
        """;

    @TempDir
    private Path folder;

    @Test
    void noPartOfAPasswordIsNamedAsAVariable() throws IOException {
        String said = audit(PROJECT + "    command: format --add-scram password=${ADMIN}\n", "ADMIN=Xy7$Tail", UTF_8);

        assertHas(said, "its own command");
        assertFalse(said.contains("Tail"), said);
    }

    @Test
    void anEnvFileThatWasNotGivenFails() throws IOException {
        assertHas(audit(PROJECT, "GR\u00d6SSE=1", UTF_8), "Nothing in these settings");

        assertEquals(1, Ran.run("audit", "--fail-on=irregular", folder.resolve("compose.yaml").toString()).code());
    }

    @Test
    void whatCannotBeUsedIsNamed() throws IOException {
        assertHas(audit(PROJECT, "A=1", UTF_16), "is in UTF-16");
        assertHas(audit(PROJECT, "A=1\n\nset -a", UTF_8), "(line 3)");
        assertHas(audit(PROJECT + "      - KAFKA_NUM_PARTITIONS: 3\n", "A=1", UTF_8), "is not NAME=value");
        assertHas(audit("include: [../other/compose.yaml]\n", "A=1", UTF_8), "uses include");
    }

    private String audit(String compose, String dotEnv, Charset charset) throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), compose);
        Files.writeString(folder.resolve(".env"), dotEnv, charset);
        return Ran.run("audit", folder.toString()).flat();
    }
}
