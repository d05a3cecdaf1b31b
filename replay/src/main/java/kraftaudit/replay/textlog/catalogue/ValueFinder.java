package kraftaudit.replay.textlog.catalogue;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds any of many secret values in one pass over a text. A short value or a single word is only found on its own, and not as a
 * part of a name, a path or a date. One of fewer than three characters is never found. Thread-safe.
 */
public final class ValueFinder {
    /** From this length on, a value is also found inside a word. */
    public static final int DISTINCT = 8;
    static final int SHORTEST = 3;
    /** One word, or the name of a package or a class. */
    static final Pattern WORD = Pattern.compile("[A-Za-z][a-z]*+|[A-Z]++|[a-z]++(?:\\.[A-Za-z$]++){1,20}+");
    private static final int LONGEST_STEP = 16;
    /** For up to this many values, one search of the JDK for each is faster than sampling. */
    private static final int FEW = 3;
    private static final int SMALLEST_FILTER = 2048;
    private static final VarHandle FOUR_BYTES = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long SPREAD = 0x9e3779b97f4a7c15L;
    private static final long SPREAD_OF_STARTS = 0xc2b2ae3d27d4eb4fL;
    private static final Comparator<Match> IN_ORDER =
        Comparator.comparingInt(Match::position).thenComparingInt(match -> -match.value().length());

    private final List<Group> groups;

    private record Match(int position, String value) {
    }

    /**
     * Values of similar length. A text is only sampled after each step, because a value that is long enough covers one of those
     * samples. A table of hashes rules out most of them. The rest needs a binary search, so it does not matter how many values
     * are alike.
     */
    private static final class Group {
        private final String[] sorted;
        /** For each value, the index of the longest other one with which it begins, or -1. */
        private final int[] prefixes;
        /** Selects the three or four bytes of a sample. */
        private final int mask;
        private final int step;
        private final long[] filter;

        Group(List<String> values) {
            sorted = values.stream().distinct().sorted().toArray(String[]::new);
            prefixes = new int[sorted.length];
            int shortest = values.stream().mapToInt(String::length).min().orElseThrow();
            int width = shortest <= Integer.BYTES ? SHORTEST : Integer.BYTES;
            mask = -1 >>> Byte.SIZE * (Integer.BYTES - width);
            step = Math.min(LONGEST_STEP, shortest - width + 1);
            filter = new long[Math.max(SMALLEST_FILTER, Integer.highestOneBit(sorted.length * step) / 2)];
            for (int index = 0; index < sorted.length; index++) {
                int prefix = index - 1;
                while (prefix >= 0 && !sorted[index].startsWith(sorted[prefix])) {
                    prefix = prefixes[prefix];
                }
                prefixes[index] = prefix;
                byte[] bytes = lowBytes(sorted[index]);
                add(sample(bytes, 0) * SPREAD_OF_STARTS);
                for (int at = 0; at < step; at++) {
                    add(sample(bytes, at) * SPREAD);
                }
            }
        }

        private int sample(byte[] bytes, int at) {
            return (int) FOUR_BYTES.get(bytes, at) & mask;
        }

        private void add(long hash) {
            filter[(int) (hash >>> Integer.SIZE) & filter.length - 1] |= bits(hash);
        }

        private boolean mayHave(long hash) {
            return (bits(hash) & ~filter[(int) (hash >>> Integer.SIZE) & filter.length - 1]) == 0;
        }

        private static long bits(long hash) {
            return 1L << (hash >>> 58) | 1L << (hash >>> 52);
        }

        void addMatches(String text, byte[] bytes, List<Match> matches) {
            if (sorted.length <= FEW) {
                for (String value : sorted) {
                    addMatchesOf(value, text, matches);
                }
                return;
            }
            for (int at = next(bytes, 0); at >= 0; at = next(bytes, at + step)) {
                for (int start = Math.max(0, at - step + 1); start <= at; start++) {
                    if (mayHave(sample(bytes, start) * SPREAD_OF_STARTS)) {
                        addMatchesAt(start, text, matches);
                    }
                }
            }
        }

        /** Every value with which the text goes on is a prefix of the last one that sorts before it. */
        private void addMatchesAt(int start, String text, List<Match> matches) {
            int low = 0;
            int high = sorted.length;
            while (low < high) {
                int middle = low + high >>> 1;
                if (sortsAfter(sorted[middle], text, start)) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            for (int index = low - 1; index >= 0; index = prefixes[index]) {
                if (isAt(text, start, sorted[index])) {
                    matches.add(new Match(start, sorted[index]));
                }
            }
        }

        private static boolean sortsAfter(String value, String text, int start) {
            int length = Math.min(value.length(), text.length() - start);
            for (int at = 0; at < length; at++) {
                if (value.charAt(at) != text.charAt(start + at)) {
                    return value.charAt(at) > text.charAt(start + at);
                }
            }
            return length < value.length();
        }

        private static void addMatchesOf(String value, String text, List<Match> matches) {
            for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
                if (isAt(text, at, value)) {
                    matches.add(new Match(at, value));
                }
            }
        }

        /** The next sample that a value may have; -1 if there is none. */
        private int next(byte[] bytes, int from) {
            for (int at = from; at <= bytes.length - Integer.BYTES; at += step) {
                if (mayHave(sample(bytes, at) * SPREAD)) {
                    return at;
                }
            }
            return -1;
        }
    }

    public ValueFinder(Collection<String> values) {
        groups = values.stream().filter(value -> value.length() >= SHORTEST)
            .collect(Collectors.groupingBy(value -> Math.min(2, value.length() / DISTINCT))).values().stream().map(Group::new)
            .toList();
    }

    /** Of two values that overlap, both are replaced. */
    public String replaceAll(String text, UnaryOperator<String> replacement) {
        StringBuilder replaced = new StringBuilder();
        int done = 0;
        for (Match match : matches(text)) {
            int end = match.position() + match.value().length();
            if (end > done) {
                replaced.append(text, done, Math.max(done, match.position())).append(replacement.apply(match.value()));
                done = end;
            }
        }
        return done == 0 ? text : replaced.append(text, done, text.length()).toString();
    }

    public void forEachIn(String text, Consumer<String> found) {
        matches(text).forEach(match -> found.accept(match.value()));
    }

    private List<Match> matches(String text) {
        if (groups.isEmpty()) {
            return List.of();
        }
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
        return text.startsWith(value, at) && (value.length() >= DISTINCT && !WORD.matcher(value).matches()
            || !goesOn(text, at - 1, -1) && !goesOn(text, at + value.length(), 1));
    }

    /** Whether a word, a name or a path continues at this position, in this direction. */
    private static boolean goesOn(String text, int at, int step) {
        int next = at >= 0 && at < text.length() && "./-_".indexOf(text.charAt(at)) >= 0 ? at + step : at;
        return next >= 0 && next < text.length() && text.charAt(next) < 0x80 && Character.isLetterOrDigit(text.charAt(next));
    }
}
