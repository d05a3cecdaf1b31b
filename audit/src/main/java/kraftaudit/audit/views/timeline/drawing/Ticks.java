package kraftaudit.audit.views.timeline.drawing;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kraftaudit.audit.views.timeline.Axis;

/** Round places on an axis, with their text. */
public final class Ticks {
    static final int MOST = 1000;

    private static final DateTimeFormatter DAYS = formatter("yyyy-MM-dd");
    private static final DateTimeFormatter FULL = formatter("yyyy-MM-dd HH:mm:ss.SSS'Z'");

    private Ticks() {
    }

    private static DateTimeFormatter formatter(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    /** A place and the text beside it. */
    record Tick(double place, String text) {
    }

    /** The ticks in view, at least this many pixels apart. */
    static List<Tick> of(Viewport viewport, double apart, ZoneId zone) {
        double least = viewport.grain() * apart;
        if (viewport.axis() == Axis.TIME) {
            return CalendarTicks.of((long) viewport.from(), (long) viewport.to(), least, zone);
        }
        long step = offsetStep(least);
        List<Tick> ticks = new ArrayList<>();
        for (long at = (long) Math.ceil(viewport.from() / step) * step; at <= viewport.to() && ticks.size() < MOST; at += step) {
            if (at == 0 || at - 0.5 >= viewport.from()) {
                // A high watermark stands over the last record below it, so that it is inside what is in force there.
                ticks.add(new Tick(Math.max(0, at - 0.5), Long.toString(at)));
            }
        }
        return ticks;
    }

    private static long offsetStep(double least) {
        long power = 1;
        while (power < 1_000_000_000_000_000_000L) {
            for (int factor : new int[] {1, 2, 5}) {
                if (power * factor >= least) {
                    return power * factor;
                }
            }
            power *= 10;
        }
        return power;
    }

    /** The day at the left edge, if the view is shorter than a day or lies within one. Otherwise the ticks have dates. */
    static String day(Viewport viewport, ZoneId zone) {
        DateTimeFormatter days = DAYS.withZone(zone);
        String first = days.format(Instant.ofEpochMilli((long) viewport.from()));
        boolean isShort = CalendarTicks.isShort((long) viewport.from(), (long) viewport.to(), zone);
        return viewport.axis() == Axis.TIME && isShort ? first : "";
    }

    /** A time in full, in UTC. */
    public static String time(double place) {
        return FULL.format(Instant.ofEpochMilli((long) place));
    }
}
