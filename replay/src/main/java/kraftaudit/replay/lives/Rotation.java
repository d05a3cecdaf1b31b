package kraftaudit.replay.lives;

import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides from the names and times of a node's text logs whether a rotated file may be missing between two others. */
final class Rotation {
    private static final Pattern BY_MINUTE = Pattern.compile("\\.[0-9]{4}(-[0-9]{2}){4}(\\.[a-z]+)?$");
    private static final Pattern BY_SIZE = Pattern.compile("(.*\\.log\\.)([0-9]{1,3})(\\.[a-z]+)?");

    private Rotation() {
    }

    /**
     * @param silence between the last line of the earlier file and the first line of the later one
     * @param all     the names of all of the node's files
     */
    static boolean mayHideFile(String earlier, String later, Duration silence, Set<String> all) {
        // By default, Kafka begins a new server.log every hour.
        boolean isByMinute = !earlier.equals(later) && BY_MINUTE.matcher(earlier).find();
        if (silence.compareTo(isByMinute ? Duration.ofMinutes(1) : Duration.ofHours(1)) > 0) {
            return true;
        }
        Matcher one = BY_SIZE.matcher(earlier);
        if (silence.isNegative() || !one.matches()) {
            return false;
        }
        Matcher next = BY_SIZE.matcher(later);
        if (next.matches()) {
            return Math.abs(number(one) - number(next)) > 1;
        }
        // The newest rotated file has the number 1 in Log4j 1, and the highest number in Log4j 2.
        return number(one) > 1 && all.stream().map(BY_SIZE::matcher).filter(Matcher::matches)
            .noneMatch(other -> other.group(1).equals(one.group(1)) && number(other) < number(one));
    }

    private static int number(Matcher name) {
        return Integer.parseInt(name.group(2));
    }
}
