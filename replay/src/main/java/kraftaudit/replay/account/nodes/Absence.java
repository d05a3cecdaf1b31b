package kraftaudit.replay.account.nodes;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;

/**
 * One time when a node was away, from the metadata log and its own text logs together.
 *
 * @param culprit      the node at which the cause lies. That is the node itself, unless nobody could reach the active controller
 * @param lostTerm     its term as leader of the quorum, if that broke off when it went away
 * @param ending       how the process that was serving ended
 * @param failedStarts the starts that failed while it was away
 * @param cutStarts    those that something ended
 * @param reported     the line that shows the cause, if the process went on or the next one logged it
 * @param calls        the failed calls from or to the node that show the cause
 */
public record Absence(Notice notice, CauseKind cause, int culprit, Optional<Term> lostTerm, Optional<Ending> ending,
                      List<Ending> failedStarts, Optional<CutStarts> cutStarts, Optional<LogEvent> reported,
                      Optional<FailedCalls> calls, Onset onset) {
    static Absence unexplained(Notice notice, Optional<Term> lostTerm) {
        Onset onset = lostTerm.map(term -> Onset.at(term.last())).orElse(Onset.of(notice.time(), !notice.isLate()));
        return new Absence(notice, CauseKind.NOT_SHOWN, notice.node(), lostTerm, Optional.empty(), List.of(), Optional.empty(),
            Optional.empty(), Optional.empty(), onset);
    }

    Absence dated(Onset other) {
        return at(onset.refined(other));
    }

    Absence at(Onset other) {
        return new Absence(notice, cause, culprit, lostTerm, ending, failedStarts, cutStarts, reported, calls, other);
    }

    Absence until(OptionalLong back) {
        Notice longer = new Notice(node(), notice.type(), notice.at(), back, notice.newDisks(), notice.upSince(), notice.pause());
        return new Absence(longer, cause, culprit, lostTerm, ending, failedStarts, cutStarts, reported, calls, onset);
    }

    Absence as(CauseKind kind) {
        return new Absence(notice, kind, culprit, lostTerm, ending, failedStarts, cutStarts, reported, calls, onset);
    }

    Absence endedBy(Optional<Ending> end, List<Ending> failed, Optional<CutStarts> cut) {
        return new Absence(notice, cause, culprit, lostTerm, end, failed, cut, reported, calls, onset);
    }

    Absence reportedAs(CauseKind kind, LogEvent event) {
        return new Absence(notice, kind, culprit, lostTerm, ending, failedStarts, cutStarts, Optional.of(event), calls, onset);
    }

    Absence shownAs(CauseKind kind, FailedCalls failed) {
        return new Absence(notice, kind, culprit, lostTerm, ending, failedStarts, cutStarts, reported, Optional.of(failed),
            onset);
    }

    Absence causedBy(int other) {
        return new Absence(notice, cause, other, lostTerm, ending, failedStarts, cutStarts, reported, calls, onset);
    }

    public Blame blame() {
        if (isCutRestart()) {
            return cutStarts.orElseThrow().blame(culprit);
        }
        CauseKind kind = isFailedRestart() ? CauseKind.of(failedStarts.getLast()) : cause;
        return new Blame(kind, List.of(culprit));
    }

    public int node() {
        return notice.node();
    }

    public boolean lasts() {
        return notice.back().isEmpty();
    }

    /** Whether the files show a cause that nobody wanted. */
    public boolean isFault() {
        return family().isShown() || isStated() || isCutRestart();
    }

    /** Its kind, as far as it decides whether two faults are one. A power loss looks like a kill on a node that lost no data. */
    public CauseKind family() {
        return switch (blame().kind()) {
            case POWER_LOSS -> CauseKind.KILLED;
            case STOPPED -> CauseKind.NOT_SHOWN;
            default -> blame().kind();
        };
    }

    /** Whether a line of its text log states the error with which its process, or a start, failed. */
    public boolean isStated() {
        return !failedStarts.isEmpty() && (cause == CauseKind.STOPPED || !cause.isShown())
            || ending.filter(Ending::isFailure).isPresent();
    }

    /** Whether that is the end of its process, or of a start that followed. */
    public boolean includes(Ending end) {
        return ending.equals(Optional.of(end)) || failedStarts.contains(end)
            || cutStarts.filter(cut -> cut.include(end)).isPresent();
    }

    /** The line of a text log that shows its cause. */
    public Optional<LogLine> line() {
        return reported.map(LogEvent::line).or(() -> ending.map(Ending::line)).or(() -> calls.map(FailedCalls::line));
    }

    /** All that it {@link #includes}. */
    public Stream<Ending> endings() {
        Stream<Ending> cut = cutStarts.stream().flatMap(starts -> starts.ended().stream())
            .flatMap(start -> start.ending().stream());
        return Stream.concat(ending.stream(), Stream.concat(failedStarts.stream(), cut));
    }

    /** Whether both can have begun at the same moment. */
    public boolean beginsWith(Absence other) {
        return overlaps(other) && Math.max(workedUntil(), other.workedUntil()) - Math.min(from(),
            other.from()) <= NodeStates.SAME_MOMENT_MS;
    }

    /** A node that vanished together with one that lost power has lost it too, even if its disk does not show that. */
    public static List<Absence> withPowerLoss(List<Absence> all) {
        List<Absence> powerless = all.stream().filter(absence -> absence.cause == CauseKind.POWER_LOSS).toList();
        return all.stream().map(absence -> absence.cause == CauseKind.KILLED && !absence.isKilledInShutdown()
            && powerless.stream().anyMatch(absence::beginsWith) ? absence.as(CauseKind.POWER_LOSS) : absence).toList();
    }

    /**
     * Whether two detectors have noticed one event. A process ends once, and until then has one fault at a time. The next can
     * strike before the node is back, so what counts is the time for which the cause was at work.
     */
    public boolean isSameAs(Absence other) {
        if (node() != other.node()) {
            return false;
        }
        if (lasts() && other.lasts() && !hasWoken() && !other.hasWoken()) {
            return true;
        }
        if (ending.isPresent() && other.ending.isPresent()) {
            return ending.equals(other.ending);
        }
        if (!isFault() || !other.isFault()) {
            return overlaps(other);
        }
        if (isOfOtherProcess(other) || other.isOfOtherProcess(this)) {
            return false;
        }
        long shared = Math.min(causeUntil(), other.causeUntil()) - Math.max(causeFrom(), other.causeFrom());
        long shorter = Math.min(causeUntil() - causeFrom(), other.causeUntil() - other.causeFrom());
        return shared >= Math.min(shorter / 2, NodeStates.SAME_MOMENT_MS);
    }

    /** A stretch that includes all its times. Two absences can only be {@link #isSameAs the same} if theirs overlap. */
    public Interval extent() {
        LongSummaryStatistics times = LongStream.of(workedUntil(), causeFrom(), from(), notice.time(), causeUntil(),
            notice.back().orElse(Long.MAX_VALUE), ending.map(end -> end.at().millis()).orElse(notice.time())).summaryStatistics();
        return new Interval(times.getMin(), times.getMax());
    }

    /** Whether it struck a process that went on or is the last, while the other absence is the end of one. */
    private boolean isOfOtherProcess(Absence other) {
        return other.ending.isPresent() && (isUnheard() || lackedBootstrapServer() || lasts() && !other.lasts());
    }

    /** A broker is only fenced when it has been silent for a while. */
    private long causeFrom() {
        boolean fenced = notice.isOfFencing() && notice.at().offset() >= 0;
        return fenced && isMissedLate() ? Math.min(from(), notice.time() - NodeStates.SAME_MOMENT_MS) : from();
    }

    private long causeUntil() {
        return woke().orElse(notice.back().orElse(Long.MAX_VALUE));
    }

    public boolean overlaps(Absence other) {
        return from() <= other.notice.back().orElse(Long.MAX_VALUE) && other.from() <= notice.back().orElse(Long.MAX_VALUE);
    }

    /** Whether nothing was wrong with the node itself. */
    public boolean isCausedByLeader() {
        return culprit != node();
    }

    public boolean isStall() {
        return notice.type() == Notice.Type.STALL || notice.type() == Notice.Type.LOST_LEAD;
    }

    /** Whether its process is known to have gone on. */
    public boolean isUnheard() {
        return cause == CauseKind.FROZEN || cause == CauseKind.CUT_OFF || cause == CauseKind.SLOW_NETWORK;
    }

    /** Whether it has failed while its text log shows no end of the process: it is unheard, or refuses connections. */
    public boolean isSilent() {
        return isUnheard() && !hasWoken() || cause == CauseKind.KILLED && calls.isPresent();
    }

    /** Whether a frozen process has gone on. Its broker is still fenced if the quorum has had no leader since. */
    public boolean hasWoken() {
        return woke().isPresent();
    }

    /** When a frozen process went on, if a line or a record shows that. */
    OptionalLong woke() {
        return resigned().or(() -> standstill().map(still -> still.from() + still.millis())).stream().mapToLong(time -> time)
            .findFirst();
    }

    /** A frozen leader resigns as soon as it wakes. */
    private Optional<Long> resigned() {
        return reported.filter(event -> event.is(Stalls.LOST_LEAD)).map(event -> event.first().millis());
    }

    boolean wasFrozenAt(long time) {
        return woke().stream().anyMatch(woke -> new Standstill(from(), woke - from()).explains(time));
    }

    /** Whether it can have begun by a time, and had not ended. */
    public boolean covers(long time) {
        return workedUntil() <= time + NodeStates.SAME_MOMENT_MS && time <= notice.back().orElse(time);
    }

    /** Whether it began when a term broke off. */
    public boolean canHaveEnded(Term term) {
        return lostTerm.equals(Optional.of(term)) || term.brokeOff() && covers(term.last())
            && term.last() - from() <= NodeStates.SAME_MOMENT_MS;
    }

    /** Whether it began some time before {@link #from}, because nothing dates it but the moment when it was missed. */
    public boolean isMissedLate() {
        return !onset.exact() && ending.filter(Ending::isFailure).isEmpty() && cause != CauseKind.STOPPED;
    }

    /** Whether the node's text log shows a shutdown at the very time when it began. */
    public boolean beginsWithShutdown() {
        return cause == CauseKind.STOPPED
            && ending.filter(end -> Math.abs(end.at().millis() - from()) <= NodeStates.SAME_MOMENT_MS).isPresent();
    }

    /** Whether the node was shut down, and a start failed after that. */
    public boolean isFailedRestart() {
        return cause == CauseKind.STOPPED && !failedStarts.isEmpty();
    }

    /** Whether the node was shut down, and something kept ending its starts after that. */
    public boolean isCutRestart() {
        return cause == CauseKind.STOPPED && failedStarts.isEmpty() && cutStarts.isPresent();
    }

    /** Whether it is a voter whose link carries votes, but is too slow for its fetches. */
    public boolean isHeldBack() {
        return cause == CauseKind.SLOW_NETWORK && calls.filter(Contacts::showSlowLink).isPresent();
    }

    /** Whether the process worked on after its term. Then it had lost the lead for another reason. */
    boolean outlivedTerm() {
        if (cause == CauseKind.CUT_OFF) {
            // The others would soon have elected one of themselves.
            return lostTerm.filter(term -> term.successor().orElseThrow() - term.last() > Contacts.SOON_MS).isPresent();
        }
        Optional<Long> worked = ending.map(end -> end.stated().map(LogEvent::first).orElse(end.at()).millis())
            .or(() -> reported.flatMap(Standstill::of).map(Standstill::from));
        return lostTerm.isPresent() && worked.orElse(0L) - lostTerm.get().last() > NodeStates.SAME_MOMENT_MS;
    }

    /** Whether its broker was fenced well before the process was stopped or killed. That end cannot be the cause. */
    boolean wasFencedBeforeItsEnd() {
        return notice.isOfFencing() && !lasts() && ending.filter(end -> !end.isFailure())
            .map(end -> end.stated().map(LogEvent::first).orElse(end.at()).millis())
            .filter(ended -> ended - notice.time() > Contacts.SOON_MS).isPresent();
    }

    /** Whether it ran, and did not find the leader through the bootstrap servers with which it had started. */
    public boolean lackedBootstrapServer() {
        return cause == CauseKind.SETTING && calls.isPresent();
    }

    /** Whether it was asked to stop, and was not given the time to finish. */
    public boolean isKilledInShutdown() {
        return cause == CauseKind.KILLED && ending.filter(end -> end.kind() == Ending.Kind.SHUTDOWN_UNFINISHED).isPresent();
    }

    /** Whether the node has other files than it had left. */
    public boolean hasOtherDisk() {
        return cause == CauseKind.DISK_REPLACED || cause == CauseKind.DISK_RESTORED;
    }

    /** When it began. A line that states a failure outranks every other sign. */
    public long from() {
        return ending.filter(Ending::isFailure).map(failure -> failure.at().millis())
            .map(halt -> notice.isEndOfCopy() ? halt : Math.min(halt, notice.time())).orElse(onset.time());
    }

    /** Whether the node is shown to have worked between a time and this absence. */
    public boolean workedAfter(long time) {
        return notice.upSince() > time || onset.alive() > time;
    }

    /** The earliest time at which it can have begun. */
    public long workedUntil() {
        if (!isMissedLate()) {
            return from();
        }
        long noticedWithin = calls.isPresent() ? Contacts.REPEATED_WITHIN_MS : Absences.FENCED_WITHIN_MS;
        return ending.map(end -> end.at().millis()).orElse(Math.max(onset.alive(), from() - noticedWithin));
    }

    /** For how many milliseconds it stood still; empty unless both ends of that time are known. */
    public OptionalLong frozenFor() {
        if (resigned().isPresent()) {
            return OptionalLong.of(resigned().get() - from());
        }
        return standstill().stream().mapToLong(Standstill::millis).findFirst();
    }

    Optional<Standstill> standstill() {
        return reported.flatMap(Standstill::of).filter(still -> still.explains(notice.time()))
            .or(() -> notice.pause().map(Notice.Pause::time));
    }

    /** Whether something shows that it was not part of planned work. */
    public boolean isAbrupt() {
        return hasOtherDisk() || isKilledInShutdown() || endedWithoutShutdown() || ending.isEmpty() && lostTerm.isPresent();
    }

    /** Whether its text log shows that, whatever its fencing looks like. */
    public boolean endedWithoutShutdown() {
        return ending.filter(end -> end.kind() == Ending.Kind.VANISHED || end.isFailure()).isPresent();
    }
}
