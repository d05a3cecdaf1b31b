package kraftaudit.gui.explore;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Viewport;

/** A period as one would type it for {@code check --since} and {@code --until}. An empty text leaves that side open. */
public record ChosenPeriod(String since, String until) {
    public static final ChosenPeriod ALL = new ChosenPeriod("", "");

    private static final int MONTHS_IN_QUARTER = 3;
    private static final int MOST_MONTHS = 3;
    private static final int MOST_QUARTERS = 5;

    /** The bounds of a verdict, written no more exactly than they need to be. */
    public static ChosenPeriod of(AskedPeriod period, ZoneId zone) {
        return new ChosenPeriod(period.since().map(bound -> text(bound, 0, zone)).orElse(""),
            period.until().map(bound -> text(bound, 1, zone)).orElse(""));
    }

    /** What is on screen, in whole seconds or offsets. */
    public static ChosenPeriod of(Viewport view, ZoneId zone) {
        if (view.axis() == Axis.OFFSET) {
            return new ChosenPeriod(Long.toString((long) view.from()), Long.toString((long) Math.ceil(view.to())));
        }
        long first = (long) Math.floor(view.from() / 1000) * 1000;
        long last = (long) Math.floor(view.to() / 1000) * 1000 + 999;
        return new ChosenPeriod(time(first, 0, zone), time(last, 1, zone));
    }

    /** Periods by name: some that count back from the end of the log, and the latest months and quarters that it touches. */
    public static Map<String, ChosenPeriod> presets(Timeline timeline, ZoneId zone) {
        Map<String, ChosenPeriod> presets = new LinkedHashMap<>();
        presets.put("Everything", ALL);
        if (!timeline.hasTimes()) {
            return presets;
        }
        presets.put("Last hour", new ChosenPeriod("-1h", ""));
        presets.put("Last day", new ChosenPeriod("-1d", ""));
        presets.put("Last 7 days", new ChosenPeriod("-7d", ""));
        presets.put("Last 30 days", new ChosenPeriod("-30d", ""));
        YearMonth first = YearMonth.from(Instant.ofEpochMilli(timeline.timeFrom()).atZone(zone));
        YearMonth last = YearMonth.from(Instant.ofEpochMilli(timeline.timeTo()).atZone(zone));
        DateTimeFormatter monthName = DateTimeFormatter.ofPattern("MMMM yyyy", Locale.ENGLISH);
        Stream.iterate(last, month -> !month.isBefore(first), month -> month.minusMonths(1)).limit(MOST_MONTHS)
            .forEach(month -> presets.put(monthName.format(month), months(month, month)));
        YearMonth endOfQuarter = last.withMonth(last.get(IsoFields.QUARTER_OF_YEAR) * MONTHS_IN_QUARTER);
        Stream.iterate(endOfQuarter, end -> !end.isBefore(first), end -> end.minusMonths(MONTHS_IN_QUARTER)).limit(MOST_QUARTERS)
            .forEach(end -> presets.put("Q" + end.get(IsoFields.QUARTER_OF_YEAR) + " " + end.getYear(),
                months(end.minusMonths(MONTHS_IN_QUARTER - 1), end)));
        return presets;
    }

    private static ChosenPeriod months(YearMonth first, YearMonth last) {
        return new ChosenPeriod(first.atDay(1).toString(), last.atEndOfMonth().toString());
    }

    private static String text(AskedPeriod.Bound bound, long toEdge, ZoneId zone) {
        return bound.time().isPresent() ? time(bound.time().getAsLong(), toEdge, zone) : Long.toString(bound.highWatermark());
    }

    /** @param toEdge 0 for the first millisecond of a period, and 1 for its last */
    private static String time(long time, long toEdge, ZoneId zone) {
        ZonedDateTime local = Instant.ofEpochMilli(time).atZone(zone);
        LocalTime edge = Instant.ofEpochMilli(time + toEdge).atZone(zone).toLocalTime();
        if (edge.equals(LocalTime.MIDNIGHT)) {
            return local.toLocalDate().toString();
        }
        String pattern = "yyyy-MM-dd HH:mm";
        if (edge.getNano() > 0) {
            pattern += ":ss.SSS";
        } else if (edge.getSecond() > 0) {
            pattern += ":ss";
        }
        boolean comesTwice = zone.getRules().getValidOffsets(local.toLocalDateTime()).size() > 1;
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).format(local) + (comesTwice ? local.getOffset() : "");
    }

    /**
     * The same request for this period.
     *
     * @param latest a date without a year is the last such date up to this one
     * @throws IllegalArgumentException saying what was expected
     */
    public ComplianceRequest in(ComplianceRequest request, ZoneId zone, LocalDate latest) {
        Function<String, Optional<Moment>> read = text -> text.isBlank() ? Optional.empty()
            : Optional.of(Moment.parse(text, zone, latest));
        return new ComplianceRequest(read.apply(since), read.apply(until), request.expectedVoters(), request.maxAge(),
            request.accepted());
    }

    /** The words for a command line. */
    public List<String> options() {
        List<String> words = new ArrayList<>();
        if (!since.isEmpty()) {
            words.addAll(List.of("--since", since));
        }
        if (!until.isEmpty()) {
            words.addAll(List.of("--until", until));
        }
        return words;
    }

    /** Such as {@code 2026-10-01 to 2026-12-31}. */
    public String words() {
        if (since.isEmpty()) {
            return until.isEmpty() ? "everything" : "until " + named(until);
        }
        if (until.isEmpty()) {
            return "since " + named(since);
        }
        String day = since.replaceFirst(" .*", " ");
        boolean isOneDay = day.endsWith(" ") && until.startsWith(day);
        return named(since) + " to " + (isOneDay ? until.substring(day.length()) : named(until));
    }

    private static String named(String bound) {
        return bound.matches("[0-9]+") ? "offset " + bound : bound;
    }
}
