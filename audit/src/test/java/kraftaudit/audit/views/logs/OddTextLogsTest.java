package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.written.Batches;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text logs that are made up from Kafka's real lines: excerpts, shared files, forgeries, floods and damage. */
class OddTextLogsTest {
    private static final String HALT = "ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)";

    @TempDir
    private Path folder;

    private static String at(String time, String entry) {
        return "[2026-03-28 " + time + ",000] " + entry + "\n";
    }

    private static String start(String time, int node) {
        return at(time, "INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)")
            + at(time, "INFO [BrokerServer id=" + node + "] Transition from SHUTDOWN to STARTING (kafka.server.BrokerServer)");
    }

    private static String running(String time, int node) {
        return start(time, node) + at(time, "INFO [KafkaRaftServer nodeId=" + node + "] Kafka Server started (kafka.A)");
    }

    private static String idle(String time, int node) {
        return at(time, "INFO [RaftManager id=" + node + "] Node 9 disconnected. (org.apache.kafka.clients.NetworkClient)");
    }

    private Ran logs(String log, String... options) throws IOException {
        Files.writeString(folder.resolve("server.log"), log);
        return Ran.run(Stream.concat(Stream.of("logs", folder.toString()), Stream.of(options)).toArray(String[]::new));
    }

    private List<String> rows(String log, String... columns) throws Exception {
        return logs(log, "--format", "csv").csv().stream()
            .map(row -> String.join(" ", Stream.of(columns).map(row::get).toList()).strip()).toList();
    }

    @Test
    void aFatalErrorThatNobodyKnowsHasItsRootException() throws IOException {
        Ran ran = logs(start("02:00:00", 2) + at("02:00:01", "ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)") + """
            java.lang.RuntimeException: outer
            \tat kafka.Kafka.main(Kafka.scala) ~[kafka_2.13-4.1.0.jar:?]
            \tSuppressed: java.io.IOException: No space left on device
            Caused by: com.example.FluxException: the capacitor is empty
            \t... 3 more
            """);
        assertTrue(ran.flat().startsWith("Node 2 failed to start at 2026-03-28 02:00:01 with FluxException: the (hidden) is "
            + "empty."),
            ran.out());
        assertTrue(ran.flat().contains("Kafka 4.1.0"), ran.out());
    }

    @Test
    void aPastedStackTraceIsEnough() throws IOException {
        Ran ran = logs("""
            hi, my broker says this:
            Exception in thread "main" java.lang.RuntimeException: No readable meta.properties files found.
                at org.apache.kafka.metadata.properties.MetaPropertiesEnsemble.verify(MetaPropertiesEnsemble.java:493)
            any idea?
            """);
        assertTrue(ran.flat().contains("failed to start: a log directory has no readable meta.properties"), ran.out());
        assertTrue(ran.flat().contains("2 of them were not understood"), ran.out());
    }

    private List<LogTrouble.Kind> troubleIn(String log) throws Exception {
        Files.writeString(folder.resolve("server.log"), log);
        Capture files = CaptureFinder.findWithTextLogs(List.of(CaptureFinder.Given.inPlace(folder)));
        return LogTrouble.of(CaptureLoader.load(files, Pipe.Settings.defaults(), CaptureLoader.Progress.NONE).textLogs()).stream()
            .map(LogTrouble::kind).toList();
    }

    @Test
    void anUndatedStackTraceOnTheConsoleIsNoProcess() throws Exception {
        Files.writeString(folder.resolve("kafkaServer.out"), """
            java.io.FileNotFoundException: /tmp/libsnappyjava.so (Not a directory)
            \tat java.base/java.io.FileOutputStream.open0(Native Method)
            \tat kafka.log.UnifiedLog.append(UnifiedLog.scala:805)
            """);
        assertFalse(troubleIn(running("02:00:00", 2) + idle("02:01:00", 2)).contains(LogTrouble.Kind.VANISHED));
    }

    @Test
    void aClockThatWasSetBackDoesNotEndTheNewerProcess() throws Exception {
        String stop = at("05:10:00", "INFO Terminating process due to signal SIGTERM (org.apache.kafka.A)")
            + at("05:10:01", "INFO App info kafka.server for 2 unregistered (org.apache.kafka.common.utils.AppInfoParser)");
        assertEquals(List.of(), troubleIn(running("05:00:00", 2) + stop + running("02:00:00", 2) + idle("02:01:00", 2)));
        assertEquals(List.of(LogTrouble.Kind.VANISHED), troubleIn(running("02:00:00", 2) + running("05:00:00", 2) + stop));
    }

