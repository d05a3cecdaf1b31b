package kraftaudit.replay.textlog.lives;

import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives a node's log one end. A node that is formatted again goes on writing to the same files under another cluster id. The
 * audit needs one part of the log for each cluster, but only the last part shows the present.
 */
final class Continuations {
    private static final Comparator<Run> BY_LAST_LINE = Comparator.comparingLong(run -> run.last.written());

    /** For each run, the last run of its log. */
    private final Map<Run, Run> ends = new IdentityHashMap<>();

    /** @param runs with their nodes and clusters assigned */
    Continuations(List<Run> runs) {
        for (List<Run> timeline : Owners.timelines(runs)) {
            Run end = Collections.max(timeline, BY_LAST_LINE);
            timeline.forEach(run -> ends.put(run, end));
        }
    }

    /**
     * The run with which the log ends, if that is in a later part.
     *
     * @param part the runs of one node in one cluster
     */
    Optional<Run> after(List<Run> part) {
        return part.stream().filter(ends::containsKey).max(BY_LAST_LINE).flatMap(last -> Optional.of(ends.get(last))
            .filter(end -> !Objects.equals(end.cluster, last.cluster) && BY_LAST_LINE.compare(end, last) > 0));
    }
}
