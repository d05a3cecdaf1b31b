package kraftaudit.audit.rules.controllers;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.state.Origin;

/** Evidence that some voters stopped fetching from a leader before it was replaced. Times are in milliseconds since 1970. */
public sealed interface MissedFetches permits LostTail, Resignation {
    int epoch();

    OptionalInt leader();

    /** When the leader last had a majority. */
    long lastHeard();

    /** A time at which the voters are known not to have fetched. */
    long firstMissed();

    /** When the next leader was elected. */
    long elected();

    List<Integer> missedBy();

    /** Whether it lasted for longer than a healthy follower lags. */
    boolean isLong();

    /** The leader, and the voters that it lacked. */
    default List<Integer> bothSides() {
        return Ids.union(leader().stream().boxed().toList(), missedBy());
    }

    /** Why an incident's only period without a leader began. Empty if the files do not show it, or if the leader failed. */
    static Optional<MissedFetches> before(Incident incident, Analysis analysis) {
        List<Episode> silences = incident.of(Episode.Type.NO_QUORUM_LEADER);
        if (silences.size() != 1 || incident.episodes().size() != 1) {
            return Optional.empty();
        }
        Origin last = silences.get(0).from();
        Blame blame = Histories.of(analysis).blame(incident);
        return LostRecords.of(analysis).tailOf(last.epoch()).map(MissedFetches.class::cast)
            .filter(tail -> tail.isLong() && !tail.missedBy().isEmpty())
            .or(() -> Resignation.of(analysis.textLogs(), last, incident.until().timestamp()))
            .filter(missed -> !blame.kind().isShown() || missed.missedBy().containsAll(blame.nodes()));
    }
}
