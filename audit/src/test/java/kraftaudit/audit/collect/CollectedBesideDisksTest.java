package kraftaudit.audit.collect;

import static kraftaudit.audit.PackedCaptures.history;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A collected folder is evidence, and never a node's disk. The notes in the captures say what Kafka did. */
class CollectedBesideDisksTest {
    private static List<String> steps(String... copies) throws Exception {
        String[] command = Stream.concat(Stream.of("plan", "--format", "csv"), Stream.of(copies)).toArray(String[]::new);
        return Ran.run(command).csv().stream().map(row -> row.get("action") + " " + row.get("nodes")).toList();
    }

    @Test
    void collectedFoldersDoNotChangeThePlanAfterACrash() throws Exception {
        String archives = history("collected-hides-crash/copies");
        String collected = history("collected-hides-crash/evidence");
        assertTrue(Ran.run("plan", archives, collected).flat().contains("can destroy acknowledged messages in 8 partitions"));
        assertEquals(steps(archives), steps(archives, collected));
    }

    @Test
    void aRecoveryStartsFromTheLongestLogAndExpectsNewDisks() {
        String plan = Ran.run("recover", history("recovery-prefers-collected"), "--voters", "7,8,9", "--plan").flat();
        assertTrue(plan.contains("from the log of node1 up to offset 112"), plan);
        assertTrue(plan.contains("MAY BE LOST") && plan.contains("create an empty one"), plan);
        assertFalse(plan.contains("NEEDS NO RECOVERY"), plan);
    }

    @Test
    void aRecoveryFromCollectedFoldersSaysWhenTheyEnd() {
        String plan = Ran.run("recover", history("recovery-prefers-collected/evidence"), "--voters", "7", "--plan").flat();
        assertTrue(plan.contains("any metadata change after 2027-01-01T20:13:58") && plan.contains("collector last ran"), plan);
    }

    @Test
    void aRecoveryLetsRunningBrokersRun() {
        String copies = history("recovery-stops-running-brokers");
        String plan = Ran.run("recover", copies, "--voters", "7", "--plan", "--running").flat();
        assertTrue(plan.contains("Stop nodes 7, 8 and 9.") && plan.contains("brokers can keep running"), plan);
        assertFalse(plan.contains("ACT NOW"), plan);
        assertTrue(Ran.run("recover", copies, "--voters", "7", "--plan", "--stopped").flat().contains("ACT NOW"));
    }

    @Test
    void aRecoveryAsksBeforeItStopsBrokersThatMayBeRunning() {
        Ran asked = Ran.run("recover", history("recovery-stops-running-brokers"), "--voters", "7", "--plan");
        assertEquals("", asked.out());
        assertTrue(asked.err().contains("add --running"), asked.err());
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"1, __cluster_metadata-0", "2, __cluster_metadata-0", "1, ''", "2, ''"})
    void aCollectedFolderDoesNotStandInForALostLog(int nodes, String lost, @TempDir Path home) throws Exception {
        Path disks = home.resolve("disks");
        Samples.copy(PackedCaptures.ofScreens("broker-password-wrong"), disks);
        for (int node = 1; node <= nodes; node++) {
            Path data = disks.resolve("node" + node + "/data");
            assertEquals(0, Ran.run("collect", "--into", home + "/evidence/host" + node, data.toString()).code());
            Utils.delete(data.resolve(lost).toFile());
            Files.createDirectories(data);
        }
        List<List<String>> plans = new ArrayList<>();
        for (Path input : List.of(disks, home)) {
            plans.add(Ran.run("plan", "--format=csv", input.toString()).csv().stream()
                .map(step -> step.get("action") + " " + step.get("nodes")).toList());
        }
        assertEquals(nodes == 2, plans.get(0).toString().contains("RECOVER_QUORUM"), plans::toString);
        assertEquals(plans.get(0), plans.get(1));
    }
}
