package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/** Explains an absence with the way in which the node's process ended, and with the starts that followed. */
final class Ends {
    static final long RESTARTED_WITHIN_MS = 10 * 60_000;

    private final NodeLog log;
    private final TimeIndex<KafkaProcess> byEnd = new TimeIndex<>();
    private final Map<Ending, Comeback> comebacks;

    Ends(NodeLog log) {
        this.log = log;
        comebacks = Comeback.in(log);
        for (KafkaProcess process : log.processes()) {
            process.ending().ifPresent(ending -> byEnd.add(process, ending.at().millis(), ending.at().millis()));
        }
    }

    NodeLog log() {
        return log;
    }

    /** @param starts the processes that ended while the node was away */
    static Absence ended(Absence open, Optional<Ending> ending, List<KafkaProcess> starts) {
        boolean asked = open.notice().type() == Notice.Type.CONTROLLED_SHUTDOWN;
        // A fatal error can lead to a controlled shutdown.
        Optional<Ending> telling = ending.filter(end -> end.kind() != Ending.Kind.NOT_SHOWN
            && (!asked || end.stated().isPresent()));
        CauseKind cause = telling.map(CauseKind::of).orElse(asked ? CauseKind.STOPPED : CauseKind.NOT_SHOWN);
        List<Ending> failed = starts.stream().flatMap(start -> start.ending().stream()).filter(Ending::isFailure).toList();
        return open.endedBy(telling, failed, CutStarts.among(starts)).as(cause);
    }

    /** @param earliest an end before this time is not the one that was noticed, because later lines are missing */
    Absence left(Absence open, long earliest) {
        Notice notice = open.notice();
        long from = notice.time();
        long until = notice.back().orElse(Long.MAX_VALUE);
        // A process fetches records before it has finished starting.
        Optional<KafkaProcess> serving = notice.isEndOfCopy() ? lastServing(begunBy(from, log), Long.MAX_VALUE)
            : lastServing(log, from);
        Optional<Ending> ending = serving.flatMap(KafkaProcess::ending).filter(end -> isFollowed(serving.get(), notice)
            || end.isLogged() && isIn(end, earliest, Math.max(until, from + Absences.SLACK_MS)));
        long away = ending.map(end -> end.at().millis()).orElse(from);
        List<KafkaProcess> others = byEnd.near(away, until).filter(process -> process != serving.orElse(null)).toList();
        Absence left = ended(open, ending, endedIn(others, away, until));
        return ending.filter(any -> !open.lasts()).map(comebacks::get)
            .map(found -> left.reportedAs(found.cause(), found.shownBy())).orElse(left);
    }

    /** Its last line can be long before its end, but its successor has to be the process with which the node came back. */
    private boolean isFollowed(KafkaProcess process, Notice notice) {
        long latest = notice.back().isPresent() ? notice.back().getAsLong() + Absences.SLACK_MS : Long.MAX_VALUE;
        // Without a quorum, a process can go on for long after its last record, and the next one never finishes starting.
        boolean servedLast = notice.isEndOfCopy() && lastServing(log, Long.MAX_VALUE).equals(Optional.of(process));
        boolean isInTime = servedLast || process.last().millis() <= notice.time() + Absences.SLACK_MS;
        long earliest = Math.max(process.last().millis(), notice.time() - RESTARTED_WITHIN_MS);
        return isInTime && nextStart(log, earliest - 1).stream().anyMatch(start -> start <= latest);
    }

