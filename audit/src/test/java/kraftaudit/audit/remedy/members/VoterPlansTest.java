package kraftaudit.audit.remedy.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans for clusters with brokers, credentials and operators. The truth.md of each capture says what real Kafka did. */
class VoterPlansTest {
    private static final String DEDICATED = "--voters=4=kafka-4:23093,5=kafka-5:23093,6=kafka-6:23093";

    @TempDir
    private Path folder;

    private Path copies() {
        return folder.resolve("copies");
    }

    private void given(String capture) throws IOException {
        Captures.unpack(Path.of("src/test/members", capture + ".tar.xz"), copies());
    }

    private void set(int node, String line) throws IOException {
        QuorumMembersTest.append(copies().resolve("node" + node + "/server.properties"), line);
    }

    private Ran plan(String options) {
        return Ran.run(Stream.concat(Stream.of("plan", copies().toString()), Stream.of(options.split(" ")))
            .toArray(String[]::new));
    }

    private String changes(String options) throws Exception {
        return QuorumMembersTest.changes(plan(options + " --format=json").json());
    }

    private static void assertInOrder(Ran ran, String... parts) {
        assertTrue(Pattern.compile(Stream.of(parts).map(Pattern::quote).collect(Collectors.joining(".*"))).matcher(ran.flat())
            .find(), ran.out() + ran.err());
    }

    @Test
    void theLastCombinedNodeLearnsTheNewVotersBeforeItLeaves() throws Exception {
        given("move-to-dedicated");
        Ran ran = plan(DEDICATED);

        assertInOrder(ran, "Restarts: 4", "Outages:", "Shell variables:", "What to do", "voters are exactly 1, 2, 3 and 4,",
            "--controller-id 3", "process.roles=broker ", "Restart node 2", "--controller-id 2", "process.roles=broker ",
            "Restart node 2", "unregister-controller");
        assertEquals(2, Pattern.compile("CLIENT to").matcher(ran.flat()).results().count());
    }

    @Test
    void aBrokerWithoutACopyIsCheckedOrRestarted() throws Exception {
        given("broker-not-copied");

        assertInOrder(plan("--voters=4,5=kafka-5:23093,6=kafka-6:23093"), "3 partitions with only one replica",
            "Restart broker 11", "--controller-id 1", "--controller-id 2");
        assertInOrder(plan("--voters=1,4,5=kafka-5:23093"), "Restarts: none",
            "On broker 11: Check that the running process has controllers 1 and 4", "add-controller");
    }

    @Slow
    @Test
    void aNewVoterGetsEveryListenerAndABrokerKeepsItsOwn() throws Exception {
        given("second-listener");

        assertInOrder(plan("--stopped=3 --voters=1,2,3,4=kafka-4:23093"), "controller.listener.names=CONTROLLER,SECOND",
            "advertised.listeners=CONTROLLER://kafka-4:23093,SECOND://kafka-4:23094", "On broker 11",
            "servers=kafka-1:23094,kafka-2:23094,kafka-3:23094,kafka-4:23094");
        assertTrue(plan("--stopped=3 --voters=1,2,3,4=kafka-4:9093").err().contains("also needs the listener SECOND"));
    }

    @Test
    void aStoppedQuorumStartsWithoutTheControllerThatLeaves() {
        assertInOrder(Ran.run("plan", Samples.all().resolve("lost-voter-change").toString(), "--stopped", "--voters=1,3"),
            "Start controllers 1 and 3", "Remove controller 2", "Unregister controller 2");
    }

