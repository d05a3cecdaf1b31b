package kraftaudit.gui.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.verdict.table.AskedPeriod;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChosenPeriodTest {
    /** A session stores this text, so it has to mean the same millisecond when it is read again. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-10-01T00:00:00Z     | 2026-12-31T23:59:59.999Z | UTC           | 2026-10-01 to 2026-12-31
        2026-09-30T22:00:00Z     | 2026-12-31T22:59:59.999Z | Europe/Berlin | 2026-10-01 to 2026-12-31
        2026-09-30T22:00:00Z     | 2026-12-31T22:59:59.999Z | UTC           | 2026-09-30 22:00 to 2026-12-31 22:59
        2026-12-17T17:45:00Z     | 2026-12-17T17:50:10.999Z | UTC           | 2026-12-17 17:45 to 17:50:10
        2026-12-17T17:45:00.250Z | 2026-12-18T00:00:00Z     | UTC           | 2026-12-17 17:45:00.250 to 2026-12-18 00:00:00.000
        2026-10-25T00:30:00Z     | 2026-10-25T01:29:59.999Z | Europe/Berlin | 2026-10-25 02:30+02:00 to 02:29+01:00
        """)
    void theTextOfAPeriodHasTheSameBounds(Instant first, Instant last, ZoneId zone, String words) {
        ChosenPeriod period = ChosenPeriod.of(new AskedPeriod(bound(first), bound(last)), zone);
        ComplianceRequest request = period.in(ComplianceRequest.DEFAULT, zone, LocalDate.EPOCH);

        assertEquals(words, period.words());
        assertEquals(first, request.since().orElseThrow().time(last));
        Moment until = request.until().orElseThrow();
        assertEquals(last, until.time(last).plus(until.unit()).minusMillis(1));
    }

    private static Optional<AskedPeriod.Bound> bound(Instant time) {
        return Optional.of(new AskedPeriod.Bound(0, OptionalLong.of(time.toEpochMilli())));
    }
}
