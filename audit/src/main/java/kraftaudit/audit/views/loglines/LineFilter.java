package kraftaudit.audit.views.loglines;

import java.util.Optional;
import kraftaudit.replay.textlog.LogLevel;

/**
 * Which lines are wanted.
 *
 * @param source one of {@link LogLines#sources}; empty for all
 * @param level  the lowest one
 * @param text   what a line or its continuation contains, in any case; empty for all lines
 */
public record LineFilter(Optional<String> source, LogLevel level, String text) {
    public static final LineFilter ALL = new LineFilter(Optional.empty(), LogLevel.TRACE, "");
}
