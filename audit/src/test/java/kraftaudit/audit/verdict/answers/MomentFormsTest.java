package kraftaudit.audit.verdict.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.print.Zone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moments as people write them. The JDK's formatters write the texts, so the parser is not compared with itself. */
class MomentFormsTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final List<String> ZONES = ZoneId.getAvailableZoneIds().stream().sorted().toList();

    private static Instant anyTime(SplittableRandom random) {
        return Instant.ofEpochMilli(random.nextLong(1_600_000_000_000L, 4_000_000_000_000L));
    }

    private static void assertHolds(Instant time, String text, ZoneId zone) {
        Moment moment = Moment.parse(text, zone);
        Instant from = moment.time(time);
        assertTrue(!from.isAfter(time) && from.plus(moment.unit()).isAfter(time), () -> text + " for " + time + ": " + moment);
        assertTrue(moment.unit().toSeconds() <= 60, text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yyyy-MM-dd HH:mm:ss,SSS", "'['yyyy-MM-dd HH:mm:ss,SSS']'", "yyyy-MM-dd'T'HH:mm:ssXXX", "H:mm",
        "yyyy-MM-dd HH:mm:ss xxx", "yyyy-MM-dd'T'HH:mm:ssxx", "HH:mm:ssX", "h:mm:ssa", "yyyy/M/d h:mm a O", "yyyyMMdd'T'HHmmssX"})
    void everyTimeIsReadInThisForm(String pattern) {
        SplittableRandom random = new SplittableRandom(pattern.hashCode());
        for (int i = 0; i < 300; i++) {
            Instant time = anyTime(random);
            ZoneOffset zone = ZoneOffset.ofTotalSeconds(random.nextInt(-48, 57) * 900);
            assertHolds(time, DateTimeFormatter.ofPattern(pattern, Locale.US).format(time.atZone(zone)),
                pattern.matches(".*[xXO]") ? BERLIN : zone);
        }
    }

    @Test
    void everyPrintedTimeCanBePastedBack() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 500; i++) {
            Instant time = anyTime(random);
            long ms = time.toEpochMilli();
            ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
            List<String> printed = Zone.within(zone, () -> List.of(Times.shown(ms), Times.second(ms), Times.clock(ms),
                Times.iso(ms).orElseThrow(), Long.toString(ms), Long.toString(ms / 1000)));
            assertEquals(time.atZone(zone).toOffsetDateTime(), OffsetDateTime.parse(printed.get(0)));
            printed.forEach(text -> assertHolds(time, text, BERLIN));
        }
    }

    @ParameterizedTest
    @CsvSource({"2026-10-25 02:30, came twice; add +02:00 or +01:00", "2026-03-29 02:30, was skipped",
        "09:00 CST, several meanings", "01/02/2026, expected", "13:00pm, expected", "'1,60', expected"})
    void anAmbiguousMomentIsRefusedWithTheCause(String text, String cause) {
        String message = assertThrows(IllegalArgumentException.class, () -> Moment.parse(text, BERLIN)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    /** The log runs from 1 December to 08:04 on 8 December. */
    @ParameterizedTest
    @CsvSource({"07:00, 08T07:00", "08:30, 08T08:30", "19:00, 07T19:00", "23:00, 07T23:00"})
    void aTimeOfDayIsTheLastOneInALongLog(String text, String meant) {
        LogSpan week = new LogSpan(Instant.parse("2026-12-01T00:00:00Z"), Instant.parse("2026-12-08T08:04:00Z"));
        assertEquals(Instant.parse("2026-12-" + meant + ":00Z"), week.place((Moment.Clock) Moment.parse(text)));
        assertTrue(week.repeats((Moment.Clock) Moment.parse(text)));
    }
}
