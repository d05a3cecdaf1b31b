package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another tool appended voters records to the last epoch of the only surviving controller. See each truth.md. */
class ForcedRecoveryTest {
    @ParameterizedTest
    @CsvSource({"forced-recovery-passes/input, 18:59:23", "forced-recovery-passes/input/node2/data, 18:59:23",
        "forced-survivor-wins-again/input, 22:08:44"})
    void itFailsAsOurOwnRecoveryDoesAndTheOutageIsWhole(String capture, String elected) throws Exception {
        Views views = new Views(List.of(Path.of(PackedCaptures.history(capture))));
        assertEquals("FAIL", views.verdict());
        assertEquals(List.of("V22"), views.csv("audit").stream().filter(row -> row.get("outcome").equals("broken"))
            .filter(row -> !row.get("severity").equals("NOTE")).map(row -> row.get("rule_id")).toList());
        assertEquals(List.of(), views.breaks());
        List<CSVRecord> outages = views.csv("incidents").stream().filter(row -> row.get("kind").equals("NO_QUORUM_LEADER"))
            .toList();
        assertEquals(1, outages.size());
        assertEquals("2027-01-02T18:58:21.036Z", outages.get(0).get("from"));
        assertTrue(Instant.parse(outages.get(0).get("until")).isAfter(Instant.parse("2027-01-02T" + elected + "Z")));
    }

    @Test
    void theVerdictNamesTheRecovery() {
        String said = Ran.run("check", PackedCaptures.history("forced-recovery-passes/input")).flat();
        assertTrue(said.startsWith("FAIL The voters were set by editing the log at 2027-01-02 18:59:03Z"), said);
    }

    /** The other two controllers were killed. */
    @Test
    void theSurvivorWasNotCutOff() {
        String said = Ran.run("audit", PackedCaptures.history("forced-recovery-passes/input")).flat();
        assertFalse(said.contains("cut off"), said);
    }
}
