package kraftaudit.audit.answers;

import java.util.function.Supplier;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/**
 * Something that a first line can be about.
 *
 * @param words whole sentences; built only for those that are told
 */
record Concern(Level level, Supplier<String> words) {
    /** What matters most comes first. */
    enum Level {
        /** Act now to prevent a loss. */
        ACT_NOW,
        LOST,
        /** Something is down or cannot start. */
        DOWN,
        AT_RISK,
        /** An incident that is over. */
        OVER,
        /** The files cannot tell whether it is trouble. */
        UNCERTAIN
    }

    static Concern of(Incident incident) {
        Level level = Level.OVER;
        if (incident.mayLoseData()) {
            level = Level.LOST;
        } else if (incident.outageLasts()) {
            level = Level.DOWN;
        } else if (incident.type() == Incident.Type.VOTERS_BEHIND && incident.of(Episode.Type.VOTER_DOWN).isEmpty()) {
            level = Level.UNCERTAIN;
        } else if (incident.lasts()) {
            level = Level.AT_RISK;
        }
        return new Concern(level, () -> IncidentWords.headline(incident));
    }
}
