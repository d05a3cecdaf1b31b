package kraftaudit.fuzz;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A short slice of what {@code audit/fuzz} does, without its guidance by coverage. */
class CommandsFuzzTest {
    private static final int ROUNDS = 10;
    private static final int LAST_SEGMENT = 1;

    /** The fuzzer found this: after a batch at the highest offset, a finding has no next offset to end at. */
    @Sampled
    @Test
    void everyCommandAnswersWithABatchAtTheHighestOffsets() throws Exception {
        List<Executable> runs = new ArrayList<>();
        for (byte[] seed : CommandsFuzz.seeds().stream().filter(one -> one[1] == LAST_SEGMENT).toList()) {
            for (int at = 3; at < seed.length; at += 12 + ByteBuffer.wrap(seed).getInt(at + Long.BYTES)) {
                for (long below = 0; below < 3; below++) {
                    byte[] whole = ByteBuffer.wrap(seed.clone()).putLong(at, Long.MAX_VALUE - below).array();
                    runs.add(() -> CommandsFuzz.fuzzerTestOneInput(whole));
                    runs.add(() -> CommandsFuzz.fuzzerTestOneInput(Arrays.copyOf(whole, whole.length + 1)));
                }
            }
        }
        assertAll(Sweep.share(IntStream.range(0, runs.size()).boxed()).map(runs::get));
    }

    @Slow
    @Test
    void everyCommandAnswersWhateverIsInAFile() throws Exception {
        List<byte[]> seeds = CommandsFuzz.seeds();
        Random random = new Random(4);
        for (int round = 0; round < ROUNDS; round++) {
            for (byte[] seed : seeds) {
                byte[] input = seed.clone();
                for (int edits = 0; edits < round; edits++) {
                    input[3 + random.nextInt(input.length - 3)] = (byte) random.nextInt();
                }
                CommandsFuzz.fuzzerTestOneInput(input);
            }
        }
    }
}
