package kraftaudit.audit.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DateSpellingsTest {
    private static final LocalDate LATEST = LocalDate.of(2027, 1, 5);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Dec 17 17:45                     | 2026-12-17T17:45
        dec 17, 5:45 pm                  | 2026-12-17T17:45
        17 Dec 17:45                     | 2026-12-17T17:45
        December 17th, 2025 at 17:45     | 2025-12-17T17:45
        Jan  5 03:00:07                  | 2027-01-05T03:00:07
        Jan 6                            | 2026-01-06
        Feb 29                           | 2024-02-29
        Sept 3 2026                      | 2026-09-03
        Thu Dec 17 17:45:00 UTC 2026     | 2026-12-17T17:45:00
        Thu, 17 Dec 2026 17:45:00 +0100  | 2026-12-17T16:45:00
        17/Dec/2026:17:45:00 +0000       | 2026-12-17T17:45:00
        17.12.2026 17:45                 | 2026-12-17T17:45
        """)
    void aSpellingMeansTheSameAsTheIsoForm(String typed, String iso) {
        assertEquals(Moment.parse(iso), Moment.parse(typed, ZoneOffset.UTC, LATEST));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Dec 32", "Feb 29 2026", "Decade 17", "01/02/2026", "17.13.2026", "Dec"})
    void anImpossibleOrAmbiguousDateIsRefused(String typed) {
        assertThrows(IllegalArgumentException.class, () -> Moment.parse(typed, ZoneOffset.UTC, LATEST));
    }
}
