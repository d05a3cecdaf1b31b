package kraftaudit.replay.textlog.lives;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;

/**
 * What the entries of one run show about the filters and log levels that they have passed. A search for a word leaves only lines
 * that have this word, so entries that have no word in common were not filtered that way.
 */
final class Filters {
    /** A search can be for a part of a word, so the parts of this length are compared. */
    private static final int PART = 4;
    /** Every logger has these. */
    private static final Set<String> OF_KAFKA = partsOf("kafka apache");
    /** Every line of the Raft client has these, so a search for them removes none. */
    private static final Set<String> OF_RAFT = partsOf("raftmanager");
    /** The same for the lines about a slow event. */
    private static final Set<String> OF_WAITS = partsOf("quorumcontroller eventperformancemonitor exceptionally took");
    private static final Pattern DUMP = Pattern.compile("[A-Za-z]+Config values:");

    /** Empty before the first entry. */
    private Optional<Set<String>> common = Optional.empty();
    private boolean hasOnlyInfo = true;
    private boolean hasCutDump;
    private boolean hasClientInfo;

    void accept(Entry entry) {
        hasOnlyInfo = hasOnlyInfo && entry.level() == Level.INFO && entry.thrown().isEmpty()
            && (entry.more().isEmpty() || entry.more().stream().flatMap(String::lines).allMatch(Filters::hasInfo));
        hasCutDump = hasCutDump || hasOnlyInfo && DUMP.matcher(entry.message()).lookingAt();
        hasClientInfo = hasClientInfo || entry.level() == Level.INFO && entry.logger().contains("NetworkClient")
            && !entry.isLeftOut();
        if (common.isEmpty()) {
            common = Optional.of(partsOf(textOf(entry)));
            common.get().removeAll(OF_KAFKA);
        } else if (!common.get().isEmpty()) {
            String text = textOf(entry);
            common.get().removeIf(part -> !text.contains(part));
        }
    }

    private static boolean hasInfo(String line) {
        return line.toLowerCase(Locale.ROOT).contains("info");
    }

    private static String textOf(Entry entry) {
        return (entry.message() + " " + entry.logger()).toLowerCase(Locale.ROOT);
    }

    private static Set<String> partsOf(String text) {
        Set<String> parts = new HashSet<>();
        int letters = 0;
        for (int i = 0; i < text.length(); i++) {
            letters = Character.isLetter(text.charAt(i)) ? letters + 1 : 0;
            if (letters >= PART) {
                parts.add(text.substring(i + 1 - PART, i + 1));
            }
        }
        return parts;
    }

    private static List<String> commonTo(Collection<Filters> all) {
        List<Set<String>> sets = all.stream().flatMap(one -> one.common.stream()).toList();
        return sets.stream().limit(1).flatMap(Set::stream).filter(part -> sets.stream().allMatch(set -> set.contains(part)))
            .toList();
    }

    static boolean pass(Collection<Filters> all) {
        return !isInfoSearch(all) && commonTo(all).isEmpty();
    }

    /** Some controllers only ever log at INFO. But a search for that word also leaves a dump of settings without most lines. */
    static boolean isInfoSearch(Collection<Filters> all) {
        return all.stream().allMatch(one -> one.hasOnlyInfo) && all.stream().anyMatch(one -> one.hasCutDump);
    }

    static boolean passWaits(Collection<Filters> all) {
        return OF_WAITS.containsAll(commonTo(all));
    }

    static boolean passRaftClient(Collection<Filters> all) {
        return OF_RAFT.containsAll(commonTo(all));
    }

    /** Kafka logs a timeout at INFO, and the logger that does so is often turned down. */
    boolean passesTimeouts() {
        return hasClientInfo;
    }
}
