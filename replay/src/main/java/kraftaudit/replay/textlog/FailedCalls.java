package kraftaudit.replay.textlog;

/**
 * Calls from one node to another that failed in a row, with pauses of a few seconds at most.
 *
 * @param peer     the node that was called; negative for a bootstrap address
 * @param timedOut whether the calls got no answer; otherwise no connection could be made
 * @param line     where the first failure is logged
 * @param answers  how many of the timeouts came soon after the peer had answered a request for its vote
 * @param waited   for how many milliseconds before the first failure a call had had no answer; 0 if no line says so
 */
public record FailedCalls(int peer, Purpose purpose, boolean timedOut, LogTime first, LogTime last, LogLine line, int answers,
    long waited) {
    /** Since when the peer had not answered, in milliseconds since 1970. */
    public long unansweredSince() {
        return first.millis() - waited;
    }

    /** What a node calls another one for. */
    public enum Purpose {
        /** Votes, and fetches of the metadata log. */
        QUORUM,
        /** Heartbeats, and other requests to the active controller. */
        CONTROLLER,
        /** The first request on such a connection, which asks for the versions of the protocol. */
        GREETING,
        /** Fetches of partitions from their leaders. */
        REPLICATION
    }
}
