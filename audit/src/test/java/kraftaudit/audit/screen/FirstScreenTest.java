package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real Kafka wrote these captures. What each screen has to say follows from what was done to the cluster. */
class FirstScreenTest {
    private static final String STOP_AND_START = """
        [%2$s] INFO Terminating process due to signal SIGTERM (org.apache.kafka.common.utils.LoggingSignalHandler)
        [%3$s] INFO App info kafka.server for %1$s unregistered (org.apache.kafka.common.utils.AppInfoParser)
        [%4$s] INFO [ControllerServer id=%1$s] Starting controller (kafka.server.ControllerServer)
        [%4$s] INFO [KafkaRaftServer nodeId=%1$s] Kafka Server started (kafka.server.KafkaRaftServer)
        """;

    @Slow
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        unclean-2-elected | audit | Do not start broker 13 > Save the messages > Start broker 13 | start it.
        controllers-lost | audit | The audit has no controller's files > kraft-audit explain R08 > Also | recover
        scram-on-controllers | audit | DOWN > The quorum has no leader | remove-controller
        reformatted-3-all-stray | audit | was formatted again > brokers 11 and 12 > If you find no old log | no obstacle
        lost-voter-change | audit | LOST > voter | NOTES ONLY
        brokers-removed | audit | 3 partitions are offline > Start broker 2 | unregister
        disk-replaced | audit | Node 2 has a new disk > add-controller | no vote in that set
        stalled-vm | audit | froze for 14 s (3 times) > offline for up to 15 s | went down
        pauses | audit | UNCERTAIN > may have lost messages > OVER > for at least | went down
        pauses | audit --details | for at least > the processes kept running | went down
        power-loss-after | audit --details | 19 partitions were offline for up to 53 s | for up to 4 s
        power-loss-after | incidents | 19 partitions | truncates its log
        short-tail-after | incidents | node 3 went down, froze or was cut off | rolling restart
        short-tail-before | audit | ACT NOW > If it had crashed, the quorum has no leader > Also | It is over
        stale-survivor-gone-back | audit | DOWN > orders-1 > later leader epoch > kraft-audit recover | No problem
        power-loss-collected | audit | Do not start nodes 1, 2 and 3 yet > Leave Kafka stopped > kraft-audit collect | Start node
        """)
    void saysWhatHappened(String capture, String command, String inOrder, String never) {
        String said = Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(Captures.folder(capture).toString()))
            .toArray(String[]::new)).flat();
        Audits.assertInOrder(said, inOrder, never);
    }

    @Test
    void anAllClearWithoutTextLogsAsksForThem() {
        String said = Ran.run("audit", Captures.folder("migration-5-finalised").toString()).flat();
        assertTrue(said.startsWith("No problem found") && said.contains("To learn more add the server.log of brokers 11 and 12"),
            said);
    }

    @Test
    void partitionsFailsOnlyWhenAskedTo() {
        String capture = Captures.folder("unclean-2-elected").toString();
        assertEquals(0, Ran.run("partitions", capture).code());
        assertEquals(1, Ran.run("partitions", "--fail-on", "violation", capture).code());
        assertEquals(1, Ran.run("incidents", "--fail-on", "irregular", capture).code());
    }

    @Test
    void aCleanElectionIsNotCalledUnclean() {
        String said = Ran.run("changes", "--net", "--since", "300", "--until", "600",
            Captures.folder("power-loss-before").toString()).flat();
        assertTrue(said.contains("partition orders-1: leader 3 → 2") && !said.contains("unclean"), said);
    }

    @Test
    void anOutageThatGoesOnHasNoEnd() throws IOException {
        String csv = Ran.run("timeline", "--format", "csv", Captures.folder("unclean-1-offline").toString()).out();
        List<CSVRecord> ongoing = CSVFormat.RFC4180.builder().setHeader().get().parse(new StringReader(csv)).stream()
            .filter(row -> row.get("kind").equals("LEADERLESS")).toList();
        assertFalse(ongoing.isEmpty(), csv);
        ongoing.forEach(row -> assertEquals("", row.get("timestamp_to")));
    }

    /** The only controller has to elect itself at every start. */
    @Test
    void aSingleNodeThatIsRestartedOftenHasNoElectionStorm(@TempDir Path folder) {
        String history = IntStream.rangeClosed(1, 9).mapToObj(epoch -> "lead 1 epoch " + epoch + " by 1; "
            + (epoch == 1 ? "mv 21; " : "") + "noop 4").collect(Collectors.joining("; "));
        WrittenLog.of(history).node("kRaftAuditSampleClust0", 1, 1).staticQuorumState(1, 9, List.of(1))
            .write(folder.resolve("node1"));
        String said = Ran.run("audit", folder.toString()).flat();
        assertFalse(said.contains("E10") || said.contains("may have later records"), said);
    }

    @Test
    void leadersThatHandOverForTheirRestartsMakeNoStorm(@TempDir Path folder) {
        for (boolean restarts : List.of(true, false)) {
            StringBuilder history = new StringBuilder("static 1 2 3; lead 1; mv 21; controller 1; controller 2; controller 3");
            for (int i = 1; i <= 6; i++) {
                history.append("; lead ").append(i % 3 + 1).append("; noop 4");
                history.append(restarts ? "; controller " + ((i - 1) % 3 + 1) + " process " + (i + 1) : "");
            }
            Path node = folder.resolve("restarts-" + restarts);
            WrittenLog.of(history.toString()).node("kRaftAuditSampleClust0", 1, 1).write(node);
            assertEquals(!restarts, Ran.run("incidents", node.toString()).flat().contains("7 elections"));
        }
    }

    /**
     * Nine leaders follow each other, and none registers, as before Kafka 3.7. The first few are stopped.
     *
     * @param signalAfter the seconds from the last record of such a leader to its signal. The next leader follows after one
     */
    @ParameterizedTest
    @CsvSource({"0, 0, true", "3, 0, true", "4, 0, false", "8, 0, false", "8, 4, true"})
    void aStormNeedsSixLeadersThatFollowNoOrderlyStop(int stops, int signalAfter, boolean isStorm, @TempDir Path folder)
        throws Exception {
        WrittenLog log = WrittenLog.of("static 1 2 3; lead 1; mv 21; noop 20");
        for (int term = 0; term < 8; term++) {
            if (term < stops) {
                int leader = term % 3 + 1;
                Instant signal = Instant.ofEpochMilli(WrittenLog.START).plusSeconds(log.endOffset() - 1 + signalAfter);
                Files.writeString(Files.createDirectories(folder.resolve("node" + leader + "/logs")).resolve("server.log"),
                    STOP_AND_START.formatted(leader, signal, signal.plusSeconds(2), signal.plusSeconds(9)),
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
            log = log.then("lead " + ((term + 1) % 3 + 1) + "; noop 20");
        }
        for (int id = 1; id <= 3; id++) {
            log.node("kRaftAuditSampleClust0", id, 3).write(folder.resolve("node" + id + "/data"));
        }

        assertEquals(isStorm ? List.of("") : List.of(), Ran.run("incidents", "--format=csv", folder.toString()).csv().stream()
            .filter(row -> row.get("kind").equals("ELECTION_STORM")).map(row -> row.get("until")).toList());
        assertEquals(isStorm ? List.of("AT_RISK") : List.of(), Ran.run("audit", "--format=json", folder.toString()).json()
            .get("diagnoses").valueStream().filter(one -> one.get("rules").toString().contains("E10"))
            .map(one -> one.get("urgency").asString()).toList());
    }

    @Test
    void troubleInOneClusterHidesNoneInAnother() {
        String said = Ran.run("audit", Captures.folder("disk-replaced").toString(), Captures.folder("brokers-removed").toString())
            .flat();
        assertTrue(said.contains("3 partitions are offline") && said.contains("Node 2 has a new disk"), said);
    }
}
