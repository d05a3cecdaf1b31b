package kraftaudit.audit.views.loglines;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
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
    /** For up to this many values, one search of the JDK for each is faster than sampling. */
    private static final int FEW = 3;
    private static final int SMALLEST_FILTER = 2048;
    private static final VarHandle FOUR_BYTES = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long SPREAD = 0x9e3779b97f4a7c15L;
    private static final Comparator<Match> IN_ORDER =
        Comparator.comparingInt(Match::position).thenComparingInt(match -> -match.value().length());

    private final List<Group> groups;

    /** In a {@link Group}, the position is that of a sample within the value. */
    private record Match(int position, String value) {
    }

    /**
     * Values of similar length. A text is only sampled after each step, because a value that is long enough covers one of those
     * samples. A table of hashes rules out most of them.
     */
    private static final class Group {
        private final List<String> values;
        /** Selects the three or four bytes of a sample. */
        private final int mask;
        private final int step;
        private final long[] filter;
        private final Map<Integer, List<Match>> bySample = new HashMap<>();

        Group(List<String> values) {
            this.values = values;
            int shortest = values.stream().mapToInt(String::length).min().orElseThrow();
            int width = shortest <= Integer.BYTES ? SHORTEST : Integer.BYTES;
            mask = -1 >>> Byte.SIZE * (Integer.BYTES - width);
            step = Math.min(LONGEST_STEP, shortest - width + 1);
            filter = new long[Math.max(SMALLEST_FILTER, Integer.highestOneBit(values.size() * step))];
            for (String value : values) {
                byte[] bytes = lowBytes(value);
                for (int at = 0; at < step; at++) {
                    int sample = (int) FOUR_BYTES.get(bytes, at) & mask;
                    long hash = sample * SPREAD;
                    filter[(int) (hash >>> Integer.SIZE) & filter.length - 1] |= bits(hash);
                    bySample.computeIfAbsent(sample, any -> new ArrayList<>(1)).add(new Match(at, value));
                }
            }
        }

        private static long bits(long hash) {
            return 1L << (hash >>> 58) | 1L << (hash >>> 52);
        }

        void addMatches(String text, byte[] bytes, List<Match> matches) {
            if (values.size() <= FEW) {
                values.forEach(value -> addMatchesOf(value, text, matches));
                return;
            }
            for (int at = next(bytes, 0); at >= 0; at = next(bytes, at + step)) {
                for (Match part : bySample.getOrDefault((int) FOUR_BYTES.get(bytes, at) & mask, List.of())) {
                    if (isAt(text, at - part.position(), part.value())) {
                        matches.add(new Match(at - part.position(), part.value()));
                    }
                }
            }
        }

        private static void addMatchesOf(String value, String text, List<Match> matches) {
            for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
                if (isAt(text, at, value)) {
                    matches.add(new Match(at, value));
                }
            }
        }

        /** The next sample that a value may have; -1 if there is none. This loop is fast because it calls nothing. */
        private int next(byte[] bytes, int from) {
            for (int at = from; at <= bytes.length - Integer.BYTES; at += step) {
                long hash = ((int) FOUR_BYTES.get(bytes, at) & mask) * SPREAD;
                long word = filter[(int) (hash >>> Integer.SIZE) & filter.length - 1];
                if ((bits(hash) & ~word) == 0) {
                    return at;
                }
            }
            return -1;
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
        byte[] bytes = lowBytes(text);
        groups.forEach(group -> group.addMatches(text, bytes, matches));
        matches.sort(IN_ORDER);
        return matches;
    }

    /** One byte for each character, which no charset promises, and a spare one, so that four can be read for the last three. */
    @SuppressWarnings("deprecation")
    private static byte[] lowBytes(String text) {
        byte[] bytes = new byte[text.length() + 1];
        text.getBytes(0, text.length(), bytes, 0);
        return bytes;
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
