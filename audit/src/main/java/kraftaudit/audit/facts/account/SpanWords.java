package kraftaudit.audit.facts.account;

import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;

/** Times and lengths that are only known within bounds. */
public final class SpanWords {
    /** Bounds that are this close are given as one value. */
    private static final long EXACT_MS = 3_500;
    private static final long EFFECT_MS = 1_000;

    private SpanWords() {
    }

    public static boolean isExact(When when) {
        return when.width() <= EXACT_MS;
    }

    /** The time under which it is listed: the latest, unless that is unknown. */
    public static long listed(When when) {
        if (isExact(when)) {
            // The effect of a record is listed under the time of that record.
            return when.width() <= EFFECT_MS ? when.earliest() : when.earliest() + when.width() / 2;
        }
        return When.isKnown(when.latest()) ? when.latest() : when.earliest();
    }

    /** What to add to a clause that stands beside the {@link #listed} time. */
    static String doubt(When when) {
        if (isExact(when)) {
            return "";
        }
        if (!When.isKnown(when.latest())) {
            return ", then or later";
        }
        return When.isKnown(when.earliest()) ? ", then or up to " + Times.lasted(when.width()) + " earlier" : ", then or earlier";
    }

    /** Such as {@code at 11:02:09Z}, {@code between 11:02:01Z and 11:02:09Z} or {@code by 11:02:09Z}. */
    public static String at(When when, long named) {
        String listed = Times.second(listed(when), named);
        if (isExact(when)) {
            return "at " + listed;
        }
        if (!When.isKnown(when.latest())) {
            return "after " + listed;
        }
        return When.isKnown(when.earliest())
            ? "between " + Times.second(when.earliest(), named) + " and " + Times.second(when.latest(), when.earliest())
            : "by " + listed;
    }

    /** Such as {@code for 41 s}, {@code for 41 s to 1 min} or {@code for at least 41 s, until the files end}. */
    public static String length(Span span, long filesEnd) {
        if (!span.lasts()) {
            return "for " + duration(span, filesEnd);
        }
        long least = span.atLeast(filesEnd);
        return least < 1000 ? "when the files end" : "for at least " + Times.lasted(least) + ", until the files end";
    }

    /** The {@link #length} of the longest of some spans, to follow a clause about all of them. */
    public static String ofWorst(Span longest, long count, String worst, long filesEnd) {
        boolean hasLength = !longest.lasts() || longest.atLeast(filesEnd) >= 1000;
        return (count == 1 || !hasLength ? " " : ", " + worst + " ") + length(longest, filesEnd);
    }

    /** The length as the value of a field, such as {@code about 41 s} or {@code at least 41 s, ongoing}. */
    public static String duration(Span span, long filesEnd) {
        long least = span.atLeast(filesEnd);
        long most = span.atMost(filesEnd);
        if (span.lasts()) {
            return least < 1000 ? "ongoing" : "at least " + Times.lasted(least) + ", ongoing";
        }
        if (!When.isKnown(most) || !When.isKnown(span.end().latest())) {
            return least < 1000 ? "an unknown time" : "at least " + Times.lasted(least);
        }
        if (most - least <= Math.clamp(least / 5, EXACT_MS, 2 * EXACT_MS) && least >= most / 2) {
            return (most - least > EXACT_MS ? "about " : "") + Times.lasted((least + most) / 2);
        }
        return least < 1000 ? "up to " + Times.lasted(most) : Times.lasted(least) + " to " + Times.lasted(most);
    }

    /** Such as {@code 2027-01-08 11:02:09Z to 11:03:09Z}. Vague ends give the period within which it lay. */
    public static String period(Span span) {
        When from = span.from();
        if (span.lasts()) {
            return "since " + (isExact(from) ? "" : "at least ") + Times.second(listed(from))
                + ", and not over when the files end";
        }
        When end = span.end();
        if (!When.isKnown(from.earliest()) || !When.isKnown(end.latest())) {
            return "it began " + at(from, -1) + ", and ended " + at(end, listed(from));
        }
        return isExact(from) && isExact(end) ? Times.period(listed(from), listed(end))
            : "within " + Times.period(isExact(from) ? listed(from) : from.earliest(), listed(end));
    }
}
