package kraftaudit.audit.verdict.diagnosis;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static kraftaudit.audit.verdict.diagnosis.Audits.audit;
import static kraftaudit.audit.verdict.diagnosis.Audits.typedDiagnoses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.DataValues;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What is over and what lasts, in logs of a few lines. */
class StateAtEndTest {
    private static final String BORN = "lead 1 + kraft 1 + voters 1; begin + mv 25 + end; ";
    private static final String TWO_BROKERS = BORN + "broker 11 epoch 6; broker 12 epoch 7; unfence 11 epoch 6; "
        + "unfence 12 epoch 7; ";
    private static final String STARTED = start("10:00")
        + "[2026-03-02 10:00:36,000] INFO Kafka startTimeMs: 1772445636000 (a.B)\n";
    private static final String FENCED = "[2026-03-02 10:01:00,000] INFO [QuorumController id=1] Fencing broker 11 because its "
        + "session has timed out. (a.B)\n";
    private static final String STOPPED = "[2026-03-02 10:01:00,000] INFO App info kafka.server for # unregistered (a.B)\n";

    @TempDir
    private Path folder;

    private static String start(String minute) {
        return """
            [2026-03-02 @:30,000] INFO Registered kafka:type=kafka.Log4jController MBean (a.B)
            [2026-03-02 @:31,000] INFO [ControllerServer id=#] Starting controller (a.B)
            [2026-03-02 @:35,000] INFO [KafkaRaftServer nodeId=#] Kafka Server started (a.B)
            """.replace("@", minute);
    }

    private static String unclean(String minute) {
        return "[2026-03-02 " + minute + ":35,000] INFO Recovering 7 logs from /data since no clean shutdown file was found "
            + "(a.B)\n";
    }

    private static String registration(long epoch, int disk) {
        return "hex " + HexFormat.of().formatHex(DataValues.registerBroker(11, epoch, new Uuid(1, epoch), true, false,
            List.of(new Uuid(2, disk))));
    }

    private JsonNode auditOf(String log) throws Exception {
        WrittenLog.of(log).node("cluster", 1, 1).write(folder.resolve("node1"));
        return audit(folder.toString());
    }

