package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** Explains why a voter has no registration: its running process gave up sending one. Only a restart ends that. */
final class FailedRegistrations {
    /** A release that does try again has done so by then. */
    private static final long RETRIED_WITHIN_MS = 30_000;
    /** Kafka waits at most this long between two attempts to connect. */
    private static final long LAST_CALL_WITHIN_MS = 2_000;
    private static final String EFFECT = ", so Kafka's tools cannot find it with --bootstrap-controller while it leads.";

    private FailedRegistrations() {
    }

    /** @param voter one that has never registered */
    static Optional<Assessment> of(int voter, Analysis analysis) {
        return analysis.textLogs().ofNode(voter).stream().flatMap(log -> finalTimeout(log, analysis)
            .map(timeout -> assess(voter, timeout, failedCalls(log, timeout))).stream()).findFirst();
    }

    /** For a voter that has never registered, and is not known to have given up. */
    static Assessment notYet(int voter, Analysis analysis) {
        Optional<LogEvent> timeout = analysis.textLogs().ofNode(voter).stream().flatMap(log -> lastTimeout(log).stream())
            .findFirst();
        return Assessment.worthALook(FailedRegistrations.class, 0, voter, "Controller " + voter + " has not registered" + EFFECT)
            .because(timeout.map(line -> "Its attempt to register timed out (" + line.line() + ")."))
            .because("A controller registers when it starts, and may not try again if that fails.")
            .needs(timeout.map(any -> Action.restart(List.of(voter))).orElse(Action.of(Action.Type.CHECK, List.of(voter),
                "If Kafka has been running for more than a minute, restart it so that it registers.")));
    }

    /** Whether a complaint is about the calls of an attempt that this class reports. They stopped when the voter gave up. */
    static boolean includes(LogTrouble trouble, ClusterInput input) {
        return trouble.kind() == LogTrouble.Kind.ONGOING
            && trouble.node().nodeId().stream().anyMatch(id -> isUnregisteredVoter(id, input))
            && finalTimeout(trouble.node(), input.analysis())
                .filter(timeout -> trouble.events().stream().allMatch(event -> endsWith(event, timeout))).isPresent();
    }

    private static boolean isUnregisteredVoter(int id, ClusterInput input) {
        return Nodes.of(input.analysis()).quorum().voters().contains(id)
            && input.registrations().filter(known -> known.isComplete()
                && known.all().stream().noneMatch(one -> one.controller() && one.node() == id)).isPresent();
    }

    private static Optional<LogEvent> finalTimeout(NodeLog log, Analysis analysis) {
        return lastTimeout(log).filter(timeout -> hadLeaderSince(timeout, analysis));
    }

    private static Optional<LogEvent> failedCalls(NodeLog log, LogEvent timeout) {
        return log.current().stream().flatMap(process -> process.reported().stream())
            .filter(event -> endsWith(event, timeout) && !event.mayBeForged()).findFirst();
    }

    private static boolean endsWith(LogEvent event, LogEvent timeout) {
        return event.is("NODE_UNREACHABLE") && Math.abs(event.last().millis() - timeout.last().millis()) <= LAST_CALL_WITHIN_MS;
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

    private static Assessment assess(int voter, LogEvent timeout, Optional<LogEvent> failedCalls) {
        return Assessment.of(Urgency.AT_RISK, RootCause.own(FailedRegistrations.class, voter), "Controller " + voter
                + " has never registered" + EFFECT)
            .as(Assessment.Role.CAUSE).about(List.of(voter)).at(timeout.last().millis())
            .because("Its attempt to register timed out (" + timeout.line() + "), and it has not tried again.")
            .because(failedCalls.map(calls -> "Until then it logged: " + LogWords.complaint(calls) + " (" + calls.line() + ")."))
            .needs(failedCalls.map(any -> Action.of(Action.Type.CHECK, List.of(voter),
                "Check that the node can now connect to the address that the leader advertises.")))
            .needs(Action.restart(List.of(voter)));
    }
}
