package kraftaudit.replay.textlog.lives;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * Kafka logs where a replica's log ends when it begins to follow a leader, and the offset to which it then truncates. Together
 * these lines show how much was cut.
 */
final class CutTails {
    private static final String FOLLOWS = "Added fetcher to broker ";
    private static final String TRUNCATING = "Truncating to offset ";
    static final List<String> OPENINGS = List.of(FOLLOWS, TRUNCATING);
    /** It follows the name of a partition. */
    private static final String STATE = " -> InitialFetchState(";
    private static final int LONGEST_STATE = 432;
    private static final int MOST_DIGITS = 18;
    private static final int LONGEST_NAME = 260;
    private static final int MOST_PARTITIONS = 200_000;

    private final Map<String, Long> ends = new HashMap<>();

    /**
     * Returns the cut that an entry shows, in the words under which the catalogue lists it.
     *
     * @param from where its text begins, after the context
     */
    Optional<String> cut(String entry, int from) {
        if (entry.startsWith(FOLLOWS, from)) {
            if (ends.size() >= MOST_PARTITIONS) {
                ends.clear();
            }
            for (int at = entry.indexOf(STATE); at >= 0; at = entry.indexOf(STATE, at + 1)) {
                long end = logEnd(entry, at + STATE.length());
                if (end >= 0) {
                    ends.put(nameBefore(entry, at), end);
                }
            }
        } else if (entry.startsWith(TRUNCATING, from)) {
            Matcher cut = LoadedWatermarks.TRUNCATION.matcher(entry);
            Long end = cut.matches() ? ends.remove(cut.group(1)) : null;
            long count = end == null ? 0 : end - Long.parseLong(cut.group(2));
            if (count > 0) {
                return Optional.of("Cut " + count + " offsets of " + cut.group(1) + " from offset " + cut.group(2) + " on");
            }
        }
        return Optional.empty();
    }

    /** A state ends with {@code ,EPOCH,OFFSET)}. Returns that offset, or -1. One entry can have thousands of states. */
    private static long logEnd(String entry, int from) {
        int next = entry.indexOf('>', from);
        int limit = Math.min(next < 0 ? entry.length() : next, from + LONGEST_STATE);
        for (int close = entry.indexOf(')', from); close >= 0 && close < limit; close = entry.indexOf(')', close + 1)) {
            int offset = numberBefore(entry, close);
            if (offset >= 0 && numberBefore(entry, offset - 1) >= 0) {
                return Long.parseLong(entry, offset, close, 10);
            }
        }
        return -1;
    }

    /** Where the number begins that follows a comma and ends at a position, or -1. */
    private static int numberBefore(String entry, int end) {
        int start = end;
        while (end - start < MOST_DIGITS && entry.charAt(start - 1) >= '0' && entry.charAt(start - 1) <= '9') {
            start--;
        }
        return start < end && entry.charAt(start - 1) == ',' ? start : -1;
    }

    private static String nameBefore(String entry, int end) {
        int start = end;
        while (start > Math.max(0, end - LONGEST_NAME) && entry.charAt(start - 1) != ' ' && entry.charAt(start - 1) != '(') {
            start--;
        }
        return entry.substring(start, end);
    }
}
