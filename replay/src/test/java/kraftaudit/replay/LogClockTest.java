package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.Batches;
import kraftaudit.written.NodeDirectory;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.Test;

/** Searches by time in logs that are long enough to be bisected. */
class LogClockTest {
    private static final long START = 1_780_000_000_000L;
    private static final int BATCHES = 8_000;
    private static final int RECORDS = 3;

    @Test
    void findsTheFirstOfSeveralBatchesWithOneTime() throws IOException {
        assertFindsEveryTime(batch -> START + batch / 7 * 7);
    }

    @Test
    void ignoresBatchesWithoutAValidTime() throws IOException {
        assertFindsEveryTime(batch -> batch > 3_500 && batch < 4_500 ? 0 : START + batch);
    }

    @Test
    void findsTheEarlierBatchIfTheClockWasSetBack() throws IOException {
        assertFindsEveryTime(batch -> START + batch % 3_000);
    }

    private static void assertFindsEveryTime(LongUnaryOperator timeOfBatch) throws IOException {
        ApiMessageAndVersion noOp = new ApiMessageAndVersion(new NoOpRecord(), (short) 0);
        byte[][] batches = LongStream.range(0, BATCHES)
            .mapToObj(batch -> Batches.data(RECORDS * batch, 1, timeOfBatch.applyAsLong(batch), noOp, noOp, noOp))
            .toArray(byte[][]::new);
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE, new NodeDirectory().segment(0, batches));
        LogClock clock = new LogClock(history, history.main().orElseThrow());
        for (long time : LongStream.iterate(START - 1, next -> next < START + BATCHES, next -> next + 125).toArray()) {
            OptionalLong expected = LongStream.range(0, BATCHES).filter(batch -> timeOfBatch.applyAsLong(batch) > time)
                .map(batch -> RECORDS * batch).findFirst();
            assertEquals(expected, clock.firstAfter(time), "after " + (time - START));
            for (long earlier : new long[] {time - 10, time - 2_500}) {
                assertEquals(expected, clock.firstAfter(time, clock.firstAfter(earlier).orElse(0)), "from an earlier answer");
            }
        }
    }
}
