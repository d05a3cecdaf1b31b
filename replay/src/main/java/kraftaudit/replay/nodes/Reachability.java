package kraftaudit.replay.nodes;

import java.util.List;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.TextLogs;

/**
 * Whether the other nodes can reach a leader again after it lost the lead. One that was cut off in one direction goes on
 * following the log, and hardly anybody calls a follower, so the failed calls stop although nothing has been repaired.
 */
public enum Reachability {
    /** The last calls to it failed shortly before the logs end. */
    BROKEN,
    /** The last calls to it failed some time ago. */
    NOT_SHOWN,
    RESTORED;

    /** A failure this close to the end still stands. */
    private static final long RECENT_MS = 15_000;
    /** Calls that were under way during an election have all timed out after this time. */
    private static final long UNDER_WAY_MS = 5_000;

    static Reachability of(Absence absence, List<Term> terms, TextLogs logs, Contacts contacts) {
        int node = absence.node();
        Term lost = absence.lostTerm().orElseThrow();
        long replaced = lost.successor().orElseThrow();
        // A node that could not call the others either shows by its own calls how long that lasts.
        if (absence.cause() != CauseKind.CUT_OFF || contacts.missedVoters(node, lost.last(), replaced)) {
            return RESTORED;
        }
        long failed = contacts.lastTimeoutTo(node, lost.last(), replaced).orElse(replaced);
        long end = terms.get(terms.size() - 1).last();
        boolean retried = failed - replaced > UNDER_WAY_MS;
        boolean retriesGetThrough = retried && Math.min(end, contacts.end()) - failed > Contacts.REPEATED_WITHIN_MS;
        boolean ledSince = terms.stream()
            .anyMatch(term -> term.leader() == node && term.last() - failed > Contacts.REPEATED_WITHIN_MS);
        boolean calledSince = logs.ofNode(node).stream().flatMap(log -> log.events().stream())
            .anyMatch(event -> isRequestToController(event) && event.last().millis() > failed);
        if (retriesGetThrough || ledSince || calledSince) {
            return RESTORED;
        }
        return end - failed <= RECENT_MS ? BROKEN : NOT_SHOWN;
    }

    /** A controller that does not lead logs the requests that it gets as errors. */
    private static boolean isRequestToController(LogEvent event) {
        return event.field(Field.REQUEST).isPresent()
            && event.exception().filter(root -> root.type().equals("NotControllerException")).isPresent();
    }
}
