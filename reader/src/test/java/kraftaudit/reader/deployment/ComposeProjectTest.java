package kraftaudit.reader.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kraftaudit.reader.settings.Shape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected values are those of {@code docker-compose config} 5.5.1. {@link ComposeCampaign} asks it about many more. */
class ComposeProjectTest {
    @TempDir
    private Path folder;

    @Test
    void filesAreLaidOverEachOther() throws Exception {
        Files.createDirectories(folder.resolve("base"));
        Files.writeString(folder.resolve(".env"), "export A = one # note\nEMPTY=\nB=\"${A}\\$A\"\nC='$A'\n");
        Files.writeString(folder.resolve("base/vars"), "FROM_FILE=${A}\nLOSES=file\n");
        Files.writeString(folder.resolve("base/common.yml"), """
            services:
              base: {image: x, env_file: vars, volumes: ['./d:/data', './k:/keys'], ports: ['1:1']}
            """);
        Files.writeString(folder.resolve("compose.yaml"), """
            services:
              k:
                extends: {file: base/common.yml, service: base}
                environment: [LOSES=own, C, 'FILLED=$B ${EMPTY:-d} ${EMPTY-d}|${NO:-${A:+set}} $$A']
                scale: 2
            """);
        Files.writeString(folder.resolve("docker-compose.override.yml"), """
            services:
              k:
                environment: {FLAG: True}
                ports: !override ['19092-19093:9092-9093']
                volumes: ['/srv:/keys:ro']
            """);
        assertEquals(Map.of("FROM_FILE", "one", "LOSES", "own", "C", "$A", "FILLED", "one$A d |set $A", "FLAG", "true",
            "/data", "bind " + folder.toRealPath().resolve("base/d") + " false", "/keys", "bind /srv true", "replicas", "2",
            new ComposePort("0.0.0.0", 19092, 9092, "tcp").toString(), "open",
            new ComposePort("0.0.0.0", 19093, 9093, "tcp").toString(), "open"),
            ComposeCampaign.values(ComposeCampaign.read(folder).services.get("k")));
    }

    /** Compose gives c the value 2, and not the 1 that stands there. */
    @Test
    void aValueThatReturnsInAChainIsUnknown() throws Exception {
        Files.writeString(folder.resolve("compose.yaml"), """
            services:
              a: {image: x, environment: [V=1]}
              b: {extends: a, environment: [V=2]}
              c: {extends: b, environment: [V=1]}
            """);
        assertEquals(Shape.UNKNOWN, ComposeCampaign.read(folder).services.get("c").variables().get("V").text());
    }

    @Test
    void variablesCannotFillTheMemory() throws Exception {
        Files.writeString(folder.resolve(".env"), "A=x\n" + "A=$A$A\n".repeat(60));
        Files.writeString(folder.resolve("compose.yaml"), "services: {k: {image: x}}");
        assertThrows(NotReadable.class, () -> ComposeCampaign.read(folder));
    }

    @ParameterizedTest
    @ValueSource(strings = {"k: {extends: k}", "k: {image: x, image: y}", "k: {image: '${A:-'}",
        "k: {image: x, environment: ['A=${env:B}']}", "k: {image: x, command: '${HOSTNAME##*-}'}"})
    void whatComposeRefusesIsNotRead(String service) throws Exception {
        Files.writeString(folder.resolve("compose.yaml"), "services: {" + service + "}");
        assertThrows(NotReadable.class, () -> ComposeCampaign.read(folder));
    }
}
