package kraftaudit.audit.views.incidents;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static kraftaudit.audit.verdict.diagnosis.Audits.audit;
import static kraftaudit.audit.verdict.diagnosis.Audits.first;
import static kraftaudit.audit.verdict.diagnosis.Audits.typedDiagnoses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** No fault hides another. The file truth.md in each archive says what was done to the cluster. */
class OverlappingFaultsTest {
    private static final String POWER_LOSS = "../samples/emergencies/power-loss.tar.xz";

    private static String input(String name) {
        return "src/test/causes/" + name + ".tar.xz";
    }

    private static List<String> steps(JsonNode audit) {
        return audit.get("plan").valueStream().map(step -> step.get("action").asString() + " " + step.get("nodes")).toList();
    }

    @Test
    void aFreezeIsFoundAlthoughTheMetadataLogStandsStill() throws Exception {
        JsonNode audit = audit(input("killed-and-frozen"));

        assertHas(first(audit, "summary"), "node 3 is down, and node 1 does not answer");
        assertHas(typedDiagnoses(audit).toString(), "DOWN KILLED [3]", "DOWN FROZEN [1]");
        assertEquals(List.of("CHECK [1]", "CHECK [1]", "CHECK [3]", "START [3]"), steps(audit));
    }

    /** Node 1 was frozen at 20:22:51.9. */
    @Slow
    @Test
    void logsAndIncidentsNameTheSameCauses() {
        assertHas(Ran.run("logs", input("killed-and-frozen")).flat(), "20:22:51Z, node 1 froze", "20:22:42Z, node 3 was killed");
        assertHas(Ran.run("incidents", input("killed-and-frozen")).flat(), "20:22:52Z, node 1 froze", "has no leader at the end");
        for (String command : List.of("audit", "logs", "incidents")) {
            assertHas(Ran.run(command, input("wrong-address-and-frozen")).flat(), "advertised.listeners", "ode 3 froze");
        }
    }

    /** Node 1 was frozen at 20:22:51, when the quorum had already lost node 3. */
    @Test
    void theJsonOfIncidentsHasTheFaultThatLeftNoRecord() throws Exception {
        JsonNode faults = Ran.run("incidents", "--format", "json", input("killed-and-frozen")).json()
            .at("/clusters/0/unrecorded");

        assertEquals(List.of("FROZEN [1] 2026-12-28T20:22:51 true", "NOT_SHOWN [] 2026-12-28T20:22:54 true"), faults.valueStream()
            .map(fault -> fault.get("causeKind").asString() + " " + fault.get("causeNodes") + " "
                + fault.get("began").asString().split("\\.")[0] + " " + fault.get("lasts")).toList());
    }

    /** The last record that the node fetched is from 20:25:32Z, a moment before it went away. */
    @Slow
    @Test
    void aKillHasOneTimeInAllDiagnoses() {
        String capture = input("killed-and-full-disk");

        assertHas(Ran.run("audit", capture, "--details").flat(), "Node 2 was killed at 2026-12-28 20:25:33Z",
            "20:25:33Z, node 2 was killed");
        assertHas(Ran.run("incidents", capture).flat(), "At 20:25:3", "node 2 was killed");
    }

    @Test
    void theNodeThatRanThroughoutHasNotCrashed() throws Exception {
        JsonNode audit = audit(input("failed-start-and-full-disk"));

        assertEquals(List.of("DOWN DISK_FULL [1]", "DOWN SETTING [3]"), typedDiagnoses(audit).subList(0, 2));
        assertHas(first(audit, "cause"), "The quorum has no leader");
        assertEquals(List.of("CHECK [1]", "CHANGE_SETTING [3]", "START [1,3]"), steps(audit).subList(0, 3));
    }

    @Slow
    @Test
    void theRestartForAFailedDirectoryWaitsUntilTheOtherNodeIsStarted() throws Exception {
        assertHas(steps(audit(input("failed-start-and-failed-directory"))).toString(), "START [3], RESTART [2]");
    }

