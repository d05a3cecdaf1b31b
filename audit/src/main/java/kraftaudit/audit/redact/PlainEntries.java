package kraftaudit.audit.redact;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import kraftaudit.audit.loglines.Author;
import kraftaudit.reader.text.Level;

/**
 * Remembers entries that had nothing to hide. Fast path only: most entries differ from an earlier one only in their digits,
 * and no rule tells one digit from another.
 */
final class PlainEntries {
    private static final int SLOTS = 1 << 14;
    private static final long EACH = 0x0101010101010101L;
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    private final Plain[] slots = new Plain[SLOTS];

    /** @param lengths where it has numbers that become 0 */
    record Plain(long fingerprint, Author author, LineKinds.Kind kind, List<MatchResult> lengths) {
    }

    /** The same for two entries that differ only in their digits. */
    static long fingerprint(Level level, String logger, String message) {
        long hash = logger.hashCode() * 31L + level.ordinal();
        byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
        ByteBuffer words = ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + Long.BYTES));
        for (int at = 0; at < bytes.length; at += Long.BYTES) {
            hash = Long.rotateLeft(hash ^ withZerosForDigits(words.getLong(at)), 23) * SPREAD;
        }
        return hash + bytes.length;
    }

    /** Works on eight bytes at once. A byte is a digit if it differs from '0' by less than 10. */
    private static long withZerosForDigits(long bytes) {
        long distances = bytes ^ EACH * '0';
        long atLeastTen = (distances & EACH * 0x7f) + EACH * (0x80 - 10) | distances;
        return bytes & ~((~atLeastTen >>> 7 & EACH) * 0x0f);
    }

    /** Null if there is none. */
    Plain get(long fingerprint) {
        Plain plain = slots[slot(fingerprint)];
        return plain != null && plain.fingerprint() == fingerprint ? plain : null;
    }

    void add(Plain plain) {
        slots[slot(plain.fingerprint())] = plain;
    }

    private static int slot(long fingerprint) {
        return (int) (fingerprint >>> Integer.SIZE) & SLOTS - 1;
    }
}
