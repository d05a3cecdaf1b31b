package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.health.Incident;

/**
 * A controller became the leader of the main branch, and no rolling restart explains it.
 *
 * @param item    its epoch on the timeline
 * @param silence milliseconds without a record before it; empty if the log went on at once
 */
public record Takeover(Item item, int epoch, int leader, OptionalLong silence) {
    /** The leader changes when it stops, up to this many milliseconds before the log shows its restart. */
    private static final long BEFORE_RESTART = 60_000;

    /** The takeovers of a cluster, in the order of the log. The first leader took over from nobody. */
    public static List<Takeover> of(Timeline timeline, Analysis analysis) {
        Map<Long, OptionalLong> silences = new HashMap<>();
        timeline.items(Subject.Type.SILENCES).filter(item -> item.kind() == Kind.SILENCE)
            .forEach(item -> silences.put(item.offsetFrom(), OptionalLong.of(item.timestampTo() - item.timestampFrom())));
        List<Takeover> takeovers = new ArrayList<>();
        for (Item item : timeline.items(Subject.Type.EPOCHS).skip(1).toList()) {
            if (item.fact() instanceof Fact.Epoch epoch && epoch.leader().isPresent() && !isOfRollingRestart(analysis, item)
                && !followsGap(analysis, item)) {
                takeovers.add(new Takeover(item, epoch.epoch(), epoch.leader().getAsInt(),
                    silences.getOrDefault(item.offsetFrom(), OptionalLong.empty())));
            }
        }
        return takeovers;
    }

    /** After a gap the lane begins again, whether or not the leader has changed. */
    private static boolean followsGap(Analysis analysis, Item epoch) {
        return analysis.cluster().main().stream().flatMap(main -> main.held().gaps().stream())
            .anyMatch(gap -> gap.endOffset() == epoch.offsetFrom());
    }

    private static boolean isOfRollingRestart(Analysis analysis, Item epoch) {
        return analysis.incidents().stream().anyMatch(routine -> routine.type() == Incident.Type.ROLLING_RESTART
            && epoch.timestampFrom() >= routine.from().timestamp() - BEFORE_RESTART
            && epoch.offsetFrom() <= routine.until().offset());
    }
}
