package kraftaudit.replay;

import java.util.List;
import java.util.Map;
import kraftaudit.replay.traces.StaticList;

/**
 * What the text logs of the leaders add to a history.
 *
 * @param lists the static voters, by epoch
 */
record LoggedByLeaders(Map<Integer, StaticList> lists, List<Resignation> resignations) {
    static final LoggedByLeaders NOTHING = new LoggedByLeaders(Map.of(), List.of());

    LoggedByLeaders {
        lists = Map.copyOf(lists);
        resignations = List.copyOf(resignations);
    }

    static LoggedByLeaders in(CaptureHistory history) {
        return history.main().map(Branch::logged).orElse(NOTHING);
    }

    boolean isEmpty() {
        return lists.isEmpty() && resignations.isEmpty();
    }
}
