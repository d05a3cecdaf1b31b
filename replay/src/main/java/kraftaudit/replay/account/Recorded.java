package kraftaudit.replay.account;

import java.util.List;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/** Tells planned work from trouble, as far as the metadata log shows the intent. */
final class Recorded {
    /** A restart is over this soon after its last record, and can begin this long before its first. */
    private static final long AROUND_MS = 5_000;

    private final List<Incident> incidents;
    private final TimeIndex<Interval> unplanned = new TimeIndex<>();

    Recorded(List<Incident> incidents) {
        this.incidents = incidents;
        incidents.stream().filter(incident -> !incident.planned())
            .map(incident -> new Interval(incident.from().timestamp() - AROUND_MS,
                incident.lasts() ? When.NEVER : incident.until().timestamp() + AROUND_MS))
            .forEach(time -> unplanned.add(time, time));
    }

    List<Incident> incidents() {
        return incidents;
    }

    List<Episode> episodes(Episode.Type type) {
        return incidents.stream().flatMap(incident -> incident.of(type).stream()).toList();
    }

    /** Whether the records show nothing but planned work in a period. */
    boolean isCalm(Interval time) {
        return unplanned.near(time).noneMatch(time::overlaps);
    }
}
