package kraftaudit.audit.answers;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads moments as people type them and as they paste them from reports, {@code server.log} and dashboards. */
final class MomentParser {
    private static final int LONGEST = 300;
    /** A number can be a time only from 2020, before which there was no KRaft, to 2199. */
    private static final long FIRST_SECOND = 1_577_836_800L;
    private static final long LAST_SECOND = 7_258_118_399L;
    private static final String NUMBER = "[0-9]+|[1-9][0-9]{0,2}(?:[,_' \u00a0\u202f][0-9]{3})+";
    private static final Pattern OFFSET = Pattern.compile("(?i)(?:(high watermark )|((?:.*:)?offset(?:=|:? )))?(" + NUMBER + ")");
    private static final Pattern SECONDS = Pattern.compile("([0-9]{10})[.,]([0-9]{1,9})");
    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,9}) ?(s|m(?:in)?|h|d|w) ?");
    private static final Pattern BEFORE = Pattern.compile("-(?:" + AMOUNT.pattern() + "){1,4}");
    private static final Pattern MONTHS = Pattern.compile("^-[0-9]+ ?M(?![Ii])");
    private static final Pattern DATE = Pattern.compile("([0-9]{4})[-/]([0-9]{1,2})[-/]([0-9]{1,2})(?:(?:[Tt_]|,? )(.+))?");
    private static final Pattern COMPACT = Pattern.compile("^([0-9]{4})([0-9]{2})([0-9]{2})[Tt]([0-9]{2})([0-9]{2})([0-9]{2})");
    private static final Pattern CLOCK = Pattern.compile("(?i)([0-9]{1,2}):([0-9]{2})(?::([0-9]{2})(?:[.,]([0-9]{1,9}))?)?"
        + "(?: ?([ap])\\.?m\\b\\.?)? ?([a-z+-].*)?");
    /** Go and Java print the name of the zone after the offset, which says it all. */
    private static final Pattern NAME_AFTER_OFFSET = Pattern.compile("(?<=[0-9Z])( [A-Z]+|\\[[^\\]]+\\])$");

    private MomentParser() {
    }

    static Moment parse(String text, ZoneId zone, LocalDate latest) {
        Optional<Moment> moment;
        try {
            moment = text.length() > LONGEST ? Optional.empty() : read(DateSpellings.inIsoForm(plain(text), latest), zone);
        } catch (NumberFormatException | DateTimeException outOfRange) {
            moment = Optional.empty();
        }
        return moment.orElseThrow(() -> new IllegalArgumentException("expected " + Moment.FORMS + ", got '" + text + "'"));
    }

    private static String plain(String text) {
        return text.strip().replaceAll("\\s+", " ").replaceFirst("[,;.]$", "").replaceFirst("^\\[(.*)]$", "$1");
    }

    private static Optional<Moment> read(String text, ZoneId zone) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.equals("end")) {
            return Optional.of(Moment.END);
        }
        Matcher offset = OFFSET.matcher(text);
        if (offset.matches()) {
            long number = Long.parseLong(offset.group(3).replaceAll("[^0-9]", ""));
            return Optional.of(offset.group(2) != null ? new Moment.AtRecord(Math.min(number, Long.MAX_VALUE - 1))
                : text.matches("[0-9]+") ? number(number, zone) : new Moment.Offset(number));
        }
        Matcher seconds = SECONDS.matcher(text);
        if (seconds.matches()) {
            return Optional.of(new Moment.Time(Instant.ofEpochSecond(Long.parseLong(seconds.group(1)), nanos(seconds.group(2))),
                Duration.ofMillis(1)));
        }
        if (BEFORE.matcher(lower).matches()) {
            if (MONTHS.matcher(text).find()) {
                throw new IllegalArgumentException("'" + text + "' could mean months or minutes; write m for minutes, or give "
                    + "days, such as 90d");
            }
            return Optional.of(before(lower));
        }
        Matcher date = DATE.matcher(COMPACT.matcher(text).replaceFirst("$1-$2-$3T$4:$5:$6"));
        if (!date.matches()) {
            return clock(text, zone).map(Moment.class::cast);
        }
        LocalDate day = LocalDate.of(Integer.parseInt(date.group(1)), Integer.parseInt(date.group(2)),
            Integer.parseInt(date.group(3)));
        String rest = date.group(4);
        if (rest == null || Character.isLetter(rest.charAt(0)) || rest.startsWith("+") || rest.startsWith("-")) {
            return Optional.of(day(day, rest == null ? zone : ZoneNames.parse(rest)));
        }
        return clock(rest, zone).map(clock -> time(day, clock));
    }

    private static Moment number(long number, ZoneId zone) {
        if (number >= FIRST_SECOND && number <= LAST_SECOND) {
            return new Moment.OffsetOrTime(number, new Moment.Time(Instant.ofEpochSecond(number), Duration.ofSeconds(1)));
        }
        if (number / 1000 >= FIRST_SECOND && number / 1000 <= LAST_SECOND) {
            return new Moment.OffsetOrTime(number, new Moment.Time(Instant.ofEpochMilli(number), Duration.ofMillis(1)));
        }
        try {
            return number < 2020_01_01 || number > 2199_12_31 ? new Moment.Offset(number) : new Moment.OffsetOrTime(number,
                day(LocalDate.of((int) number / 10_000, (int) number / 100 % 100, (int) number % 100), zone));
        } catch (DateTimeException noDate) {
            return new Moment.Offset(number);
        }
    }

    private static Moment before(String text) {
        Duration sum = Duration.ZERO;
        Duration unit = Duration.ZERO;
        for (MatchResult amount : AMOUNT.matcher(text).results().toList()) {
            unit = switch (amount.group(2)) {
                case "s" -> Duration.ofSeconds(1);
                case "h" -> Duration.ofHours(1);
                case "d" -> Duration.ofDays(1);
                case "w" -> Duration.ofDays(7);
                default -> Duration.ofMinutes(1);
            };
            sum = sum.plus(unit.multipliedBy(Long.parseLong(amount.group(1))));
        }
        return new Moment.Before(sum, unit);
    }

    private static Moment.Time day(LocalDate day, ZoneId zone) {
        ZonedDateTime start = day.atStartOfDay(zone);
        return new Moment.Time(start.toInstant(), Duration.between(start, day.plusDays(1).atStartOfDay(zone)));
    }

    private static Moment time(LocalDate day, Moment.Clock clock) {
        List<ZoneOffset> offsets = clock.zone().getRules().getValidOffsets(day.atTime(clock.clock()));
        if (offsets.size() != 1) {
            throw new IllegalArgumentException("the clocks changed in " + clock.zone() + " on " + day + ", and " + clock.clock()
                + (offsets.isEmpty() ? " was skipped" : " came twice; add " + offsets.get(0) + " or " + offsets.get(1)));
        }
        return new Moment.Time(clock.on(day), clock.unit());
    }

    /** Without seconds a time is a whole minute, without fractions a whole second. */
    private static Optional<Moment.Clock> clock(String text, ZoneId zone) {
        Matcher form = CLOCK.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        int hour = Integer.parseInt(form.group(1));
        if (form.group(5) != null) {
            if (hour < 1 || hour > 12) {
                return Optional.empty();
            }
            hour = hour % 12 + (form.group(5).equalsIgnoreCase("p") ? 12 : 0);
        }
        LocalTime time = LocalTime.of(hour, Integer.parseInt(form.group(2)),
            form.group(3) == null ? 0 : Integer.parseInt(form.group(3)), form.group(4) == null ? 0 : nanos(form.group(4)));
        Duration unit = Duration.ofMillis(form.group(3) == null ? 60_000 : form.group(4) == null ? 1000 : 1);
        return Optional.of(new Moment.Clock(time, unit,
            form.group(6) == null ? zone : ZoneNames.parse(NAME_AFTER_OFFSET.matcher(form.group(6)).replaceFirst(""))));
    }

    private static int nanos(String fraction) {
        return Integer.parseInt((fraction + "00000000").substring(0, 9));
    }
}
