package kraftaudit.audit.verdict.diagnosis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes of a working cluster were formatted with new cluster ids. The note in each capture has the details. */
@Slow
class NewClusterIdsTest {
    private static final String QUORUMS_ID = "MkU3OEVBNTcwNTJENDM2Qg";
    private static final String NODE_3_TAKES_ID = "On node 3: > no record and no partition > cluster.id=" + QUORUMS_ID;

    private static Path twoNewIds(String moment) {
        return PackedCaptures.ofScreens("two-new-cluster-ids").resolve(moment);
    }

    private static String planWhenStopped(Path copies) {
        return Ran.run("plan", "--stopped=1,2,3,4", copies.toString()).flat();
    }

    @Test
    void aControllersEarlierRunDoesNotKeepItInTheOldCluster() {
        Audits.assertInOrder(Ran.run("audit", PackedCaptures.ofScreens("controller-given-new-id").toString()).flat(),
            "Node 4 cannot join > controller 1 was formatted > Only cluster Zold > id Znew > Recover cluster Zold",
                    "has no leader");
    }

    @Test
    void theHeadlineOfAHoldNamesTheIds() {
        Audits.assertInOrder(Ran.run("audit", twoNewIds("running").toString()).flat(),
            "Do not start nodes 3 and 4 > the cluster ids differ > Yy3OEVBNTcwNTJENDM2Qgg on node 3 > Why", "Format the log");
    }

    @Test
    void refusedNodesAreStoppedOnceAndFirst() {
        String screen = Ran.run("audit", twoNewIds("running").toString()).flat();

        Audits.assertInOrder(screen, "1. On nodes 3 and 4: Stop Kafka if it is running > --stopped=1,2,3,4", "Stop node 3");
        Audits.assertInOrder(screen, "What to do", "Stop broker 4");
        Audits.assertInOrder(screen, "What to do", "Leave Kafka stopped");
    }

    @Test
    void theNextPlanRepairsBothNodes() {
        Audits.assertInOrder(planWhenStopped(twoNewIds("running")),
            "On broker 4: The metadata shows > cluster.id=" + QUORUMS_ID + " > " + NODE_3_TAKES_ID + " > Start node 3",
                    "repeat the audit");
    }

    /** At its shutdown, node 3 wrote offset checkpoints without any entry. */
    @Test
    void aNewDiskIsStillEmptyAfterAShutdown() {
        Audits.assertInOrder(planWhenStopped(twoNewIds("stopped")), NODE_3_TAKES_ID + " > Start node 3", "kraft-audit collect");
    }

    @Test
    void anEmptyListOfPartitionsIsNoData(@TempDir Path folder) throws IOException {
        Samples.copy(twoNewIds("stopped"), folder);
        Files.writeString(folder.resolve("node3/data/kraft-audit-partitions.txt"), "kraft-audit partitions 1\nend");

        Audits.assertInOrder(planWhenStopped(folder), NODE_3_TAKES_ID + " > Start node 3", "move everything");
    }

    @ParameterizedTest
    @CsvSource({"running, Do not start", "stopped, meta.properties now has"})
    void idsThatWereCorrectedNeedNoComparing(String moment, String said, @TempDir Path folder) throws IOException {
        Samples.copy(twoNewIds(moment), folder);
        for (String node : List.of("node3", "node4")) {
            Path meta = folder.resolve(node + "/data/meta.properties");
            Files.writeString(meta, Files.readString(meta).replaceAll("cluster.id=.*", "cluster.id=" + QUORUMS_ID));
        }
        String plan = planWhenStopped(folder);

        Audits.assertInOrder(plan, said + " > Start nodes 1, 2 and 4", "Compare cluster.id");
        Audits.assertInOrder(plan, "Start node 3", "Check first whether");
    }

    @Test
    void anUndecidedCheckStillNamesTheNodesWithAnotherId() {
        Audits.assertInOrder(Ran.run("audit", PackedCaptures.ofScreens("each-own-cluster-id").toString()).flat(),
            "Cluster id check undecided > nodes 2 and 3 have another id", "Cluster 1 of");
    }
}
