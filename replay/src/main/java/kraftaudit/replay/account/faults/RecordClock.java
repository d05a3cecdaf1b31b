package kraftaudit.replay.account.faults;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;

/** When single records of the main branch were written. */
public final class RecordClock {
    private final Optional<Branch> main;
    private final Optional<LogClock> clock;

    public RecordClock(CaptureHistory cluster) {
        main = cluster.main();
        clock = main.map(branch -> new LogClock(cluster, branch));
    }

    /** Empty unless a copy has that record, and it is of this epoch. */
    public OptionalLong timeIn(int epoch, long offset) {
        if (main.filter(branch -> branch.held().epochAt(offset).equals(OptionalInt.of(epoch))).isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            return LongStream.of(clock.orElseThrow().timeAt(offset)).filter(time -> time >= 0).findFirst();
        } catch (IOException _) {
            // The audit reports a file that has changed, and the time stays vague.
            return OptionalLong.empty();
        }
    }
}
