package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;

/**
 * The times in which something was wrong with a cluster. Outside them, an election, a shutdown or a few truncated records are
 * routine, and are not drawn in red.
 */
public record Troubles(List<Interval> times) {
    /** The election that ends an incident can come just after it. */
    private static final long SLACK_MS = 2000;

    public static Troubles of(Analysis analysis) {
        Stream<Interval> incidents = Accounts.of(analysis).incidents().stream().map(IncidentAccount::time);
        // A lost voter change needs no fault of a node.
        Stream<Interval> lost = QuorumChanges.of(analysis.quorum()).all().stream().filter(QuorumChange::isLost)
            .flatMapToLong(change -> change.timestamp().stream()).mapToObj(Interval::at);
        Stream<Interval> breaks = analysis.lineage().breaks().stream()
            .map(event -> event.kind().isSuccession() ? event.during().with(event.undoneTime()) : event.during());
        return new Troubles(Stream.of(incidents, lost, breaks).flatMap(Function.identity()).toList());
    }

    public boolean spare(long from, long until) {
        Interval asked = Interval.at(from - SLACK_MS).with(Interval.at(until + SLACK_MS));
        return times.stream().noneMatch(asked::overlaps);
    }
}
