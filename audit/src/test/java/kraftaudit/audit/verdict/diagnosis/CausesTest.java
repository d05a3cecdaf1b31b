package kraftaudit.audit.verdict.diagnosis;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static kraftaudit.audit.verdict.diagnosis.Audits.audit;
import static kraftaudit.audit.verdict.diagnosis.Audits.first;
import static kraftaudit.audit.verdict.diagnosis.Audits.typedDiagnoses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The first diagnosis names the cause. Each archive in {@code src/test/causes} has a file that says what was done to it. */
class CausesTest {
    @TempDir
    private static Path unpacked;

    private static String input(String name) throws IOException {
        return Audits.input(unpacked, name);
    }

    /** The files end before three of their intervals have passed, so the series may go on. */
    @Test
    void threeFreezesOfTheLeaderAreOneDiagnosis() throws Exception {
        JsonNode audit = audit(input("controller-freezes"));
        assertEquals(List.of("UNCERTAIN FROZEN [1,2,3]"), typedDiagnoses(audit));
        assertHas(first(audit, "summary"), "active controller froze 3 times, for 16 s");
        assertHas(audit.at("/diagnoses/0/cause").asString(), "18:40:22", "18:40:46", "18:41:07");
        assertHas(audit.get("plan").toString(), "why Kafka froze");
    }

    @Test
    void withoutTextLogsAFreezeIsNotToldFromABrokenNetwork() throws Exception {
        String nodes = input("controller-freezes");
        JsonNode audit = audit(nodes + "/node1/data", nodes + "/node2/data", nodes + "/node3/data");
        assertEquals(List.of("UNCERTAIN NOT_SHOWN [1,2,3]", "UNCERTAIN NOT_SHOWN []"), typedDiagnoses(audit));
        assertHas(audit.at("/diagnoses/1/summary").asString(), "may have lost messages that were sent with acks=1");
        assertHas(first(audit, "summary"), "active controller lost contact with the quorum 3 times");
    }

    @Test
    void aStartThatWaitsForNodesThatAreDownNeedsNoStepOfItsOwn() throws Exception {
        JsonNode audit = audit(input("one-node-came-back"));
        assertEquals(List.of(), audit.get("plan").valueStream().filter(step -> step.get("action").asString().equals("CHECK"))
            .filter(step -> step.get("nodes").toString().equals("[2]")).toList());
        assertEquals("DOWN KILLED [1,2,3]", typedDiagnoses(audit).get(0));
    }

    /** It was down for 110 s. The log has no records while the cluster is idle, so it only gives an upper bound. */
    @Test
    void aRestartOfAllNodesIsOneEvent() throws Exception {
        JsonNode audit = audit(input("whole-cluster-restart"));
        assertEquals(List.of("OVER NOT_SHOWN [1,2,3]"), typedDiagnoses(audit));
        assertHas(first(audit, "summary"), "whole cluster was down for up to 1 min 58 s");
    }

    @Test
    void aKilledControllerIsNoPartOfPlannedWork() throws Exception {
        List<CSVRecord> rows = Ran.run("incidents", "--format", "csv", Samples.folder("night-of-trouble").toString()).csv();
        assertEquals(List.of("false"), rows.stream().filter(row -> row.get("summary").contains("controller 1"))
            .map(row -> row.get("planned")).toList());
        assertEquals(List.of("true"), rows.stream().filter(row -> row.get("kind").equals("RESTART"))
            .filter(row -> row.get("brokers").equals("11")).map(row -> row.get("planned")).toList());
    }

    @Slow
    @Test
    void auditAndIncidentsGiveOneAnswer() throws Exception {
        assertHas(Ran.run("audit", input("dead-after-restore")).flat(), "Nodes 1 and 2 were killed", "for up to 36 s",
            "events-0 offsets 248 to 327", "clicks-0 offsets 248 to 327");
        String incidents = Ran.run("incidents", input("dead-after-restore")).flat();
        assertHas(incidents, "node 1 was killed", "node 2 was killed", "the worst for 36 s", "events-0 248 to 327",
            "clicks-0 248 to 327");
        assertFalse(incidents.contains("committed messages. Any producers with acks=1"), incidents);
    }

    @Test
    void aLostQuorumLeadsAndAnEarlierFaultKeepsItsStep() throws Exception {
        JsonNode audit = audit(input("faults-in-a-row"));

        assertEquals(List.of("DOWN KILLED [3]", "DOWN SETTING [1]", "DOWN SETTING [2]"), typedDiagnoses(audit).subList(0, 3));
        assertHas(first(audit, "summary"), "The quorum has no leader");
        assertHas(audit.get("plan").toString(), "advertised.listeners");
    }

    @Test
    void whatWasOverNeitherExplainsNorDatesALaterOutage() throws Exception {
        JsonNode audit = audit(input("faults-in-a-row-over"));

        assertHas(typedDiagnoses(audit).toString(), "[OVER SETTING [1]", "OVER FROZEN [2]");
        assertHas(first(audit, "cause"), "offline for 10 s, starting at 2026-12-28 17:53:04Z");
    }

    /** All three nodes lost power, but the files of node 2 do not show it. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        full-disk  | DOWN DISK_FULL [1]
        power-loss | ACT_NOW POWER_LOSS [1,3]
        """)
    void theCauseOfAnEmergencyIsTyped(String sample, String expected) throws Exception {
        Path archive = Samples.all().resolve("emergencies/" + sample + ".tar.xz");
        assertEquals(expected, typedDiagnoses(audit(archive.toString())).get(0));
    }
}
