package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parser of bytes either agrees with {@link Heads}, or leaves the line to it. */
class UsualHeadsTest {
    private final UsualHeads usual = new UsualHeads();

    @ParameterizedTest
    @ValueSource(strings = {
        "[2026-12-01 02:13:07,120] INFO [RaftManager id=1] Completed transition (epoch=3) (org.apache.kafka.raft.QuorumState)",
        "[2028-02-29 23:59:59,999] ERROR Kafka:42 - x (kafka.Kafka$)", "[2026-12-31 00:00:00,000] WARN a (b.c) [t] (Log)",
        "[2026-12-01 02:13:07,120] DEBUG ab (state.change.logger)", "[2026-12-01 02:13:07,120] TRACE [main] a - (b.c)"})
    void agreesAfterAnyChangeOfOneCharacter(String line) {
        assertNotNull(assertAgrees(line));
        for (int at = 0; at < line.length(); at++) {
            assertAgrees(line.substring(0, at) + line.substring(at + 1));
            for (char other = 0; other < 0x80; other++) {
                assertAgrees(line.substring(0, at) + other + line.substring(at + 1));
                assertAgrees(line.substring(0, at) + other + line.substring(at));
                // What it remembers of the real line must not change how the next one is read.
                assertAgrees(line);
            }
        }
    }

    private Head assertAgrees(String line) {
        Head head = usual.parse(("\n" + line + "\n").getBytes(StandardCharsets.US_ASCII), 1, line.length() + 1);
        if (head != null) {
            assertEquals(Heads.parse(line), head, line);
        }
        return head;
    }
}
