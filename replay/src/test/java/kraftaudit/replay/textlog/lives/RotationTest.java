package kraftaudit.replay.textlog.lives;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.textlog.LogTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotationTest {
    /** The files are in the order of their lines, and the question is about the last two. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        server.log.2027-01-01-11 server.log,       3500, false
        server.log.2027-01-01-11 server.log,       3601, false
        server.log.2027-01-01-11 server.log,       3700, true
        server.log.2027-01-01-11-59 server.log,    50,   false
        server.log.2027-01-01-11-59.gz server.log, 70,   true
        server.log.2 server.log.1 server.log,      5,    false
        server.log.1 server.log.2 server.log,      1,    false
        server.log.1 server.log.2 server.log,      5,    true
        server.log.1 server.log,                   5,    true
        server.log.3 server.log.2 server.log,      5,    true
        server.log.2.gz server.log.1,              5,    false
        server.log.3.gz server.log.1,              5,    true
        server.log.1 server.log.3,                 5,    true
        server.log.1 server.log.2,                 9000, false
        server.log.2027-01-01 server.log,          9000, false
        server.log.2027-01-01 server.log,          140000, true
        server.log.2027-01-01.1 server.log.2027-01-01.2, 3601, false
        server.log.2027-01-01.1 server.log.2027-01-01.3, 5,    true
        server.log.2027-01-01.4 server.log.2027-01-02.2, 5,    true
        server.log.2027-01-01.4 server.log,              1,    false
        server.log.2027-01-01.4 server.log,              21,   true
        server.log.2027-01-01.4 server.log,              9000, true
        """)
    void aFileMayBeMissing(String files, int seconds, boolean expected) {
        long last = Instant.parse("2027-01-01T11:59:55Z").toEpochMilli();
        List<String> names = List.of(files.split(" "));
        assertEquals(expected, new Rotation(Set.copyOf(names)).mayHideFile(names.get(names.size() - 2), names.getLast(),
            new LogTime(last, Optional.empty()), new LogTime(last + seconds * 1000L, Optional.empty())));
    }
}