    private void log(int node, String lines) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("node" + node)).resolve("server.log"),
            (STARTED + lines).replace("#", Integer.toString(node)));
    }

    private List<String> loggedTrouble() throws Exception {
        return Ran.run("logs", "--format=json", folder.toString()).json().get("trouble").valueStream()
            .map(one -> one.get("kind").asString() + " " + one.get("causeNodes") + " " + one.get("lasts")).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [AT_RISK NOT_SHOWN [11]] | shutdown 11 epoch 6; fence 11 epoch 6; noop 10
        [AT_RISK NOT_SHOWN [11]] | fence 11 epoch 6; noop 10
        []                       | shutdown 11 epoch 6; fence 11 epoch 6; shutdown 12 epoch 7; fence 12 epoch 7; noop 10
        """)
    void aBrokerThatIsDownWhileAnotherServesGetsNoAllClear(String expected, String records) throws Exception {
        assertEquals(expected, typedDiagnoses(auditOf(TWO_BROKERS + records)).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        []                        | 1
        [OVER DISK_REPLACED [11]] | 2
        """)
    void aBrokerThatComesBackWithAnotherDiskIsNoPlannedRestart(String expected, int disk) throws Exception {
        String log = BORN + registration(6, 1) + "; broker 12 epoch 7; unfence 11 epoch 6; unfence 12 epoch 7; "
            + "shutdown 11 epoch 6; fence 11 epoch 6; " + registration(12, disk) + "; unfence 11 epoch 12; noop 3";
        assertEquals(expected, typedDiagnoses(auditOf(log)).toString());
    }

    @Test
    void brokersThatAreShutDownGetAReasonForTheMissingStart() throws Exception {
        auditOf(TWO_BROKERS + "shutdown 11 epoch 6; fence 11 epoch 6; shutdown 12 epoch 7; fence 12 epoch 7; noop 10");

        assertHas(Ran.run("audit", folder.toString()).flat(), "Brokers 11 and 12 were shut down", "whether restarting is safe");
    }

    @Test
    void aCleanScreenSaysThatTheNodesMayHaveStoppedSince() throws Exception {
        auditOf(TWO_BROKERS + "noop 10");
        assertHas(Ran.run("audit", folder.toString()).flat(), "No problem found", "whether the cluster is running");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        AT_RISK | noop 3
        OVER    | voters 1@c1.example:9093; noop 3
        AT_RISK | voters 1@0.0.0.0:9094; noop 3
        """)
    void aWildcardAddressIsOverOnceTheLastListOfVotersHasAnother(String expected, String records) throws Exception {
        JsonNode audit = auditOf(BORN + "voters 1@0.0.0.0:9093; noop 3; " + records);
        assertEquals(List.of(expected), audit.get("diagnoses").valueStream()
            .filter(one -> one.get("rules").toString().contains("V12")).map(one -> one.get("urgency").asString()).toList());
    }

    @Test
    void aBrokerStaysFencedUntilTheControllerLogsOtherwise() throws Exception {
        log(1, FENCED);
        assertEquals(List.of("ONGOING [1] true"), loggedTrouble());
        log(1, FENCED + "[2026-03-02 10:01:09,000] INFO [QuorumController id=1] The request from broker 11 to unfence has been "
            + "granted because it has caught up (a.B)\n");
        assertEquals(List.of(), loggedTrouble());
    }

    private static String unreachable(int peer) {
        return IntStream.range(10, 20).mapToObj(second -> "[2026-03-02 10:02:" + second + ",000] WARN [RaftManager id=#] "
            + "Connection to node " + peer + " (/10.0.0.9:9093) could not be established. (a.B)\n").collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({"2, false", "-2, false", "3, true"})
    void aMissingNodeOnlyExplainsTheCallsToItself(int peer, boolean standsAlone) throws Exception {
        log(1, unreachable(peer));
        log(2, STOPPED);
        String screen = Ran.run("logs", folder.toString()).flat();
        assertEquals(standsAlone, screen.contains("Node 1 keeps reporting"), screen);
    }

    @Test
    void callsToABootstrapServerAreOverOnceANodeHasStarted() throws Exception {
        log(1, unreachable(-2));
        log(2, STOPPED + start("10:02"));
        assertEquals(List.of(), loggedTrouble());
    }

    @Test
    void anErrorThatStandsLeadsOverAFailureThatIsOver() throws Exception {
        log(1, "[2026-03-02 10:01:00,000] ERROR Shutdown broker because all log dirs in /data have failed (a.B)\n"
            + start("10:02"));
        log(2, "[2026-03-02 10:03:00,000] ERROR Cluster default configs could not be applied (a.B)\n");

        assertEquals(List.of("SURVIVED [2] true", "FAILED_EARLIER [1] false"), loggedTrouble());
    }

    @Test
    void nodesThatVanishTogetherShareTheirCause() throws Exception {
        for (int node = 1; node <= 3; node++) {
            String minute = node == 3 ? "10:30" : "10:02";
            log(node, "[2026-03-02 " + minute + ":00,000] WARN [RaftManager id=#] Something (a.B)\n" + start(minute));
        }
        assertEquals(List.of("VANISHED [1,2] false", "VANISHED [1,2] false", "VANISHED [3] false"), loggedTrouble());
    }

    @Test
    void aNodeThatIsNotBackWhileAnotherGoesOnIsTrouble() throws Exception {
        log(1, "[2026-03-02 10:02:00,000] INFO [BrokerServer id=#] Something (a.B)\n");
        log(2, STOPPED);
        assertEquals(List.of("ONGOING [2] true"), loggedTrouble());
        assertHas(Ran.run("logs", folder.toString()).flat(), "Node 2 was shut down at 2026-03-02 10:01:00Z");
        assertHas(Ran.run("logs", "--format", "json", folder.toString()).flat(), "\"causeKind\" : \"STOPPED\"");
    }

    @Test
    void aStartThatFindsNoSignOfTheShutdownHasAnOlderDisk() throws Exception {
        String stopped = STOPPED.replace("10:01", "10:03");
        log(1, STOPPED + start("10:02") + unclean("10:02"));
        assertHas(Ran.run("logs", folder.toString()).flat(), "Node 1 seems to have restarted from an older copy of the data");
        log(1, start("10:02") + unclean("10:02") + stopped + start("10:04") + start("10:05") + unclean("10:05"));
        assertEquals(List.of("VANISHED [1] false"), loggedTrouble());
    }

    @Test
    void textLogsWithoutTroubleStillShowWhichNodeIsNotBack() throws Exception {
        log(1, "");
        log(2, STOPPED);
        assertHas(Ran.run("logs", folder.toString()).flat(), "No fatal error", "The log of node 2 ends with a shutdown");
    }
}
