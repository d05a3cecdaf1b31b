package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.output.casefile.Pages;
import kraftaudit.production.Agenda;
import kraftaudit.production.Production;
import kraftaudit.production.Quarter;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Ninety days of a small cluster that keeps only its newest checkpoint. Two nodes that roll their segments on different days are
 * copied, except on ten days.
 */
@Slow
class QuarterTest {
    private static final String SINCE = "2026-12-15T00:00:00.000Z";
    private static final String UNTIL = "2027-03-14T00:00:00.000Z";

    @TempDir
    static Path folder;

    @BeforeAll
    static void writeAndAudit() throws IOException {
        Quarter.write(folder.resolve("days"), Production.settings("small", "noOpMs=600000"), List.of(1, 104),
            IntStream.range(0, 90).filter(day -> day < 29 || day > 38), day -> { });
        Ran ran = audit("quarter", "2026-12-15", "2027-03-13", folder.resolve("days"));
        assertEquals(0, ran.code(), ran::toString);
        assertEquals("", ran.err());
    }

    private static Ran audit(String name, String since, String until, Path... captures) {
        return Ran.run(Stream.concat(Stream.of("audit", "--since", since, "--until", until, "--with-access",
                "--with-state", "--output", folder.resolve(name).toString()), Stream.of(captures).map(Path::toString))
            .toArray(String[]::new));
    }

    private static List<CSVRecord> table(String file) throws Exception {
        return new Ran(0, Files.readString(folder.resolve(file)), "").csv();
    }

    private static List<String> column(List<CSVRecord> rows, String name) {
        return rows.stream().map(row -> row.get(name)).toList();
    }

    private static long time(CSVRecord row, String column) {
        return Instant.parse(row.get(column)).toEpochMilli();
    }

    @Test
    void everyMomentOfThePeriodIsAccountedFor() throws Exception {
        List<CSVRecord> rows = table("quarter/coverage.csv");
        assertEquals(List.of("COVERED", "GAP", "COVERED"), column(rows, "coverage"));
        CSVRecord gap = rows.get(1);
        assertEquals(List.of(SINCE, gap.get("from"), gap.get("until")), column(rows, "from"));
        assertEquals(List.of(gap.get("from"), gap.get("until"), UNTIL), column(rows, "until"));
        assertEquals(Quarter.time(28), time(gap, "from"), 10.0 * Agenda.MINUTE);
        assertEquals(Agenda.START + 35 * Agenda.DAY, time(gap, "until"), 1.0 * Agenda.HOUR, "the fifth roll of node 1");
        assertNotEquals("0", rows.get(0).get("unproven_records"), "the leader changed in the gap");
        String text = Files.readString(folder.resolve("quarter/report.txt")).replaceAll("\\s+", " ");
        assertTrue(text.substring(0, text.indexOf("Committed voters")).contains("1 part is NOT covered (6 d 10 h)"));
        assertTrue(column(table("quarter/gaps.csv"), "attribute").contains("User:newcomer"));
    }

    @Test
    void pageOneAnswersTheQuestionsOfAnAuditor() throws Exception {
        List<CSVRecord> rows = table("quarter/quorum.csv");
        assertEquals(List.of("PASS", "PASS", "NOT_EXAMINED", "PASS"), column(rows, "result"));
        assertEquals("UNPROVEN", rows.get(1).get("reached"), "the last records before the gap");
        assertTrue(column(rows, "from").containsAll(column(table("quarter/coverage.csv"), "from")));
        String pageOne = Pages.pageOne(Files.readString(folder.resolve("quarter/report.html")));
        for (String answer : List.of("Not covered 2027-01-12 01:", "(6 d 10 h)", "1, 2, 3 committed",
            "Verdict: ▲ INCOMPLETE", "The copies cover 92.7% of the period", "NOT APPLICABLE The cluster id is recorded",
            "User:newcomer", "User:contractor had READ on topic clickstream-0 from")) {
            assertTrue(pageOne.contains(answer), answer + " in " + pageOne);
        }
        List<CSVRecord> grants = table("quarter/access-changes.csv").stream()
            .filter(row -> row.get("principal").equals("User:contractor")).toList();
        assertEquals(List.of("GAINED", "LOST"), column(grants, "effect"));
        assertEquals(Quarter.GRANT, time(grants.get(0), "timestamp"));
    }

