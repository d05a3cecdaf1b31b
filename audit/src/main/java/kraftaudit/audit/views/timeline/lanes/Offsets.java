package kraftaudit.audit.views.timeline.lanes;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import kraftaudit.audit.rules.controllers.Controllers;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** The offset at each time that the lanes of one side need. It is read from the log, and never interpolated. */
final class Offsets {
    /** Elections and voter changes begin a state with their own record. */
    private final Map<Long, Long> records = new HashMap<>();
    /** At any other time, the offset is where the log ended then. */
    private final Map<Long, Long> ends = new HashMap<>();

    Offsets(CaptureHistory cluster, Controllers.Side side, List<QuorumChange> changes) throws IOException {
        Branch branch = side.branch();
        LogClock clock = new LogClock(cluster, branch);
        for (EpochRange range : branch.held().ranges()) {
            records.putIfAbsent(clock.timeAt(range.baseOffset()), range.baseOffset());
            ends.put(clock.timeAt(range.endOffset() - 1), range.endOffset());
        }
        branch.state().events().only(Event.Voters.class).map(Event::at)
            .forEach(at -> records.putIfAbsent(at.timestamp(), at.offset()));
        SortedSet<Long> times = new TreeSet<>();
        side.leaders().forEach(period -> times.addAll(List.of(period.from(), period.until())));
        side.states().values().forEach(states -> states.forEach(state -> times.addAll(List.of(state.from(), state.until()))));
        changes.forEach(change -> change.timestamp().ifPresent(times::add));
        long reached = 0;
        for (long time : times) {
            if (!isRecord(time) && !ends.containsKey(time)) {
                reached = clock.firstAfter(time, reached).orElse(branch.held().endOffset());
                ends.put(time, reached);
            }
        }
    }

    boolean isRecord(long time) {
        return records.containsKey(time);
    }

    /** The end of a term, which can have the same time as its election. */
    long after(long time) {
        return ends.getOrDefault(time, at(time));
    }

    long at(long time) {
        return isRecord(time) ? records.get(time) : ends.get(time);
    }
}
