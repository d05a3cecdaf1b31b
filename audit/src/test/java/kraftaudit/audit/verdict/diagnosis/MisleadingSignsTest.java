package kraftaudit.audit.verdict.diagnosis;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.verdict.compliance.Retimed;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.written.Captures;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.apache.commons.csv.CSVRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Inputs in which a sign is easy to misread. What each screen has to say follows from what was done to the cluster. */
class MisleadingSignsTest {

    private static final String ALONE = "static 1; lead 1 + kraft 1 + voters 1; mv 21; ";
    private static final String STARTED = """
        [2026-01-01 00:00:00,000] INFO [ControllerServer id=1] Starting controller (kafka.server.ControllerServer)
        [2026-01-01 00:00:02,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)
        """;
    private static final String TWO_LEADERS = """
        [2026-01-01 00:00:03,000] ERROR Encountered fatal fault: Unexpected error in raft IO thread \
        (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
        java.lang.IllegalStateException: Received request or response with leader OptionalInt[2] and epoch 1 which is \
        inconsistent with current leader OptionalInt[1] and epoch 1
        \tat org.apache.kafka.raft.KafkaRaftClient.maybeTransition(KafkaRaftClient.java:2701)
        """;

    @TempDir
    private static Path inputs;
    @TempDir
    private Path folder;

    @BeforeAll
    static void unpack() throws IOException {
        Captures.unpack(Path.of("src/test/resources/misread.tar.xz"), inputs);
    }

