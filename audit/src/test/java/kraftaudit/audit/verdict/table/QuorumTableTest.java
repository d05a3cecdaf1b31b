package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The central table agrees with the live quorum and with the rules. */
class QuorumTableTest {
    private static List<CSVRecord> table(String sample) throws Exception {
        return Ran.run("voters", "--table", "--format", "csv", Samples.folder(sample).toString()).csv();
    }

    private static long number(CSVRecord row, String column) {
        return Long.parseLong(row.get(column));
    }

    private static CSVRecord at(List<CSVRecord> rows, long highWatermark) {
        List<CSVRecord> holding = rows.stream().filter(row -> holds(row, highWatermark)).toList();
        assertEquals(1, holding.size(), "rows with high watermark " + highWatermark);
        return holding.get(0);
    }

    private static boolean holds(CSVRecord row, long highWatermark) {
        return number(row, "high_watermark_from") <= highWatermark && highWatermark <= number(row, "high_watermark_to");
    }

    /** The times, high watermarks and voters are those in the sample's about.md, from kafka-metadata-quorum. */
    @ParameterizedTest
    @CsvSource({"2026-11-29T20:05:50.999Z, 16, 1", "2026-11-29T20:06:13.000Z, 76, 1;2;3", "2026-11-29T20:06:20.000Z, 88, 1;2;3"})
    void theLiveQuorumSaidTheSame(String time, long highWatermark, String voters) throws Exception {
        CSVRecord row = at(table("reconfiguration"), highWatermark);
        assertEquals(List.of(voters, "PROVEN", "PASS"),
            List.of(row.get("committed_voters"), row.get("status"), row.get("result")));
        assertTrue(row.get("from").compareTo(time) <= 0 && time.compareTo(row.get("until")) <= 0, row::toString);
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#share")
    void rowsHaveNoHoleAndAgreeWithRules(String sample) throws Exception {
        String folder = Samples.folder(sample).toString();
        List<CSVRecord> rows = table(sample);
        long next = 0;
        for (int i = 0; i < rows.size(); i++) {
            CSVRecord row = rows.get(i);
            assertEquals(next, number(row, "high_watermark_from"));
            next = number(row, "high_watermark_to") + 1;
            if (i > 0 && rows.get(i - 1).get("committed_voters").equals(row.get("committed_voters"))) {
                assertEquals(rows.get(i - 1).get("until"), row.get("from"));
            } else if (i > 0) {
                // In between, the change took effect.
                assertTrue(rows.get(i - 1).get("until").compareTo(row.get("from")) <= 0, row::toString);
            }
        }
        boolean broken = Ran.run("audit", "--format", "csv", folder).csv().stream().anyMatch(outcome ->
            outcome.get("rule_id").matches("M1[0-47]") && outcome.get("outcome").equals("broken")
                && outcome.get("severity").matches("IRREGULAR|VIOLATION"));
        if (broken || sample.startsWith("made/")) {
            assertEquals(broken, rows.stream().anyMatch(row -> row.get("result").equals("FAIL")));
        }
    }

    /** The offsets are those in each sample's about.md. */
    @ParameterizedTest
    @CsvSource({"made/at-upgrade, 9, false, NOT_REQUIRED, PASS", "made/at-upgrade, 10, true, MATCHES, PASS",
        "made/later-batch, 9, true, MISSING, FAIL", "made/later-batch, 11, true, MISSING, FAIL",
        "made/later-batch, 12, true, MATCHES, PASS", "made/two-different-ids, 12, true, DIFFERS, FAIL",
        "made/other-in-meta-properties, 10, true, DIFFERS, FAIL", "made/before-its-level, 9, false, PREMATURE, FAIL",
        "cluster-id-at-format, 13, true, MATCHES, PASS", "cluster-id-other-numbers, 25, false, NOT_REQUIRED, PASS",
        "cluster-id-other-numbers, 27, true, MATCHES, PASS", "short-retention, 100, '', '', NOT_EXAMINED",
        "static-to-dynamic, 40, false, NOT_REQUIRED, PASS", "split-quorum, 689, false, NOT_REQUIRED, FAIL"})
    void results(String sample, long highWatermark, String required, String check, String result) throws Exception {
        CSVRecord row = at(table(sample), highWatermark);
        assertEquals(List.of(required, check, result),
            List.of(row.get("cluster_id_required"), row.get("cluster_id_check"), row.get("result")));
    }

    @Test
    void aLostChangeStandsInItsPlace() throws Exception {
        assertFalse(table("lost-voter-change").stream().anyMatch(row -> row.get("committed_voters").contains("4")));
        String text = Ran.run("voters", Samples.folder("lost-voter-change").toString()).flat();
        assertTrue(text.contains("added controller 3 committed 20:06:59Z adding controller 4 LOST: controller 3 took"), text);
    }

    @Test
    void aRestoredControllerIsNoSecondQuorum() {
        String text = Ran.run("voters", "src/test/packed/controller-restored.tar.xz").out();
        assertTrue(text.startsWith("Committed metadata was lost: at 2026-12-25 21:17:29Z, the log went back to offset 66"), text);
        assertFalse(text.contains("has split") || text.contains("SPLIT"), text);
    }

    /** When all five nodes of this sample ran again, node 1 died. */
    @Test
    void noPlanForASplitStartsBothSidesAsTheyAre() {
        String folder = Samples.folder("split-quorum").toString();
        assertTrue(Ran.run("audit", folder).flat().contains("1. On controllers 1 and 2: Stop Kafka now."));
        Ran plan = Ran.run("recover", folder, "--from=node1", "--voters", "1,2,3,4,5", "--plan");
        assertEquals(0, plan.code(), plan.err());
        assertFalse(plan.flat().contains("You do not need a recovery"), plan.out());
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#share")
    void theTextFitsOnOneScreen(String sample) {
        Ran voters = Ran.run("voters", Samples.folder(sample).toString());
        assertTrue(voters.lines().size() <= 24, voters.out());
    }

    /** The sides and the high watermarks are those in each sample's about.md. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"split-quorum | The quorum has split: controllers 1 and 2 against 3, 4 and 5.",
        "made/later-batch | Cluster id check: FAILS at high watermarks 9 to 11",
        "made/at-upgrade | Cluster id check: passes at high watermarks 10 to",
        "reconfiguration | Cluster id check: not applicable at metadata.version 4.4-IV2"})
    void theAnswersComeFirst(String sample, String answer) {
        Ran voters = Ran.run("voters", Samples.folder(sample).toString());
        assertTrue(String.join(" ", voters.lines().subList(0, 2)).contains(answer), voters.out());
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#share")
    void auditAndVotersAgreeAboutTheClusterIdCheck(String sample) {
        Pattern check = Pattern.compile("Cluster id check:? (passes|FAILS|not applicable|undecided)");
        List<List<String>> results = Stream.of("voters", "audit").map(command -> Ran.run(command,
            Samples.folder(sample).toString()).flat()).map(text -> check.matcher(text).results().map(found -> found.group(1))
            .toList()).toList();
        assertFalse(results.get(0).isEmpty());
        assertEquals(results.get(0), results.get(1));
    }

    @Test
    void aPeriodIsAccountedForFromItsFirstMomentToItsLast(@TempDir Path folder) throws Exception {
        Ran.run("audit", "--since", "2026-11-28", "--until", "2026-11-30", "-o", folder.resolve("case").toString(),
            Samples.folder("reconfiguration").toString());
        List<CSVRecord> rows = new Ran(0, Files.readString(folder.resolve("case/quorum.csv")), "").csv();
        CSVRecord first = rows.get(0);
        CSVRecord last = rows.get(rows.size() - 1);
        assertEquals(List.of("2026-11-28T00:00:00.000Z", "NOT_EXAMINED", "2026-12-01T00:00:00.000Z", "NOT_EXAMINED"),
            List.of(first.get("from"), first.get("result"), last.get("until"), last.get("result")));
        assertEquals(table("reconfiguration").toString().replaceAll("recordNumber=\\d+", ""),
            rows.subList(1, rows.size() - 1).toString().replaceAll("recordNumber=\\d+", ""));
    }
}
