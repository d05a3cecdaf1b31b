package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.reader.archive.TemporaryFolder;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controllers were formatted with a new cluster id or restored, and only other nodes have the topics. */
@Slow
class OtherClusterTest {
    private static Ran recover(Path copies, String voters) {
        return Ran.run("recover", copies.toString(), "--voters", voters, "--plan");
    }

    private static Ran recover(Path copies, String voters, String from) {
        return Ran.run("recover", copies.toString(), "--voters", voters, "--from", from, "--plan");
    }

    /** Both histories name the kept copy in the text, and only that copy is recommended in CSV and JSON. */
    private static void assertCompareKeeps(String kept, Path copies) {
        assertEquals(List.of(kept, kept), compared(copies, "text", "Recover from: (\\w+)"));
        assertEquals(List.of(kept), compared(copies, "csv", "COPY,(\\w+),\\S*,recommended"));
        assertEquals(List.of(kept, kept), compared(copies, "json", "(?:recommended|givenUpFor)\" ?: \"(\\w+)"));
    }

    private static List<String> compared(Path copies, String format, String pattern) {
        return Pattern.compile(pattern).matcher(Ran.run("compare", "--format", format, copies.toString()).flat()).results()
            .map(found -> found.group(1)).toList();
    }

    @Test
    void theNewControllerIsEmptiedBeforeItGetsTheLogOfABroker() {
        Audits.assertInOrder(recover(PackedCaptures.ofScreens("controller-redeployed"), "10").flat(),
            "quorum of cluster cbj7 > log of node2 > gives up cluster e4mr > Stop controller 10 > On controller 10: Move the "
                + "files of cluster e4mr > Put the new metadata log > Start controller 10 > start brokers 1 and 2",
            "Compare cluster.id");
    }

    @Test
    void emptiedBrokersNeedNoCopyAndDoNotLead() {
        Audits.assertInOrder(recover(PackedCaptures.ofScreens("new-quorum-has-topic"), "1,2,3").flat(),
            "with it the topic solo > only the complete replicas > On nodes 1 and 2: Move the files > On nodes 1, 2 and 3: "
                + "Verify > Start nodes 1, 2 and 3", "Leave Kafka stopped");
    }

