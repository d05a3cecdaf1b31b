package kraftaudit.audit.views.timeline.drawing;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The ticks of a time axis. They fall on round times, days, months and years of a zone's calendar. */
final class CalendarTicks {
    private static final long SECOND = 1000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long MONTH = 28 * DAY;
    private static final long[] CLOCK_STEPS = {1, 2, 5, 10, 20, 50, 100, 200, 500, SECOND, 2 * SECOND, 5 * SECOND, 10 * SECOND,
        15 * SECOND, 30 * SECOND, MINUTE, 2 * MINUTE, 5 * MINUTE, 10 * MINUTE, 15 * MINUTE, 30 * MINUTE, HOUR, 2 * HOUR, 3 * HOUR,
        6 * HOUR, 12 * HOUR};
    private static final int[] MONTH_STEPS = {1, 3, 6, 12, 60, 600, 6000};
    private static final List<DayStep> DAY_STEPS = List.of(
        new DayStep(DAY, day -> true),
        new DayStep(2 * DAY, day -> day.getDayOfMonth() % 2 == 1 && day.getDayOfMonth() < day.lengthOfMonth()),
        new DayStep(7 * DAY, day -> day.getDayOfMonth() % 7 == 1 && day.getDayOfMonth() < 29),
        new DayStep(14 * DAY, day -> day.getDayOfMonth() == 1 || day.getDayOfMonth() == 15));

    private static final DateTimeFormatter MILLIS = formatter("HH:mm:ss.SSS");
    private static final DateTimeFormatter SECONDS = formatter("HH:mm:ss");
    private static final DateTimeFormatter MINUTES = formatter("HH:mm");
    private static final DateTimeFormatter MINUTES_OF_DAYS = formatter("MM-dd HH:mm");
    private static final DateTimeFormatter MONTHS = formatter("MMM yyyy");

    private CalendarTicks() {
    }

    /** @param apart the least time between two of its days */
    private record DayStep(long apart, Predicate<LocalDate> hasTick) {
    }

    private static DateTimeFormatter formatter(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
    }

    /** @param least milliseconds between two ticks */
    static List<Ticks.Tick> of(long from, long to, double least, ZoneId zone) {
        OptionalLong clockStep = LongStream.of(CLOCK_STEPS).filter(step -> step >= least).findFirst();
        if (clockStep.isPresent()) {
            return onClock(from, to, clockStep.getAsLong(), zone);
        }
        LocalDate first = LocalDate.ofInstant(Instant.ofEpochMilli(from), zone);
        Optional<DayStep> dayStep = DAY_STEPS.stream().filter(step -> step.apart() >= least).findFirst();
        if (dayStep.isPresent()) {
            return onDays(Stream.iterate(first, day -> day.plusDays(1)).filter(dayStep.get().hasTick()),
                DateTimeFormatter.ISO_LOCAL_DATE, from, to, zone);
        }
        int months = IntStream.of(MONTH_STEPS).filter(step -> step * MONTH >= least).findFirst()
            .orElse(MONTH_STEPS[MONTH_STEPS.length - 1]);
        LocalDate start = first.withDayOfMonth(1).minusMonths(Math.floorMod(first.getLong(ChronoField.PROLEPTIC_MONTH), months));
        return onDays(Stream.iterate(start, day -> day.plusMonths(months)), MONTHS, from, to, zone);
    }

    /** Whether one date beside the ruler, and one at midnight, are enough to tell the day of every tick. */
    static boolean isShort(long from, long to, ZoneId zone) {
        return to - from < HOUR || LocalDate.ofInstant(Instant.ofEpochMilli(from), zone)
            .equals(LocalDate.ofInstant(Instant.ofEpochMilli(to), zone));
    }

    private static List<Ticks.Tick> onDays(Stream<LocalDate> days, DateTimeFormatter form, long from, long to, ZoneId zone) {
        return days.map(day -> new Ticks.Tick(day.atStartOfDay(zone).toInstant().toEpochMilli(), form.format(day)))
            .dropWhile(tick -> tick.place() < from).takeWhile(tick -> tick.place() <= to).limit(Ticks.MOST).toList();
    }

    private static List<Ticks.Tick> onClock(long from, long to, long step, ZoneId zone) {
        boolean isShort = isShort(from, to, zone);
        // Steps of several hours are tried hour by hour, since the clocks can change in between.
        long stride = Math.min(step, HOUR);
        long ahead = SECOND * zone.getRules().getOffset(Instant.ofEpochMilli(from)).getTotalSeconds();
        List<Ticks.Tick> ticks = new ArrayList<>();
        for (long at = from + Math.floorMod(-from - ahead, stride); at <= to && ticks.size() < Ticks.MOST; at += stride) {
            LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(at), zone);
            if (step <= HOUR || local.getHour() % (step / HOUR) == 0) {
                boolean beginsDay = at > from && local.toLocalTime().equals(LocalTime.MIDNIGHT);
                ticks.add(new Ticks.Tick(at, form(step, isShort, beginsDay).format(local)));
            }
        }
        return ticks;
    }

    private static DateTimeFormatter form(long step, boolean isShort, boolean beginsDay) {
        if (beginsDay) {
            return DateTimeFormatter.ISO_LOCAL_DATE;
        }
        if (step < MINUTE) {
            return step < SECOND ? MILLIS : SECONDS;
        }
        return isShort ? MINUTES : MINUTES_OF_DAYS;
    }
}
