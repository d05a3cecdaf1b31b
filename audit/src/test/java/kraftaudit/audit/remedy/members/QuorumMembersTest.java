package kraftaudit.audit.remedy.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Captures of real Kafka in {@code src/test/members}. The truth.md of each says what was wrong, and what cured it. */
class QuorumMembersTest {
    private static final Pattern CHANGE = Pattern.compile("add-controller|remove-controller --controller-id [0-9]+|storage.sh "
        + "format|kraft.version=1|recover COPIES.*--voters \\S+|cp -Rp| sed |^advertised|^controller.quorum.voters");

    @TempDir
    static Path folder;

    private static Path capture(String name) throws IOException {
        Path copies = folder.resolve(name);
        if (!Files.exists(copies)) {
            Captures.unpack(Path.of("src/test/members", name + ".tar.xz"), copies);
        }
        return copies;
    }

    private static Ran run(String command, String nameAndOptions) throws IOException {
        List<String> words = new ArrayList<>(List.of(nameAndOptions.split(" +")));
        words.set(0, capture(words.get(0)).toString());
        words.add(0, command);
        return Ran.run(words.toArray(String[]::new));
    }

    /** The steps that change something, each as a word and its nodes. */
    static String changes(JsonNode answer) {
        List<String> changes = new ArrayList<>();
        StringBuilder said = new StringBuilder();
        for (JsonNode step : answer.get("plan")) {
            String nodes = step.get("nodes").toString().replaceAll("\\D", "");
            String action = step.get("action").asString();
            said.append(step.get("text").asString());
            Stream.of("SHUT_DOWN", "START", "RESTART", "HOLD").filter(action::startsWith)
                .forEach(word -> changes.add(word + nodes));
            if (step.get("text").asString().startsWith("Point the old names to the new hosts")) {
                changes.add("alias");
            }
            step.get("commands").forEach(command -> CHANGE.matcher(command.asString()).results()
                .forEach(found -> changes.add(found
                .group().replaceAll("-controller( --controller-id )?|storage.sh |COPIES.*--voters |controller.quorum.| -Rp",
                "").strip()
                + nodes)));
            assertFalse(step.get("text").asString().matches(".*kafka-[a-z-]+\\.sh (--|[a-z-]+`).*"),
                "a command inside a sentence");
            Pattern.compile("\\$\\{?([A-Z_]+)").matcher(step.get("commands").toString()).results()
                .forEach(variable -> assertTrue(said.indexOf(" " + variable.group(1) + " to ") > 0, step::toString));
        }
        return String.join(" ", changes);
    }

