package kraftaudit.audit.rules.controllers;

import java.util.Optional;

/**
 * A period in which one controller's role and condition stayed the same. Times are in milliseconds since 1970.
 *
 * @param until  equal to {@code from} if the files only show the state at one moment
 * @param outage empty if nothing suggests one. That does not prove that the process was running
 */
public record ControllerState(int node, long from, long until, Role role, Optional<Outage> outage) {
    /** What the metadata log says about a controller. */
    public enum Role { LEADER, VOTER, OBSERVER, UNKNOWN }

    public boolean is(Outage.Type type) {
        return outage.filter(known -> known.type() == type).isPresent();
    }
}
