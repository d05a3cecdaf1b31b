package kraftaudit.gui.explore;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Incident;

/**
 * What the window is about besides the time range: a diagnosis, an incident, a moment, or nothing in particular.
 *
 * @param account  the incident, if the account has one for it
 * @param incident what the records alone show, such as a rolling restart or the deletion of a topic
 * @param offset   of the record after which the partitions in trouble are wanted
 */
public record Story(Optional<Diagnosis> diagnosis, Optional<IncidentAccount> account, Optional<Incident> incident,
    OptionalLong offset) {
    public static final Story NONE = new Story(Optional.empty(), Optional.empty(), Optional.empty(), OptionalLong.empty());

    public static Story of(Incident incident) {
        return new Story(Optional.empty(), Optional.empty(), Optional.of(incident), OptionalLong.empty());
    }

    public static Story after(long offset) {
        return new Story(Optional.empty(), Optional.empty(), Optional.empty(), OptionalLong.of(offset));
    }

    public boolean isNone() {
        return equals(NONE);
    }

    /** Whether it is a diagnosis or an incident. */
    public boolean isTold() {
        return diagnosis.isPresent() || account.isPresent() || incident.isPresent();
    }
}
