package kraftaudit.audit.views.loglines;

import java.util.Comparator;
import kraftaudit.replay.textlog.LogLine;

/**
 * A place in the merged order of all text logs. Lines of the same millisecond are in the order of their files.
 *
 * @param time in milliseconds since 1970; as written, if the zone of a log is unknown
 */
public record LinePosition(long time, LogLine line) implements Comparable<LinePosition> {
    private static final Comparator<LinePosition> ORDER = Comparator.comparingLong(LinePosition::time)
        .thenComparing(position -> position.line.file()).thenComparingLong(position -> position.line.number());

    /** Before all lines of a time. */
    public static LinePosition at(long time) {
        return new LinePosition(time, new LogLine("", 0));
    }

    @Override
    public int compareTo(LinePosition other) {
        return ORDER.compare(this, other);
    }
}
