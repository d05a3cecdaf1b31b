package kraftaudit.audit.answers;

import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites the dates that people, mails and tools write, such as {@code Dec 17 17:45}, so that they begin with an ISO date. */
final class DateSpellings {
    private static final String WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?";
    private static final String MONTH = "(?<month>[a-z]{3,9})\\.?";
    private static final String DAY = "(?<day>[0-9]{1,2})(?:st|nd|rd|th|\\.)?";
    private static final String YEAR = "(?<year>[0-9]{4})";
    private static final String TIME = "(?:(?:,? (?:at )?|:)(?<time>[0-9]{1,2}:.+))?";
    /** Dates such as 01/02/2026 are left out, because countries disagree about their order. */
    private static final List<Pattern> FORMS = Stream.of(
        WEEKDAY + MONTH + " " + DAY + " (?<time>[0-9]{1,2}:.+) " + YEAR,
        WEEKDAY + MONTH + " " + DAY + "(?:,? " + YEAR + ")?" + TIME,
        WEEKDAY + DAY + "[ /-]" + MONTH + "(?:,?[ /-]" + YEAR + ")?" + TIME,
        "(?<day>[0-9]{1,2})\\.(?<month>[0-9]{1,2})\\." + YEAR + TIME)
        .map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE)).toList();

    private DateSpellings() {
    }

    /**
     * Any other text is returned unchanged.
     *
     * @param latest a date without a year is the last such date up to this one
     */
    static String inIsoForm(String text, LocalDate latest) {
        for (Pattern form : FORMS) {
            Matcher date = form.matcher(text);
            Optional<Month> month = date.matches() ? month(date.group("month")) : Optional.empty();
            if (month.isPresent()) {
                MonthDay day = MonthDay.of(month.get(), Integer.parseInt(date.group("day")));
                int year = date.group("year") == null ? lastYearWith(day, latest) : Integer.parseInt(date.group("year"));
                String time = date.group("time") == null ? "" : " " + date.group("time");
                return year + "-" + day.getMonthValue() + "-" + day.getDayOfMonth() + time;
            }
        }
        return text;
    }

    private static Optional<Month> month(String text) {
        if (Character.isDigit(text.charAt(0))) {
            return Optional.of(Month.of(Integer.parseInt(text)));
        }
        return Stream.of(Month.values()).filter(month -> month.name().startsWith(text.toUpperCase(Locale.ROOT))).findFirst();
    }

    private static int lastYearWith(MonthDay day, LocalDate latest) {
        int year = latest.getYear();
        while (!day.isValidYear(year) || day.atYear(year).isAfter(latest)) {
            year--;
        }
        return year;
    }
}
