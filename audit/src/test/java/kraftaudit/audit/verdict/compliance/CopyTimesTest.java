package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.Ran;
import kraftaudit.production.Agenda;
import kraftaudit.production.Production;
import kraftaudit.production.Quarter;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies that were taken at different times. The two days leave a gap from 2026-12-20 02:00 to 2026-12-21 12:00. */
class CopyTimesTest {
    @TempDir
    static Path folder;

    @BeforeAll
    static void write() throws IOException {
        Quarter.write(folder.resolve("days"), Production.settings("small", "noOpMs=600000"), List.of(1), IntStream.of(5, 8),
            day -> { });
    }

    private static String ask(String line) {
        return Ran.run(Stream.concat(Stream.of(line.split(" ")), Stream.of(folder.resolve("days").toString()))
            .toArray(String[]::new)).out().replaceAll("\\s+", " ");
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"incidents --at", "incidents --since", "changes --at", "changes --outages --since", "timeline --at"})
    void aPeriodThatBeginsInAGapNamesIt(String question) {
        String within = ask(question + " 2026-12-21T08:00");
        assertTrue(within.contains("in no copy") && !within.contains("Nothing changed"), within);
        assertFalse(ask(question + " 2026-12-21T14:00").contains("in no copy"));
    }

    @Test
    void theVotersAtATimeInAGapAreUnknown() {
        String within = ask("voters --at 2026-12-21T08:00");
        assertTrue(within.contains("at that time: not examined") && within.contains("no copy holds these records"), within);
        assertTrue(ask("voters --at 2026-12-21T14:00").matches("Committed voters at that time: 1, 2, 3 .*"));
    }

    @Test
    void anOnlyReplicaThatDiedInAGapReturnsWithoutAnUncleanElection() throws Exception {
        Path series = folder.resolve("series");
        Production.writeSeries(series, Production.settings("small", "noOpMs=600000", "elr=1"), week -> {
            week.agenda.at(Quarter.time(6), () -> week.nodes.fence(110));
            week.agenda.at(Quarter.time(6) + 13 * Agenda.HOUR, () -> week.nodes.start(110, false));
        }, List.of(1), List.of(Quarter.time(5), Quarter.time(8)), day -> { });
        String rows = Ran.run("incidents", "--format", "csv", series.toString()).out();
        assertTrue(rows.contains("PARTITIONS_OFFLINE") && !rows.contains("UNCLEAN_ELECTION"), rows);
    }

    @Test
    void theLibraryGivesNoLaterStateForATimeInAGap() throws Exception {
        try (KraftAudit capture = KraftAudit.read(folder.resolve("days"))) {
            ClusterState state = capture.state(capture.clusters().get(0), Moment.parse("2026-12-21T08:00"));
            assertTrue(state.entities(Kind.PARTITION).mapToLong(one ->
                one.origin("isr").orElseThrow().timestamp()).max().orElseThrow() <= Quarter.time(5));
        }
    }

    @Test
    void nodesThatWereCopiedOneAfterTheOtherAreNoIncident() throws Exception {
        Path hour = folder.resolve("hour");
        Production.write(hour, Production.settings("small", "hours=1", "noOpMs=500"), week -> { });
        assertEquals(List.of(), Ran.run("incidents", "--format", "csv", hour.toString()).csv());
    }
}
