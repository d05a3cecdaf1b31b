package kraftaudit.audit.facts.lineage;

import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;

/** Finds the incidents that are only another view of a break. */
public final class BreakIncidents {
    /** The first leader after a restore fences a broker that has not followed it within this time. */
    public static final long FENCED_WITHIN_MS = 60_000;

    private BreakIncidents() {
    }

    /** Whether an incident is over, lost nothing else, and only shows nodes being away for a restore or on a second log. */
    public static boolean isReturnFrom(Break event, Incident incident) {
        return !incident.lasts() && !incident.mayLoseData() && !incident.absences().isEmpty()
            && event.time() <= incident.until().timestamp()
            && incident.absences().stream().allMatch(absence -> isPartOf(event, absence));
    }

    /** Whether someone stopped the node, as a restore requires. */
    public static boolean isPlanned(Absence absence) {
        return absence.cause() == CauseKind.STOPPED || absence.cause() == CauseKind.DISK_RESTORED;
    }

    private static boolean isPartOf(Break event, Absence absence) {
        long ended = absence.ending().map(end -> end.at().millis()).orElse(absence.from());
        boolean tookPart = event.nodes().contains(absence.node());
        if (event.kind() == Break.Kind.INTERLUDE) {
            // Every node had to leave the earlier log for it, and had to start again to return to that log.
            boolean leftForIt = tookPart || isPlanned(absence) || ended >= event.time() - Absences.SLACK_MS;
            return event.isCertain() && leftForIt && ended <= event.during().last();
        }
        if (!event.kind().isSuccession()) {
            boolean isAtSplit = event.during().overlaps(Interval.at(ended)) || absence.covers(event.time());
            return tookPart && event.isCertain() && event.during().hasEnd() && isAtSplit;
        }
        if (ended <= event.time()) {
            return tookPart || isPlanned(absence);
        }
        // A restore also undoes the records of a broker's controlled shutdown, so the next leader misses that broker.
        boolean isMissed = !absence.cause().isShown() && !absence.workedAfter(event.time());
        return event.kind() == Break.Kind.RESTORE && isMissed && ended <= event.time() + FENCED_WITHIN_MS;
    }
}
