package kraftaudit.audit.facts.words;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Origin;

/** An incident can join several failures. Sentences about its present or its end are only true of some of them. */
final class IncidentParts {
    /** A shorter time without any trouble is no recovery. */
    private static final long RECOVERED_MS = 5_000;

    private IncidentParts() {
    }

    /** What still goes on at the end of the log, of an incident that lasts. */
    static Incident lasting(Incident whole) {
        List<Episode> episodes = whole.episodes().stream().filter(Episode::lasts).toList();
        Set<Origin> triggers = episodes.stream().map(episode -> episode.trigger().at()).collect(Collectors.toSet());
        List<Absence> absences = whole.absences().stream()
            .filter(absence -> absence.lasts() || triggers.contains(absence.notice().at())).toList();
        return new Incident(whole.type(), episodes, whole.until(), true, whole.status(), whole.offline(), whole.belowMinIsr(),
            whole.unclean(), whole.alreadyDown(), whole.before(), whole.lost(), absences);
    }

    /** Those of some episodes that came after the last pause between them. */
    static List<Episode> lastStretch(List<Episode> episodes, Origin end) {
        int first = 0;
        long until = Long.MIN_VALUE;
        for (int i = 0; i < episodes.size(); i++) {
            if (episodes.get(i).began().time() > until + RECOVERED_MS) {
                first = i;
            }
            until = Math.max(until, episodes.get(i).until(end).timestamp());
        }
        return episodes.subList(first, episodes.size());
    }

    /** Whether its brokers were all back at some time between two of its failures. */
    static boolean isIntermittent(Incident incident) {
        List<Episode> downs = incident.of(Episode.Type.BROKER_DOWN);
        return lastStretch(downs, incident.until()).size() < downs.size()
            && lastStretch(incident.episodes(), incident.until()).size() < incident.episodes().size();
    }
}
