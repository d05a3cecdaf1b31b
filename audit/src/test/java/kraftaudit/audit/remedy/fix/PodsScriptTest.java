package kraftaudit.audit.remedy.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Shell;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** {@code pods.sh stop} with a stand-in for kubectl, which does not evaluate the templates. */
@DisabledOnOs(OS.WINDOWS)
class PodsScriptTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void layOut() throws Exception {
        Files.writeString(folder.resolve("pods.sh"), Ran.run("collect", "--kubernetes").out());
        Path kubectl = Files.createDirectories(folder.resolve("bin")).resolve("kubectl");
        Files.copy(Path.of("src/test/resources/kraftaudit/audit/cli/kubectl.sh"), kubectl);
        assertTrue(kubectl.toFile().setExecutable(true));
        Files.createDirectories(folder.resolve("claim/data/__cluster_metadata-0"));
        Files.createFile(folder.resolve("claim/data/meta.properties"));
        Files.createFile(Files.createDirectories(folder.resolve("lib")).resolve("audit-1.jar"));
    }

    private Shell stop(String variables, String shell, String pods) throws Exception {
        return Shell.run("sh", folder, Map.of("SET", "StatefulSet/k", "PODS", "k-0"),
            "rm -rf pods calls deleted; PATH=$PWD/bin:$PATH LIB=lib " + variables + " " + shell + " pods.sh stop " + pods);
    }

    private List<String> calls() throws Exception {
        return Files.readAllLines(folder.resolve("calls"));
    }

    private void refuses(String variables, String pods, String why) throws Exception {
        Shell ran = stop(variables, "sh", pods);
        assertTrue(ran.code() != 0 && ran.printed().contains(why), ran::printed);
        assertEquals(List.of(), calls().stream()
            .filter(call -> call.matches("(scale|delete|annotate) .*") && !call.endsWith("-f pods/trial")).toList());
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"bash,SET=StatefulSet/k,k-0..1", "sh,SET=StrimziPodSet/k OPERATOR=a/b,k-0"})
    void noCallFollowsOneThatFailed(String shell, String variables, String pods) throws Exception {
        Shell whole = stop(variables, shell, pods);
        assertEquals(0, whole.code(), whole.printed());
        List<String> all = calls();
        for (int failing : IntStream.rangeClosed(1, all.size()).toArray()) {
            assertNotEquals(0, stop(variables + " FAIL=" + failing, shell, pods).code(), all.get(failing - 1));
            assertEquals(all.subList(0, failing), calls());
        }
    }

    @Test
    void anOldJavaIsFoundBeforeAnyPodIsStopped() throws Exception {
        refuses("JAVA=21.0.9", "k-0", "has no Java 25");
        assertEquals(0, stop("JAVA=21.0.9 IMAGE=newer", "sh", "k-0").code());
        assertEquals("newer", inManifest("image"));
    }

    @Test
    void anotherImageIsTriedBeforeAnyPodIsStopped() throws Exception {
        refuses("IMAGE=missing", "k-0", "does not start");
        refuses("IMAGE=older IMAGE_JAVA=21.0.9", "k-0", "older has no Java 25");
        assertEquals("older", new ObjectMapper().readTree(folder.resolve("pods/trial").toFile()).findValue("image").asString());
        Shell full = stop("IMAGE=newer QUOTA=full", "sh", "k-0");
        assertTrue(full.code() == 0 && full.printed().contains("was not tried"), full::printed);
    }

    @Test
    void missingJarsAreFoundBeforeAnyPodIsStopped() throws Exception {
        Shell ran = stop("LIB=checkout", "sh", "k-0");
        assertTrue(ran.code() != 0 && ran.printed().contains("set LIB"), ran::printed);
        assertTrue(Files.notExists(folder.resolve("calls")));
    }

    @Test
    void anotherImageRunsAsKafkasUser() throws Exception {
        String restricted = "IMAGE=newer SECURITY='{\"runAsNonRoot\":true}'";
        assertEquals(0, stop(restricted, "sh", "k-0").code());
        assertEquals(List.of("1001", "0", "true"),
            List.of(inManifest("runAsUser"), inManifest("runAsGroup"), inManifest("runAsNonRoot")));
        refuses(restricted + " CRASHED=yes DATA=$PWD/claim/data", "k-0", "Set RUN_AS");
        assertEquals(0, stop(restricted + " CRASHED=yes DATA=$PWD/claim/data RUN_AS=7:8", "sh", "k-0").code());
        assertEquals("7", inManifest("runAsUser"));
        assertEquals(0, stop("IMAGE=newer SECURITY='{\"runAsUser\":5}'", "sh", "k-0").code());
        assertEquals("5", inManifest("runAsUser"));
    }

    /** The Java of a container that has crashed cannot be asked before the stop. */
    @Test
    void anOldJavaInARepairPodIsNamedBeforeItCollects() throws Exception {
        assertEquals(0, stop("", "sh", "k-0").code());
        Shell ran = Shell.run("sh", folder, Map.of("SET", "StatefulSet/k", "PODS", "k-0", "JAVA", "21.0.9"),
            ": >audit-1.jar; PATH=$PWD/bin:$PATH LIB=. sh pods.sh collect k-0");
        assertTrue(ran.code() != 0 && ran.printed().contains("k-0-repair has no Java 25"), ran::printed);
        assertTrue(Files.notExists(folder.resolve("pods/k-0.tar")));
    }

    @Test
    void theRepairPodMountsTheFolderThatAnExpressionNames() throws Exception {
        refuses("EXPRESSION='$(SECRET)'", "k-0", "subPathExpr");
        assertEquals(0, stop("EXPRESSION='$(PLACE)/logs'", "sh", "k-0").code());
        assertEquals("kafka/k-0/logs", inManifest("subPath"));
    }

    private String inManifest(String field) throws Exception {
        return new ObjectMapper().readTree(folder.resolve("pods/k-0.json").toFile()).findValue(field).asString();
    }

    @Test
    void topicsArePausedAndResumedInTheNamespaceThatTheOperatorWatches() throws Exception {
        assertEquals(0, stop("SET=StrimziPodSet/k WATCHED=apps", "sh", "k-0").code());
        assertEquals(0, Shell.run("sh", folder, Map.of(), "PATH=$PWD/bin:$PATH sh pods.sh resume").code());
        assertEquals(3, calls().stream().filter(call -> call.matches(".*kafkatopics.*--namespace apps.*")).count());
    }

    @Test
    void aSetIsOnlyStoppedWholeAndWithItsVolumes() throws Exception {
        refuses("WHEN_SCALED=Delete", "k-0", "deletes its volumes");
        refuses("PODS='k-0 k-1'", "k-0", "Name these pods too");
    }

    @Slow
    @Test
    void aPodThatWasNotCreatedGetsItsManifestFromTheStatefulSet() throws Exception {
        assertEquals(0, stop("", "sh", "k-2 k-0").code());
        assertEquals(List.of("data-k-2"), new ObjectMapper().readTree(folder.resolve("pods/k-2.json").toFile())
            .findValuesAsString("claimName"));
        assertEquals(List.of(folder.toRealPath() + "/claim"), Files.readAllLines(folder.resolve("pods/k-2.paths")));
        refuses("", "k-0..3", "no volume claim data-k-3");
        refuses("PODS= WHEN_SCALED=Delete DATA=$PWD/claim/data", "k-0", "deletes its volumes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata.log.dir=/elsewhere", "log.dirs = CLAIM, /elsewhere\r", "log.dir=/elsewhere"})
    void aLogDirectoryOutsideEveryMountIsNoticed(String setting) throws Exception {
        Path process = Files.createDirectories(folder.resolve("proc/7/cwd")).getParent();
        Files.writeString(process.resolve("cmdline"), "java\0kafka.Kafka\0server.properties\0");
        Files.writeString(process.resolve("cwd/server.properties"),
            setting.replace("CLAIM", folder.toRealPath() + "/claim/data"));
        refuses("", "k-0", "does not keep /elsewhere in a volume claim");
    }

    @Test
    void withoutKafkasSettingsTheMetadataLogHasToBeSeen() throws Exception {
        Files.delete(folder.resolve("claim/data/__cluster_metadata-0"));
        refuses("", "k-0", "has a metadata log");
        assertEquals(0, stop("DATA=$PWD/claim/data", "sh", "k-0").code());
    }
}
