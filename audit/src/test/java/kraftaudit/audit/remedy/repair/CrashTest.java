package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.RepairPlanner;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Captures of real clusters around a crash. Their truth files say what the clients saw. */
class CrashTest {
    @ParameterizedTest
    @ValueSource(strings = {"power-loss-before", "short-tail-before"})
    void aLogThatEndsBelowItsHighWatermarkGetsNoAllClear(String capture) {
        Ran ran = Ran.run("audit", Captures.folder(capture).toString());
        assertEquals(1, ran.code());
        assertTrue(ran.flat().startsWith("ACT NOW") && ran.flat().contains("starting Kafka can destroy acknowledged messages"),
            ran.out());
    }

    /** Real Kafka elected broker 11 here, which has 20 of the 30 committed messages. Broker 13 was not copied. */
    @Test
    void theLastEligibleReplicaDoesNotReturnWhileTheLastKnownLeaderIsShort() {
        String said = Ran.run("plan", Captures.folder("elr-after-crash").resolve("2b-with-folders").toString()).flat();
        assertTrue(said.contains("Kafka may elect a leader that is missing")
            && said.contains("broker 11 could become the leader")
            && said.contains("its replica ends at offset 20 and the high watermark had reached at least 30"), said);
        assertInOrder(said, "On brokers 12 and 13: Leave Kafka stopped", "On broker 13: Copy the whole log directories, by hand "
            + "or with this command, and add them to a new audit");
        assertFalse(said.contains("Start broker"), said);
    }

    /** The clients' acknowledged messages were on no disk from offset 828 of clicks-2 and from offset 826 of events-2. */
    @Test
    void messagesThatAreOnNoDiskAreNamed() {
        String said = Ran.run("audit", Captures.folder("power-loss-before").toString()).flat();
        assertTrue(said.contains("clicks-2 offsets 828 to") && said.contains("events-2 offsets 826 to"), said);
    }

    @Test
    void afterAPowerLossThePlanCanBeFollowed() {
        String said = Ran.run("audit", "--stopped", Captures.folder("power-loss-before").toString()).flat();
        assertInOrder(said, "Keep nodes 1, 2 and 3 stopped",
            "Make Kafka elect the most complete replica as leader in 14 partitions", "Verify the repair",
                "Unblock the controllers",
            "Start nodes 1, 2 and 3, in any order");
    }

    /** Real Kafka was started as it was, and destroyed messages of orders-1. Broker 13 had a disk from an earlier snapshot. */
    @Test
    void aRestoredDiskDoesNotHideACrashThatLeftNoSign() {
        String capture = "src/test/crashes/restored-without-a-sign.tar.xz";
        assertTrue(Ran.run("audit", capture).flat().contains("has crashed, do not start it yet"));
        assertInOrder(Ran.run("plan", "--stopped", capture).flat(), "Make Kafka elect the most complete replica",
            "Start controller 1 and brokers 11, 12 and 13");
    }

    /** The crash drill killed controller 1 together with the brokers. Broker 13 is not among the copies. */
    @Test
    void aControllerThatEndsWithTheCrashCountsAsDown() {
        String said = Ran.run("audit", Captures.folder("crash-with-controller").toString()).flat();
        assertInOrder(said, "On controller 1 and brokers 11, 12 and 13: Leave Kafka stopped",
            "On broker 13: Copy the whole log directories");
    }

    /** In the crash drill, this folder had the only four messages of clicks-2 that were left. */
    @Test
    void aFolderThatWaitsForDeletionIsSavedIfItIsLongerThanEveryReplica() {
        String said = Ran.run("plan", Captures.folder("crash-after-reassignment").toString()).flat();
        assertTrue(said.contains("clicks-2 offsets 0 to 3"), said);
        assertInOrder(said, "13, in any order:", "also saves the messages", "Start controller 1 and brokers 11, 12 and 13");
    }

    /** The disk of broker 13 is from before the topic was created again. Real Kafka elected it, with an empty log. */
    @Test
    void aRestoredDiskDoesNotLeadTheTopicsThatItHasMissed() throws Exception {
        try (KraftAudit capture = KraftAudit.read(Captures.folder("restored-before-topic"))) {
            ClusterAtEnd cluster = RestartModel.of(Inside.report(capture).clusters().get(0).analysis()).cluster();
            RepairBatch batch = RepairPlanner.plan(cluster, List.of(), Set.of()).batch();
            assertFalse(batch.elections().get("scratch-0").isr().contains(13), batch::toString);
        }
    }

    /** The logs of node 3 end below their high watermarks too, and without nodes 1 and 2 it has no quorum. */
    @Test
    void aNodeThatRunsAgainAfterACrashIsStillPartOfTheRepair() {
        String said = Ran.run("audit", "--stopped=1,2", "../samples/emergencies/power-loss.tar.xz").flat();
        assertInOrder(said, "Do not start any more controllers yet", "On node 3: Stop Kafka", "power-loss.tar.xz "
            + "--stopped=1,2,3");
    }

    /** Node 2 never crashed, and the other two are a majority. */
    @Test
    void aNodeThatOutlivedTheQuorumKeepsRunning() {
        String said = Ran.run("audit", "--stopped=1,3", Captures.folder("short-tail-before").toString()).flat();
        assertInOrder(said, "On nodes 1 and 3, in any order: Make Kafka elect", "Start nodes 1 and 3, in any order");
        assertFalse(said.contains("Stop Kafka"), said);
    }

