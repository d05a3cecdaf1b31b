package kraftaudit.replay.textlog.lives;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Kafka 3 does not warn when a replica truncates below its high watermark. It logs the high watermark when it loads a partition
 * and the offset when it truncates, and together these lines show the loss.
 */
final class LoadedWatermarks {
    private static final String LOADED = "Log loaded for partition ";
    private static final String TRUNCATING = "Truncating to offset ";
    static final List<String> OPENINGS = List.of(LOADED, TRUNCATING);
    private static final Pattern WATERMARK = Pattern.compile("(\\S{1,260}) with initial high watermark ([0-9]{1,18})\\s*");
    static final Pattern TRUNCATION = Pattern.compile("\\[(?:Unified)?Log partition=(\\S{1,260}), dir=.*\\] " + TRUNCATING
        + "([0-9]{1,18})\\s*");
    private static final int MOST_PARTITIONS = 200_000;

    private final Map<String, Long> byPartition = new HashMap<>();

    /**
     * Returns the warning that Kafka 4 would have logged for an entry, if any.
     *
     * @param from where its text begins, after the context
     */
    Optional<String> warning(String entry, int from) {
        if (entry.startsWith(LOADED, from)) {
            Matcher loaded = WATERMARK.matcher(entry).region(from + LOADED.length(), entry.length());
            if (loaded.matches() && (byPartition.size() < MOST_PARTITIONS || byPartition.containsKey(loaded.group(1)))) {
                byPartition.put(loaded.group(1), Long.parseLong(loaded.group(2)));
            }
        } else if (entry.startsWith(TRUNCATING, from)) {
            Matcher cut = TRUNCATION.matcher(entry);
            if (cut.matches() && Long.parseLong(cut.group(2)) < byPartition.getOrDefault(cut.group(1), 0L)) {
                long highWatermark = byPartition.put(cut.group(1), Long.parseLong(cut.group(2)));
                return Optional.of("Truncating " + cut.group(1) + " to offset " + cut.group(2) + " below high watermark "
                    + highWatermark);
            }
        }
        return Optional.empty();
    }
}
