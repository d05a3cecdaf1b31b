package kraftaudit.replay.textlog;

import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * When a line was written.
 *
 * @param written milliseconds since 1970 on the node's wall clock, as if that clock showed UTC; negative if the line has no time
 * @param offset  how far that clock was ahead of UTC; empty if nothing shows it
 */
public record LogTime(long written, Optional<ZoneOffset> offset) implements Comparable<LogTime> {
    /** The time of a line that has none. */
    public static final LogTime UNKNOWN = new LogTime(-1, Optional.empty());

    /** Whether the line has a time. */
    public boolean isKnown() {
        return written >= 0;
    }

    /** Milliseconds since 1970 in UTC; empty if the time or its zone is unknown. */
    public OptionalLong utc() {
        return isKnown() && offset.isPresent() ? OptionalLong.of(millis()) : OptionalLong.empty();
    }

    /** The time in UTC if the zone is known, otherwise as written. It orders the lines of one node. */
    public long millis() {
        return offset.isPresent() ? written - offset.get().getTotalSeconds() * 1000L : written;
    }

    /** How much later the line can have been written. Some layouts, such as Strimzi's, print only whole seconds. */
    public long inexact() {
        return written % 1000 == 0 ? 999 : 0;
    }

    @Override
    public int compareTo(LogTime other) {
        return Long.compare(millis(), other.millis());
    }
}
