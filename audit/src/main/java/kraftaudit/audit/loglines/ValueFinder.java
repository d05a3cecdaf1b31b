package kraftaudit.audit.loglines;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Finds any of many secret values in one pass over a text. A short value is only found as a word of its own, and not as a part
 * of a dotted name such as that of a logger. One of fewer than three characters is never found. Thread-safe.
 */
public final class ValueFinder {
    /** From this length on, a value is also found inside a word. */
    public static final int DISTINCT = 8;
    static final int SHORTEST = 3;
    private static final int SLOT_BITS = 18;

    /** Whether any value has a beginning with this slot. Most positions of a text are ruled out here. */
    private final boolean[] used = new boolean[1 << SLOT_BITS];
    /** The longest value comes first. */
    private final Map<Integer, List<String>> bySlot = new HashMap<>();

    private record Match(int position, String value) {
    }

    public ValueFinder(Collection<String> values) {
        List<String> sorted = values.stream().filter(value -> value.length() >= SHORTEST).distinct()
            .sorted(Comparator.comparingInt(String::length).reversed()).toList();
        for (String value : sorted) {
            used[slot(value, 0)] = true;
            bySlot.computeIfAbsent(slot(value, 0), slot -> new ArrayList<>()).add(value);
        }
    }

    private static int slot(String text, int at) {
        return (text.charAt(at) << 16 ^ text.charAt(at + 1) << 8 ^ text.charAt(at + 2)) * 0x9e3779b1 >>> Integer.SIZE - SLOT_BITS;
    }

    public String replaceAll(String text, UnaryOperator<String> replacement) {
        StringBuilder replaced = new StringBuilder();
        int done = 0;
        for (Match match : matches(text)) {
            if (match.position() >= done) {
                replaced.append(text, done, match.position()).append(replacement.apply(match.value()));
                done = match.position() + match.value().length();
            }
        }
        return done == 0 ? text : replaced.append(text, done, text.length()).toString();
    }

    public void forEachIn(String text, Consumer<String> found) {
        matches(text).forEach(match -> found.accept(match.value()));
    }

    private List<Match> matches(String text) {
        List<Match> matches = new ArrayList<>();
        int last = bySlot.isEmpty() ? -1 : text.length() - SHORTEST;
        for (int at = 0; at <= last; at++) {
            if (used[slot(text, at)]) {
                addMatchesAt(text, at, matches);
            }
        }
        return matches;
    }

    private void addMatchesAt(String text, int at, List<Match> matches) {
        for (String value : bySlot.get(slot(text, at))) {
            if (text.startsWith(value, at)
                    && (value.length() >= DISTINCT || !goesOn(text, at - 1, -1) && !goesOn(text, at + value.length(), 1))) {
                matches.add(new Match(at, value));
            }
        }
    }

    /** Whether a word or a dotted name continues at this position, in this direction. */
    private static boolean goesOn(String text, int at, int step) {
        int next = at >= 0 && at < text.length() && text.charAt(at) == '.' ? at + step : at;
        return next >= 0 && next < text.length() && text.charAt(next) < 0x80 && Character.isLetterOrDigit(text.charAt(next));
    }
}