    @Test
    void aLossNamesWhatHappenedToTheDisk() throws Exception {
        assertEquals(List.of("LOST POWER_LOSS [3]", "DOWN POWER_LOSS [3]", "DOWN DISK_ERROR [1]"),
            typedDiagnoses(audit(input("read-only-and-power-loss"))));
    }

    @Test
    void aWrongAddressAndAFreezeAreTwoDiagnoses() throws Exception {
        JsonNode audit = audit(input("wrong-address-and-frozen"));

        assertHas(typedDiagnoses(audit).toString(), "DOWN SETTING [1]", "DOWN FROZEN [3]");
        assertEquals(List.of("CHECK [3]", "CHECK [3]", "CHANGE_SETTING [1]", "RESTART [1]"), steps(audit));
    }

    @Test
    void whatWentWrongIsNoRoutine() throws Exception {
        for (String name : List.of("failed-start-and-full-disk", "wrong-address-and-frozen")) {
            String routine = Ran.run("incidents", input(name)).flat().split("Routine: ")[1];

            assertFalse(routine.contains("at the end of the log"), routine);
        }
    }

    @Slow
    @Test
    void everyCommandNamesWhatAnUncleanElectionDropped() {
        for (String command : List.of("audit", "incidents", "partitions")) {
            assertHas(Ran.run(command, input("kills-and-unclean-election")).flat(), "ev-0 offsets 1200 to 1399 were dropped");
        }
    }

    @Slow
    @Test
    void aSeriesOfKillsIsNotOneLongOutage() throws Exception {
        assertHas(audit(input("kills-and-unclean-election")).at("/diagnoses/1/cause").asString(), "n5/logs/server.log:2234",
            "There were several outages. The incident ended at 2026-12-28 20:54:51Z, 44 s after");
        assertHas(Ran.run("incidents", input("kills-and-unclean-election")).flat(), "4 incidents",
            "At 20:53:51Z, broker 5 was killed");
    }

    @Test
    void aFreezeThatIsOverDoesNotExplainThePresent() throws Exception {
        JsonNode audit = audit(input("thawed-and-wrong-voters"));

        assertEquals(List.of("DOWN SETTING [4]", "OVER FROZEN [6]", "OVER KILLED [5]", "OVER KILLED [2]"), typedDiagnoses(audit));
        assertHas(first(audit, "cause"), "below min ISR after brokers 4 and 6 were shut down");
    }

    /** The faults are those of each truth.md. Repeats on one node are one diagnosis. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        faults-in-a-row-over | FROZEN [2]; KILLED [1]; KILLED [3]; SETTING [1]; SETTING [2]
        killed-and-frozen    | FROZEN [1]; KILLED [3]
        killed-and-full-disk | DISK_FULL [1]; KILLED [2]
        """)
    void eachFaultHasOneDiagnosis(String capture, String faults) throws Exception {
        assertEquals(List.of(faults.split("; ")), typedDiagnoses(audit(input(capture))).stream()
            .filter(told -> !told.startsWith("UNCERTAIN")).map(told -> told.substring(told.indexOf(' ') + 1)).sorted().toList());
    }

    @Slow
    @Test
    void nodesThatVanishTogetherShareThePowerLoss() throws Exception {
        List<String> told = typedDiagnoses(audit("src/test/repairs/repair-overtaken.tar.xz"));
        assertTrue(told.contains("OVER POWER_LOSS [1,2,3,8,9]"), told::toString);
    }

    @Test
    void aMistypedNodeIdDoesNotHideACrash() {
        Ran ran = Ran.run("audit", "--stopped=123", POWER_LOSS);

        assertHas(ran.flat(), "ACT NOW If nodes 1, 2 and 3 are down");
        assertHas(ran.err(), "--stopped lists node 123");
    }

    /** Had nodes 1 and 3 been running, the log would go on after that of node 2. */
    @Test
    void namingTooFewStoppedNodesGetsACheckBeforeTheStart() throws Exception {
        JsonNode audit = audit("--stopped=2", POWER_LOSS);

        assertHas(audit.get("diagnoses").toString(), "If nodes 1 and 3 have crashed");
        assertEquals(List.of("CHECK []", "CHECK []", "START [2]", "FOLLOW_UP [2]"), steps(audit));
    }
}