    @Test
    void aCrashLoopIsFoldedInTextOnly() throws Exception {
        StringBuilder log = new StringBuilder();
        for (int minute = 10; minute < 24; minute++) {
            log.append(start("02:" + minute + ":00", 2)).append(at("02:" + minute + ":05", HALT));
        }
        Ran ran = logs(log.toString());
        assertTrue(ran.flat().startsWith("Node 2 is in a crash loop: no log directory is usable (/data). It failed to start "
            + "14 times"), ran.out());
        assertTrue(ran.flat().contains("13 more starts") && ran.lines().size() < 20, ran.out());
        assertEquals(14, rows(log.toString(), "kind").stream().filter("PROCESS_START"::equals).count());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"x\\nFORGED\\ny", "x (kafka.coordinator.group.GroupCoordinator)\\nFORGED\\nREAL y",
        "x] Shutdown broker because all log dirs in /data have failed"})
    void aGroupIdCannotEndAProcess(String groupId) throws IOException {
        String forged = groupId.replace("\\n", "\n").replace("FORGED", at("02:01:00", HALT).strip())
            .replace("REAL", at("02:01:00", "INFO").strip());
        Ran ran = logs(running("02:00:00", 1) + at("02:01:00", "WARN [GroupCoordinator id=1] [GroupId " + forged
            + "] Member left (org.apache.kafka.coordinator.group.GroupMetadataManager)") + idle("02:01:30", 1), "--fail-on",
                "note");
        assertEquals(0, ran.code(), ran.out());
        assertTrue(ran.flat().startsWith("No fatal error"), ran.out());
    }

    @Test
    void aHaltAfterARebalanceIsNotDoubted() throws IOException {
        Ran ran = logs(running("02:00:00", 1) + at("02:01:00", "INFO [GroupCoordinator 1]: Stabilized group g generation 1 "
            + "(kafka.coordinator.group.GroupCoordinator)") + at("02:01:01", HALT));
        assertTrue(ran.flat().contains("Do Check the free space"), ran.out());
    }

    @ParameterizedTest
    @CsvSource({"02:01:05, Node 1 keeps reporting a problem: cannot reach node 2", "02:02:00, No fatal error"})
    void anErrorOnlyGoesOnIfItIsRepeatedUntilTheEnd(String end, String headline) throws IOException {
        String error = "WARN [RaftManager id=1] Connection to node 2 (b/10.0.0.2:9093) could not be established. (kafka.A)";
        Ran ran = logs(running("02:00:00", 1) + at("02:01:00", error) + at("02:01:01", error) + at("02:01:02", error)
            + idle(end, 1));
        assertTrue(ran.flat().startsWith(headline), ran.out());
    }

    @Test
    void aStartThatWaitsForTheQuorumIsTrouble() throws IOException {
        String waiting = "INFO [MetadataLoader id=1] initializeNewPublishers: the loader is still catching up because we still "
            + "don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)";
        Ran ran = logs(start("02:00:00", 1) + at("02:00:01", waiting) + at("02:00:40", waiting), "--fail-on", "irregular");
        assertTrue(ran.flat().contains("waiting to hear from a quorum leader"), ran.out());
        assertEquals(1, ran.code());
    }

    @Test
    void aWaitEndsWhenTheLeaderIsFound() throws IOException {
        String waiting = "INFO [MetadataLoader id=1] initializeNewPublishers: the loader is still catching up because we still "
            + "don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)";
        String found = "INFO [RaftManager id=1] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=35, leader=3) "
            + "(org.apache.kafka.raft.QuorumState)";
        Ran ran = logs(running("02:00:00", 1) + at("02:00:11", waiting) + at("02:00:40", found) + at("02:00:41", waiting));
        assertFalse(ran.flat().contains("unresolved problem"), ran.out());
    }

    @Test
    void textStaysText() throws Exception {
        String log = running("02:00:00", 1) + at("02:00:01",
            "INFO Principal = User:\u202e$(reboot) is Denied operation = READ from "
            + "host = 10.0.0.1 on resource = Group:LITERAL:=cmd() for request = Fetch with (kafka.authorizer.logger)");
        assertFalse(logs(log).out().contains("\u202e"));
        assertTrue(rows(log, "summary").get(1).startsWith("denied READ on Group:LITERAL:=cmd()"));
    }

    @Test
    void theNodesOfOneComposeFileStayApart() throws Exception {
        List<String> one = (running("02:00:00", 1) + at("02:00:05", HALT)).lines().toList();
        List<String> two = (running("02:00:00", 2) + idle("02:00:05", 2)).lines().toList();
        StringBuilder log = new StringBuilder();
        for (int i = 0; i < one.size(); i++) {
            log.append("a-1  | ").append(one.get(i)).append("\nb-1  | ").append(two.get(i)).append("\ndb-1 | ready\n");
        }
        assertEquals(List.of("1 PROCESS_START", "1 PROCESS_END", "2 PROCESS_START"), rows(log.toString(), "node", "kind"));
    }

    @Test
    void inASharedFileAFatalLineIsBlamedOnNoNode() throws Exception {
        String log = running("02:00:00", 1) + running("02:00:01", 2) + idle("02:00:10", 1) + idle("02:00:11", 2)
            + at("02:00:12", HALT);
        assertEquals(List.of("1 PROCESS_START", "2 PROCESS_START", "ALL_LOG_DIRS_FAILED"), rows(log, "node", "kind"));
        assertFalse(logs(log).flat().startsWith("No fatal error"));
    }

    @Test
    void summerTimeBeginsWhileAProcessRuns() throws Exception {
        String clock = "INFO Kafka startTimeMs: %d (org.apache.kafka.common.utils.AppInfoParser)";
        String log = running("12:00:00", 1) + at("12:00:00", clock.formatted(Instant.parse("2026-03-28T11:00:00Z")
            .toEpochMilli()))
            + (at("12:00:00", HALT) + running("12:01:00", 1)
            + at("12:01:00", clock.formatted(Instant.parse("2026-03-29T10:01:00Z").toEpochMilli()))).replace("03-28", "03-29");
        assertEquals(List.of("2026-03-28T11:00:00.000Z UTC+01:00", "2026-03-29T10:00:00.000Z UTC+02:00",
            "2026-03-29T10:01:00.000Z UTC+02:00"), rows(log, "timestamp", "zone"));
    }

    @Test
    void theGcLogGivesPausesAndTheZone() throws Exception {
        Files.writeString(folder.resolve("kafkaServer-gc.log.0"), """
            [2026-03-28T02:00:01.000+0900][gc          ] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 7M->5M(128M) 49.180ms
            [2026-03-28T02:00:20.000+0900][gc          ] GC(1) Pause Full (G1 Compaction Pause) 127M->120M(128M) 12049.180ms
            """);
        assertEquals(List.of("1 2026-03-27T17:00:20.000Z the garbage collector paused the process for up to 12049 ms"),
            rows(idle("02:00:00", 1), "node", "timestamp", "summary"));
    }

    @ParameterizedTest
    @CsvSource({"4711, HALTED OOM_KILLED", "4712, VANISHED"})
    void theKernelsKillIsOnlyBlamedOnItsProcess(int killed, String ending) throws Exception {
        String log = running("02:00:00", 1).replaceAll("(?m)^\\[", "Mar 28 02:00:00 h kafka[4711]: [")
            + "Mar 28 02:05:00 h kernel: Out of memory: Killed process " + killed + " (java) total-vm:5kB\n"
            + running("02:06:00", 1).replaceAll("(?m)^\\[", "Mar 28 02:06:00 h kafka[5000]: [");
        assertTrue(rows(log, "ending", "cause").contains(ending), logs(log).out());
    }

    @Test
    void damageDoesNotStopTheReading() throws Exception {
        String log = running("02:00:00", 1) + "\0".repeat(5000) + idle("02:00:01", 1) + "garbage\n"
            + at("02:00:02", "ERROR " + "x".repeat(300_000) + " (kafka.server.KafkaApis)") + at("02:00:03", HALT);
        assertEquals(List.of("started", "not recognised: an error in KafkaApis", "halted: no log directory is usable (/data)"),
            rows(log, "summary"));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(log.getBytes(StandardCharsets.UTF_8));
        }
        Files.write(folder.resolve("server.log.1.gz"), Arrays.copyOf(packed.toByteArray(), packed.size() - 40));
        assertTrue(logs(log).flat().contains("server.log.1.gz could not be read after line"), logs(log).out());
    }

    @Slow
    @Test
    void aFloodOfDifferentEntriesHidesNoLaterError() throws IOException {
        StringBuilder log = new StringBuilder(running("02:00:00", 1));
        for (int user = 0; user < 21_000; user++) {
            log.append(at("02:00:01", "INFO Principal = User:" + user + " is Denied operation = READ from host = 10.0.0.1 on "
                + "resource = Topic:LITERAL:a for request = Fetch (kafka.authorizer.logger)"));
        }
        Ran ran = logs(log + at("02:00:02", "ERROR Error while flushing log for a-0 in dir /data (kafka.A)")
            + "java.io.IOException: Input/output error\n" + at("02:00:03", HALT));
        assertTrue(ran.flat().contains("halted at 2026-03-28 02:00:03: the disk reported an I/O error"), ran.out());
        assertTrue(ran.flat().contains("21,000 times") && ran.flat().contains("1,000 were only counted by kind"), ran.out());
    }

    @Test
    void monthsOfRepeatsAreAllCounted() throws Exception {
        StringBuilder log = new StringBuilder();
        for (int i = 0; i < 25_000; i++) {
            log.append('[').append(LocalDateTime.of(2026, 1, 1, 0, 0, 1).plusMinutes(11L * i).toString().replace('T', ' '))
                .append(",000] WARN [RaftManager id=1] Connection to node 2 (b/10.0.0.2:9093) could not be established. ")
                .append("(kafka.A)\n");
        }
        Ran ran = logs(log.toString());
        assertTrue(ran.flat().contains("cannot reach node 2 at b/10.0.0.2:9093 (25,000 times until 2026-07-10"), ran.out());
        assertFalse(ran.flat().contains("too many"), ran.out());
    }

    @Test
    void aRenamedSegmentOfLogLinesIsNotRead() throws IOException {
        Files.write(folder.resolve("saved.log"), Batches.data(0, 0, 0, ("\n" + at("02:00:00", HALT))
            .getBytes(StandardCharsets.UTF_8)));
        assertEquals(ExitCode.INPUT, Ran.run("logs", folder.toString()).code());
    }
}
