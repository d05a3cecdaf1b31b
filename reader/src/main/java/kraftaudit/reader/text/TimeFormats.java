package kraftaudit.reader.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a time in any of log4j's named formats, or a usual variant. A date such as 01/02/2026 is ambiguous, and is not read. */
final class TimeFormats {
    private static final String MONTHS = "Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec";
    /** A regular expression. */
    static final String ANY = "(?:(?<year>20\\d\\d)[-/.]?(?<month>\\d\\d)[-/.]?(?<day>\\d\\d)"
        + "|(?<dayFirst>\\d\\d)(?:[-.](?<monthSecond>\\d\\d)[-.]|[-/ ](?<name>" + MONTHS + ")[-/ ])(?<yearLast>20\\d\\d))"
        + "[ T_:-]?(?<hour>\\d\\d):?(?<minute>\\d\\d):?(?<second>\\d\\d)(?:[.,:]?(?<millis>\\d{3})\\d{0,6})?"
        + "(?: ?(?<zone>(?:Z|UTC|GMT)(?![\\w+-])|[+-][01]\\d:?[0-5]\\d\\b)|(?<hours>[+-][01]\\d\\b))?"
        + "|(?<epoch>[12]\\d{9})(?:\\.?(?<fraction>\\d{3})\\d{0,6})?\\b";
    private static final Pattern TIME = Pattern.compile(ANY);

    private TimeFormats() {
    }

    /** {@link Stamp#NONE} unless the whole text is a time. */
    static Stamp parse(String text) {
        Matcher time = TIME.matcher(text);
        return time.matches() ? of(time) : Stamp.NONE;
    }

    /** @param time a match of a pattern that includes {@link #ANY} */
    static Stamp of(Matcher time) {
        if (time.group("epoch") != null) {
            return JsonLayout.ofEpoch(Long.parseLong(time.group("epoch") + or(time.group("fraction"), "000")));
        }
        String month = or(time.group("month"), time.group("monthSecond"));
        if (month == null) {
            month = Integer.toString(101 + MONTHS.indexOf(time.group("name")) / "Jan|".length()).substring(1);
        }
        String zone = or(time.group("zone"), or(time.group("hours"), "")).replace("UTC", "Z").replace("GMT", "Z");
        return Stamp.parse(or(time.group("year"), time.group("yearLast")) + "-" + month + "-"
            + or(time.group("day"), time.group("dayFirst")) + " " + time.group("hour") + ":" + time.group("minute") + ":"
            + time.group("second") + "," + or(time.group("millis"), "000") + zone, 0);
    }

    private static String or(String text, String otherwise) {
        return text == null ? otherwise : text;
    }
}
