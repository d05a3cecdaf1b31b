package kraftaudit.replay.lives;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Kafka logs where a replica's log ends when it begins to follow a leader, and the offset to which it then truncates. Together
 * these lines show how much was cut.
 */
final class CutTails {
    private static final String FOLLOWS = "Added fetcher to broker ";
    private static final String TRUNCATING = "Truncating to offset ";
    /** It follows the name of a partition. */
    private static final Pattern LOG_END = Pattern.compile(" -> InitialFetchState\\([^>]{1,400}?,[0-9]{1,10},([0-9]{1,18})\\)");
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
            for (Matcher end = LOG_END.matcher(entry); end.find();) {
                ends.put(nameBefore(entry, end.start()), Long.parseLong(end.group(1)));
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

    private static String nameBefore(String entry, int end) {
        int start = end;
        while (start > Math.max(0, end - LONGEST_NAME) && entry.charAt(start - 1) != ' ' && entry.charAt(start - 1) != '(') {
            start--;
        }
        return entry.substring(start, end);
    }
}