    @Test
    void aNodeThatStillHasPartitionsOfTheOldClusterIsNotEmptied(@TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("new-quorum-has-topic"), folder);
        try (Stream<Path> files = Files.walk(folder.resolve("n3"))) {
            Samples.copy(files.filter(file -> file.endsWith("tri-0")).findFirst().orElseThrow(), folder.resolve("n1/d1/tri-0"));
        }
        Audits.assertHas(recover(folder, "1,2,3").err(), "node 1 has another cluster id, but still holds partitions");
    }

    @Test
    void theTopicsAreOnlyGivenUpOnRequest() {
        Audits.assertInOrder(Ran.run("plan", PackedCaptures.ofScreens("broker-of-other-cluster").toString(), "--voters", "1",
            "--from", "node1").flat(), "(orders-0) > move everything > --cluster-id AAAA", "fix.sh");
    }

    /** Broker 2 was backed up later, so its log has a start of broker 1 that the backup of broker 1 lacks. */
    @Test
    void aBrokerFromAnEarlierBackupOnlyHasToBeCollected() {
        Path copies = PackedCaptures.ofScreens("rolling-backup-of-five");
        Function<String, String> planWith = broker -> Ran.run("recover", copies.resolve("others").toString(),
            copies.resolve(broker).toString(), "--voters", "7,8,9", "--plan").flat();
        Audits.assertInOrder(planWith.apply("by-hand"), "On broker 1: The copy is older > in place of that copy",
                "Start controllers");
        Audits.assertInOrder(planWith.apply("collected"), "log of node2 > Start controllers 7, 8 and 9", "Leave Kafka stopped");
    }

    @Test
    void afterARestoreTheDefaultIsTheLogWithTheTopic() {
        Path copies = PackedCaptures.ofScreens("rolling-backup-restored");
        Audits.assertInOrder(recover(copies, "10").flat(), "starts from the log of node1 up to", "topic late");
        Audits.assertInOrder(Ran.run("compare", copies.toString()).flat(), "Recover from: node1 > has the topic late",
            "INCOMPLETE");
    }

    @Test
    void planPrintsTheWholeRecoveryOfTheSideWithTheTopics() {
        for (String name : List.of("controller-redeployed", "rolling-backup-restored")) {
            Audits.assertInOrder(Ran.run("plan", PackedCaptures.ofScreens(name).toString()).flat(),
                "What to do > --voters 10 --accept-loss --output recovered > Start controller 10 > How to go back", "IDS");
        }
    }

    /** The restored controller used its epoch again, so its text log seems to continue each of the three logs. */
    @Test
    void aSplitThatCurrentCopiesShowIsOneIncidentWithoutAnEnd() {
        String report = Ran.run("incidents", PackedCaptures.ofScreens("restore-truncates-topic").toString()).flat();
        Audits.assertInOrder(report, "3 incidents > 1 The quorum split > Ongoing", "led a second metadata log");
    }

    /** Only an observer has kept the old log, which is still ahead in its epoch. */
    @ParameterizedTest
    @CsvSource({"topic old1, noop 1, node5", "noop 1, topic new1, node1"})
    void ofTwoLogsWithOneClusterIdThePlanKeepsTheOnlyOneWithTopics(String old, String anew, String kept, @TempDir Path copies) {
        WrittenCopies.write(copies, "lead 1 + kraft 1 + voters 1; mv 21; " + old + "; lead 1 epoch 9; noop 9", "5");
        WrittenCopies.write(copies, "wait 1000; lead 1 + kraft 1 + voters 1'; mv 21; " + anew + "; noop 3", "1 disk=1:2");

        Audits.assertInOrder(Ran.run("audit", "--stopped", copies.toString()).flat(), kept.equals("node1")
            ? "Keep node 5 stopped > Start controller 1 > Format > Start node 5"
            : "The old log has > --from=node5 --voters 1 --plan > Recover from the OLD log, not this one", "If it persists");
        assertEquals(0, Ran.run("recover", "--from=" + kept, "--voters", "1", "--plan", "--stopped", copies.toString()).err()
            .length());
        Audits.assertHas(recover(copies, "1").flat(), "starts from the log of " + kept + " up to");
        assertCompareKeeps(kept, copies);
    }

    /** Controller 1 was formatted as a quorum of its own, while controllers 2 and 3 have kept the old log. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        noop 1           | topic c; topic d | node1 | The new log has the topics c and d > --from=node1 > the NEW log
        topic a; topic b | noop 1           | node2 | The cluster's own history is on > Start controllers 2 and 3
        """)
    void aSecondLogBesideAMajorityIsKeptIfOnlyItHasTopics(String old, String anew, String kept, String said,
            @TempDir Path copies) {
        WrittenCopies.write(copies, "lead 1 + kraft 1 + voters 1 2 3; mv 21; " + old + "; lead 2 epoch 9; noop 9", "2; 3");
        WrittenCopies.write(copies, "wait 1000; lead 1 + kraft 1 + voters 1'; mv 21; " + anew + "; noop 3", "1 disk=1:2");
        String voters = "1,2=c2.example:9093,3=c3.example:9093";

        Audits.assertInOrder(Ran.run("audit", "--stopped", copies.toString()).flat(), said, "If it persists");
        Audits.assertHas(recover(copies, voters).flat(), "start from the log of " + kept + " up to");
        assertEquals(kept.equals("node1"), Ran.run("plan", "--stopped", copies.toString()).flat().contains(voters));
        assertCompareKeeps(kept, copies);
    }

    /** The new log ends with a record of the old one, about a broker that it does not have. */
    @Test
    void aSecondLogIsKeptOnlyAsFarAsKafkaCanReplayIt(@TempDir Path copies) {
        WrittenCopies.write(copies, "lead 1 + kraft 1 + voters 1 2 3; mv 21; lead 2 epoch 9; noop 9", "2; 3");
        WrittenCopies.write(copies, "wait 1000; lead 1 + kraft 1 + voters 1'; mv 21; topic c; unfence 9 epoch 5", "1 disk=1:2");

        Audits.assertInOrder(Ran.run("plan", "--stopped", copies.toString()).flat(),
            "Kafka cannot replay > --from=node1 --before 5 --voters > from the log of node1 > up to offset 5",
                    "cannot be planned");
    }

    @Test
    void theAuditKeepsTheCopiesOfBothLogsAndDoesNotAskForFilesThatItHas() {
        Audits.assertInOrder(Ran.run("audit", PackedCaptures.ofScreens("standalone-beside-majority").toString()).flat(),
            "keep the files that you copied > --from=node2 > --from=node1", "of controller 1 to the audit");
    }

    /**
     * Controller 1 stepped down from epoch 2 of the old log with high watermark 55. As the only voter of the new log, it then
     * wrote up to offset 92 in another epoch 2, and an only voter commits what it has flushed.
     */
    @Test
    void aResignationInTheOldLogDoesNotHoldUpTheNewOne() throws Exception {
        String capture = PackedCaptures.ofScreens("standalone-beside-majority").toString();
        assertEquals(92, Ran.run("describe", "--format", "json", capture).json()
            .at("/clusters/0/answers/0/quorum/highWatermarkAtMost").asLong());
    }

    /** Nothing of the kept log is undone, and the broker of the other log has the same default as the other broker. */
    @Test
    void thePlanNamesTheTopicsThatItGivesUpAndCorrectsTheSettingsOfBothSides() {
        Audits.assertInOrder(recover(PackedCaptures.ofScreens("standalone-beside-majority"),
            "1,2=127.0.0.1:39102,3=127.0.0.1:39103", "node1").flat(), "is LOST, and with it the topics orders and refunds > "
                + "those of the kept log apply > On brokers 4 and 5: Set offsets.topic.replication.factor=2", "rolled back");
    }

    /** The recovery itself stops the brokers that the user has seen running. */
    @Test
    void aRecoveryDoesNotAskWhyItsBrokersAreStopped(@TempDir Path copies) {
        WrittenCopies.write(copies,
                "lead 1 + kraft 1 + voters 1 2 3; mv 21; broker 4 epoch 5; unfence 4 epoch 5; topic old1; noop 9",
            "4");

        Audits.assertInOrder(Ran.run("recover", copies.toString(), "--voters", "1,2,3", "--plan", "--running").flat(),
            "Stop controllers 1, 2 and 3 and broker 4", "Unless you stopped Kafka yourself");
    }

    /** The brokers logged that they were waiting for a leader, which the recovery itself ends. */
    @Test
    void planPrintsTheWholeRecoveryIfTheClusterIdWasKept() {
        Audits.assertInOrder(Ran.run("plan", PackedCaptures.ofScreens("redeployed-same-id").toString()).flat(),
            "--voters 1,2,3 --accept-loss --output recovered > Start controllers 1, 2 and 3 > How to go back", "If it persists");
    }

    /** Brokers 4 and 5 were serving the new topics, and broker 6, which has the old log, joins them in the last step. */
    @Test
    void thePlanThatKeepsANewlyFormattedLogDescribesWhatHappens() {
        String plan = recover(PackedCaptures.ofScreens("redeployed-new-topics"), "1,2,3", "node1").flat();
        Audits.assertInOrder(plan, "from the log of node1 > Another history with this cluster id is on node 6 > one log can "
            + "overwrite the other > takes all partitions offline > On broker 6: Save the folders > start brokers 4, 5 and 6",
            "who the last voters were");
        assertFalse(plan.contains("offsets.topic.replication.factor"), plan);
    }

    /** The kept log has never heard of broker 6. Only a former controller has no place in a static quorum. */
    @Test
    void aBrokerOfTheOtherHistoryJoinsAStaticQuorum() {
        Audits.assertInOrder(recover(PackedCaptures.ofScreens("redeployed-static-new-topics"), "1,2,3", "node1").flat(),
            "from the log of node1 > On broker 6: Save the folders > start brokers 4, 5 and 6", "Never start");
    }

    /** The settings of brokers 4 and 5 lack the port of the only controller in the kept log, until the plan corrects them. */
    @Test
    void aRecoveryStartsTheBrokersOfBothRunningQuorums() {
        Path copies = PackedCaptures.ofScreens("both-quorums-running");
        Audits.assertInOrder(Ran.run("plan", copies.toString(), "--from=node3").flat(), "copy them again > --from=node3 > also "
            + "has the topic orders, but with other messages > On brokers 4, 5 and 6: Configure > start brokers 4, 5 and 6",
            "Change nothing yet");
        assertFalse(Ran.run("compare", copies.toString()).flat().contains("ONLY HOLDER"));
    }

    @Test
    void aBrokerThatHasGoneOverToTheOtherLogIsNotDownAndNotAskedFor() {
        String report = Ran.run("audit", "--details", PackedCaptures.ofScreens("both-quorums-running").toString()).flat();
        assertFalse(report.contains("is still down") || report.contains("log directories of broker 6"), report);
        Audits.assertInOrder(Ran.run("audit", PackedCaptures.ofScreens("both-quorums-running").toString()).flat(),
            "Broker 6 now with another metadata log > Broker 6 online", "stopped since");
    }

    @Test
    void aBrokerOfTheClusterThatIsGivenUpIsStopped() {
        Path copies = PackedCaptures.ofScreens("new-cluster-has-broker");
        Audits.assertInOrder(recover(copies, "1", "node3").flat(),
            "on nodes 1 and 4, and with it the topic smoke > On node 4: Stop Kafka > start brokers 2 and 3", "On node 4: Move");
        Audits.assertHas(Ran.run("audit", copies.toString()).flat(), "Controller 1 now with another metadata log");
    }

    /** The copy of the leader ends 108 s before that of its follower, so the quorum went on after it was taken. */
    @Test
    void oldCopiesOfAMajorityDoNotShowThatNothingIsLost() {
        Audits.assertInOrder(recover(PackedCaptures.ofScreens("stale-copy-makes-majority-2"), "1,2,3").flat(),
            "controllers 1 and 2 are old > MAY BE LOST > no current copy of controllers 1 and 2",
                    "No metadata that was committed");
    }

    @Test
    void aLastReplicaThatWasRenamedGetsItsNameBackBeforeItsBrokerStarts() {
        String copies = PackedCaptures.ofScreens("last-replica-renamed").toString();
        Audits.assertInOrder(Ran.run("plan", copies, "--from=node1").flat(), "renamed the old partition folders > --from=node1 "
            + "> with it the topics right-a and right-b > Save the folders > Restore the original folder name of single-0 > "
            + "start brokers 4 and 5", "kafka-storage.sh format");
        Audits.assertInOrder(Ran.run("plan", copies, "--voters", "1,2,3", "--from=node1").flat(),
            "no safe plan > bring single-0 back empty", "kafka-storage.sh format");
    }

    /** Without the folder of single-0, broker 4 has every message that can be saved. */
    @Test
    void aBrokerWithoutALastReplicaRejoinsWithoutAnOutageAndKeepsTheOtherTopicsInOld(@TempDir Path copies) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("last-replica-renamed"), copies);
        try (Stream<Path> folders = Files.list(copies.resolve("node5/data"))) {
            TemporaryFolder.deleteTree(folders.filter(folder -> folder.getFileName().toString().startsWith("single-0"))
                .findFirst().orElseThrow());
        }
        Audits.assertInOrder(Ran.run("plan", copies.toString(), "--from=node1").flat(), "right-a and right-b, which the plan "
            + "gives up > Begin with broker 5 > On broker 5, while it is stopped > no other in-sync replica of single-0 > "
            + "remain only in OLD. Move everything > Start broker 5", "kraft-audit recover");
    }

    @Test
    void theScriptRefusesALogThatIsGivenUpIfItHasGrown(@TempDir Path folder) throws IOException {
        Path output = folder.resolve("recovered");
        Ran.run("recover", PackedCaptures.ofScreens("last-replica-renamed").toString(), "--voters", "1,2,3", "--accept-loss",
            "--from=node1", "--output", output.toString());
        Audits.assertHas(Files.readString(output.resolve("fix.sh")), "[ \"$node\" != 3 ] || must_have_segments");
    }

    @Test
    void emptyTopicsDoNotOutweighTheOldMessages() {
        Path copies = PackedCaptures.ofScreens("topics-created-again");
        Audits.assertInOrder(Ran.run("audit", copies.toString()).flat(),
            "has the old messages of the topics orders and payments > Do not format or empty nodes 2 and 3 > --from=node2",
            "kafka-storage.sh format");
        assertCompareKeeps("node2", copies);
    }

    @Test
    void topicsThatANewLogHasFetchedFromTheOldOneAreNotItsOwn() {
        Path copies = PackedCaptures.ofScreens("standalone-fetched-topics");
        Audits.assertInOrder(Ran.run("audit", copies.toString()).flat(), "Do not start node 1 > Add it to the voters",
            "Only the log of");
        assertFalse(recover(copies, "1,2,3").flat().contains("orders and payments"));
    }

    @Test
    void afterARecoveryTheAuditDoesNotBringBackTheClusterThatWasGivenUp() {
        String plan = Ran.run("plan", PackedCaptures.ofScreens("new-cluster-given-up").toString()).flat();
        Audits.assertInOrder(plan, "Node 4 cannot join > still has its majority > --from=node1 > --from=node4",
            "kraft-audit recover");
    }

    @Test
    void aNamesakeGivesWayToTheFolderThatGetsItsNameBack(@TempDir Path copies) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("last-replica-renamed"), copies);
        Files.move(copies.resolve("node5/data/right-a-0"), copies.resolve("node5/data/single-0"));
        Audits.assertHas(recover(copies, "1,2,3", "node1").flat(),
            "A folder of another topic with the same name is first moved to OLD");
    }
}
