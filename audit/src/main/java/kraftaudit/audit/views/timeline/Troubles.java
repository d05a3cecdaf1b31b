package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;

/**
 * The times in which something was wrong with a cluster. Outside them, an election, a shutdown or a few truncated records are
 * routine, and are not drawn in red.
 */
public record Troubles(List<Interval> times) {
    /** The election that ends an incident can come just after it. */
    private static final long SLACK_MS = 2000;

    public static Troubles of(Analysis analysis) {
        Histories histories = Histories.of(analysis);
        Stream<Interval> incidents = analysis.unplanned().stream()
            .map(incident -> Interval.at(incident.began()).with(Interval.at(incident.until().timestamp())));
        Stream<Interval> faults = histories.chronicle().faults().stream().filter(fault -> fault.cause() != CauseKind.STOPPED)
            .map(histories::interval);
        Stream<Interval> stalls = Stream.concat(StallOutages.of(analysis).stream().map(StallOutages::during),
            StallOutages.late(analysis).stream().map(StallOutages::during));
        Stream<Interval> breaks = analysis.lineage().breaks().stream()
            .map(event -> event.kind().isSuccession() ? event.during().with(event.undoneTime()) : event.during());
        return new Troubles(Stream.of(incidents, faults, stalls, breaks).flatMap(Function.identity()).toList());
    }

    public boolean spare(long from, long until) {
        Interval asked = Interval.at(from - SLACK_MS).with(Interval.at(until + SLACK_MS));
        return times.stream().noneMatch(asked::overlaps);
    }
}
