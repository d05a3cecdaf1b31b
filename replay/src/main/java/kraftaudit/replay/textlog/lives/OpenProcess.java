package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.Startup;

/** Collects the lines of one process, and decides how it ended. */
final class OpenProcess {
    /** From the first line of a start to that of its controller, its broker or its Raft client. */
    private static final long UNTIL_FIRST_PART = 30_000;
    private static final int LINES_UNTIL_FIRST_PART = 10;
    private static final long AT_ONCE = 1_000;
    private static final int RETRIES_A_SECOND = 5;
    /** Other threads can still log while one halts the process. A later line shows that it did not end. */
    private static final long HALT_TAKES = 5_000;
    /** The same for an orderly exit, unless the log shows that the shutdown finished. */
    private static final long EXIT_TAKES = 10 * 60_000;

    private final LogCoverage coverage;
    private final LogTime first;
    private final LogLine line;
    private final List<LogEvent> events = new ArrayList<>();
    private final List<LogEvent> unknownComplaints = new ArrayList<>();
    private final Set<String> seen = new LinkedHashSet<>();
    private final Set<String> incarnations = new LinkedHashSet<>();
    private final LogLoading loading = new LogLoading();
    private LogTime last;
    private LogLine lastLine;
    private Optional<ServerSettings> settings = Optional.empty();
    private Optional<String> jarRelease = Optional.empty();

    OpenProcess(Mark mark, LogCoverage coverage) {
        this.coverage = coverage;
        first = mark.time();
        line = mark.line();
        last = first;
        lastLine = line;
    }

    void add(Mark mark) {
        switch (mark) {
            case Mark.Facts facts -> {
                Run run = facts.run();
                settings = run.settings == null ? settings : Optional.of(run.settings);
                jarRelease = run.jarRelease.isEmpty() ? jarRelease : Optional.of(run.jarRelease);
                loading.add(run.loading);
                unknownComplaints.addAll(facts.complaints());
                Optional.ofNullable(run.controllerIncarnation).ifPresent(incarnations::add);
                return;
            }
            case Mark.Event marked -> {
                events.add(marked.event());
                marked.event().message().ifPresent(known -> seen.add(known.id()));
                marked.event().field(Field.INCARNATION).ifPresent(incarnations::add);
            }
            case Mark.Edge _, Mark.Restart _ -> { }
        }
        last = mark.time();
        lastLine = mark.line();
    }

    boolean has(String id) {
        return seen.contains(id);
    }

    boolean startSeen() {
        return has(Life.START) || has(Life.CONTROLLER_STARTS) || has(Life.BROKER_STARTS);
    }

    LogTime first() {
        return first;
    }

    /** Whether a Raft client that starts at a time is this process's own. */
    boolean isStartingAt(LogTime time) {
        return time.equals(first) || startSeen() && !has(Life.READY) && statedEnding().isEmpty();
    }

    boolean beginsAt(LogLine other) {
        return line.equals(other);
    }

    /** Whether a failed start is that of a later process. An excerpt can have only the errors, and no line of any start. */
    boolean hadFailedBefore(LogEvent event) {
        return isFailedStart(event) && !startSeen() && event.first().millis() - last.millis() > Processes.GIVING_UP_TAKES
            && lastOf(OpenProcess::isFailedStart).isPresent();
    }

    /**
     * Whether a failed start follows the end of this process, which had started well. A container formats its disk before Kafka
     * logs a first line, so the exception of that step can be all that is left of a start.
     *
     * @param endsLog whether nothing was logged at a later time
     */
    boolean wasOverBefore(LogEvent event, boolean endsLog) {
        return isFailedStart(event) && has(Life.READY) && (has(Life.STOPPED) || endsLog && event.exception().isPresent());
    }

    private static boolean isFailedStart(LogEvent event) {
        return event.role() == Role.FAILED_START && !event.mayBeForged();
    }

    /** Whether its lines follow those of a process with later times in one file. Then the clock was set back between them. */
    boolean isWrittenAfter(OpenProcess other) {
        return startSeen() && line.file().equals(other.line.file()) && line.file().equals(lastLine.file())
            && other.line.number() < line.number() && line.number() < lastLine.number();
    }