    @Slow
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        new-disk | audit | controller 1 was killed, or lost power. The quorum committed nothing for 12 s to 17 s | froze
        new-disk | audit | Unknown leader endpoints (Endpoints | check server.log
        new-disk | incidents | Controller 1 halted | (hidden)
        old-timestamps | incidents | retention deleted new messages of events-0 | No incident
        wrong-file-start-leads | logs | failed earlier, but has since started successfully. Node 1 failed to start | ode 0
        wrong-file-start-leads | logs | The last exception in the stack trace | Caused by
        strays-after-new-cluster-id | logs | another cluster id, and renamed 3 partition folders | No fatal error
        crash-loop-counted-once | logs | failed to start 3 times | Caused by
        graceful-shutdown-denied | logs | was asked to stop | without a shutdown
        probe-kills-recovery | logs | Something keeps ending node 1 | older copy
        crash-after-orderly-stop | audit | .kafka_cleanshutdown is missing | the crash
        container-made-anew | audit | has never had a topic | complete log directories
        killed-in-turn | audit | Nodes 1, 2 and 3 were killed 4 times in total | OVER
        defaults-on-brokers | audit | Topic by-admin has only one replica | by-producer
        old-timestamps | audit | retention deleted new messages of events-0 | No problem
        own-host-name | logs | its own host name does not resolve | other node
        dotenv-image-all-clear | audit | ends because CLUSTER_ID is not set | No invalid value
        cp-noid | audit | ends because CLUSTER_ID is not set | No invalid value
        trust | audit | ends because KAFKA_SSL_TRUSTSTORE_FILENAME is not set | No invalid value
        mixed370 | audit | different cluster ids | Nothing in these settings
        samename | audit | same container_name, which Compose refuses | No invalid value
        cycle | audit | in a circle, which Compose refuses | No invalid value
        a440 | audit | Nothing in these settings | Not examined
        """)
    void saysWhatHappened(String input, String command, String right, String wrong) {
        String said = Ran.run(command, inputs.resolve(input).toString()).flat();

        assertHas(said, right);
        assertFalse(said.contains(wrong), said);
    }

    @ParameterizedTest
    @CsvSource({"audit, defaults-on-brokers", "audit, old-timestamps", "logs, old-timestamps", "incidents, old-timestamps",
        "incidents, new-disk"})
    void troubleThatNeedsActionIsMoreThanANote(String command, String input) {
        assertEquals(ExitCode.FINDINGS, Ran.run(command, "--fail-on=irregular", inputs.resolve(input).toString()).code());
    }

    @Test
    void aFaultWithoutARecordFillsTheColumnsOfAnIncident() throws Exception {
        List<CSVRecord> rows = Ran.run("incidents", "--format=csv", inputs.resolve("new-disk").toString()).csv();

        assertEquals(List.of(List.of("231", "281", "UNPROVEN", "", "1"), List.of("586", "", "UNPROVEN", "", "1")),
            rows.stream().filter(row -> row.get("kind").equals("UNRECORDED")).map(row -> Stream.of("from_offset", "until_offset",
                "status", "brokers", "unrecorded_nodes").map(row::get).toList()).toList());
    }

    @Test
    void aVoterThatIsAddedMayBeBehind() throws IOException {
        Files.writeString(folder.resolve("server.log"), STARTED + "[2026-01-01 00:00:03,000] INFO [RaftManager id=1] The latest "
            + "computed high watermark 28 is smaller than the current value 29, which should only happen when voter set "
            + "membership changes. (org.apache.kafka.raft.LeaderState)\n");

        assertHas(Ran.run("logs", folder.toString()).flat(), "No fatal error", "which is normal only when the voters change");
    }

    /** Kafka 3.9.1 logged this when a leader shut down, and the voters record had its address for another voter too. */
    @Test
    void oneLeaderThatIsNamedTwiceIsNoSecondQuorum() throws IOException {
        Files.writeString(folder.resolve("server.log"), STARTED + TWO_LEADERS.replace("OptionalInt[2]", "OptionalInt[1]"));

        assertHas(Ran.run("audit", folder.toString()).flat(), "it was named as the leader after it had resigned");
    }

    @Test
    void twoLeadersInOneEpochAreTwoQuorums() throws IOException {
        Files.writeString(folder.resolve("server.log"), STARTED + TWO_LEADERS);
        String said = Ran.run("audit", folder.toString()).flat();

        assertHas(said, "two metadata logs", "audit the log directory and server.properties of every controller");
        assertFalse(said.contains("format") || said.contains("voter"), said);
    }

    /** Without quorum-state, no process has used the directory. With it, the segments may only be missing from the copy. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void anErrorAboutAMetadataLogEndsWithThatLog(boolean wasUsed, boolean stands) throws IOException {
        Samples.copy(Samples.folder("dynamic-4.1"), folder.resolve("copies"));
        Path node = folder.resolve("copies/node1");
        try (Stream<Path> files = Files.list(node.resolve("__cluster_metadata-0"))) {
            for (Path file : files.filter(file -> !file.toString().endsWith("0000000000.checkpoint"))
                .filter(file -> !wasUsed || !file.endsWith("quorum-state")).toList()) {
                Files.delete(file);
            }
        }
        Files.writeString(node.resolve("server.log"), (STARTED + TWO_LEADERS).replace("2026-01-01 00:00", "2026-11-29 22:18"));
        String said = Ran.run("audit", "--log-zone=UTC", folder.resolve("copies").toString()).flat();

        assertEquals(stands, said.contains("two metadata logs"), said);
    }

    @Test
    void leadersThatWriteNoNoOpsAreNoAllClear() {
        assertHas(audit(ALONE + "lead 1; lead 1; lead 1", offset -> offset * 60_000), "UNCERTAIN The quorum may not be working");
        assertFalse(audit(ALONE + "lead 1; lead 1; lead 1; noop", offset -> offset * 60_000).contains("may not be working"));
    }

    @Test
    void aFencingSecondsAfterALongSilenceBelongsToIt() {
        assertHas(audit(ALONE + "broker 1 epoch 4; unfence 1 epoch 4; noop 50; fence 1 epoch 4; unfence 1 epoch 4; noop 3",
            offset -> offset > 50 ? 7_200_000 : 0), "node 1 froze. The quorum committed nothing for 2 h");
    }

    /** Both brokers are shut down and started again. The follower stays out of sync until the next shutdown. */
    @Test
    void aShutdownIsNotTheCauseOfWhatFollowsTheNextStart() {
        Uuid topic = new Uuid(7, 7);
        String created = Stream.of(DataValues.topic("orders", topic), DataValues.of(new ConfigRecord().setResourceType((byte) 2)
            .setResourceName("orders").setName("min.insync.replicas").setValue("2"), 0), DataValues.of(new PartitionRecord()
            .setTopicId(topic).setPartitionId(0).setReplicas(List.of(11, 12)).setIsr(List.of(11, 12)).setLeader(11), 0))
            .map(WrittenCapture::record).collect(Collectors.joining(" + "));
        IntFunction<String> ledBy = leader -> WrittenCapture.record(DataValues.of(new PartitionChangeRecord().setTopicId(topic)
            .setPartitionId(0).setIsr(List.of(11)).setLeader(leader), 0));
        String said = audit(ALONE + "broker 11 epoch 4; broker 12 epoch 5; unfence 11 epoch 4; unfence 12 epoch 5; " + created
            + "; shutdown 12 epoch 5 + " + ledBy.apply(11) + "; fence 12 epoch 5; shutdown 11 epoch 4 + " + ledBy.apply(-1)
            + "; fence 11 epoch 4; broker 11 epoch 17; broker 12 epoch 18; unfence 11 epoch 17 + " + ledBy.apply(11)
            + "; unfence 12 epoch 18; noop 900; shutdown 11 epoch 17 + " + ledBy.apply(-1)
            + "; fence 11 epoch 17; shutdown 12 epoch 18; fence 12 epoch 18", offset -> 0);

        assertHas(said, "Replicas stayed out of sync after a restart, and partition orders-0 was below min ISR");
    }

    @Test
    void aMissingSegmentShowsNothingAboutItsNode() throws IOException {
        Samples.copy(Captures.folder("checkpoints-only/node1"), folder.resolve("node1"));
        Files.writeString(folder.resolve("server.log"), """
            [2026-01-01 00:00:00,000] INFO [ControllerServer id=1] Starting controller (kafka.server.ControllerServer)
            [2026-01-01 00:00:02,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)
            [2027-01-01 00:00:00,000] INFO [RaftManager id=1] Node 2 disconnected. (org.apache.kafka.clients.NetworkClient)
            """);
        String said = Ran.run("audit", "--log-zone=UTC", folder.toString()).flat();

        assertHas(said, "is missing from the files that you copied");
        assertFalse(said.contains("does not grow") || said.contains("leading"), said);
    }

    @Test
    void aQuorumThatOnlyDamagedFilesPutInDoubtMayHaveALeader() throws Exception {
        JsonNode audit = Audits.audit(Captures.folder("short-tail-before").toString());

        assertHas(audit.toString(), "the quorum may have no leader");
    }

    @Test
    void anUnknownCauseGetsItsLeadOneStepAndTheFilesThatWouldHelp() {
        String said = Ran.run("audit", Captures.folder("short-retention").toString()).flat();

        assertHas(said, "Someone changed retention.ms on topic payments", "add the server.log of brokers 12 and 13");
        assertEquals(2, said.split("On brokers 12 and 13: Check server.log and the system logs around 2026-").length, said);
    }

    @Test
    void aListFitsTheCellOfASpreadsheet() throws Exception {
        List<String> partitions = IntStream.range(0, 5_000).mapToObj(i -> "orders-" + i).toList();
        Triage triage = new Triage(List.of(new Diagnosis(Urgency.OVER, "", "", List.of(), OptionalLong.empty(), List.of(),
                partitions, List.of(), List.of(), Optional.empty(), CauseKind.NOT_SHOWN, List.of(), List.of(), List.of(),
                RootCause.Shared.NODES_DOWN)), List.of(), List.of(),
            List.of(), Optional.empty(), List.of(), Map.of(), Map.of(), Optional.empty(), List.of());
        String cell = new Ran(0, TriageTables.diagnosesCsv(triage, CsvForm.of(false)), "").csv().get(0).get("partitions");

        assertTrue(cell.length() <= 32_767);
        assertHas(cell, ";and " + (5_001 - cell.split(";").length) + " more");
        assertHas(TriageTables.diagnosesCsv(triage, CsvForm.of(true)), String.join(";", partitions));
    }

    @Test
    void noRangeOfAccessRunsBackwards() throws Exception {
        List<CSVRecord> rows = Ran.run("access", "--format=csv", "--since=2020-01-01", "--until=2030-01-01",
            Captures.folder("settings-and-acls").toString()).csv();

        assertFalse(rows.isEmpty());
        rows.forEach(row -> assertTrue(Long.parseLong(row.get("from_high_watermark"))
            <= Long.parseLong(row.get("until_high_watermark")), row.toString()));
    }

    private String audit(String statements, LongUnaryOperator shift) {
        NodeDirectory node = WrittenLog.of(statements).node(WrittenCapture.ID, 1, 1).checkpoint(0, 0, WrittenCapture.zero(1));
        Retimed.of(node, shift).write(folder);
        return Ran.run("audit", folder.toString()).flat();
    }
}
