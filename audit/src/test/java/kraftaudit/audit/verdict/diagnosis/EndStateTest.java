package kraftaudit.audit.verdict.diagnosis;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static kraftaudit.audit.verdict.diagnosis.Audits.audit;
import static kraftaudit.audit.verdict.diagnosis.Audits.first;
import static kraftaudit.audit.verdict.diagnosis.Audits.typedDiagnoses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** An all-clear needs a sound end state. The inputs are those of {@link CausesTest}. */
class EndStateTest {
    @TempDir
    private static Path unpacked;

    private static String input(String name) throws IOException {
        return Audits.input(unpacked, name);
    }

    @Test
    void aCandidateThatIsAloneHasNoLeader() throws Exception {
        String nodes = input("candidate-alone-of-three");
        for (JsonNode audit : List.of(audit(nodes), audit("--stopped", nodes))) {
            assertEquals(List.of("DOWN NOT_SHOWN [1,3]"), typedDiagnoses(audit));
            assertHas(first(audit, "summary"), "The quorum has no leader");
        }
    }

    @Test
    void anElectionWithoutAWinnerIsARiskOnlyIfTheLogEndsWithIt() throws Exception {
        assertHas(first(audit(input("short-campaign")), "summary"), "The quorum may have no leader");
        assertFalse(audit(input("candidate-cut-off")).get("diagnoses").toString().contains("no leader"));
    }

