package kraftaudit.audit.output.redact;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import kraftaudit.audit.views.loglines.KnownText;
import kraftaudit.reader.text.KnownWords;

/**
 * Remembers what {@link KnownText} has left unchanged in one file. Fast path only: most lines differ from an earlier one only in
 * their digits, and a digit only matters in a word that is no plain number.
 */
final class PlainLines {
    private static final int MOST = 20_000;
    private static final long EACH = 0x0101010101010101L;
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    private final KnownWords words;
    private final Map<Long, Plain> messages = new HashMap<>();
    private final Map<String, String> codes = new HashMap<>();
    private long lastMargin;

    /** @param bounds the start and the end of each word that has to be checked again */
    private record Plain(int[] bounds, Lengths lengths) {
    }

    PlainLines(KnownWords words) {
        this.words = words;
    }

    /** The message with only its known words, and without its {@link Lengths}. */
    String message(String text, String logger, KnownText known) {
        long fingerprint = fingerprint(text) + logger.hashCode();
        Plain plain = messages.get(fingerprint);
        if (plain != null && areKnown(text, plain.bounds())) {
            return plain.lengths().zeroed(text);
        }
        String masked = known.line(text);
        Lengths lengths = Lengths.in(masked, logger);
        if (masked.equals(text) && messages.size() < MOST) {
            messages.put(fingerprint, new Plain(wordsWithDigits(text), lengths));
        }
        return lengths.zeroed(masked);
    }

    String margin(String text, KnownText known) {
        long fingerprint = fingerprint(text);
        if (fingerprint != lastMargin && (wordsWithDigits(text).length > 0 || !words.cover(text))) {
            return known.margin(text);
        }
        lastMargin = fingerprint;
        return text;
    }

    String code(String text, KnownText known) {
        return codes.size() < MOST ? codes.computeIfAbsent(text, known::code) : known.code(text);
    }

    private boolean areKnown(String text, int[] bounds) {
        for (int i = 0; i < bounds.length; i += 2) {
            if (!words.cover(text.substring(bounds[i], bounds[i + 1]))) {
                return false;
            }
        }
        return true;
    }

    private static int[] wordsWithDigits(String message) {
        IntStream.Builder bounds = IntStream.builder();
        for (int start = 0, end = 0; start < message.length(); start = ++end) {
            int digits = 0;
            for (; end < message.length() && KnownWords.isInWord(message.charAt(end)); end++) {
                digits += Character.isDigit(message.charAt(end)) ? 1 : 0;
            }
            if (digits > 0 && digits < end - start || digits > KnownWords.MOST_DIGITS) {
                bounds.add(start).add(end);
            }
        }
        return bounds.build().toArray();
    }

    /** The same for two messages that differ only in their digits. */
    private static long fingerprint(String message) {
        long hash = 0;
        byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
        ByteBuffer longs = ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + Long.BYTES));
        for (int at = 0; at < bytes.length; at += Long.BYTES) {
            hash = Long.rotateLeft(hash ^ withZerosForDigits(longs.getLong(at)), 23) * SPREAD;
        }
        return hash + bytes.length;
    }

    /** Works on eight bytes at once. A byte is a digit if it differs from '0' by less than 10. */
    private static long withZerosForDigits(long bytes) {
        long distances = bytes ^ EACH * '0';
        long atLeastTen = (distances & EACH * 0x7f) + EACH * (0x80 - 10) | distances;
        return bytes & ~((~atLeastTen >>> 7 & EACH) * 0x0f);
    }
}
