package kraftaudit.replay.quorum.watermark;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;

/** Where the log of one branch ended at a time. Times are in milliseconds since 1970. */
public final class LogEnds {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final NavigableMap<Long, OptionalLong> searched = new ConcurrentSkipListMap<>();
    /** Made when it is first needed. That takes as long as the log has epochs, so it is not done for each search. */
    private volatile LogClock clock;

    public LogEnds(CaptureHistory cluster, Branch branch) {
        this.cluster = cluster;
        this.branch = branch;
    }

    /** Exclusive end of the records of a time. The high watermark was no higher then. */
    public long at(long time) throws IOException {
        return firstAfter(time).orElse(branch.held().endOffset());
    }

    /** The same for a lower bound, which is 0 if a file is gone. The rules about files report that. */
    public long orZero(long time) {
        try {
            return at(time);
        } catch (IOException gone) {
            return 0;
        }
    }

    /** Empty if the branch has the records of a time. */
    public Optional<Outside> outside(long time) throws IOException {
        if (clock().start().isEmpty()) {
            return Optional.of(Outside.GAP);
        }
        OptionalLong next = firstAfter(time);
        if (next.isEmpty()) {
            return time > clock().end().orElse(time) ? Optional.of(Outside.AFTER) : Optional.empty();
        }
        if (branch.held().epochAt(next.getAsLong() - 1).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(next.getAsLong() == branch.held().startOffset() ? Outside.BEFORE : Outside.GAP);
    }

    /** Each search reads the log, so it goes on from the answer for the nearest earlier time. */
    private OptionalLong firstAfter(long time) throws IOException {
        Map.Entry<Long, OptionalLong> earlier = searched.floorEntry(time);
        if (earlier != null && (earlier.getKey() == time || earlier.getValue().isEmpty())) {
            return earlier.getValue();
        }
        OptionalLong first = clock().firstAfter(time, earlier == null ? 0 : earlier.getValue().getAsLong());
        searched.put(time, first);
        return first;
    }

    private LogClock clock() {
        if (clock == null) {
            clock = new LogClock(cluster, branch);
        }
        return clock;
    }
}
