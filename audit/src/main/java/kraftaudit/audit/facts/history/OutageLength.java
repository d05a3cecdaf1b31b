package kraftaudit.audit.facts.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.account.nodes.Standstill;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/**
 * How long the longest outage of an incident lasted. The metadata log records an outage only when a quorum leader notices it.
 *
 * @param isUpperBound whether no outage can have lasted longer. Otherwise one lasted at least this long
 * @param silentSince  when the quorum fell silent before the first outage, if it did
 */
public record OutageLength(long millis, boolean isUpperBound, OptionalLong silentSince) {

    /** @param outages some of the incident's episodes, in their order */
    public static OutageLength of(Incident incident, List<Episode> outages) {
        boolean hasGap = incident.episodes().stream().anyMatch(episode -> episode.wasEndedBy(Cause.Type.GAP));
        List<Episode> silences = incident.of(Episode.Type.NO_QUORUM_LEADER);
        Map<Long, OptionalLong> onsets = new HashMap<>();
        long recorded = 0;
        long longest = 0;
        long longestUndated = 0;
        for (Episode outage : outages) {
            long millis = outage.milliseconds(incident.until());
            OptionalLong silent = onsets.computeIfAbsent(outage.began().time(),
                logged -> hasGap ? OptionalLong.empty() : silentSince(incident, silences, logged));
            recorded = Math.max(recorded, millis);
            longest = Math.max(longest, millis + outage.began().time() - silent.orElse(outage.began().time()));
            if (outage.lasts() || outage.from().checkpoint() || outage.wasEndedBy(Cause.Type.GAP)) {
                longestUndated = Long.MAX_VALUE;
            } else if (silent.isEmpty() && isNoticedLate(outage)) {
                longestUndated = Math.max(longestUndated, millis + Absences.FENCED_WITHIN_MS);
            }
        }
        OptionalLong first = outages.isEmpty() ? OptionalLong.empty() : onsets.get(outages.get(0).began().time());
        return longestUndated <= longest ? new OutageLength(longest, true, first) : new OutageLength(recorded, false, first);
    }

    /** A broker that fails is missed when its session times out, or when its next process registers. */
    public static boolean isNoticedLate(Episode outage) {
        return outage.trigger().type() == Cause.Type.FENCED || outage.trigger().type() == Cause.Type.RESTARTED;
    }

    /** Nobody is fenced without a quorum leader, so an outage that the next leader finds can have begun with the last one. */
    private static OptionalLong silentSince(Incident incident, List<Episode> silences, long logged) {
        LongStream leaderless = silences.stream()
            .filter(silence -> logged - silence.until(incident.until()).timestamp() <= Absences.FENCED_WITHIN_MS)
            .mapToLong(silence -> silence.began().time());
        LongStream paused = incident.absences().stream().flatMap(absence -> absence.notice().pause().stream())
            .map(Notice.Pause::time).filter(still -> still.explainsFencing(logged)).mapToLong(Standstill::from);
        return LongStream.concat(leaderless, paused).filter(from -> from < logged).findFirst();
    }
}
