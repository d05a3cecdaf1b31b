package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.raft.RaftHistory;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At every second, the auditor's table, the report and the pictures agree with the answer for that time. */
class OneStoryTest {
    private static final int HISTORIES = Integer.getInteger("histories", 20);
    private static final Pattern REPORT_ROW = Pattern.compile(
        "<tr[^>]*><td[^>]*>([0-9-]{10}) ([0-9:]{8})Z</td><td[^>]*>[^<]+</td><td[^>]*>([0-9, ]+)</td><td[^>]*>[^<]*</td>"
            + "<td[^>]*>committed");

    @TempDir
    Path folder;

    private final List<String> contradictions = new ArrayList<>();
    private final Map<String, Integer> compared = new TreeMap<>();

    @ParameterizedTest
    @CsvSource({"period-ends-in-stall, copies", "changes-omit-logged-stall, copies"})
    void inARealStall(String name, String copies) throws Exception {
        compare(Captures.unpacked(Path.of("src/test/voters", name + ".tar.xz")).resolve(name).resolve(copies), false);
        assertEquals(List.of(), contradictions);
        assertTrue(compared.keySet().containsAll(List.of("table", "report", "lane", "picture of the report")),
            compared::toString);
    }

    /** The backup was taken at 19:35:51, and the restored quorum elected a leader at 19:37:00. */
    @Test
    void inARestoreThatOnlyTheTextLogsShow() throws Exception {
        compare(Captures.unpacked(Path.of("src/test/histories/restore-only-in-check.tar.xz")), false);
        assertEquals(List.of(), contradictions);
        assertTrue(compared.containsKey("table"));
    }

    @Sampled
    @Test
    void inTheHistoriesOfKafkasOwnClient() throws Exception {
        long first = Sweep.seed(Long.getLong("seed", 300));
        for (long seed = first; seed < first + Sweep.of(HISTORIES); seed++) {
            RaftHistory.Played history = RaftHistory.play(seed, folder.resolve("seed-" + seed));
            if (seed % 2 == 0) {
                deleteTextLogs(history.copies());
            }
            compare(history.copies(), history.wasStopped());
            assertEquals(List.of(), contradictions, "seed " + seed);
        }
        assertTrue(compared.get("table") > 0);
    }

    private static void deleteTextLogs(Path copies) throws IOException {
        try (Stream<Path> files = Files.walk(copies)) {
            for (Path log : files.filter(file -> file.endsWith("server.log")).toList()) {
                Files.delete(log);
            }
        }
    }

    private void compare(Path capture, boolean stopped) throws Exception {
        Path report = Files.createTempDirectory(folder, "report").resolve("folder");
        Ran.run("check", capture.toString(), "--output", report.toString(), stopped ? "--stopped" : "--color=never");
        Pipe.Settings settings = stopped ? Pipe.Settings.defaults().withStoppedNodes() : Pipe.Settings.defaults();
        try (KraftAudit library = KraftAudit.read(List.of(capture), settings)) {
            CaptureHistory cluster = library.clusters().get(0);
            if (library.clusters().size() > 1 || cluster.conflict() || cluster.main().isEmpty()) {
                return;
            }
            List<CSVRecord> table = Ran.onLoaded("check", "--history", "--format=csv", capture.toString(),
                stopped ? "--stopped" : "--color=never").csv();
            List<DrawnVoters> lane = DrawnVoters.in(Ran.onLoaded("timeline", "--format=svg", capture.toString(),
                stopped ? "--stopped" : "--color=never").out());
            String page = Files.readString(report.resolve("report.html"));
            List<DrawnVoters> onPageOne = DrawnVoters.in(page);
            LogClock clock = new LogClock(cluster, cluster.main().get());
            long end = clock.end().orElseThrow() + 60_000;
            for (long time = Extents.startOfSecond(clock.start().orElseThrow()) + 1000; time < end; time += 1000) {
                Instant then = Instant.ofEpochMilli(time);
                for (QuorumAt answer : library.quorumAt(cluster, then).stream().filter(QuorumAt::main).toList()) {
                    table.forEach(row -> compareRow(row, then, answer));
                    lane.forEach(bar -> compareBar("lane", bar, then, answer));
                    onPageOne.forEach(bar -> compareBar("picture of the report", bar, then, answer));
                }
            }
            compareReport(page, table);
        }
    }

    private void compareRow(CSVRecord row, Instant time, QuorumAt answer) {
        if (!covers(row.get("from"), row.get("until"), time)) {
            return;
        }
        String about = "at " + time + ", the answer is " + answer.summary() + ", and the table has " + row.toList();
        if (row.get("outcome").equals("COMMITTED")) {
            expect("table", answer.committedIds().equals(Optional.of(ids(row.get("committed_voters")))), about);
        } else if (row.get("outcome").equals("CHANGING")) {
            expect("changing", answer.committedIds().isEmpty(), about);
        }
    }

    /** A bar begins with the voters that it draws. A dotted one only says that they are the last known ones. */
    private void compareBar(String view, DrawnVoters bar, Instant time, QuorumAt answer) {
        if (!bar.covers(time)) {
            return;
        }
        boolean fits = answer.committedIds().map(bar.ids()::equals).orElseGet(() -> bar.isDotted()
            && answer.candidates().stream().limit(1).allMatch(bar.ids()::equals));
        expect(view, fits, "at " + time + ", the answer is " + answer.summary() + ", and the " + view + " has " + bar);
    }

    /** The report prints whole seconds. */
    private void compareReport(String page, List<CSVRecord> table) {
        REPORT_ROW.matcher(page).results().forEach(row -> expect("report", table.stream()
            .filter(own -> own.get("outcome").equals("COMMITTED"))
            .filter(own -> own.get("from").startsWith(row.group(1) + "T" + row.group(2)))
            .anyMatch(own -> ids(own.get("committed_voters")).equals(ids(row.group(3)))), "only the report has " + row.group()));
    }

    private static boolean covers(String from, String until, Instant time) {
        return !from.isEmpty() && !until.isEmpty() && !time.isBefore(Instant.parse(from)) && time.isBefore(Instant.parse(until));
    }

    private static List<Integer> ids(String list) {
        return Stream.of(list.split("[;, ]+")).map(Integer::valueOf).toList();
    }

    private void expect(String view, boolean holds, String contradiction) {
        compared.merge(view, 1, Integer::sum);
        if (!holds) {
            contradictions.add(contradiction);
        }
    }
}
