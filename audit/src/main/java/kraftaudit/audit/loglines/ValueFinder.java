package kraftaudit.audit.loglines;

import java.util.ArrayList;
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
    private static final int LONGEST_STEP = 16;
    private static final long SPREAD = 0x9e3779b97f4a7c15L;
    private static final Comparator<Match> IN_ORDER =
        Comparator.comparingInt(Match::position).thenComparingInt(match -> -match.value().length());

    private final List<Group> groups;

    /** In a {@link Group}, the position is that of a sample within the value. */
    private record Match(int position, String value) {
    }

    /**
     * Values of similar length. A text is only sampled after each step, because a value that is long enough covers one of those
     * samples. A Bloom filter rules out most of them.
     */
    private static final class Group {
        /** The position of the last character in a sample, which has three or four. */
        private final int last;
        private final int step;
        private final long[] filter;
        private final Map<Integer, List<Match>> bySample = new HashMap<>();

        Group(List<String> values) {
            int shortest = values.stream().mapToInt(String::length).min().orElseThrow();
            last = shortest < DISTINCT ? SHORTEST - 1 : SHORTEST;
            step = Math.min(LONGEST_STEP, shortest - last);
            filter = new long[Math.max(Long.SIZE, Integer.highestOneBit(values.size() * step) / 2)];
            for (String value : values) {
                for (int at = 0; at < step; at++) {
                    int sample = sample(value, at);
                    filter[word(sample)] |= bits(sample);
                    bySample.computeIfAbsent(sample, any -> new ArrayList<>(1)).add(new Match(at, value));
                }
            }
        }

        private int sample(String text, int at) {
            return text.charAt(at) << 24 ^ text.charAt(at + 1) << 16 ^ text.charAt(at + 2) << 8 ^ text.charAt(at + last);
        }

        private int word(int sample) {
            return (int) (sample * SPREAD >>> 24) & filter.length - 1;
        }

        private static long bits(int sample) {
            long hash = sample * SPREAD;
            return 1L << (hash >>> 58) | 1L << (hash >>> 52) | 1L << (hash >>> 46);
        }

        void addMatches(String text, List<Match> matches) {
            for (int at = 0; at < text.length() - last; at += step) {
                int sample = sample(text, at);
                if ((bits(sample) & ~filter[word(sample)]) == 0) {
                    addMatchesAt(text, at, matches);
                }
            }
        }

        private void addMatchesAt(String text, int at, List<Match> matches) {
            for (Match part : bySample.getOrDefault(sample(text, at), List.of())) {
                if (isAt(text, at - part.position(), part.value())) {
                    matches.add(new Match(at - part.position(), part.value()));
                }
            }
        }
    }

    public ValueFinder(Collection<String> values) {
        groups = values.stream().filter(value -> value.length() >= SHORTEST).distinct()
            .collect(Collectors.groupingBy(value -> Math.min(2, value.length() / DISTINCT))).values().stream().map(Group::new)
            .toList();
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