    /** Gives up a halt that was logged during its start, if it went on. That line can only be of another process. */
    Optional<LogEvent> releaseOutlivedHalt() {
        Optional<LogEvent> halt = firstOf(Life.READY).flatMap(ready -> lastOf(event -> event.role() == Role.HALT
            && ready.first().millis() - event.last().millis() > HALT_TAKES));
        halt.ifPresent(events::remove);
        return halt;
    }

    /** When it may have started. Without its first line, what came just before its other lines can be its own. */
    long startedFrom() {
        return has(Life.START) ? first.millis() : first.millis() - UNTIL_FIRST_PART;
    }

    /** @param next the later process that has replaced it */
    KafkaProcess closeBefore(OpenProcess next) {
        // If the first line of the next start is missing, so can be the shutdown before it.
        boolean beginsFile = next.line.number() <= LINES_UNTIL_FIRST_PART;
        boolean lacksLines = !next.has(Life.START) && (has(Life.START) || beginsFile);
        return close(Optional.of(next.first),
            lacksLines ? OptionalLong.empty() : OptionalLong.of(Math.min(last.millis(), next.startedFrom())));
    }

    /** @param next when a later process has replaced it */
    KafkaProcess close(Optional<LogTime> next) {
        return close(next, OptionalLong.of(last.millis()));
    }

    /** @param ended from when on the log would have to show its end; empty if it is known to lack lines */
    private KafkaProcess close(Optional<LogTime> next, OptionalLong ended) {
        boolean succeeded = next.isPresent();
        Optional<String> release = firstOf(Life.RELEASE).flatMap(event -> event.field(Field.RELEASE)).or(() -> jarRelease);
        Optional<Ending> ending = statedEnding();
        if (ending.isEmpty() && succeeded) {
            boolean wouldShowEnd = ended.stream().anyMatch(from -> (startSeen() || from >= first.millis())
                && coverage.covers(LogCoverage.Lines.LIFE, Math.max(first.millis(), from), next.get().millis()));
            Ending.Kind kind = wouldShowEnd ? Ending.Kind.VANISHED : Ending.Kind.NOT_SHOWN;
            ending = Optional.of(new Ending(kind, last, lastLine, Optional.empty(), Optional.empty()));
        }
        return new KafkaProcess(startSeen(), has(Life.CONTROLLER_STARTS), first, line, last,
            firstOf(Life.READY).map(LogEvent::first), release, List.copyOf(incarnations), settings, ending, startup(ending),
            succeeded ? List.of() : reported());
    }

    /** Empty unless the log would show the end of the start. */
    private Optional<Startup> startup(Optional<Ending> ending) {
        if (!startSeen() || has(Life.READY)) {
            return Optional.empty();
        }
        Startup startup = loading.startup(has(Life.REGISTERED));
        // Loading one large partition can take minutes without a line.
        boolean endsEarly = ending.isEmpty() && startup.phase() != Startup.Phase.LOADING_LOGS && coverage.wentOnAfter(last);
        boolean isShown = ending.filter(Ending::isFailure).isPresent()
            || isCovered(first, last) && !endsEarly && ending.filter(end -> end.kind() == Ending.Kind.NOT_SHOWN).isEmpty();
        return isShown ? Optional.of(startup) : Optional.empty();
    }

    private boolean isCovered(LogTime from, LogTime until) {
        return coverage.covers(LogCoverage.Lines.LIFE, from.millis(), until.millis());
    }

    private List<LogEvent> reported() {
        return Stream.concat(events.stream(), unknownComplaints.stream())
            .filter(event -> event.role() != Role.LIFE && !event.role().isFatal()).toList();
    }