    @Test
    void votersAreProvenOnBothSidesOfTheGap() throws Exception {
        assertEquals(List.of("PROVEN 1", "PROVEN 2", "PROVEN 3", "UNPROVEN 1", "UNPROVEN 2", "UNPROVEN 3", " ",
            "PROVEN 1", "PROVEN 2", "PROVEN 3"),
            table("quarter/voters.csv").stream().map(row -> row.get("status") + " " + row.get("voter_id")).toList());
        assertEquals(List.of("1, 2, 3", "", "1, 2, 3"), column(table("quarter/coverage.csv"), "voters"));
    }

    @Test
    void kip1262IsDecidedExceptInTheGap() throws Exception {
        List<CSVRecord> coverage = table("quarter/coverage.csv");
        assertEquals(List.of("false", "", "false"), column(coverage, "cluster_id_record_due"));
        CSVRecord rule = table("quarter/outcomes.csv").stream().filter(row -> row.get("rule_id").equals("M10")).findFirst()
            .orElseThrow();
        assertEquals("undecided", rule.get("outcome"));
        assertTrue(rule.get("message").contains("from offset " + coverage.get(1).get("from_offset")), rule::toString);
    }

    @Test
    void theTwoSidesOfAGapMayComeFromDifferentNodes() throws Exception {
        for (String copy : List.of("2027-01-12/controller-1", "2027-01-23/broker-104")) {
            PackedCaptures.copy(folder.resolve("days/" + copy), folder.resolve("two/" + copy));
        }
        Ran.run("audit", "--since", "2027-01-12", "--until", "2027-01-21", "--with-changes", "--output",
            folder.resolve("both").toString(), folder.resolve("two").toString());
        assertEquals(List.of("COVERED", "GAP", "COVERED"), column(table("both/coverage.csv"), "coverage"));
        assertEquals(List.of("2027-01-12", "", "2027-01-20", "2027-01-21"), column(table("both/changes.csv"), "timestamp")
            .stream().map(time -> time.replaceFirst("T.*", "")).distinct().toList());
    }

    @Test
    void theGrantLastedTenMinutes() throws Exception {
        List<CSVRecord> rows = table("quarter/access.csv").stream().filter(row -> row.get("principal").equals("User:contractor"))
            .toList();
        assertEquals(List.of("READ", "DESCRIBE"), column(rows, "operation"));
        assertEquals(List.of("ALLOWED", "ALLOWED"), column(rows, "decision"));
        assertEquals(Quarter.GRANT, time(rows.get(0), "from"));
        assertEquals(Quarter.GRANT + 10 * Agenda.MINUTE, time(rows.get(0), "until"));
    }

    @Test
    void nothingIsClaimedAboutAccessInTheGap() throws Exception {
        assertEquals(List.of("UNDECIDED"), column(table("quarter/access.csv").stream()
            .filter(row -> time(row, "from") < Quarter.LASTING_GRANT && Quarter.LASTING_GRANT < time(row, "until")).toList(),
            "decision"));
    }

    @ParameterizedTest
    @CsvSource({"2027-01-14, 2027-01-15, GAP", "2027-01-15, 2027-01-20, GAP COVERED", "2026-01-01, 2026-03-31, BEFORE_LOG",
        "2027-01-01, 2027-01-31, BEFORE_LOG COVERED GAP COVERED AFTER_LOG", "2027-06-01, 2027-06-30, AFTER_LOG"})
    void aPeriodThatIsNotCoveredGetsNoAllClear(String since, String until, String coverage) throws Exception {
        Ran ran = audit(since, since, until, folder.resolve("days/2027-01-12"), folder.resolve("days/2027-01-23"));
        assertEquals(coverage, String.join(" ", column(table(since + "/coverage.csv"), "coverage")));
        assertFalse(ran.flat().contains("No problem found"), ran.out());
        assertEquals(coverage.contains("COVERED"), column(table(since + "/access.csv"), "decision").contains("ALLOWED"));
        assertEquals(coverage.contains("COVERED"), !table(since + "/state.csv").isEmpty());
    }
}
