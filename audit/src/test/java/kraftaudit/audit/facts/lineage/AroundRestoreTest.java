package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.WrittenCopies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the changes and the faults around a restore are listed. */
class AroundRestoreTest {
    @TempDir
    Path folder;

    @Test
    void bothTablesOfTheReportSayThatAChangeWasPossiblyUndone() throws Exception {
        Path copies = WrittenCopies.write(folder.resolve("copies"), "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6"
            + " / wait 100; lead 2; noop / lead 2; noop 12; voters 1 2; noop 7",
            "123 a in=day1; 123 b 20-31 cp=20:2 cp=30:2 in=day0");
        Ran.run("check", copies.toString(), "--output", folder.resolve("report").toString());
        String[] page = Files.readString(folder.resolve("report/report.html")).split("Every change of the voters");
        assertTrue(page[0].contains("committed, then possibly undone"), "the history");
        assertTrue(page[1].contains("committed, then possibly undone"), "the list of changes");
    }

    /** The first leader after the restore misses broker 5, which then comes back. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        noop 20                                                                          | false
        noop 20; fence 5 epoch 20; noop 5; broker 5 epoch 48; unfence 5 epoch 48; noop 5 | true
        """)
    void aBrokerThatFailsAfterItsReturnKeepsItsIncident(String afterReturn, boolean isListed) throws Exception {
        WrittenCopies.write(folder, "static 1 2 3; lead 1; mv 21; broker 5 epoch 2; unfence 5 epoch 2; noop 6 / noop 10"
            + " / wait 100; lead 2; noop 8; fence 5 epoch 2; broker 5 epoch 20; unfence 5 epoch 20; " + afterReturn,
            "123 a in=day1; 123 b in=day2");
        Views views = new Views(List.of(folder));
        assertEquals(isListed, views.json("audit").path("diagnoses").size() > 1);
        assertEquals(isListed, Ran.run("incidents", folder.toString()).flat().matches(".*[Bb]roker 5 .*"));
    }
}
