package kraftaudit.replay.textlog;

import java.util.Optional;

/**
 * How a process ended.
 *
 * @param at     the time of the line that shows the end. A process that vanished ended at some time after it
 * @param stated the line that gives the cause: a signal, or a fatal error
 * @param before an earlier line of the same process that tells what the fatal error refers to
 */
public record Ending(Kind kind, LogTime at, LogLine line, Optional<LogEvent> stated, Optional<LogEvent> before) {
    /** The ways in which a process ends. */
    public enum Kind {
        /** It shut down completely. */
        STOPPED,
        /** It was asked to stop, but its log ends before the shutdown does. */
        SHUTDOWN_UNFINISHED,
        /** It ended with a fatal error before it had finished starting. */
        FAILED_START,
        /** It ended with a fatal error later, or the kernel says that it killed it. */
        HALTED,
        /** Another process follows, although the log would show a shutdown or a fatal error. It was killed, or lost power. */
        VANISHED,
        /** Another process follows, and the lines that would show how this one ended can be missing. */
        NOT_SHOWN
    }

    /** Whether a line states a fatal error. */
    public boolean isFailure() {
        return kind == Kind.FAILED_START || kind == Kind.HALTED;
    }

    /** Whether a line shows the end. Otherwise it came at some time between the last line and the next start. */
    public boolean isLogged() {
        return kind != Kind.VANISHED && kind != Kind.NOT_SHOWN;
    }

    /** The line that comes closest to the root of the matter. */
    public Optional<LogEvent> cause() {
        return before.or(() -> stated);
    }
}
