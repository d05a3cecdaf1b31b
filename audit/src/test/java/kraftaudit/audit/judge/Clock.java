package kraftaudit.audit.judge;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.stream.Collectors;

/** Writes times as they are in the text logs of a history, without the date. */
final class Clock {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private Clock() {
    }

    static String of(When when) {
        return "[" + of(when.earliest()) + ", " + of(when.latest()) + "]";
    }

    static String of(Lasting state) {
        return "from " + of(state.from()) + (state.until() == null ? " to the end" : " until " + of(state.until()));
    }

    static String of(Collection<? extends Lasting> states) {
        return states.isEmpty() ? "never" : states.stream().map(Clock::of).collect(Collectors.joining(", and "));
    }

    private static String of(Instant time) {
        return time == null ? "open" : TIME.format(time);
    }
}
