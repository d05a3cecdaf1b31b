package kraftaudit.audit.lineage;

import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;

/** Finds the incidents that are only another view of a break. */
@SuppressWarnings("exports")
public final class BreakIncidents {

    private BreakIncidents() {
    }

    /** Whether an incident is over, lost nothing else, and only shows the restored nodes being away for the restore. */
    public static boolean isReturnFrom(Break event, Incident incident) {
        return event.kind().isSuccession() && !incident.lasts() && !incident.mayLoseData() && !incident.absences().isEmpty()
            && incident.absences().stream().allMatch(absence -> event.nodes().contains(absence.node())
                && event.time() <= incident.until().timestamp()
                && absence.ending().map(end -> end.at().millis()).orElse(absence.from()) <= event.time());
    }
}