    /** A controller is not missed. It is only noticed when its next process registers. */
    Absence replaced(Absence open) {
        Notice notice = open.notice();
        List<KafkaProcess> begun = begunBy(notice.time(), log);
        OptionalLong next = nextStart(log, notice.time());
        if (next.orElse(Long.MAX_VALUE) <= notice.time() + Absences.SLACK_MS && hadRegistered(begun, notice)) {
            // The leader's clock is behind.
            begun = begunBy(next.getAsLong(), log);
        }
        if (begun.isEmpty() || notice.time() - begun.getLast().first().millis() > RESTARTED_WITHIN_MS) {
            return ended(open, Optional.empty(), List.of());
        }
        List<KafkaProcess> earlier = begun.subList(0, begun.size() - 1);
        Optional<KafkaProcess> serving = lastServing(earlier, notice.time());
        List<KafkaProcess> between = earlier.subList(serving.map(earlier::lastIndexOf).orElse(-1) + 1, earlier.size());
        return ended(open, serving.flatMap(KafkaProcess::ending), endedIn(between, 0, notice.time()));
    }

    /** Whether the last of some processes is too old to be the one that registered. */
    private static boolean hadRegistered(List<KafkaProcess> begun, Notice notice) {
        long latest = begun.size() == 1 ? Math.max(notice.upSince(), notice.time() - Absences.FENCED_WITHIN_MS)
                : notice.upSince();
        return !begun.isEmpty() && begun.getLast().first().millis() <= latest;
    }

    /** One for each process that had served and was followed by another start. No record shows those without a quorum. */
    static List<Notice> restarts(NodeLog log) {
        List<Notice> found = new ArrayList<>();
        List<KafkaProcess> all = log.processes();
        for (int i = 1; i < all.size(); i++) {
            KafkaProcess next = all.get(i);
            Optional<Ending> ending = all.get(i - 1).ending().filter(end -> end.kind() != Ending.Kind.NOT_SHOWN);
            if (ending.isPresent() && all.get(i - 1).ready().isPresent()) {
                LogTime shown = ending.get().kind() == Ending.Kind.VANISHED ? next.first() : ending.get().at();
                OptionalLong back = all.subList(i, all.size()).stream().flatMap(later -> later.ready().stream())
                    .mapToLong(LogTime::millis).findFirst();
                found.add(new Notice(log.nodeId().getAsInt(), Notice.Type.NEW_PROCESS, shown.millis(), back));
            }
        }
        return found;
    }

    private static List<KafkaProcess> begunBy(long time, NodeLog log) {
        List<KafkaProcess> all = log.processes();
        return all.subList(0, Sorted.first(all.size(), i -> all.get(i).first().millis() > time));
    }

    /** When the first process after a time began. */
    static OptionalLong nextStart(NodeLog log, long time) {
        int next = begunBy(time, log).size();
        return next < log.processes().size() ? OptionalLong.of(log.processes().get(next).first().millis()) : OptionalLong.empty();
    }

    /** The last process that had finished starting by a time. */
    static Optional<KafkaProcess> lastServing(NodeLog log, long time) {
        return lastServing(begunBy(time, log), time);
    }

    private static Optional<KafkaProcess> lastServing(List<KafkaProcess> processes, long time) {
        for (int i = processes.size() - 1; i >= 0; i--) {
            KafkaProcess process = processes.get(i);
            Optional<LogTime> since = process.startSeen() || process.ready().isPresent() ? process.ready()
                : Optional.of(process.first());
            if (since.filter(ready -> ready.millis() <= time).isPresent()) {
                return Optional.of(process);
            }
        }
        return Optional.empty();
    }

    /** Whether the log shows the start of a process after one time, and by another. */
    static boolean startsBetween(NodeLog log, long after, long until) {
        List<KafkaProcess> begun = begunBy(until, log);
        return begun.subList(Math.min(begunBy(after, log).size(), begun.size()), begun.size()).stream()
            .anyMatch(KafkaProcess::startSeen);
    }

    private static List<KafkaProcess> endedIn(List<KafkaProcess> processes, long from, long until) {
        return processes.stream().filter(process -> process.ending().filter(ending -> isIn(ending, from, until)).isPresent())
            .toList();
    }

    private static boolean isIn(Ending ending, long from, long until) {
        return ending.at().millis() >= from && ending.at().millis() <= until;
    }
}
