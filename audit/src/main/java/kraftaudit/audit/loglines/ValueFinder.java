package kraftaudit.audit.loglines;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Finds any of many secret values in one pass over a text. A short value is only found as a word of its own, and not as a part
 * of a dotted name such as that of a logger. One of fewer than three characters is never found. Thread-safe.
 */
public final class ValueFinder {
    /** From this length on, a value is also found inside a word. */
    public static final int DISTINCT = 8;
    static final int SHORTEST = 3;
    private static final int SLOT_BITS = 22;
    private static final int LONGEST_STEP = 16;
    private static final Comparator<Match> IN_ORDER =
        Comparator.comparingInt(Match::position).thenComparingInt(match -> -match.value().length());

    private final List<Group> groups;

    /** In a {@link Group}, the position is that of three characters within the value. */
    private record Match(int position, String value) {
    }

    /**
     * Values of similar length. A text is only looked at after each step, because a value that is two characters longer than a
     * step has three characters at one of those places.
     */
    private static final class Group {
        private final int step;
        private final BitSet used = new BitSet(1 << SLOT_BITS);
        private final Map<Integer, List<Match>> bySlot = new HashMap<>();

        Group(List<String> values) {
            step = Math.min(LONGEST_STEP, values.stream().mapToInt(String::length).min().orElseThrow() - SHORTEST + 1);
            for (String value : values) {
                for (int at = 0; at < step; at++) {
                    used.set(slot(value, at));
                    bySlot.computeIfAbsent(slot(value, at), any -> new ArrayList<>()).add(new Match(at, value));
                }
            }
        }

        void addMatches(String text, List<Match> matches) {
            for (int at = 0; at <= text.length() - SHORTEST; at += step) {
                if (used.get(slot(text, at))) {
                    for (Match part : bySlot.get(slot(text, at))) {
                        if (isAt(text, at - part.position(), part.value())) {
                            matches.add(new Match(at - part.position(), part.value()));
                        }
                    }
                }
            }
        }
    }

    public ValueFinder(Collection<String> values) {
        groups = values.stream().filter(value -> value.length() >= SHORTEST).distinct()
            .collect(Collectors.groupingBy(value -> Math.min(2, value.length() / DISTINCT))).values().stream().map(Group::new)
            .toList();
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
        groups.forEach(group -> group.addMatches(text, matches));
        matches.sort(IN_ORDER);
        return matches;
    }

    private static boolean isAt(String text, int at, String value) {
        return text.startsWith(value, at)
            && (value.length() >= DISTINCT || !goesOn(text, at - 1, -1) && !goesOn(text, at + value.length(), 1));
    }

    /** Whether a word or a dotted name continues at this position, in this direction. */
    private static boolean goesOn(String text, int at, int step) {
        int next = at >= 0 && at < text.length() && text.charAt(at) == '.' ? at + step : at;
        return next >= 0 && next < text.length() && text.charAt(next) < 0x80 && Character.isLetterOrDigit(text.charAt(next));
    }
}
