package kraftaudit.replay.textlog;

import java.util.OptionalLong;

/**
 * How far a process got that has not finished starting.
 *
 * @param loaded     how many partition logs it has loaded
 * @param logs       how many it has to load; 0 until it has counted them
 * @param recovers   whether it has to check them, because its last stop was not clean
 * @param millisToGo for the other logs, at its pace so far; empty if it has loaded none
 */
public record Startup(Phase phase, int loaded, int logs, boolean recovers, OptionalLong millisToGo) {

    /** The parts of a start, in their order. */
    public enum Phase {
        /** It has not registered with the controllers. */
        JOINING,
        FETCHING_METADATA,
        LOADING_LOGS,
        /** It waits to be unfenced, and for its authorizer and listeners. */
        FINISHING
    }
}
