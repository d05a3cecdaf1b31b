package kraftaudit.audit.output.redact;

import java.util.Map;
import java.util.TreeMap;

/** Where the bytes of a file are in its copy. Replacements are added from the start of the file to its end. */
final class Positions {
    /** By where they begin in the original. */
    private final TreeMap<Long, Replacement> replacements = new TreeMap<>();
    private long originalLength;

    /** @param shift how far everything after it has moved */
    private record Replacement(long end, long start, long shift) {
    }

    void replaced(long position, long length, long newLength) {
        long shift = replacements.isEmpty() ? 0 : replacements.lastEntry().getValue().shift();
        replacements.put(position, new Replacement(position + length, position + shift, shift + newLength - length));
    }

    void endsAt(long length) {
        originalLength = length;
    }

    boolean isComplete() {
        return originalLength > 0;
    }

    /** A position inside a replacement moves to its end, and any position beyond the file to one byte beyond the copy. */
    long of(long position) {
        if (position > originalLength) {
            return within(originalLength) + 1;
        }
        return within(position);
    }

    private long within(long position) {
        Map.Entry<Long, Replacement> last = replacements.floorEntry(position);
        if (last == null) {
            return position;
        }
        Replacement replacement = last.getValue();
        boolean isItsStart = position == last.getKey() && position < replacement.end();
        return isItsStart ? replacement.start() : Math.max(position, replacement.end()) + replacement.shift();
    }
}