    @Test
    void afterAnOrderlyShutdownTheNodesJustStart() {
        String said = Ran.run("audit", Captures.folder("orderly-end").toString()).flat();
        assertTrue(said.contains("What to do 1. Start nodes 1, 2 and 3, in any order. 2. Once the cluster runs"), said);
        assertTrue(said.contains("3. On nodes 1, 2 and 3: Separately, check server.log"), said);
    }

    private static void assertInOrder(String text, String... parts) {
        int at = 0;
        for (String part : parts) {
            at = text.indexOf(part, at);
            assertTrue(at >= 0, "\"" + part + "\" is missing or out of order in: " + text);
        }
    }

    @Test
    void recoverWarnsOfTheStartsThatPartitionsForbids() {
        Ran ran = Ran.run("recover", "--voters", "1", "--plan", Captures.folder("unclean-2-elected").toString());
        assertTrue(ran.flat().contains("Do not start broker 13"), ran.out());
    }

    /** Followed without the repair, this recovery destroyed 54 of 69 messages on real Kafka. */
    @Test
    void theWrittenPlanOfARecoveryWarnsOfStaleLeaders(@TempDir Path folder) throws IOException {
        Path output = folder.resolve("recovered");
        Ran.run("recover", "--voters", "1", "--accept-loss", "--output", output.toString(),
            Captures.folder("stale-survivor").toString());
        assertInOrder(Files.readString(output.resolve("PLAN.md")).replace('\n', ' '), "Do not start nodes 1, 2 and 3 yet",
            "lets only the complete replicas of 3 partitions lead", "Start node 1.");
    }

    /** Only node2 has the topic payments, which the restored controller node1 has overwritten. */
    @Test
    void aRestoredControllerIsNotRecommended() {
        String capture = Captures.folder("controller-restored").toString();
        assertInOrder(Ran.run("audit", capture).flat(), "the log went back to offset 66", "topic payments created",
            "--from=node2");
        assertInOrder(Ran.run("compare", capture).flat(), "2 branches", "DIVERGED at offset 66", "Branch of node2", "payments");
        assertInOrder(Ran.run("recover", "--voters", "1", "--plan", capture).flat(), "from the log of node2");
        assertInOrder(Ran.run("recover", "--voters", "1", "--from=node1", "--plan", capture).flat(),
            "LOST: the copies have two histories", "topic payments created", "On broker 2: Save the folders");
    }

    @Test
    void withoutTheCopyOfACrashedBrokerNoNodeStarts(@TempDir Path folder) throws IOException {
        for (String node : List.of("node1", "node3")) {
            Samples.copy(Captures.folder("power-loss-before").resolve(node), folder.resolve(node));
        }
        String said = Ran.run("audit", "--stopped", folder.toString()).flat();
        assertInOrder(said, "1. On nodes 1, 2 and 3: Leave Kafka stopped", "On node 2: Copy the whole log directories",
            "gone for good");
        assertFalse(said.contains("Start node"), said);
    }

    /** Kafka shortens the name of a long topic when it renames the folder. */
    @Test
    void aStrayFolderGetsTheWholeNameOfItsTopicBack() throws Exception {
        try (KraftAudit capture = KraftAudit.read(Captures.folder("long-name-stray"))) {
            String partition = Inside.answers(capture).triage().diagnoses().get(0).partitions().stream()
                .filter(name -> name.startsWith("long."))
                .findFirst().orElseThrow();
            assertTrue(partition.length() > 240 && Inside.answers(capture).triage().script().orElseThrow()
                .contains("-stray " + partition + " "));
        }
    }

    /** Started as they are, nodes 2 and 3 would elect each other with empty logs. */
    @Test
    void aQuorumThatHasLostTheLogsOfItsMajorityIsSentToRecover() {
        String capture = Captures.folder("stale-survivor").toString();
        String said = Ran.run("audit", "--stopped", capture).flat();
        assertInOrder(said, "Do not start any node: nodes 2 and 3 have no metadata log", "kraft-audit recover");
        assertFalse(said.contains("Start node"), said);
        Ran all = Ran.run("recover", "--voters", "1,2,3", "--plan", capture);
        assertFalse(all.flat().contains("There is no copy of its log directory"), all.out());
        assertTrue(all.out().lines().count() <= 120, all.out());
    }

    /** The broker's metadata log is the only one with the topic payments. */
    @Test
    void aBrokerThatKnowsMoreThanItsRestoredControllerIsHeldBack() {
        String said = Ran.run("audit", Captures.folder("controller-restored-before").toString()).flat();
        assertTrue(said.startsWith("ACT NOW Do not start broker 2 yet") && !said.contains("Start broker 2"), said);
    }

    /** Real Kafka started two-0 empty here. */
    @Test
    void aDirectoryThatLogDirsLeavesOutIsPutBackBeforeTheStart() {
        String said = Ran.run("audit", Captures.folder("dir-not-in-log-dirs").toString()).flat();
        assertInOrder(said, "node1/b is missing from log.dirs, so Kafka would not find two-0", "to log.dirs", "Start node 1");
    }
}
