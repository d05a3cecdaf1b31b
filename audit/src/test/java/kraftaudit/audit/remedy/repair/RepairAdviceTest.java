package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kraftaudit.audit.cli.CommandLineTool;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.cli.Terminal;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crashes of real Kafka that need no repair, or more than the repair. Each capture has a file that tells the truth. */
class RepairAdviceTest {
    private static final String QUESTION = "lost power, crashed or was reset";

    @TempDir
    private Path folder;

    private static String plan(Path copies) {
        return Ran.run("plan", "--stopped", copies.toString()).flat();
    }

    private static void has(String said, String part) {
        assertTrue(said.contains(part), said);
    }

    @Test
    void whatRetentionDeletedUnderAnEarlierPolicyNeedsNoRepair() throws Exception {
        Planned planned = Planned.stopped(Planned.unpack("stale-after-policy-change", folder));
        assertEquals(List.of(1, 2, 3, 7), planned.nodes(Type.START));
        assertEquals(Optional.empty(), planned.triage().script());
    }

    @Test
    void evenIfThatIsMistakenForALossTheStaleReplicaIsOnlySaved() throws Exception {
        Planned.unpack("stale-after-policy-change", folder);
        for (String node : List.of("node1", "node2")) {
            Files.writeString(folder.resolve(node + "/data2/schemas512-0/leader-epoch-checkpoint"), "0\n1\n0 0\n");
        }
        Planned planned = Planned.stopped(folder);
        assertEquals(RepairBatch.NONE, planned.batch());
        assertEquals(List.of(), planned.effects(Step.Cut.class));
        assertEquals(List.of(3), planned.nodes(Type.SAVE));
    }

    @Test
    void logsThatAreShortAfterACleanShutdownGetNewIndexes() throws Exception {
        String script = Planned.stopped(Planned.unpack("short-after-clean-stop", folder)).triage().script().orElseThrow();
        assertEquals(2 * 8, script.lines().filter(line -> line.matches(" +indexes .*")).count(), "eight are moved and verified");
    }

    @DisabledOnOs(OS.WINDOWS)
    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPaddedIndexBelowTheRecoveryPointIsFound(boolean collected) throws Exception {
        Path node = Planned.unpack("short-after-clean-stop", folder.resolve("copies")).resolve("node2");
        Files.delete(node.resolve("data/.kafka_cleanshutdown"));
        assertFalse(findings(node).contains("retention would delete"));
        Files.write(node.resolve("data/ledger-0/00000000000000000000.timeindex"), new byte[1200], StandardOpenOption.APPEND);
        has(findings(collected ? collect(node) : node), "retention would delete a segment of ledger-0 early");
    }

    private static String findings(Path copy) {
        return Ran.run("audit", "--details", "--stopped", copy.toString()).flat();
    }

    private Path collect(Path node) throws IOException {
        Path archive = folder.resolve("node.tar");
        try (OutputStream out = Files.newOutputStream(archive)) {
            assertEquals(0, CommandLineTool.run(new String[] {"collect", node.resolve("data").toString()}, out,
                new PrintWriter(new StringWriter()), Terminal.NONE));
        }
        return archive;
    }

    /** The brokers advertise 127.0.0.1, and were killed at 08:28:32. */
    @Slow
    @ParameterizedTest
    @CsvSource({"127.0.0.1, 06:00, false", "127.0.0.1, 08:30, true", "rescue, 06:00, true"})
    void afterAKillThePlanAsksUnlessTheMachinesStayedUp(String host, String upSince, boolean asks) throws Exception {
        Planned.unpack("plain-kill", folder);
        String look = " at 2026-12-30T08:35:00Z\n lock free\n";
        for (String node : List.of("node1", "node2", "node3")) {
            Files.writeString(folder.resolve(node + "/data/kraft-audit-collect.txt"), "kraft-audit collect 1\nhost " + host
                + "\ndirectory /srv/kafka/" + node + "/data\n" + look + look + " up-since "
                + Instant.parse("2026-12-30T" + upSince + ":00Z").getEpochSecond() + "\n");
        }
        String said = plan(folder);
        assertEquals(asks, said.contains(QUESTION), said);
        assertEquals(asks, said.contains("fix.sh"), said);
        has(said, "Start nodes 1, 2 and 3");
    }

    @Slow
    @Test
    void logsThatShowLostWritesLeaveNoQuestion() {
        assertFalse(plan(Path.of("src/test/crashes/broker-metadata-tails.tar.xz")).contains(QUESTION));
    }

    @Slow
    @Test
    void aNodeThatKeepsTheOthersBlockedCanBeGivenUp() throws Exception {
        has(plan(Planned.unpack("no-way-back-from-block", folder)), "To continue without node 3");
        Files.createDirectories(folder.resolve("node3/data"));
        Files.writeString(folder.resolve("node3/server.properties"), Files.readString(folder.resolve("node2/server.properties"))
            .replace("node.id=2", "node.id=3").replace("node2", "node3").replace("2,PLAIN", "3,PLAIN").replace("21652", "21653"));
        Planned planned = Planned.stopped(folder);
        assertEquals(List.of(1, 2), planned.nodes(Type.REPAIR_METADATA));
        assertEquals(List.of(1, 2), planned.nodes(Type.START));
    }

    /** Two repairs have turned unclean election off. Whether it was on depends on the settings of the node that is missing. */
    @Test
    void aHoldHasNoCommandsForTheTimeAfterIt() throws Exception {
        String said = plan(Planned.unpack("no-way-back-from-block", folder));
        has(said, "Leave Kafka stopped until you have repeated the audit");
        assertFalse(said.contains("fix.sh") || said.contains("restore the original unclean"), said);
    }

    @Test
    void stoppingTheLastBrokersIsCalledAnOutage() throws Exception {
        has(Ran.run("plan", Planned.unpack("last-brokers-stop", folder).toString()).flat(), "takes the whole cluster down");
    }

    @Test
    void anImageDoesNotFormatASecondDisk() throws Exception {
        Path node = Planned.unpack("short-after-clean-stop", folder).resolve("node2");
        Path settings = node.resolve("server.properties");
        Files.write(node.resolve("kafka.env"), Files.readAllLines(settings).stream().map(line -> line.split("=", 2))
            .map(pair -> "KAFKA_" + pair[0].toUpperCase(Locale.ROOT).replace('.', '_') + "=" + pair[1]
                + (pair[0].equals("log.dirs") ? "," + pair[1] + "2" : "")).toList());
        Files.delete(settings);
        Files.createDirectory(node.resolve("data2"));
        has(findings(folder), "is empty and not formatted");
    }
}
