package kraftaudit.replay.textlog.lives;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.collect.Months;
import kraftaudit.replay.textlog.LogTime;

/** Decides from the names and times of a node's text logs whether a rotated file may be missing between two others. */
final class Rotation {

    private static final Pattern BY_TIME = Pattern.compile("\\.[0-9]{4}((?:-[0-9]{2}){2,4})(\\.[a-z]+)?$");
    private static final List<Duration> PERIODS = List.of(Duration.ofDays(1), Duration.ofHours(1), Duration.ofMinutes(1));
    /** cp-ansible numbers the files of each day anew. */
    private static final Pattern BY_SIZE = Pattern.compile(
        "(.*\\.log\\.([0-9]{4}(?:-[0-9]{2}){2,3}\\.)?)([0-9]{1,3})(\\.[a-z]+)?");
    /** An idle controller logs only its checkpoint, a moment after an hour has passed. */
    private static final Duration IDLE = Duration.ofMinutes(61);
    /** No log fills a whole file in less time. */
    private static final Duration AT_ONCE = Duration.ofSeconds(1);

    /** For lines with the same time: by the names of their files, but a rotated file before the current one. */
    static final Comparator<String> OLDER_FIRST =
        (one, other) -> one.startsWith(other) || other.startsWith(one) ? other.length() - one.length() : one.compareTo(other);

    private final Set<String> all;

    /** @param all the names of all of the node's files */
    Rotation(Set<String> all) {
        this.all = all;
    }

    /**
     * @param last  the last line of the earlier file
     * @param first the first line of the later one
     */
    boolean mayHideFile(String earlier, String later, LogTime last, LogTime first) {
        Duration silence = Duration.ofMillis(first.millis() - last.millis());
        if (silence.isNegative() || earlier.equals(later)) {
            return false;
        }
        Matcher numbered = BY_SIZE.matcher(earlier);
        if (numbered.matches()) {
            return skipsNumber(numbered, later, silence);
        }
        // By default, Kafka begins a new server.log every hour.
        Matcher dated = BY_TIME.matcher(earlier);
        boolean isDated = dated.find();
        if (!isDated && Months.commonFolder(earlier).isEmpty()) {
            return silence.compareTo(Duration.ofHours(1)) > 0;
        }
        // The name of a collected file does not show how Kafka rotated it, so the default applies.
        long period = (isDated ? PERIODS.get(dated.group(1).length() / "-00".length() - 2) : Duration.ofHours(1)).toMillis();
        return (last.written() + silence.toMillis()) / period - last.written() / period > 1;
    }

    /** Whether Log4j has renamed a file, so that it has all lines up to the next one. */
    static boolean wasRotated(String file) {
        return BY_SIZE.matcher(file).matches() || BY_TIME.matcher(file).find();
    }

    private boolean skipsNumber(Matcher one, String later, Duration silence) {
        Matcher next = BY_SIZE.matcher(later);
        if (next.matches() && Objects.equals(one.group(2), next.group(2))) {
            return Math.abs(number(one) - number(next)) > 1;
        }
        if (silence.compareTo(IDLE) > 0) {
            return true;
        }
        if (one.group(2) != null) {
            // Whether a file is missing before the current one only shows at the next rotation.
            return wasRotated(later) ? next.matches() && number(next) > 1 : silence.compareTo(AT_ONCE) > 0;
        }
        // The newest rotated file has the number 1 in Log4j 1. In Log4j 2 it has the highest, so no name shows that it is there.
        List<Integer> others = all.stream().map(BY_SIZE::matcher).filter(Matcher::matches)
            .filter(other -> other.group(1).equals(one.group(1))).map(Rotation::number).toList();
        if (number(one) == 1 && others.contains(2)) {
            return false;
        }
        return silence.compareTo(AT_ONCE) > 0 || number(one) > 1 && !others.contains(number(one) - 1);
    }

    private static int number(Matcher name) {
        return Integer.parseInt(name.group(3));
    }
}