    static Stream<Arguments> cures() {
        return Stream.of(
            cure("majority-gone", "DOWN", "controllers 2 and 3 do not answer", "HOLD recover 1,4=kafka-4:25093,5=kafka-5:25093"),
            cure("standalone-again", "ACT_NOW", "--standalone", "SHUT_DOWN1 remove1 format1 START1 add1"),
            cure("voter-followed-standalone", "ACT_NOW", "Controller 1 was formatted with --standalone",
                "HOLD SHUT_DOWN1245 recover 1,2,4,5"),
            cure("static-voter-formatted-dynamic", "AT_RISK", "formatted for a dynamic quorum",
                "SHUT_DOWN4 format4 START4 SHUT_DOWN5 format5 START5"),
            cure("leader-emptied-of-two --stopped=1,3", "ACT_NOW", "controller 3 has no metadata log",
                "HOLD recover 2,3,4=127.0.0.1:28204"),
            cure("clone-unedited --running", "AT_RISK", "clone of the disk of node 2", "format6 START6 add6"),
            cure("clone-same-node-id --running", "ACT_NOW", "Two machines", "SHUT_DOWN remove1 RESTART1 add1"),
            cure("same-directory-id-loses-write --stopped=1", "ACT_NOW", "may have been committed", "cp1 START1"),
            cure("twin-of-the-leader", "ACT_NOW", "Two machines", "SHUT_DOWN remove2 SHUT_DOWN2 add4"),
            cure("twin-outlives-original --stopped=1,2,3", "ACT_NOW", "Two machines", "SHUT_DOWN"),
            cure("twin-of-an-emptied-voter --running", "ACT_NOW", "Two machines",
                "SHUT_DOWN remove1 SHUT_DOWN1 add4 remove2 add2"),
            cure("emptied-during-removal", "DOWN", "removing controller 2", "HOLD SHUT_DOWN3 recover 1,2,3"),
            cure("observers-only", "AT_RISK", "2 and 3 only observe", "add2 add3"),
            cure("replacement-observer --running", "AT_RISK", "4 only observes", "remove3 SHUT_DOWN3 add4"),
            cure("auto-join-undoes-removal", "AT_RISK", "auto-join undid", "remove4"),
            cure("live-voter-removed --running", "DOWN", "removing controller 4", "START1 add4"),
            cure("advertises-localhost", "AT_RISK", "localhost",
            "advertised1 RESTART1 advertised2 RESTART2 advertised0 RESTART0"),
            cure("renamed-hosts", "DOWN", "kafka-1.old.test", "alias"),
            cure("port-changed-3.9.1 --running", "AT_RISK", "127.0.0.1:29223", "remove3 add3"),
            cure("port-changed-3.6.2 --running", "AT_RISK", "127.0.0.1:28102",
                "voters1 voters2 voters3 RESTART123 voters11 RESTART11"),
            cure("stale-bootstrap --running", "DOWN", "bootstrap.servers names no voter", "START1 RESTART7"),
            cure("all-standalone", "ACT_NOW", "3 different", "SHUT_DOWN23 format2 START2 add2 format3 START3 add3"),
            cure("lists-one-differs --running", "AT_RISK", "other --initial-controllers", "remove3 add3"),
            cure("static-add", "AT_RISK", "the quorum is static", "kraft.version=1 RESTART2 add2"),
            cure("static-half-rolled --running", "AT_RISK", "not finished", "voters2 RESTART2 voters1 RESTART1"),
            cure("broker-lacks-the-leader", "DOWN", "not finished", "voters11 RESTART11 voters3 START3 voters1 RESTART1"),
            cure("static-grow-old-node-down --stopped=1", "ACT_NOW", "own history is on controller 1",
            "SHUT_DOWN23 voters1 START1 "
                + "voters2 format2 START2 voters1 RESTART1 format3 START3 voters2 RESTART2 voters1 RESTART1"),
            cure("upgrade-on-3.9.1 --running", "AT_RISK", "stays static", ""),
            cure("voters-setting-corrected", "DOWN", "quorum-state still has", "START1 sed11 START11"),
            cure("brokers-cut-off", "DOWN", "started with bootstrap servers that are no longer voters", "RESTART123"),
            cure("advertises-another-voter", "AT_RISK", "the address of controller 1", "advertised4 RESTART4"),
            cure("dead-addresses", "AT_RISK", "kafka-1.edge", "advertised1 advertised2 advertised3 RESTART123"),
            cure("one-address", "DOWN", "voters have the address localhost:22093", "RESTART012"),
            cure("new-controller-unauthorized", "DOWN", "super.users", "RESTART1 RESTART2 START4 add4"),
            cure("metadata-disk-lost --stopped=3", "DOWN", "not formatted", "remove3 format3 START3 RESTART3 add3"),
            cure("second-listener --stopped=3", "DOWN", "Node 3", "format3 START3 RESTART3"),
            cure("cluster-id-setting", "AT_RISK", "Kafka ignores cluster.id", ""),
            cure("downgrade", "DOWN", "Kafka 3.7 cannot replay metadata.version 20", "START0"));
    }

