package kraftaudit.audit.rules;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.RootCause;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.NodeLog;

/** Explains why a voter has no registration: its running process gave up sending one. Only a restart ends that. */
final class FailedRegistrations {
    /** A release that does try again has done so by then. */
    private static final long RETRIED_WITHIN_MS = 30_000;

    private FailedRegistrations() {
    }

    /** @param voter one that has never registered */
    static Optional<Assessment> of(int voter, Analysis analysis) {
        return analysis.textLogs().ofNode(voter).stream()
            .flatMap(log -> lastTimeout(log).stream()).filter(timeout -> hadLeaderSince(timeout, analysis)).findFirst()
            .map(timeout -> assess(voter, timeout));
    }

    /** Of the process that is still running. */
    private static Optional<LogEvent> lastTimeout(NodeLog log) {
        return log.current().filter(process -> process.ending().isEmpty()).flatMap(process -> log.events().stream()
            .filter(event -> event.is("REGISTRATION_WAITS") && event.last().compareTo(process.first()) >= 0)
            .reduce((earlier, later) -> later));
    }

    /** Without a leader, no controller can register. */
    private static boolean hadLeaderSince(LogEvent timeout, Analysis analysis) {
        return timeout.last().utc().stream().anyMatch(time -> analysis.last().timestamp() - time > RETRIED_WITHIN_MS);
    }

    private static Assessment assess(int voter, LogEvent timeout) {
        return Assessment.of(Urgency.AT_RISK, RootCause.own(FailedRegistrations.class, voter), "Controller " + voter
                + " has never registered, so Kafka's tools cannot find it with --bootstrap-controller while it leads.")
            .as(Assessment.Role.CAUSE).about(List.of(voter)).at(timeout.last().millis())
            .because("Its attempt to register timed out (" + timeout.line() + "), and it has not tried again.")
            .needs(Action.restart(List.of(voter)));
    }
}
