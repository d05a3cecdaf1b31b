package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;

/** Divides what one node logged into processes. */
final class Processes {
    /** How long a process that could not get its port or its directory takes to shut down. */
    static final long GIVING_UP_TAKES = 30_000;

    private final List<KafkaProcess> closed = new ArrayList<>();
    private final LogTime end;
    private final LogCoverage coverage;
    private OpenProcess current;
    /** The process before the current one, as long as it may still be running. */
    private OpenProcess previous;
    /** A process that failed beside the current one, and may still be writing its last lines. */
    private OpenProcess loser;
    private LogTime lost;
    /** The last process that was still running when another one started. */
    private OpenProcess survivor;

    private Processes(LogTime end, LogCoverage coverage) {
        this.end = end;
        this.coverage = coverage;
    }

    /**
     * @param marks       in order
     * @param isContinued whether a process of another cluster follows in the same log
     */
    static List<KafkaProcess> of(List<Mark> marks, LogCoverage coverage, boolean isContinued) {
        Processes processes = new Processes(marks.isEmpty() ? LogTime.UNKNOWN : marks.getLast().time(), coverage);
        marks.forEach(processes::accept);
        processes.closeOthers();
        if (processes.current != null) {
            processes.closed.add(processes.current.close(Optional.of(processes.end).filter(_ -> isContinued)));
        }
        return processes.closed.stream().sorted(Comparator.comparing(KafkaProcess::first)).toList();
    }

    private void accept(Mark mark) {
        LogEvent event = mark instanceof Mark.Event marked ? marked.event() : null;
        if (current == null) {
            current = new OpenProcess(mark, coverage);
        } else if (event != null && begins(event) || mark instanceof Mark.Restart && !current.isStartingAt(mark.time())) {
            closeOthers();
            previous = current;
            current = new OpenProcess(mark, coverage);
        }
        if (loser != null && (mark.time().millis() - lost.millis() > GIVING_UP_TAKES || event != null && event.is(Life.SIGNAL))) {
            closed.add(loser.close(Optional.empty()));
            loser = null;
        }
        (loser == null ? current : loser).add(mark);
        if (event != null && clashes(event) && previous != null && previous.statedEnding().isEmpty()) {
            loser = current;
            lost = mark.time();
            current = previous;
            survivor = previous;
            previous = null;
        }
    }

    /** The first line of a process is missing if its logger is turned off. Then a part of the server starts a second time. */
    private boolean begins(LogEvent event) {
        boolean partStarts = event.is(Life.CONTROLLER_STARTS) || event.is(Life.BROKER_STARTS);
        boolean followsOtherLines = !current.startSeen() && !current.beginsAt(event.line());
        return event.is(Life.START) || partStarts && (current.has(event.kind()) || followsOtherLines)
            || current.hadFailedBefore(event) || current.wasOverBefore(event, event.first().compareTo(end) >= 0);
    }

    /** A start that finds its port or its directory taken is no sign that the process before it has ended. */
    private boolean clashes(LogEvent event) {
        boolean taken = event.is(Life.PORT_IN_USE) || event.is(Life.DIRECTORY_LOCKED);
        return taken && event.role().isFatal() && !current.has(Life.READY);
    }

    private void closeOthers() {
        if (previous != null) {
            if (previous == survivor && previous.statedEnding().isEmpty()) {
                current.releaseOutlivedHalt().ifPresent(halt -> previous.add(new Mark.Event(halt)));
            }
            closed.add(previous.isWrittenAfter(current) ? previous.close(Optional.empty()) : previous.closeBefore(current));
        }
        if (loser != null) {
            closed.add(loser.close(Optional.empty()));
        }
        previous = null;
        loser = null;
    }
}
