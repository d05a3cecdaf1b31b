package kraftaudit.replay;

import java.util.List;
import java.util.Map;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.copy.traces.Resignation;
import kraftaudit.replay.copy.traces.StaticList;

/**
 * What the text logs of the leaders add to a history.
 *
 * @param lists    the static voters, by epoch
 * @param progress what the nodes logged about each voters record
 */
record LoggedByLeaders(Map<Integer, StaticList> lists, List<Resignation> resignations, Map<Cause, LoggedProgress> progress) {
    static final LoggedByLeaders NOTHING = new LoggedByLeaders(Map.of(), List.of(), Map.of());

    LoggedByLeaders {
        lists = Map.copyOf(lists);
        resignations = List.copyOf(resignations);
        progress = Map.copyOf(progress);
    }

    static LoggedByLeaders in(CaptureHistory history) {
        return history.main().map(Branch::logged).orElse(NOTHING);
    }

    boolean isEmpty() {
        return lists.isEmpty() && resignations.isEmpty() && progress.isEmpty();
    }
}
