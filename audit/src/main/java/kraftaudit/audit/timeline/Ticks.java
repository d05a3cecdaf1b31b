package kraftaudit.audit.timeline;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Round places on an axis, with their text. */
final class Ticks {
    private static final long[] TIME_STEPS =
        {1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000,
        120_000, 300_000, 600_000, 900_000, 1_800_000, 3_600_000, 7_200_000, 10_800_000, 21_600_000, 43_200_000, 86_400_000,
        172_800_000, 604_800_000, 1_209_600_000, 2_592_000_000L, 7_776_000_000L, 31_536_000_000L, 157_680_000_000L};
    private static final DateTimeFormatter MILLIS = formatter("HH:mm:ss.SSS");
    private static final DateTimeFormatter SECONDS = formatter("HH:mm:ss");
    private static final DateTimeFormatter MINUTES = formatter("HH:mm");
    private static final DateTimeFormatter MINUTES_OF_DAYS = formatter("MM-dd HH:mm");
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
        long step = viewport.axis() == Axis.OFFSET ? offsetStep(least) : timeStep(least);
        boolean oneDay = !day(viewport, zone).isEmpty();
        // Ticks are round on the clocks of the zone.
        long ahead = viewport.axis() == Axis.OFFSET ? 0
            : 1000L * zone.getRules().getOffset(Instant.ofEpochMilli((long) viewport.from())).getTotalSeconds();
        long first = (long) Math.ceil((viewport.from() + ahead) / step) * step - ahead;
        List<Tick> ticks = new ArrayList<>();
        for (long at = first; at <= viewport.to() && ticks.size() < 1000; at += step) {
            if (viewport.axis() == Axis.TIME) {
                ticks.add(new Tick(at, time(at, step, oneDay, zone)));
            } else if (at == 0 || at - 0.5 >= viewport.from()) {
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

    private static long timeStep(double least) {
        for (long step : TIME_STEPS) {
            if (step >= least) {
                return step;
            }
        }
        return TIME_STEPS[TIME_STEPS.length - 1];
    }

    /** The day of everything in view; empty if there is more than one. */
    static String day(Viewport viewport, ZoneId zone) {
        DateTimeFormatter days = DAYS.withZone(zone);
        String first = days.format(Instant.ofEpochMilli((long) viewport.from()));
        return viewport.axis() == Axis.TIME && first.equals(days.format(Instant.ofEpochMilli((long) viewport.to()))) ? first : "";
    }

    private static String time(long at, long step, boolean oneDay, ZoneId zone) {
        DateTimeFormatter form = step < 1_000 ? MILLIS : step < 60_000 ? SECONDS : step >= 86_400_000 ? DAYS
            : oneDay ? MINUTES : MINUTES_OF_DAYS;
        return form.withZone(zone).format(Instant.ofEpochMilli(at));
    }

    /** A place on an axis in full: an offset, or a time in UTC with milliseconds. */
    static String text(Axis axis, double place) {
        return axis == Axis.OFFSET ? Long.toString((long) Math.floor(place)) : FULL.format(Instant.ofEpochMilli((long) place));
    }
}
