package kraftaudit.audit.output.casefile;

import static kraftaudit.audit.output.casefile.Pages.pageOne;
import static kraftaudit.audit.output.casefile.Pages.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.cli.WrongUsage;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The report.html of a case folder, as an auditor reads it. */
class CaseReportTest {
    @TempDir
    Path folder;
    private Path written;

    private String html(String capture, String... options) throws IOException {
        written = Files.createTempDirectory(folder, "case");
        Ran.run(Stream.concat(Stream.of("audit", "--output", written.toString(), Captures.folder(capture).toString()),
            Stream.of(options)).toArray(String[]::new));
        return Files.readString(written.resolve("report.html"));
    }

    static String controls(String html) {
        return text(html, "id=\"controls\"", "</section>");
    }

    /** The plan of a repair reads the copies, so the archive must still be unpacked when the summary is made. */
    @Slow
    @Test
    void anArchiveThatNeedsARepairGetsItsFolder() {
        String archive = "../samples/emergencies/power-loss.tar.xz";
        Ran alone = Ran.run("audit", "--stopped", "--output", folder.resolve("case").toString(), archive);
        assertEquals(ExitCode.FINDINGS, alone.code(), alone.err());
        Ran each = Ran.run("audit", "--stopped", "--each", archive);
        assertEquals(ExitCode.FINDINGS, each.code(), each.out());
    }

