package kraftaudit.fuzz;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.HexFormat;
import java.util.Random;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;

/** A short run of the fuzzer's target, with random edits instead of a fuzzer. */
class TextLogsFuzzTest {
    @Sampled
    @Test
    void editedSeedsGetAnAnswer() {
        Random random = new Random(Sweep.seed(1));
        for (byte[] seed : TextLogsFuzz.seeds()) {
            for (int edits = 0; edits < Sweep.of(100); edits++) {
                assertDoesNotThrow(() -> TextLogsFuzz.fuzzerTestOneInput(seed), () -> HexFormat.of().formatHex(seed));
                seed[random.nextInt(seed.length)] = edits % 2 == 0 ? (byte) random.nextInt() : seed[random.nextInt(seed.length)];
            }
        }
    }
}