    private static Arguments cure(String capture, String urgency, String cause, String changes) {
        return Arguments.of(capture, urgency, cause, changes);
    }

    @Slow
    @ParameterizedTest(name = "{0}")
    @MethodSource("cures")
    void theFirstDiagnosisHasTheCauseAndThePlanTheCure(String capture, String urgency, String cause,
        String changes) throws Exception {
        Ran ran = run("audit", capture + " --format=json");
        JsonNode first = ran.json().at("/diagnoses/0");

        assertEquals(urgency, first.get("urgency").asString(), first::toString);
        assertTrue(first.toString().contains(cause), first::toString);
        assertEquals(changes, changes(ran.json()));
        assertFalse(ran.json().get("diagnoses").findValuesAsString("summary").toString().contains("cannot reach"));
        assertEquals(1, ran.code());
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"replacement-finished --running", "static-shrunk --stopped=1",
        "static-roll-finished", "static-grown-on-3.6.2 --running", "static-rolled-in-rounds --stopped=1,2",
        "bootstrap-server-retired", "only-voter-moved", "recovered-from-standalone --running"})
    void aFinishedChangeIsCalm(String name) throws Exception {
        JsonNode answer = run("audit", name + " --format=json").json();

        assertTrue(answer.get("diagnoses").findValuesAsString("urgency").stream().allMatch("OVER"::equals), answer::toString);
        assertEquals("", changes(answer));
    }

    /** The bootstrap servers of observer 7 are two controllers that have been removed. */
    @Test
    void afterTheRepairOfACloneOnlyAnObserversListIsLeft() throws Exception {
        assertEquals(List.of("AT_RISK SETTING [7]"), Audits.typedDiagnoses(run("audit", "clone-repaired --running "
            + "--format=json").json()).stream().filter(one -> !one.startsWith("OVER")).toList());
    }

    /** The text logs show that a SIGTERM ended five of its six former leaders' terms. */
    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"audit --details", "audit --format=json", "incidents", "incidents --format=csv",
        "timeline --format=csv"})
    void noViewTakesARollForAStorm(String view) throws Exception {
        String[] words = (view + " --stopped=2").split(" ", 2);
        Pattern storm = Pattern.compile("[0-9] elections in|[0-9] leaders within [0-9]|ELECTION_STORM");
        String said = run(words[0], "static-rolled-in-rounds " + words[1]).flat();
        Path copies = capture("static-rolled-in-rounds");
        String withoutTextLogs = Ran.run(Stream.concat(Stream.of(view.split(" ")), Stream.of(2, 3, 4)
            .map(id -> copies.resolve("node" + id + "/data").toString())).toArray(String[]::new)).flat();

        assertFalse(storm.matcher(said).find(), said);
        assertTrue(storm.matcher(withoutTextLogs).find(), withoutTextLogs);
    }

    @Test
    void onlyVotersThatAreShownToWorkCount() throws Exception {
        String said = run("audit", "two-of-five-frozen").flat();

        assertTrue(said.startsWith("UNCERTAIN Controllers 1 and 4"), said);
        assertTrue(said.contains("cannot lose another voter if controllers 1 and 4 are down"), said);
    }

    @Test
    void aRemovalIsBlamedWithoutTheCopyOfTheDeadVoter() throws Exception {
        Path copies = capture("live-voter-removed");
        Ran ran = Ran.run("audit", copies.resolve("node2").toString(), copies.resolve("node4").toString());

        assertTrue(ran.flat().startsWith("DOWN The quorum has no leader: removing controller 4"), ran.out());
        assertEquals(1, ran.code());
    }

    @Test
    void aCorrectedSettingsFileNeedsOnlyARestart() throws Exception {
        String report = run("audit", "brokers-cut-off").flat();

        assertTrue(report.contains("The settings file already lists the current voters"), report);
    }

    @Test
    void neitherARecoveryNorATextLogAdvisesAListOfVoters() throws Exception {
        String recovery = run("recover", "majority-gone --voters 1,4=kafka-4:25093,5=kafka-5:25093 --plan").flat();
        String logged = Ran.run("audit", capture("majority-gone").resolve("node4/logs").toString()).flat();

        assertTrue(recovery.matches(".*## Steps 1\\. On [^:]+: Copy the output folder.*"), recovery);
        assertTrue(logged.contains("Do not give it a list of voters"), logged);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        stale-bootstrap --running --voters 1,2          | 0 | START1 RESTART7 remove4 SHUT_DOWN4 SHUT_DOWN7
        replacement-finished --voters 1,2,9=new:9093    | 0 | advertised9 format9 START9 add9 remove4 SHUT_DOWN4
        replacement-finished --voters 1,2,4=new:9093    | 0 | remove4 advertised4 RESTART4 add4
        replacement-observer --voters 1,2,3=new:9093    | 0 | remove3 advertised3 format3 START3 add3
        replacement-finished --voters 1,2,4             | 0 | ''
        majority-gone --voters 1                        | 0 | recover 1
        clone-without-majority --voters 1,3,4           | 0 | SHUT_DOWN1 recover 1,3
        static-add --dynamic                            | 0 | kraft.version=1
        static-half-rolled --dynamic                    | 1 | HOLD
        observers-only --voters 1@KAFKA-1:25093,2,3     | 0 | add2 add3
        """)
    void planGivesTheWayToOtherVoters(String request, int code, String changes) throws Exception {
        Ran ran = run("plan", request + " --format=json");

        assertEquals(changes, changes(ran.json()));
        assertEquals(code, ran.code());
    }

    @Test
    void planWarnsOfARemovalThatKafkaWouldAccept() throws Exception {
        String said = run("plan", "stale-bootstrap --running --voters 1,2").flat();

        assertTrue(said.contains("Do not remove controller 4 early: controller 1 is down"), said);
        assertTrue(said.contains("1. Check that the quorum has a leader, that its voters are still 1, 2 and 4"), said);
    }

    /** On real Kafka, add-controller succeeded with the port of the settings, on which nobody listened yet. */
    @Test
    void anObserverWithAnEditedAddressRestartsBeforeItIsAdded(@TempDir Path copies) throws Exception {
        Samples.copy(capture("observers-only"), copies);
        append(copies.resolve("node2/server.properties"),
            "listeners=CONTROLLER://kafka-2:9999\nadvertised.listeners=CONTROLLER://kafka-2:9999");

        assertEquals("RESTART2 add2 add3", changes(Ran.run("plan", copies.toString(), "--voters=1,2,3", "--format=json").json()));
    }

    @Test
    void autoJoinIsKnownFromTheTextLog(@TempDir Path copies) throws Exception {
        Samples.copy(capture("auto-join-undoes-removal"), copies);
        Files.delete(copies.resolve("node3/server.properties"));

        assertEquals("remove4 SHUT_DOWN3 remove3", changes(Ran.run("plan", copies.toString(), "--voters=1,2",
            "--format=json").json()));
    }

    @Test
    void aNewClusterWithDifferentListsBeginsWithOneVoter(@TempDir Path copies) throws Exception {
        Samples.copy(capture("lists-one-differs"), copies);
        try (Stream<Path> files = Files.walk(copies)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().matches(".*\\.(properties|checkpoint)")) {
                    Files.delete(file);
                }
            }
        }
        assertFalse(changes(Ran.run("plan", copies.toString(), "--format=json").json()).contains("format"), "1 and 2 can elect");
        append(copies.resolve("node2/data/meta.properties"), "directory.id=kRaftAuditDirectory20A");

        assertEquals("SHUT_DOWN123 format1 START1 format2 START2 add2 format3 START3 add3",
            changes(Ran.run("plan", copies.toString(), "--format=json").json()));
    }

    @Test
    void noVoterChangesBeforeTheRepairOfACrash() throws Exception {
        Ran ran = Ran.run("plan", Captures.folder("power-loss-before").toString(), "--stopped", "--voters=1,2", "--format=json");

        assertEquals("HOLD", changes(ran.json()));
        assertEquals(1, ran.code());
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1,1                | listed twice
        one                | expected a node id
        1,9                | controller 9 is not in the copies
        1,6                | node 6 is only a broker
        1,9=kafka-1:25093  | would both be at
        1,9=kafka-6:25092  | broker 6 already listens
        1,9=0.0.0.0:9093   | nobody can connect
        1,9=localhost:9093 | cannot reach localhost
        1,9=OTHER://h:9093 | the listener CONTROLLER
        """)
    void badVotersGetOneError(String voters, String error) throws Exception {
        Ran ran = run("plan", "observers-only --voters " + voters);

        assertEquals(List.of(2, "", 1L), List.of(ran.code(), ran.out(), ran.err().lines().count()));
        assertTrue(ran.err().contains(error), ran.err());
    }

    /** The words are those of Kafka's AddVoterHandler, RemoveVoterHandler, KafkaRaftClient and tools. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        UnsupportedVersionException: Cluster doesn't support adding voter because the kraft.version feature is 0 | is static
        The voter id for ReplicaKey(id=3) is already part of the set of voters [1, 2, 3].         | already has this node id
        Cannot remove voter ReplicaKey(id=3) from the set of voters [1, 2]                        | old directory id
        Request timed out waiting for leader to handle previous voter change request              | one voter change at a time
        Aborted add voter operation for ReplicaKey(id=4) since it is lagging behind               | caught up
        Voter key for VOTE or BEGIN_QUORUM_EPOCH request didn't match the receiver's replica key  | has reached another
        Direct-to-controller communication is not supported with the current MetadataVersion.     | --bootstrap-server
        """)
    void explainKnowsKafkasRefusals(String pasted, String meaning) {
        String said = Ran.run("explain", pasted).flat();

        assertTrue(said.contains(meaning), said);
    }

    @Test
    void anElectionAsksWhetherItsVotersStillRun() throws Exception {
        String said = run("audit", "killed-while-campaigning").flat();
        assertTrue(said.contains("1. Check that Kafka is running on controllers 1 and 2."), said);
        assertEquals("advertised2 START12", changes(run("audit", "killed-while-campaigning --stopped=1,2 --format=json").json()));
    }

    @Test
    void aNewcomerWhoseEpochRanAheadBeginsAgain() throws Exception {
        String changes = changes(run("plan", "newcomer-ahead-in-epochs --voters 1,2,3,4 --stopped=1,2 --format=json").json());
        assertTrue(changes.matches("SHUT_DOWN4 .* format4 START4 .*"), changes);
    }

    @Test
    void staticVotersLearnEachOthersAddressesBeforeTheirLeaderLeaves() throws Exception {
        String changes = changes(run("plan", "port-changed-3.6.2 --voters 1,2 --running --format=json").json());
        assertTrue(changes.startsWith("voters1 voters2 voters3 RESTART123 SHUT_DOWN3 "), changes);
    }

    @Test
    void aCloneIsKnownByItsListWhenItsOriginalIsGone() throws Exception {
        String said = run("audit", "clone-of-a-lost-static-voter --details").flat();
        assertTrue(said.contains("4 has a clone of the disk of node 3"), said);
        assertFalse(said.contains("node.id=3"), said);
    }

    @Test
    void aBrokerThatMayHaveCrashedIsNotStartedUnexamined() throws Exception {
        Ran ran = run("audit", "three-of-five-killed --format=json");

        assertEquals("", changes(ran.json()));
        assertTrue(ran.out().contains("do not start it yet"), ran.out());
        assertTrue(changes(run("audit", "three-of-five-killed --stopped=3,4,5 --format=json").json()).matches("HOLD\\d*"));
    }

    @Test
    void withoutALeaderNoNodeLeadsOrFollows() throws Exception {
        String said = run("audit", "three-of-five-killed").flat();

        assertTrue(said.contains("Nodes 1 and 2 without a leader"), said);
        assertFalse(said.contains("leading"), said);
    }

    @Test
    void aLeaderThatTheToolsCannotFindRestartsBeforeTheyAreNeeded() throws Exception {
        assertEquals("RESTART1 add2 add4", changes(run("audit", "leader-never-registered --format=json").json()));
    }

    @Test
    void aVoterWithAnOutdatedListRestartsBeforeOthersComeBack() throws Exception {
        String changes = changes(run("audit", "static-voter-left-behind --stopped=2,3 --format=json").json());
        assertTrue(changes.startsWith("voters1 RESTART1 ") && changes.contains("START2") && changes.contains("START3"), changes);
    }

    @Test
    void aReferralToThePlannerDoesNotBlockItsPlan() throws Exception {
        String ofAudit = changes(run("audit", "new-disk-without-leader --format=json").json());
        String ofRequest = changes(run("plan", "stopped-without-a-list --stopped=3 --voters 1,2,3 --format=json").json());

        assertTrue(ofAudit.startsWith("START2 remove1 ") && ofAudit.contains("add1"), ofAudit);
        assertTrue(ofRequest.startsWith("voters3 START3 "), ofRequest);
    }

    @Test
    void everyFurtherMachineOfANodeIsStopped(@TempDir Path copies) throws Exception {
        Samples.copy(capture("twin-of-the-leader"), copies);
        Samples.copy(copies.resolve("node19"), copies.resolve("node20"));
        append(copies.resolve("node20/server.properties"), "advertised.listeners=CONTROLLER://127.0.0.1:28120");

        String said = Ran.run("plan", copies.toString()).flat();
        assertEquals(2, Pattern.compile("Stop the other node 1").matcher(said).results().count(), said);
    }

    @Test
    void aSecondMachineWithAHistoryOfItsOwnIsATwin(@TempDir Path copies) throws Exception {
        Samples.copy(capture("all-standalone"), copies);
        append(copies.resolve("node3/data/meta.properties"), "node.id=1");
        append(copies.resolve("node3/server.properties"), "node.id=1");

        String said = Ran.run("plan", copies.toString()).flat();
        assertTrue(said.matches(".*Stop the other node 1, at \\S+ \\(copied as node3/data\\).*"), said);
    }

    @Test
    void aDiskOfAnotherHistoryBelongsToTheNodeOfItsSettingsIfItsOwnIdIsTaken(@TempDir Path copies) throws Exception {
        Samples.copy(capture("all-standalone"), copies);
        append(copies.resolve("node3/data/meta.properties"), "node.id=1");

        assertEquals("SHUT_DOWN23 format2 START2 add2 format3 START3 add3",
            changes(Ran.run("plan", copies.toString(), "--format=json").json()));
    }

    static void append(Path file, String line) throws IOException {
        Files.writeString(file, "\n" + line + "\n", StandardOpenOption.APPEND);
    }

    @Test
    void aRecoveryDoesNotBringACloneBack() throws Exception {
        String changes = changes(run("audit", "registered-clone-without-majority --format=json").json());
        assertEquals("HOLD recover 1,4=127.0.0.1:28004", changes);
        List<String> ofClone = new ArrayList<>();
        for (JsonNode step : run("recover", "registered-clone-without-majority --voters 1 --plan --format=json").json()
            .get("plan")) {
            if (step.get("nodes").toString().contains("2")) {
                ofClone.add(step.get("action").asString());
            }
        }
        assertEquals(List.of("HOLD", "SHUT_DOWN", "WRITE_SCRIPT"), ofClone.stream().sorted().toList());
    }

    @Test
    void aRecoveryStartsFromTheClustersOwnHistory() throws Exception {
        String audit = run("audit", "voter-followed-standalone").flat();
        String plan = run("recover", "voter-followed-standalone --voters 1,2,4,5 --plan").flat();

        assertFalse(audit.contains("best choice is the metadata log of controller 1"), audit);
        assertTrue(plan.contains("They start from the log of node2"), plan);
    }

    @Test
    void aNodeThatHasMovedHasNoForwardedPort() throws Exception {
        String said = run("plan", "moved-twice --running").flat();

        assertTrue(said.contains("3@127.0.0.1:28124"), said);
        assertFalse(said.contains("3@127.0.0.1:28121"), said);
    }

    @Test
    void missingCopiesPutNoRecoveryIntoARoute() throws Exception {
        Path copies = capture("standalone-again");
        Ran ran = Ran.run("audit", copies.resolve("node1").toString(), copies.resolve("node2").toString(), "--format=json");

        assertEquals("SHUT_DOWN1 remove1 format1 START1 add1", changes(ran.json()));
    }

    @Test
    void aTwinAndACloneAreNoCapturesOfAnotherDay() throws Exception {
        String said = run("plan", "twin-and-clone --voters 1,2,3,4").flat();
        assertTrue(said.matches(".*Stop the other node 1.*On controller 4: Format.*"), said);
    }

    @Test
    void theEvidenceForEachSideOfASplitNamesItsOwnVoters() throws Exception {
        String said = run("describe", "twin-and-clone").flat();
        assertTrue(said.matches(".*CommittedVoters: \\[1].*unknown. This log has 1, set at offset 17.*"), said);
        assertTrue(said.matches(".*CurrentVoters: \\[1, 3].*unknown. This log has 1, set at offset 2\\..*"), said);
    }

    @Test
    void theToolsDoNotFindALeaderThatHasNotRegisteredItsNewAddress() throws Exception {
        String said = run("plan", "leader-moved-unregistered --voters 1,2,3").flat();
        assertTrue(said.matches(".*1\\. Check ((?!describe).)*tools cannot ask this quorum now.*2\\. Restart controller 3.*"),
            said);
    }

    @Test
    void aRecoveryTakesNewCopiesWithoutTheTwin() throws Exception {
        String said = run("audit", "twin-without-majority --stopped=4").flat();
        assertTrue(said.matches(".*Stop the other node 1.*take new copies, and recover the quorum.*"), said);
    }

    @Test
    void aLeaderThatLostItsDiskIsNoSecondQuorum() throws Exception {
        String said = run("audit", "leader-emptied --stopped=1,3").flat();
        String logged = Ran.run("audit", capture("leader-emptied").resolve("node3/logs").toString()).flat();

        assertFalse(said.contains("Change nothing"), said);
        assertTrue(said.matches(".*Start controller 1\\..*has a leader.*Start controller 3\\..*"), said);
        assertTrue(logged.contains("the other nodes take it for their leader"), logged);
    }

    @Test
    void noVoterChangesAtOffsetsThatANodeMayTruncate() throws Exception {
        String said = run("plan", "leader-with-a-long-tail --stopped=3").flat();
        assertTrue(said.matches(".*Start controller 3.*LogEndOffset is above [0-9]+.*remove-controller.*"), said);
    }

    @Test
    void aMissingBootstrapCheckpointDoesNotMakeAStartLookSafe(@TempDir Path copies) throws Exception {
        Samples.copy(capture("same-directory-id-loses-write"), copies);
        Files.delete(copies.resolve("node3/data/__cluster_metadata-0/00000000000000000000-0000000000.checkpoint"));
        Ran ran = Ran.run("audit", copies.toString(), "--stopped=1", "--format=json");

        assertEquals("cp1 START1", changes(ran.json()));
        assertTrue(ran.out().contains("missing from the copy of controller 3"), ran.out());
    }
}
