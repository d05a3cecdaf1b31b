package kraftaudit.gui.explore;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.replay.health.Incident;

/**
 * What the tables are about besides the time range: a diagnosis, an incident, a moment, or nothing in particular.
 *
 * @param incident that of the diagnosis, if there is a diagnosis
 * @param offset   of the record after which the partitions in trouble are wanted
 */
public record Story(Optional<Diagnosis> diagnosis, Optional<Incident> incident, OptionalLong offset) {
    public static final Story NONE = new Story(Optional.empty(), Optional.empty(), OptionalLong.empty());

    public static Story of(Diagnosis diagnosis) {
        return new Story(Optional.of(diagnosis), diagnosis.incident(), OptionalLong.empty());
    }

    public static Story of(Incident incident) {
        return new Story(Optional.empty(), Optional.of(incident), OptionalLong.empty());
    }

    public static Story after(long offset) {
        return new Story(Optional.empty(), Optional.empty(), OptionalLong.of(offset));
    }

    public boolean isNone() {
        return equals(NONE);
    }
}