    Optional<Ending> statedEnding() {
        Optional<LogEvent> signal = firstOf(Life.SIGNAL);
        Optional<LogEvent> stopped = lastOf(event -> event.is(Life.STOPPED))
            .filter(event -> last.millis() - event.first().millis() <= EXIT_TAKES);
        Optional<LogEvent> ready = firstOf(Life.READY);
        List<LogEvent> fatal = events.stream().filter(event -> endsProcess(event, ready, stopped)).toList();
        // A signal during a start makes the start fail, but the signal is the cause.
        boolean signalFirst = signal.isPresent() && !fatal.isEmpty() && signal.get().first().compareTo(fatal.get(0).first()) <= 0;
        if (!fatal.isEmpty() && !(signalFirst && stopped.isPresent())) {
            return Optional.of(failure(fatal, ready.isEmpty() && startSeen()));
        }
        if (stopped.isPresent()) {
            return Optional.of(new Ending(Ending.Kind.STOPPED, stopped.get().first(), signal.orElse(stopped.get()).line(), signal,
                Optional.empty()));
        }
        Optional<LogEvent> begun = lastOf(event -> event.is(Life.SHUTDOWN_BEGINS))
            .filter(event -> last.millis() - event.first().millis() <= EXIT_TAKES);
        return signal.or(() -> begun)
            .map(event -> new Ending(Ending.Kind.SHUTDOWN_UNFINISHED, last, event.line(), signal, Optional.empty()));
    }

    /** A fatal line only counts if the process really ends with it. A client can forge the line, but not the silence after it. */
    private boolean endsProcess(LogEvent event, Optional<LogEvent> ready, Optional<LogEvent> stopped) {
        Role role = event.role();
        if (!role.isFatal() || role == Role.FAILED_START && ready.isPresent()) {
            return false;
        }
        long silentAfter = last.millis() - event.last().millis();
        if (role == Role.HALT) {
            return silentAfter <= HALT_TAKES;
        }
        boolean shutDown = stopped.isPresent() && stopped.get().first().compareTo(event.first()) >= 0;
        return silentAfter <= HALT_TAKES || shutDown || beginsShutdown(event) || role == Role.FAILED_START && startSeen();
    }

    /** Without a quorum, the shutdown after a fatal error can go on for minutes. */
    private boolean beginsShutdown(LogEvent fatal) {
        return !fatal.mayBeForged() && !has(Life.SIGNAL)
            && firstOf(Life.SHUTDOWN_BEGINS).filter(begun -> followsAtOnce(begun, fatal)).isPresent();
    }

    private static boolean followsAtOnce(LogEvent later, LogEvent earlier) {
        long delay = later.first().millis() - earlier.last().millis();
        return delay >= 0 && delay <= AT_ONCE;
    }

    private Ending failure(List<LogEvent> fatal, boolean whileStarting) {
        // The first fatal line is nearest to the cause. The later ones pass it on, unless only they have a known exception.
        LogEvent earliest = fatal.get(0);
        boolean tells = earliest.reason().isPresent() || !earliest.message().orElseThrow().after().isEmpty();
        LogEvent stated = tells ? earliest
            : fatal.stream().filter(event -> event.reason().isPresent()).findFirst().orElse(earliest);
        boolean failedStart = whileStarting || stated.role() == Role.FAILED_START;
        return new Ending(failedStart ? Ending.Kind.FAILED_START : Ending.Kind.HALTED, stated.first(), stated.line(),
            Optional.of(stated), explanation(stated));
    }

    private Optional<LogEvent> explanation(LogEvent stated) {
        for (String id : stated.known().orElseThrow().after()) {
            Optional<LogEvent> earlier = lastOf(event -> event.is(id) && !isNoise(event)
                && event.first().compareTo(stated.first()) <= 0
                && stated.first().millis() - event.last().millis() <= Burst.GAP);
            if (earlier.isPresent()) {
                return earlier;
            }
        }
        // An exception without a message only passes on the error that was just logged.
        boolean saysNothing = stated.reason().isEmpty()
            && stated.exception().filter(root -> root.message().isEmpty()).isPresent();
        return lastOf(event -> saysNothing && !event.role().isFatal() && event.exception().isPresent()
            && event.level() == LogLevel.ERROR && followsAtOnce(stated, event));
    }

    /** Health checks and scanners send invalid requests too, but only another node retries many times a second. */
    private static boolean isNoise(LogEvent event) {
        long seconds = (event.last().millis() - event.first().millis()) / 1000 + 1;
        return event.is("WRONG_PROTOCOL") && event.count() < RETRIES_A_SECOND * seconds;
    }

    private Optional<LogEvent> firstOf(String id) {
        return has(id) ? events.stream().filter(event -> event.is(id)).findFirst() : Optional.empty();
    }

    private Optional<LogEvent> lastOf(Predicate<LogEvent> wanted) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (wanted.test(events.get(i))) {
                return Optional.of(events.get(i));
            }
        }
        return Optional.empty();
    }
}
