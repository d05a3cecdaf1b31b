package kraftaudit.audit.views.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LibreOffice splits at commas, semicolons and tabs by default, except within quotes. */
class SpreadsheetTest {
    private static final String SAMPLE = Samples.folder("lost-voter-change").toString();

    private static boolean shifts(String csv) {
        String unquoted = csv.replaceAll("\"[^\"]*\"", "");
        return unquoted.contains(";") || unquoted.contains("\t");
    }

    private static Ran run(String command, String sample) {
        return Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of("--format=csv", sample)).toArray(String[]::new));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"voters", "voters --table", "voters --changes"})
    void listsAreQuotedAndKeepTheirValues(String command) throws Exception {
        Ran usual = run(command, SAMPLE);
        Ran raw = run(command + " --csv-raw", SAMPLE);
        assertFalse(shifts(usual.out()), usual.out());
        assertTrue(shifts(raw.out()), raw.out());
        assertEquals(raw.csv().stream().map(CSVRecord::toMap).toList(), usual.csv().stream().map(CSVRecord::toMap).toList());
    }

    @Slow
    @Test
    void noTableOfACaseFolderShifts(@TempDir Path folder) throws Exception {
        Ran.run("audit", "--output", folder.resolve("case").toString(), SAMPLE);
        try (Stream<Path> files = Files.list(folder.resolve("case"))) {
            List<Path> tables = files.filter(file -> file.toString().endsWith(".csv")).toList();
            assertTrue(tables.size() > 10, tables::toString);
            for (Path table : tables) {
                assertFalse(shifts(Files.readString(table)), table::toString);
            }
        }
    }

    /** The level that needs the record is at offset 8, and the record at offset 11. */
    @ParameterizedTest
    @CsvSource({"voters, FAIL", "voters --at 8, NOT_APPLICABLE", "voters --at 9, FAIL", "voters --at 12, PASS"})
    void theVotersHaveTheClusterIdCheck(String command, String result) throws Exception {
        List<CSVRecord> rows = run(command, Samples.folder("made/later-batch").toString()).csv();
        CSVRecord last = rows.get(rows.size() - 1);
        assertEquals(result, last.get("cluster_id_check"));
    }

    @Test
    void anEvidenceCellNamesEveryCopyOnce() throws Exception {
        Map<String, String> evidence = run("check", Samples.all().resolve("voter-changes.tar.xz").toString()).csv().stream()
            .collect(Collectors.toMap(row -> row.get("control"), row -> row.get("evidence")));
        assertEquals("the metadata log of node1, node2, node3 and node4", evidence.get("one-history"));
        assertEquals("the checksums in the files of node1, node2, node3 and node4", evidence.get("files-intact"));
    }
}