    @Slow
    @Test
    void pageOneStandsAlone() throws IOException {
        String[] options = {"--case", "Case 42", "--examiner", "Platform team", "--date", "2026-12-31"};
        String html = html("lost-voter-change", options);
        String pageOne = pageOne(html);
        for (String part : List.of("Case Case 42", "Examiner Platform team", "Date 2026-12-31",
            "Verdict: ■ FAIL A voter change was lost", "FAIL No voter change was left unfinished",
            "Period 2026-11-29 20:06:40Z to 2026-11-29 20:07:53Z", "The voters were 1, 2, 3 at the end",
            "NOT APPLICABLE The cluster id is recorded",
            "An auditor needs only this page, controls.csv", "quorum-history.csv and witnesses.csv",
            "47 to 69 1, 2, 3 added controller 3 committed",
            "2026-11-29 20:06:59Z adding controller 4 LOST", "kraft-audit verify",
            "signature Examined by Platform team")) {
            assertTrue(pageOne.contains(part), part + " in " + pageOne);
        }
        assertEquals(html, html("lost-voter-change", options));
        Audits.assertHas(controls(html), "Nodes 1, 2, 3, last set at 2026-11-29 20:06:59Z", "Not examined partition folders");
        assertFalse(html.contains("2023-11-14"), "the date of the examples on the pages of rules");
        assertEquals(2, Ran.run("audit", "--date", "yesterday", "-o", folder.resolve("no").toString(), "x").code());
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"cluster-id-at-upgrade | Cluster id check Passes at high watermarks 26 to 122",
        "cluster-id-other-numbers | record type 29 (expected 30) and feature level 31", "made/never | Undecided",
        "made/other-in-meta-properties | Cluster id check FAILS", "made/missing-in-checkpoint | Cluster id check FAILS",
        "split-quorum | split: controllers 1 and 2 against 3, 4 and 5",
        "night-of-trouble | User:* is now denied",
        "lost-voter-change/node1 | For the end of the log, the committed voters are not known"})
    void theReportSumsUpTheTable(String sample, String words) throws IOException {
        String html = html(sample);
        Audits.assertHas(pageOne(html) + controls(html), words);
    }

    @Test
    void withoutADateItIsThatOfTheEnvironmentOrToday() throws Exception {
        LocalDate before = LocalDate.now(ZoneOffset.UTC);
        String pageOne = pageOne(html("static-3.9"));
        Optional<LocalDate> fixed = CliAccess.dateOfEpoch(System.getenv("SOURCE_DATE_EPOCH"));
        assertTrue(Stream.of(before, LocalDate.now(ZoneOffset.UTC))
            .anyMatch(day -> pageOne.contains("Date " + fixed.orElse(day))));
        assertEquals(Optional.of(LocalDate.of(2001, 9, 9)), CliAccess.dateOfEpoch("1000000000"));
        assertThrows(WrongUsage.class, () -> CliAccess.dateOfEpoch("yesterday"));
    }

    @Test
    void pageOneHasTheLatestRows() throws IOException {
        String pageOne = pageOne(html("split-quorum"));
        assertTrue(pageOne.contains("added controller 5") && !pageOne.contains("as formatted"), pageOne);
    }

    @Test
    void thePlanKeepsTheOptionsOfTheAudit() throws IOException {
        html("split-quorum", "--stopped");
        for (String file : List.of("report.html", "report.txt", "report.json", "report.sarif", "plan.csv")) {
            assertTrue(Files.readString(written.resolve(file)).contains("kraft-audit compare COPIES --stopped"), file);
        }
    }

    @Slow
    @Test
    void everyColumnOfEveryTableIsExplained() throws IOException {
        written = folder.resolve("case");
        Ran.run("audit", "--with-access", "--with-changes", "--with-state", "--output", written.toString(),
            Samples.all().resolve("emergencies/will-not-start.tar.xz").toString());
        String page = Files.readString(written.resolve("columns.html"));
        try (Stream<Path> files = Files.list(written)) {
            for (Path file : files.filter(any -> any.toString().endsWith(".csv")).toList()) {
                String explained = Stream.of(page.split("<section"))
                    .filter(section -> section.matches("(?s).*<h2>([^<]* )?" + file.getFileName() + ".*")).findFirst().orElse("");
                for (String column : Files.readAllLines(file).get(0).split(",")) {
                    assertTrue(explained.contains("<td>" + column + "</td>"), column + " of " + file.getFileName());
                }
            }
        }
    }

    @Test
    void aPeriodOutsideTheLogPassesNothing() throws IOException {
        String pageOne = pageOne(html("reconfiguration", "--since", "2027-01-01", "--until", "2027-01-31"));
        assertTrue(pageOne.contains("The copies hold no record of it") && pageOne.contains("Verdict: ▲ INCOMPLETE"),
            pageOne);
        assertFalse(pageOne.contains("This is proven") || pageOne.contains("No access rule was added"), pageOne);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"reconfiguration, true", "migration-5-finalised, false"})
    void aPeriodBeforeANewClusterSaysSo(String capture, boolean isNew) throws IOException {
        String pageOne = pageOne(html(capture, "--since", "2020-01-01", "--until", "2020-01-31"));
        assertEquals(isNew, pageOne.contains("That is before the cluster's first record"), pageOne);
    }

    /** The cluster may have been wiped, or had a life in ZooKeeper. Its log shows nothing of either. */
    @Slow
    @ParameterizedTest
    @CsvSource({"reconfiguration", "migration-5-finalised"})
    void theTimeBeforeTheFirstRecordIsNotCovered(String capture) throws IOException {
        String pageOne = pageOne(html(capture, "--since", "2020-01-01"));
        List<String> first = List.of(Files.readAllLines(written.resolve("coverage.csv")).get(1).split(","));
        assertTrue(first.contains("BEFORE_LOG"), first::toString);
        assertEquals("false", first.get(1));
        assertTrue(pageOne.contains("Not covered"), pageOne);
        assertTrue(Files.readString(written.resolve("report.txt")).contains("NOT covered"));
    }

    @Slow
    @Test
    void everyTableHasALinkAndEveryLinkAFile() throws IOException {
        String html = html("night-of-trouble", "--with-access", "--with-changes", "--with-state");
        List<String> linked = Pattern.compile("href=\"([^#\"]+)\"").matcher(html).results().map(link -> link.group(1)).toList();
        linked.forEach(name -> assertTrue(Files.exists(written.resolve(name)), name));
        try (Stream<Path> files = Files.list(written)) {
            assertEquals(List.of(), files.map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(".csv") && !linked.contains(name)).toList());
        }
        assertTrue(html("night-of-trouble").contains("it is written with --with-access"));
    }

    @Test
    void lostMessagesAndCountsAreThoseOfTheOtherOutputs() throws Exception {
        String html = html("unclean-2-elected");
        String losses = text(html, "<section id=\"losses\">", "</section>");
        List<CSVRecord> replicas = Ran.run("partitions", "--format", "csv", Captures.folder("unclean-2-elected").toString()).csv()
            .stream().filter(row -> row.get("lost_at_least").matches("[1-9]\\d*")).toList();
        assertFalse(replicas.isEmpty());
        for (CSVRecord row : replicas) {
            assertTrue(Pattern.compile(" " + row.get("partition") + " \\d+ to \\d+ (" + row.get("lost_at_least")
                + " by \\S+ \\S+|\\d+ by \\S+ \\S+ at least " + row.get("lost_at_least") + ") committed").matcher(losses).find(),
                row + " in " + losses);
        }
        Matcher counts = Pattern.compile("Findings: (.*)").matcher(Files.readString(written.resolve("report.txt")));
        assertTrue(counts.find() && controls(html).contains("Findings " + counts.group(1) + " "), controls(html));
    }
}
