package kraftaudit.audit.views.logs;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A text log belongs to the folder that it is in, and has one end. */
class OneTimelineTest {
    private static final String OLD = "oldClusterIdAAAAAAAAAA";
    private static final String NEW = "newClusterIdAAAAAAAAAA";
    private static final String START = "INFO Registered kafka:type=kafka.Log4jController MBean";
    private static final String FAILURE = "ERROR Exiting Kafka due to fatal exception";

    @TempDir
    private Path folder;

    private static String line(int minute, int second, String text) {
        return String.format(Locale.ROOT, "[2026-03-01 10:%02d:%02d,000] %s (kafka.Kafka$)\n", minute, second, text);
    }

    private static String started(int minute, int node, String cluster) {
        return line(minute, 0, START) + line(minute, 1, "INFO [ControllerServer id=" + node + "] Starting controller")
            + line(minute, 2, "INFO [QuorumController id=" + node + "] Creating new QuorumController with clusterId " + cluster)
            + line(minute, 3, "INFO [KafkaRaftServer nodeId=" + node + "] Kafka Server started");
    }

    private static String failed(int minute) {
        return line(minute, 0, START) + line(minute, 1, FAILURE);
    }

    private Ran logs() {
        return Ran.run("logs", "--log-zone", "UTC", "--fail-on", "irregular", folder.toString());
    }

    @ParameterizedTest
    @CsvSource({"server.log, killed", "server.log, stopped", "server.log, failed", "server.log.1, killed",
        "server.log.1, stopped", "server.log.1, failed"})
    void onlyTheLastClusterShowsThePresent(String olderFile, String end) throws IOException {
        Map<String, String> ends = Map.of("killed", "", "stopped", line(2, 0, "INFO App info kafka.server for 1 unregistered"),
            "failed", failed(2));
        Files.writeString(folder.resolve(olderFile), started(1, 1, OLD) + ends.get(end));
        Files.writeString(folder.resolve("server.log"), started(5, 1, NEW), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Ran ran = logs();
        assertEquals(0, ran.code(), ran.out());
        assertEquals(List.of("2026-03-01 10:05:03Z the log ends here, without a shutdown"), ran.lines().stream()
            .filter(line -> line.contains(" ends ")).map(line -> line.strip().replaceAll(" +", " ")).toList());
        assertEquals(end.equals("failed"), ran.flat().contains("has since started successfully"), ran.out());
    }

    @Test
    void aControllerNamesTheClusterOfEachStartInAnotherFile() throws IOException {
        Map<Boolean, List<String>> lines = (started(1, 1, OLD) + started(5, 1, NEW)).lines()
            .collect(Collectors.partitioningBy(line -> line.contains("QuorumController")));
        Files.write(folder.resolve("controller.log"), lines.get(true));
        Files.write(folder.resolve("server.log"), lines.get(false));
        String story = logs().flat();
        assertHas(story.substring(story.indexOf(NEW)), "10:05:00Z started", "the log ends here");
        assertFalse(story.substring(story.indexOf(NEW)).contains(OLD), story);
    }

    @Test
    void theLogOfAnotherClusterInAnotherFileEndsNoFailure() throws IOException {
        Files.writeString(folder.resolve("staging.log"), started(1, 1, OLD) + failed(2));
        Files.writeString(folder.resolve("production.log"), started(5, 1, NEW));
        assertEquals(1, logs().code());
    }

    @ParameterizedTest
    @CsvSource({"2, 0, Node 2 failed earlier", "3, 1, The node failed to start"})
    void aFailedStartInASharedFileIsOverIfItWasRetried(int next, int code, String headline) throws IOException {
        Files.writeString(folder.resolve("server.log"),
            started(1, 1, OLD) + started(10, 2, OLD) + failed(20) + started(21, next, OLD));
        assertHas(logs().flat(), headline);
        assertEquals(code, logs().code());
    }

    @Test
    void aLogWithoutIdsBelongsToTheNodeInItsFolder() throws Exception {
        JsonNode audit = Audits.audit(Audits.input(folder, "kept-volumes"));
        assertEquals("[0,1]", audit.at("/diagnoses/0/nodes").toString());
        assertHas(Audits.first(audit, "summary"), "expected the cluster id hl0ME0Suv9ipeX-R3B9v1A",
            "has KBeOO6ZetSdy9pZq06UiLw");
        assertFalse(audit.toString().contains("no longer show"));
    }

    @Test
    void aFatalErrorOfNoKnownNodeIsStillReported() throws IOException {
        Path capture = Path.of(Audits.input(folder, "kept-volumes"));
        Files.delete(capture.resolve("controller-1/logs/pod.log"));
        Files.move(capture.resolve("broker-0/logs"), capture.resolve("elsewhere"));
        Ran ran = Ran.run("audit", capture.toString());
        assertHas(ran.flat(), "The node in elsewhere failed to start");
        assertEquals(1, ran.code());
    }

    @Test
    void aControllerOutlivesTheShutdownOfItsFormerBroker() throws IOException {
        assertHas(Ran.run("audit", Audits.input(folder, "roles-split-unregistered")).flat(), "0 leading since 02:58:15Z");
    }

    @Test
    void killsAMinuteApartDoNotShareOneTime() {
        assertHas(Ran.run("audit", "src/test/voters/lost-upgrade-unnamed.tar.xz").flat(),
            "2 and 4 were killed one after another, starting at 2026-12-31 03:23:47Z", "28 s in total");
    }
}
