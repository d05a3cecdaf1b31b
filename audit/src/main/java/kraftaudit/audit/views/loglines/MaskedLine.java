package kraftaudit.audit.views.loglines;

import java.util.List;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;

/**
 * An entry of a text log, without its secrets. Its text is still the user's, and can hold any character.
 *
 * @param writer the name of its node, or else of its container or its file
 * @param text   its first line, without the time, the level and the logger
 * @param logger empty if the entry names none
 * @param more   the lines that continue it, such as the beginning of a stack trace
 */
public record MaskedLine(LogLine line, String writer, LogTime time, LogLevel level, String text, String logger,
    List<String> more) {
    public MaskedLine {
        more = List.copyOf(more);
    }

    public LinePosition position() {
        return new LinePosition(time.millis(), line);
    }
}
