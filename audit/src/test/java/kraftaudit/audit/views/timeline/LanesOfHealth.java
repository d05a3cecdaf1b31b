package kraftaudit.audit.views.timeline;

import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;

/** A timeline with the lanes of the brokers and partitions, but without those that need the rules or the quorum's table. */
public final class LanesOfHealth {
    private LanesOfHealth() {
    }

    public static Timeline of(Analysis analysis) {
        Timeline timeline = TimelineBuilder.ofLog(analysis.quorum(), List.of());
        if (analysis.cluster().main().isEmpty()) {
            return timeline;
        }
        Clock clock = new Clocks(analysis.cluster(), analysis.journal().times()).main();
        for (Lane lane : ClusterLanes.of(analysis, timeline.lanes(), clock)) {
            timeline = timeline.with(lane);
        }
        return timeline;
    }
}
