package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people are likely to type either works or gets a hint. */
class MistypedOptionsTest {
    private static final String NIGHT = Samples.folder("night-of-trouble").toString();

    @Slow
    @ParameterizedTest
    @CsvSource({"incidents, kind", "changes, kind", "state, kind", "changes, name", "state, name", "access --since 0, host",
        "access --since 0, principal", "access --since 0, operation", "dump --limit 60, type", "dump --limit 60, epoch",
        "logs, kind", "logs, node"})
    void aValueOfAColumnFindsItsRows(String command, String column) throws Exception {
        String capture = command.equals("logs") ? "src/test/logs/disk-full" : NIGHT;
        List<String> args = Stream.concat(Stream.of(command.split(" ")), Stream.of("--format", "csv", capture)).toList();
        // One name of each kind of thing is enough.
        Map<String, String> values = new TreeMap<>();
        for (CSVRecord row : Ran.onLoaded(args.toArray(String[]::new)).csv()) {
            if (!row.get(column).isEmpty()) {
                values.putIfAbsent(row.get(column.equals("name") ? "kind" : column), row.get(column));
            }
        }
        assertFalse(values.isEmpty());
        for (String value : values.values()) {
            Ran ran = Ran.onLoaded(Stream.concat(args.stream(), Stream.of("--" + column + "=" + value)).toArray(String[]::new));
            assertEquals(0, ran.code(), ran.err());
            assertTrue(ran.csv().stream().anyMatch(row -> row.get(column).equals(value)), value);
        }
    }

    @Test
    void aKindOfIncidentLeavesOutTheOthers() throws Exception {
        List<CSVRecord> rows = Ran.run("incidents", "--kind", "unclean-election", "--format", "csv", NIGHT).csv();
        assertEquals(List.of("UNCLEAN_ELECTION"), rows.stream().map(row -> row.get("kind")).toList());
    }

    @ParameterizedTest
    @CsvSource({"audit --json, did you mean --format json?", "timeline --svg, did you mean --format svg?",
        "voters --csv, did you mean --format csv?", "audit --html, writes report.html", "changes --from 5, did you mean --since?",
        "audit --no-color, did you mean --color never?", "voters --bootstrap-server x:9092, never connects to a cluster",
        "dump --files, without an option", "repair, did you mean plan?", "quorum, did you mean voters?",
        "man --json, unknown option"})
    void aSlipGetsAHint(String typed, String hint) {
        Ran ran = Ran.run(Stream.concat(Stream.of(typed.split(" ")), Stream.of(NIGHT)).toArray(String[]::new));
        assertEquals(ExitCode.USAGE, ran.code());
        assertTrue(ran.err().contains(hint), ran.err());
    }
}
