package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A log without a start gives the answers of a whole one, for the time that it covers. */
@Slow
class RotatedLogsTest {
    private static final Pattern TIME = Pattern.compile("(?m)^\\[([0-9-]{10} [0-9:,]{12})\\]");
    private static final Pattern CLOCK = Pattern.compile(TIME.pattern() + " INFO Kafka startTimeMs: ([0-9]+)");
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss,SSS");
    /** In two-lost-changes, no later line shows that the leader's log would have its waits. */
    private static final Instant LAST_ACTIVATION = Instant.parse("2026-12-30T12:58:55.894Z");
    private static final LoggedCapture ROTATED = LoggedCapture.of("logs/production/rotated-logs-have-no-zone", "copies");

    @ParameterizedTest
    @CsvSource({"logs/production/confluent-operator-layout, kafkas-own, PT5H30M", "voters/two-lost-changes, '', -PT8H",
        "voters/retry-at-same-offset, retry-at-same-offset/later, PT1H",
        "voters/lost-addition-healed, lost-addition-healed/during, PT13H",
        "voters/removal-stalls, removal-stalls/stopped, -PT3H30M"})
    void cuttingOffTheBeginningChangesNoLaterAnswer(String name, String inside, Duration zone, @TempDir Path folder)
        throws IOException {
        LoggedCapture whole = LoggedCapture.of(name, inside).with(folder.resolve("whole"), text -> text);
        JsonNode changes = whole.changes();
        assertFalse(changes.isEmpty());
        for (int i = 0; i < changes.size(); i++) {
            if (!changes.get(i).path("timestamp").isString()) {
                continue;
            }
            Instant cut = Instant.parse(changes.get(i).get("timestamp").asString()).minusMillis(200);
            LoggedCapture rotated = whole.with(folder.resolve("cut" + i), text -> shifted(since(cut, text), zone));

            if (name.endsWith("two-lost-changes") && cut.isAfter(LAST_ACTIVATION)) {
                assertNoEarlier(cut, changes, rotated.changes());
            } else {
                assertEquals(since(cut, changes), since(cut, rotated.changes()), "cut at " + cut);
            }
            assertFalse(rotated.run("voters", "--changes").contains("clocks differ"), "cut at " + cut);
        }
    }

    private static void assertNoEarlier(Instant cut, JsonNode whole, JsonNode rotated) {
        int count = since(cut, whole).size();
        assertEquals(count, since(cut, rotated).size());
        for (int back = 1; back <= count; back++) {
            JsonNode expected = whole.get(whole.size() - back);
            JsonNode actual = rotated.get(rotated.size() - back);
            List.of("timestamp", "offset", "epoch", "outcome", "votersAfter")
                .forEach(field -> assertEquals(expected.get(field), actual.get(field)));
            JsonNode until = actual.get("effectiveUntil");
            assertTrue(until.isNull() || expected.hasNonNull("effectiveUntil")
                && until.asString().compareTo(expected.get("effectiveUntil").asString()) >= 0, actual::toString);
        }
    }

    /** There is no controller.log, so a line only dates a change if it names the high watermark. */
    @Test
    void theRecordsShowTheZoneOfTheLinesThatDateAChange(@TempDir Path folder) throws IOException {
        LoggedCapture inIndia = ROTATED.with(folder.resolve("copies"), text -> shifted(text, Duration.parse("PT5H30M")));

        assertTrue(inIndia.run("logs", "--node", "1").contains("UTC+05:30 (from the times in the metadata log)"));
        assertEquals(4, inIndia.changes().size());
        assertEquals(since(Instant.EPOCH, ROTATED.changes()), since(Instant.EPOCH, inIndia.changes()));
        assertEquals("2027-01-04T01:26:52.720Z", inIndia.changes().get(0).get("effectiveFrom").asString());
        assertEquals("2027-01-04T01:27:10.440Z", inIndia.changes().get(1).get("effectiveUntil").asString());
    }

    @Test
    void aClockThatIsAheadStillShowsItsZoneAndIsReported(@TempDir Path folder) throws IOException {
        LoggedCapture ahead = ROTATED.with(folder.resolve("copies"),
            text -> shifted(since(Instant.parse("2027-01-04T01:26:56Z"), text).replaceAll("startTimeMs: [0-9]+", ""),
                Duration.ofHours(2).plusSeconds(text.contains("[RaftManager id=1]") ? 0 : 40)));

        assertTrue(ahead.run("logs", "--node", "2").contains("UTC+02:00 (from the times in the metadata log)"));
        String changes = ahead.run("voters", "--changes");
        assertTrue(changes.contains("the nodes' clocks differ by about 40 s"), changes);
    }

    @Test
    void anOldRecordThatIsLoggedLateIsNotTakenForAZone(@TempDir Path folder) throws IOException {
        LoggedCapture late = ROTATED.with(folder.resolve("copies"),
            text -> text.replace("[2027-01-04 01:27:21,273]", "[2027-01-04 02:27:21,273]"));

        assertTrue(late.run("logs", "--node", "2").contains("log times are UTC (from the times in the metadata log)"));
    }

    /** All nodes had one clock, and DescribeQuorum showed the voters 1, 2 and 3 then. No text log covers their change. */
    @Test
    void theEpochThatAStartRepeatsIsNoDifferenceOfTheClocks() {
        String answer = LoggedCapture.of("logs/production/restart-invents-clock-skew", "copies")
            .run("voters", "--at", "17:46:33");

        assertTrue(answer.contains("to 1, 2, 3 (the change took effect between 17:46:17.952Z and 17:47:09.989Z, probably by "
            + "17:46:33Z)"), answer);
        assertFalse(answer.contains("clocks differ"), answer);
    }

    /** Without an earlier line, a late follower looks like a clock that is ahead. So an interval can begin at its record. */
    private static List<String> since(Instant cut, JsonNode changes) {
        List<String> answers = new ArrayList<>();
        for (JsonNode change : changes) {
            if (change.path("timestamp").isString() && Instant.parse(change.get("timestamp").asString()).isAfter(cut)) {
                answers.add(List.of("timestamp", "offset", "epoch", "outcome", "votersAfter", "effectiveUntil").stream()
                    .map(change::path).toList().toString());
            }
        }
        return answers;
    }

    /** A log without a start is in UTC here. */
    private static String since(Instant cut, String log) {
        long zone = CLOCK.matcher(log).results().mapToLong(line -> millis(line) - Long.parseLong(line.group(2))).findFirst()
            .orElse(0);
        long rounded = Math.round(zone / 60_000.0) * 60_000;
        return TIME.matcher(log).results().filter(line -> millis(line) - rounded >= cut.toEpochMilli()).findFirst()
            .map(line -> log.substring(line.start())).orElse("");
    }

    private static long millis(MatchResult line) {
        return time(line).toInstant(ZoneOffset.UTC).toEpochMilli();
    }

    private static String shifted(String log, Duration by) {
        return TIME.matcher(log).replaceAll(line -> "[" + FORMAT.format(time(line).plus(by)) + "]");
    }

    private static LocalDateTime time(MatchResult line) {
        return LocalDateTime.parse(line.group(1), FORMAT);
    }
}
