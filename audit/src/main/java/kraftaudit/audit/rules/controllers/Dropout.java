package kraftaudit.audit.rules.controllers;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.NodeLog;

/** Why a voter missed the last records of a leader, by its own text log. */
public enum Dropout {
    /** Its process had ended when they were written. */
    DOWN,
    /** Its process ended without a line, at some time before the next election. */
    KILLED,
    FROZEN,
    /** It kept calling the leader, and got no answer. */
    NO_CONTACT,
    /** The same process ran before and after, so it was frozen or cut off. */
    SILENT,
    NOT_SHOWN;

    /** A process that wakes up logs one timeout. Only one that runs logs the next too, a request timeout later. */
    private static final long REPEATED_MS = 1_500;
    /** A shutdown ends the fetches before it writes its last line. */
    private static final long STOPPING_MS = 2_500;

    public static Dropout of(Analysis analysis, MissedFetches missed, int voter) {
        long written = missed.firstMissed();
        List<NodeLog> logs = analysis.textLogs().ofNode(voter).stream().filter(log -> log.last().utc().isPresent()).toList();
        Optional<KafkaProcess> process = logs.stream().flatMap(log -> log.processes().stream())
            .filter(one -> one.first().millis() <= written).max(Comparator.comparing(KafkaProcess::first));
        if (process.isEmpty()) {
            return NOT_SHOWN;
        }
        List<Absence> faults = Histories.of(analysis).chronicle().faults().stream().filter(one -> one.node() == voter).toList();
        if (process.get().ending().isPresent() && process.get().last().millis() <= written + STOPPING_MS) {
            return ofEnded(process.get().ending().get(), faults, missed);
        }
        if (faults.stream().anyMatch(fault -> fault.cause() == CauseKind.FROZEN && fault.covers(written))) {
            return FROZEN;
        }
        if (logs.stream().flatMap(log -> log.failedCalls().stream()).anyMatch(calls -> keptCalling(calls, missed))
            || logs.stream().anyMatch(log -> keptTimingOut(log, missed))) {
            return NO_CONTACT;
        }
        boolean ranThrough = process.get().last().millis() >= missed.elected()
            && logs.stream().anyMatch(log -> log.coverage().covers(Lines.QUORUM, written, missed.elected()));
        return ranThrough ? SILENT : NOT_SHOWN;
    }

    private static Dropout ofEnded(Ending ending, List<Absence> faults, MissedFetches missed) {
        if (ending.isLogged()) {
            return DOWN;
        }
        boolean wasKilled = ending.kind() == Ending.Kind.VANISHED
            && faults.stream().anyMatch(fault -> fault.includes(ending) && fault.from() <= missed.elected());
        return wasKilled ? KILLED : NOT_SHOWN;
    }

    /** The calls have to fail from the beginning: later ones can be those of a process that woke up when the leader was gone. */
    private static boolean keptCalling(FailedCalls calls, MissedFetches missed) {
        return calls.purpose() == FailedCalls.Purpose.QUORUM && calls.timedOut()
            && missed.leader().equals(OptionalInt.of(calls.peer()))
            && calls.first().millis() <= missed.lastHeard() + Histories.OUTLIVED_MS
            && calls.last().millis() - Math.max(calls.first().millis(), missed.lastHeard()) >= REPEATED_MS;
    }

    /** A process that was frozen only logs that its fetch has timed out when it wakes. */
    private static boolean keptTimingOut(NodeLog log, MissedFetches missed) {
        return log.raftLines().stream().filter(line -> line.message() instanceof RaftMessage.Left left
            && left.epoch() == missed.epoch() && !line.mayBeForged()).mapToLong(line -> line.time().millis())
            .filter(time -> missed.lastHeard() < time && time < missed.elected()).distinct().count() > 2;
    }
}
