package kraftaudit.replay.account.nodes;

import java.util.List;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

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

    /** @param lastLed the last time at which the node led the quorum, in this term or a later one */
    private record LostLead(int node, long ended, long replaced, long lastLed) {
    }

    static Reachability of(Absence absence, List<Term> terms, TextLogs logs, Contacts contacts) {
        if (absence.cause() != CauseKind.CUT_OFF || absence.lostTerm().isEmpty()) {
            return RESTORED;
        }
        Term lost = absence.lostTerm().orElseThrow();
        long led = terms.stream().filter(term -> term.leader() == lost.leader()).mapToLong(Term::last).max().orElseThrow();
        LostLead lead = new LostLead(lost.leader(), lost.last(), lost.successor().orElseThrow(), led);
        return of(lead, terms.getLast().last(), logs, contacts);
    }

    /** The same for the last time that a node lost the lead, from the text logs alone. */
    static Reachability of(NodeLog log, LogEvent resigned, TextLogs logs) {
        int node = log.nodeId().orElseThrow();
        long time = resigned.last().millis();
        Contacts contacts = new Contacts(logs);
        // The calls that a frozen leader has missed all time out before it notices anything.
        if (contacts.lastTimeoutTo(node, time, time).orElse(time) - time <= Contacts.SENT_AFTER_MS) {
            return RESTORED;
        }
        boolean leadsAgain = log.events().stream().anyMatch(event -> event.is("BECAME_ACTIVE") && event.last().millis() > time);
        return of(new LostLead(node, time, time, leadsAgain ? contacts.end() : time), contacts.end(), logs, contacts);
    }

    private static Reachability of(LostLead lead, long end, TextLogs logs, Contacts contacts) {
        // A node that could not call the others either shows by its own calls how long that lasts.
        if (contacts.missedVoters(lead.node(), lead.ended(), lead.replaced())) {
            return RESTORED;
        }
        long failed = contacts.lastTimeoutTo(lead.node(), lead.ended(), lead.replaced()).orElse(lead.replaced());
        boolean retried = failed - lead.replaced() > UNDER_WAY_MS;
        boolean retriesGetThrough = retried && Math.min(end, contacts.end()) - failed > Contacts.REPEATED_WITHIN_MS;
        boolean ledSince = lead.lastLed() - failed > Contacts.REPEATED_WITHIN_MS;
        boolean calledSince = logs.events(lead.node())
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
