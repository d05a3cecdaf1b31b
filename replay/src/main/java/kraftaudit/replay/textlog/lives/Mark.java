package kraftaudit.replay.textlog.lives;

import java.util.List;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;

/** Something on a node's clock that belongs to whichever process was running then. */
sealed interface Mark {
    LogTime time();

    LogLine line();

    /** An entry that matters. */
    record Event(LogEvent event) implements Mark {
        @Override
        public LogTime time() {
            return event.first();
        }

        @Override
        public LogLine line() {
            return event.line();
        }
    }

    /** The first or the last line of a run. */
    record Edge(LogTime time, LogLine line) implements Mark {
    }

    /** The Raft client starts again, in a log that lacks the other lines of that start. */
    record Restart(LogTime time, LogLine line) implements Mark {
    }

    /** What a run that begins with a start, or continues one, knows about its process. */
    record Facts(LogTime time, LogLine line, Run run, List<LogEvent> complaints) implements Mark {
    }
}
