package kraftaudit.audit.facts.history;

import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Import;

/**
 * What people and their tools changed in a cluster. These are notes, and none of them is a finding.
 *
 * @param counts        one for each kind of thing that changed
 * @param undone        by kind
 * @param repeatedStops by node id
 * @param retention     the last change of each setting that decides when Kafka deletes messages, the oldest first
 */
public record ChangeSummary(List<ChangeCount> counts, List<UndoneChange> undone, List<RepeatedStops> repeatedStops,
                            List<RetentionChange> retention) {

    public ChangeSummary {
        counts = List.copyOf(counts);
        undone = List.copyOf(undone);
        repeatedStops = List.copyOf(repeatedStops);
        retention = List.copyOf(retention);
    }

    /** What is counted. */
    public enum Subject { TOPIC, ACL, USER, QUOTA, SETTING }

    /** How a change was undone. A topic that is created again has a new id. */
    public enum Reversal { CREATED_AGAIN, DELETED_AGAIN, SET_BACK }

    /** A setting always counts as changed, because it has a default. */
    public record ChangeCount(Subject kind, int created, int changed, int deleted) {
    }

    /** @param name as in {@code changes}; for a value that was set back, such as {@code retention.ms of topic orders} */
    public record UndoneChange(Subject kind, String name, Reversal how, int times) {
    }

    /** @param name such as {@code retention.ms of topic orders} */
    public record RetentionChange(String name, String value) {
    }

    /** Worked out once for each period, from the journal that the walk has kept anyway. */
    public static ChangeSummary of(Analysis analysis) {
        return analysis.derivedForPeriod(ChangeSummary.class, period -> {
            ChangeCounter counter = new ChangeCounter(period.journal().changes(), Import.of(period.cluster()));
            return new ChangeSummary(counter.counts(), counter.undone(), RepeatedStops.in(period.incidents()),
                counter.retention());
        });
    }
}
