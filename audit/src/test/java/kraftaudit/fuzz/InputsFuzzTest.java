package kraftaudit.fuzz;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;

/** A short run of the fuzzer's target, with random edits instead of a fuzzer. */
@Slow
class InputsFuzzTest {
    @Test
    void editedSeedsAreReadOrRefused() throws IOException {
        Random random = new Random(1);
        for (byte[] seed : InputsFuzz.seeds()) {
            for (int edits = 0; edits < 10; edits++) {
                assertDoesNotThrow(() -> InputsFuzz.fuzzerTestOneInput(seed), () -> HexFormat.of().formatHex(seed));
                seed[1 + random.nextInt(seed.length - 1)] = (byte) random.nextInt();
            }
        }
    }
}