    @Test
    void oneCandidateAloneShowsNothingAboutTheOthers() throws Exception {
        JsonNode audit = audit(input("candidate-alone-of-three") + "/node2");
        assertHas(audit.get("diagnoses").toString(), "The quorum may have no leader");
        assertFalse(typedDiagnoses(audit).stream().anyMatch(typed -> typed.startsWith("DOWN")), audit::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow-network-elections", "voters-behind-port-mapping"})
    void votersThatWinElectionsCanConnect(String name) throws Exception {
        JsonNode audit = audit(input(name));
        assertEquals(List.of("DOWN SLOW_NETWORK [1,2,3]"), typedDiagnoses(audit));
        assertHas(audit.get("plan").toString(), "controller.quorum.fetch.timeout.ms");
        assertEquals(List.of("CHECK", "CHANGE_SETTING", "RESTART"), audit.get("plan").findValuesAsString("action"));
    }

    @Test
    void oneVoterWithASlowLinkIsBlamedAlone() throws Exception {
        JsonNode audit = audit(input("slow-voter-ends-every-term"));
        assertEquals("DOWN SLOW_NETWORK [1]", typedDiagnoses(audit).get(0));
        assertFalse(audit.get("plan").findValuesAsString("action").contains("RESTART"), "the other voters need no change");
    }

    @Test
    void addressesThatWorkForABrokerAreRightForTheControllers() throws Exception {
        assertEquals(List.of(), typedDiagnoses(audit(input("forwarded-controller-ports"))));
    }

    /** Kafka 3.9.1, with all calls to controller 1 dropped while it led. Its own calls got through. */
    @Test
    void heartbeatsThatTimeOutStandUnderTheLeaderThatIsCutOff() throws Exception {
        List<String> lasting = typedDiagnoses(audit(input("leader-cut-off-one-way"))).stream()
            .filter(diagnosis -> !diagnosis.startsWith("UNCERTAIN")).toList();
        assertEquals(List.of("AT_RISK CUT_OFF [1]"), lasting);
    }

    /** Kafka 4.4.0. Node 1 was restarted at 06:50:48 with the others, was frozen at 06:51:29, and was fenced at 06:51:40. */
    @Test
    void anEarlierRestartIsNoPartOfALaterFailure() throws Exception {
        JsonNode audit = audit(input("frozen-after-rolling-restart"));
        assertHas(audit.get("diagnoses").toString(), "06:51:29Z");
        assertFalse(audit.get("diagnoses").toString().contains("06:50:48"));
    }

    @Test
    void theFailureOfACombinedNodeIsOneIncident() throws Exception {
        assertHas(Ran.run("incidents", input("frozen-after-rolling-restart")).flat(), "1 incident.",
            "At 06:51:29Z, node 1 went down, froze or was cut off.");
    }

    /**
     * Kafka 4.4.0, without notes of {@code collect}. Node 2 was killed at 06:47:06 and was back at 06:47:25. Node 1 was frozen at
     * 06:48:00. Both were killed at 06:48:37.
     */
    @Test
    void refusedConnectionsShowThatTheMajorityIsGone() throws Exception {
        String nodes = input("two-of-three-killed");
        JsonNode audit = audit(nodes);
        assertEquals("DOWN KILLED [1,2]", typedDiagnoses(audit).get(0));
        assertHas(first(audit, "summary"), "The quorum has no leader");
        assertHas(Ran.run("incidents", nodes).flat(), "At 06:47:06Z, node 2 was killed", "At 06:48:00Z, node 1 froze",
            "06:48:38Z, node 1 was killed", "06:48:38Z, node 2 was killed");
    }

    /** Kafka 3.9.1. Only the link from broker 11 to the controllers was cut, and controller 3 went on leading. */
    @Test
    void aBrokerThatIsCutOffNeedsNoStartAndBlamesNobody() throws Exception {
        String nodes = input("broker-cut-off");
        JsonNode audit = audit(nodes);
        assertEquals("DOWN CUT_OFF [11]", typedDiagnoses(audit).get(0));
        assertFalse(audit.get("plan").findValuesAsString("action").contains("START"), audit::toString);
        assertFalse(Ran.run("logs", nodes).flat().contains("is down"));
        assertHas(Ran.run("incidents", nodes).flat(), "broker 11 lost contact with the quorum");
        assertHas(Ran.run("logs", nodes).flat(), "node 11 was cut off from the controllers");
        assertTrue(ofTextLogsAlone(nodes).startsWith("Node 11 is running, but its requests to the controllers fail."));
    }

    private static String ofTextLogsAlone(String nodes) throws Exception {
        try (Stream<Path> files = Files.walk(Path.of(nodes))) {
            Stream<String> logs = files.filter(file -> file.endsWith("logs")).map(Path::toString).sorted();
            return Ran.run(Stream.concat(Stream.of("logs"), logs).toArray(String[]::new)).flat();
        }
    }

    /**
     * Kafka 3.9.1. Broker 12 lost a log directory at 08:41:44. Controller 3 was killed at 08:43:39, and broker 12, which led
     * nothing, at 08:44:29 and 08:45:07.
     */
    @Test
    void aKillIsNeitherRoutineNorPartOfEarlierTrouble() throws Exception {
        String nodes = input("idle-broker-killed");
        assertEquals("DOWN NOT_SHOWN [12]", typedDiagnoses(audit(nodes)).get(0));
        assertHas(Ran.run("incidents", nodes).flat(), "08:41:47Z, broker 12 had a disk error", "controller 3 was killed",
            "broker 12 was killed", "node 12 failed to start at 2026-12-28 08:42:30Z");
        assertFalse(Ran.run("incidents", nodes).flat().contains("08:42:13Z, broker 12 had a disk error"));
    }

    /** Kafka 3.9.1, after SIGTERM for three controllers and two brokers. Only the brokers leave a file that says so. */
    @Test
    void controllersThatWereShutDownStartWithTheBrokers() throws Exception {
        assertHas(audit(input("all-shut-down")).get("plan").toString(), "Start controllers 1, 2 and 3 and brokers 11 and 12");
    }

    @Test
    void aMissingNodeStandsBeforeTheErrorsThatItCauses() throws Exception {
        String logs = ofTextLogsAlone(input("two-of-three-killed"));
        assertTrue(logs.startsWith("Node 1 is down, frozen or cut off."), logs);
    }

    @Test
    void aBrokerThatWentDownWithTheQuorumGetsItsStart(@TempDir Path folder) throws Exception {
        String nodes = Audits.input(folder, "forwarded-controller-ports");
        for (String node : List.of("node1", "node2", "node11")) {
            Path notes = Path.of(nodes, node, "data/kraft-audit-collect.txt");
            Files.writeString(notes, Files.readString(notes).replaceAll("held by process \\d+", "free"));
        }
        assertHas(audit(nodes).get("diagnoses").toString(), "The quorum has no leader", "Broker 11 is down too.",
            "Controllers 1 and 2 were killed");
    }

    @Test
    void aRemovedBrokerKeepsItsReplicas() throws Exception {
        JsonNode audit = audit(input("replicas-on-removed-broker"));
        assertEquals(List.of("AT_RISK ADMIN_ACTION [4]"), typedDiagnoses(audit));
        assertEquals("[\"late-0\",\"late-1\",\"late-2\"]", audit.get("diagnoses").get(0).get("partitions").toString());
        assertHas(first(audit, "cause"), "unregistered at");
    }

    @Test
    void aNodeThatNobodyReachesIsNamedWithItsOlderDisk() throws Exception {
        assertHas(typedDiagnoses(audit(input("dead-after-restore"))).toString(), "DOWN DISK_RESTORED [1]");
    }

    @Test
    void aCleanScreenSaysWhatTheClusterIs() throws Exception {
        assertHas(Ran.run("audit", input("controller-seems-to-change")).flat(), "No problem found", "Node 3 leading since");
        assertHas(Ran.run("audit", input("controller-seems-to-change"), "--details").flat(), "3 brokers, 2 topics");
        assertTrue(Ran.run("audit", input("controller-seems-to-change")).lines().size() <= 16);
    }

    @Test
    void withoutTextLogsTheScreenSaysThatStoredSettingsAreNotChecked() throws Exception {
        String nodes = input("dynamic-setting-refused");
        assertHas(Ran.run("audit", nodes + "/node1/data", nodes + "/node2/data").flat(),
            "the dynamic broker settings were applied");
    }
}