    @Test
    void aStoppedBrokerGetsItsNewListBeforeItStarts() {
        assertInOrder(Ran.run("plan", Samples.all().resolve("reconfiguration").toString(), "--stopped", "--voters=1,3"),
            "On broker 11: Put this", "Start controllers 1 and 2 and broker 11", "Remove controller 2");
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        stopped-broker-lists-leaver | 2,3,4=kafka-4:23193     | On broker 11: Put this; and broker 11, in any order; Remove
        started-but-taken-for-down  | 1,2,4=kafka-4:23793     | Start nodes 1, 2 and 3; process.roles=broker; Restart node 3
        broker-lists-dead-voter     | 2,3,4,5,6=kafka-6:23193 | Restart broker 11; Remove controller 1; Restart controller 2
        static-restart-stalls       | 1,3,4=kafka-4:23693     | can pause during 1 step; Restart controller 1. Metadata changes
        resumed-after-removal       | 4,5,6                   | Take the controller role from node 1; 1, 2 and 3 stay registered
        stopped-leaver-not-started  | 1,2,4=kafka-4:23593     | No step starts node 3; Remove node 3
        dead-combined-refused       | 1,2,3=kafka-3:23593     | no safe plan; disks of broker 3 were not copied; new machine
        """)
    void aPlanAvoidsOrAnnouncesEachOutage(String capture, String voters, String parts) throws Exception {
        given(capture);

        assertInOrder(plan("--voters=" + voters), parts.split("; "));
    }

    @Test
    void aMajorityIsCountedInTheLeadersListAndOverWorkingLinks() {
        assertInOrder(Ran.run("audit", "src/test/members/phantom-voter.tar.xz"), "Restart controller 12001. Metadata changes");
        assertInOrder(Ran.run("audit", "src/test/members/phantom-voter-during.tar.xz"), "Change no setting yet",
            "11001 is cut off");
    }

    @Test
    void aRecoveryNamesTheVotersThatWereNotCopied() {
        assertInOrder(Ran.run("plan", "src/test/voters/stale-checkpoint-proven.tar.xz", "--stopped", "--voters=1,3"),
            "takes a recovery", "The copies lack controllers 1, 2 and 4");
    }

    @Test
    void aVoterThatWasCopiedEarlierLeavesLast() throws Exception {
        given("copies-apart");

        assertInOrder(plan("--voters=1,2,5=kafka-5:23093"), "controllers 1, 2 and 4 have caught up",
            "principal of controller 5 to super.users", "Restart controller 4", "a certificate", "add-controller",
            "remove-controller");
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        static-at-low-level               | --voters=1,2,4=kafka-4:25004 | advertised.listeners=CONTROLLER://kafka-4:25004
        static-at-low-level               | --voters=1,2                 | Controller 3 stays registered
        tls-without-settings              | --voters=1,2,4               | --command-config "$CLIENT" describe
        replacement-observer              | --voters=1,2,4 --running     | controller 3 is no longer fetching
        static-combined                   | --voters=1,2,3,4=new:9093    | one at a time, and the current leader last
        static-combined                   | --voters=1,2                 | After an upgrade to Kafka 4.1
        second-listener                   | --voters=1,2 --stopped=3     | leave node 3 stopped, so the replicas there stay
        metadata-disk-lost                | --stopped=3                  | Restart node 3. After a format
        tls-without-settings              | --format=text                | 1. Decide which voters you want. For 1, 2 and 4, go to
        retired-controller-blocks-upgrade | --format=text                | has to name today's voters and itself
        """)
    void thePlanSaysWhatKafkaNeeded(String capture, String options, String words) throws Exception {
        given(capture);

        assertInOrder(plan(options), words);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        scram-single-voter    | --voters=1,2=kafka-2:25012 | with SCRAM cannot elect a leader
        static-in-container   | --dynamic                  | Leave that setting in place
        static-under-operator | --voters=0                 | 1. This cluster appears to be managed by Strimzi
        static-under-operator | --dynamic                  | has to stay static
        confluent-server      | --dynamic                  | It is unknown whether this Confluent Server
        """)
    void anUnsupportedSetupGetsTheReasonAndNoEdit(String capture, String options, String reason) throws Exception {
        given(capture);
        Ran ran = plan(options);

        assertInOrder(ran, reason);
        assertEquals(List.of(1, "HOLD"), List.of(ran.code(), changes(options)));
    }

    @Test
    void theAuditPrintsNoEditUnderAnOperatorEither() throws Exception {
        given("standalone-again");
        set(2, "log.dirs=/stackable/data/kraft");

        assertInOrder(plan("--format=text"), "Stackable", "remove controller 1 from the voters", "add controller 1");
        assertEquals("HOLD1 SHUT_DOWN1", QuorumMembersTest.changes(plan("--format=json").json()));
    }

    @Test
    void underAnsibleThePlanBeginsWithTheInventory() throws Exception {
        given("static-half-rolled");
        set(1, "log.dirs=/var/lib/controller/data");

        assertInOrder(plan("--running"), "1. This cluster appears to be managed by cp-ansible", "controller.quorum.voters=");
    }

    @Test
    void theRegistrationOfAnEarlierVoterIsNamedToo() throws Exception {
        given("advertises-another-voter");

        assertInOrder(plan("--voters=1,2"), "Controllers 3 and 4 stay registered");
    }

    @Test
    void noNodeRestartsWithSettingsThatKafkaRefuses() throws Exception {
        given("static-add");
        set(1, "log.retention.hours=7d");

        assertInOrder(plan("--running --voters=1,2"), "no safe plan", "log.retention.hours");
        assertInOrder(plan("--running"), "Correct log.retention.hours", "The quorum has no leader meanwhile");
    }

    @Slow
    @Test
    void theSettingsThatAPlanLeavesBehindAreChecked() throws Exception {
        given("second-listener");
        set(1, "early.start.listeners=CONTROLLER");

        assertInOrder(plan("--stopped=3 --voters=2,3"), "Node 1 would not start with its new settings", "early.start.listeners");
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"advertised.listeners=PLAINTEXT://${env:HOST}:25092,CONTROLLER://localhost:25093",
        "listeners=PLAINTEXT://${env:HOST}:25092,CONTROLLER://:25093"})
    void aValueFromAProviderIsNotRewritten(String line) throws Exception {
        given("advertises-localhost");
        set(1, line);
        String key = line.split("=")[0];
        String said = plan("--running --voters=0,1=new-1:9093,2").flat();

        assertTrue(said.contains("In `" + key + "`, use CONTROLLER://new-1:9093"), said);
        assertFalse(said.matches(".* " + key + "=\\S*:9093.*"), said);
    }

    @Test
    void aSupersededCheckpointCostsNoVoterItsLog() throws Exception {
        given("superseded-checkpoint");
        Ran ran = Ran.run("audit", copies().toString());

        assertInOrder(ran, "OVER An earlier checkpoint of controller 3");
        assertFalse(ran.flat().contains("__cluster_metadata-0 out of"), ran.out());
    }

    @Test
    void theAuditDoesNotUndoTheRecoveryOfAStaticQuorum() throws Exception {
        assertEquals(0, Ran.run("recover", Samples.all().resolve("static-3.9").toString(), "--voters=1", "--stopped",
            "--accept-loss", "--output", copies().toString()).code());

        assertEquals("", changes("--stopped"));
    }

    @Slow
    @Test
    void aRecoveryCanDoWithoutBrokersThatAreGone() throws Exception {
        given("brokers-gone");
        assertInOrder(recover("--plan"), "Leave Kafka stopped", "--gone=IDS");

        Map<String, List<String>> byNode = new TreeMap<>();
        recover("--gone=1,2", "--format=json").json().get("plan").forEach(step -> step.get("nodes").forEach(node ->
            byNode.computeIfAbsent(node.asString(), any -> new ArrayList<>()).add(step.get("action").asString())));

        assertTrue(byNode.remove("0").containsAll(List.of("PLACE_RECOVERED_LOG", "START")));
        assertEquals(Map.of("1", List.of("HOLD"), "2", List.of("HOLD")), byNode);
        assertInOrder(recover("--gone=1", "--plan"), "Leave Kafka stopped");
        assertTrue(recover("--gone=0", "--plan").err().contains("also one of the new voters"));
        assertTrue(recover("--gone=7", "--plan").err().contains("no broker 7"));
    }

    private Ran recover(String... options) {
        return Ran.run(Stream.concat(Stream.of("recover", copies().toString(), "--voters=0"), Stream.of(options))
            .toArray(String[]::new));
    }

    @Test
    void aNodeOfUnknownRolesIsNotCalledABroker() throws Exception {
        given("majority-gone");
        Files.delete(copies().resolve("node4/server.properties"));
        String error = plan("--voters=1,4,5").err();

        assertTrue(error.contains("add its server.properties"), error);
    }

    @Test
    void aListOfPartitionsMayHaveSpaces() throws Exception {
        assertEquals(Set.of("clicks-0", "ledger-0"), CliAccess.acceptedPartitions("clicks-0, ledger-0"));
    }
}
