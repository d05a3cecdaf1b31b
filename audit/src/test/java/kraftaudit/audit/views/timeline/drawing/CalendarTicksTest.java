package kraftaudit.audit.views.timeline.drawing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalendarTicksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-01-01T00:00 | 2026-12-31T23:00 | P50D  | UTC           | Jan 2026, Apr 2026, Jul 2026, Oct 2026
        2026-09-20T00:00 | 2027-01-10T00:00 | P20D  | UTC           | Oct 2026, Nov 2026, Dec 2026, Jan 2027
        2026-10-20T00:00 | 2026-11-10T00:00 | P5D   | UTC           | 2026-10-22, 2026-11-01, 2026-11-08
        2026-10-28T01:00 | 2026-11-03T01:00 | PT30H | UTC           | 2026-10-29, 2026-11-01, 2026-11-03
        2026-09-30T23:59 | 2026-10-01T00:01 | PT25S | UTC           | 23:59:00, 23:59:30, 2026-10-01, 00:00:30, 00:01:00
        2026-10-24T11:00 | 2026-10-26T01:00 | PT10H | Europe/Berlin | 10-24 12:00, 2026-10-25, 10-25 12:00, 2026-10-26
        2026-10-24T11:10 | 2026-10-24T13:10 | PT50M | Asia/Kolkata  | 12:00, 13:00
        """)
    void ticksFollowTheCalendarOfTheZone(LocalDateTime from, LocalDateTime to, Duration least, ZoneId zone, String expected) {
        List<Ticks.Tick> ticks = CalendarTicks.of(from.atZone(zone).toInstant().toEpochMilli(),
            to.atZone(zone).toInstant().toEpochMilli(), least.toMillis(), zone);

        assertEquals(expected, ticks.stream().map(Ticks.Tick::text).collect(Collectors.joining(", ")));
    }
}
