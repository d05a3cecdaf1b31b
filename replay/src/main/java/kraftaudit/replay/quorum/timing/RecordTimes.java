package kraftaudit.replay.quorum.timing;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;

/** When the records of a branch were written. A time is empty if no copy has the record, or if its file is gone. */
final class RecordTimes {
    private final Branch branch;
    private final LogClock clock;
    private final Map<Integer, Long> elections = new HashMap<>();
    private final Map<Long, OptionalLong> read = new ConcurrentHashMap<>();

    RecordTimes(Branch branch, LogClock clock) {
        this.branch = branch;
        this.clock = clock;
        branch.state().elections().map(Event::at)
            .forEach(election -> elections.putIfAbsent(election.epoch(), election.timestamp()));
    }

    OptionalLong at(long offset) {
        return read.computeIfAbsent(offset, this::read);
    }

    /** The same, if this epoch wrote the record. */
    OptionalLong at(long offset, int epoch) {
        return branch.held().epochAt(offset).equals(OptionalInt.of(epoch)) ? at(offset) : OptionalLong.empty();
    }

    /** Empty unless the copies have the record with which the epoch began. */
    OptionalLong electionOf(int epoch) {
        return elections.containsKey(epoch) ? OptionalLong.of(elections.get(epoch)) : OptionalLong.empty();
    }

    OptionalLong lastOf(int epoch) {
        return at(branch.held().endOfEpoch(epoch, Long.MAX_VALUE - 1) - 1, epoch);
    }

    private OptionalLong read(long offset) {
        try {
            return LongStream.of(clock.timeAt(offset)).filter(time -> time >= 0).findFirst();
        } catch (IOException gone) {
            // The rules about files report that.
            return OptionalLong.empty();
        }
    }

    LogClock clock() {
        return clock;
    }
}
