package kraftaudit.reader.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The words that are no secrets: those in the classes of Kafka and the JDK, numbers, and the names that were added. A word is a
 * run of letters and digits. Its case only matters in that {@code camelCase} differs from all other spellings.
 *
 * <p>Text is judged in pieces, which end at white space, brackets, quotes and separators. A piece stays only if all its words are
 * known, so a token such as {@code 8f2c-1234-ab} does not leave its number behind. {@code samples/harness/known-words} writes the
 * list. Any number of threads can ask, as long as none adds a name.
 */
public final class KnownWords {
    /** The name of a segment has that many. */
    public static final int MOST_DIGITS = 20;

    private static final String BETWEEN_PIECES = "=,;:()[]{}<>\"'`/\\@|";
    /** Passwords have these between two words, and Kafka's names do not. */
    private static final String ODD = "#&*!?^";
    /** It can have a unit, or be the middle of a time. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,20}(?:[mnu]?s|[dhm]|[kKMGT]?i?B?|E[0-9]+|(?:T[0-9]{2,6})?Z?)");
    private static final int ASCII = 0x80;
    private static final byte SEPARATOR = 0;
    private static final byte JOINT = 1;
    private static final byte ODD_JOINT = 2;
    /** The characters of words are bits from here on, so that one pass finds out which of them a word has. */
    private static final byte DIGIT = 4;
    private static final byte SMALL = 8;
    private static final byte CAPITAL = 16;
    private static final byte[] KINDS = kinds();
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    /** Hashes of 64 bits, with 0 in a free slot. Gigabytes of text are checked, so a word is looked up without copying it. */
    private long[] slots;
    private int size;
    /** A copy shares the slots until it gets a name of its own. */
    private boolean ownsSlots;

    /** Read at the first use. */
    private static final class OfKafka {
        static final KnownWords WORDS = new KnownWords(new long[1 << 17], 0);

        static {
            try (InputStream in = KnownWords.class.getResourceAsStream("known-words.txt")) {
                WORDS.add(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }

    private KnownWords(long[] slots, int size) {
        this.slots = slots;
        this.size = size;
    }

    /** Kafka's words, to which names can be added. */
    public static KnownWords ofKafka() {
        return OfKafka.WORDS.copy();
    }

    /** These words, which must get no further names themselves. */
    public KnownWords copy() {
        return new KnownWords(slots, size);
    }

    public static boolean isInWord(char next) {
        return kind(next) >= DIGIT;
    }

    /** Whether a text has only Kafka's words and numbers. */
    public static boolean areKafkas(String text) {
        return OfKafka.WORDS.cover(text);
    }

    private static byte[] kinds() {
        byte[] kinds = new byte[ASCII];
        for (char next = '!'; next <= '~'; next++) {
            if (Character.isLetter(next)) {
                kinds[next] = Character.isUpperCase(next) ? CAPITAL : SMALL;
            } else if (Character.isDigit(next)) {
                kinds[next] = DIGIT;
            } else if (BETWEEN_PIECES.indexOf(next) < 0) {
                kinds[next] = ODD.indexOf(next) < 0 ? JOINT : ODD_JOINT;
            }
        }
        return kinds;
    }

    /** Any character beyond ASCII counts as a letter. */
    private static int kind(char next) {
        return next < ASCII ? KINDS[next] : SMALL;
    }

    /** Makes the words of a name known. */
    public void add(String name) {
        for (int at = 0; at < name.length();) {
            at = isInWord(name.charAt(at)) ? lookUp(name, at, true) : at + 1;
        }
    }

    public boolean cover(String text) {
        return nextUnknown(text, 0) < 0;
    }

    /** Replaces each piece that has an unknown word. A full stop after it stays. */
    public String hideOthers(String text, UnaryOperator<String> hide) {
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (int at = nextUnknown(text, 0); at >= 0; at = nextUnknown(text, done)) {
            int start = at;
            int end = at;
            while (start > done && kind(text.charAt(start - 1)) != SEPARATOR) {
                start--;
            }
            while (end < text.length() && kind(text.charAt(end)) != SEPARATOR) {
                end++;
            }
            end -= text.charAt(end - 1) == '.' ? 1 : 0;
            shown.append(text, done, start).append(hide.apply(text.substring(start, end)));
            done = end;
        }
        return done == 0 ? text : shown.append(text, done, text.length()).toString();
    }

    /** The position of the next unknown word, or of an odd sign before a word in its piece; -1 if there is none. */
    private int nextUnknown(String text, int from) {
        int at = from;
        while (at < text.length()) {
            int kind = kind(text.charAt(at));
            int end = kind < DIGIT ? at + 1 : lookUp(text, at, false);
            if (end < 0 || kind == ODD_JOINT && isInsidePiece(text, at)) {
                return at;
            }
            at = end;
        }
        return -1;
    }

    private static boolean isInsidePiece(String text, int at) {
        return at > 0 && at + 1 < text.length() && kind(text.charAt(at - 1)) != SEPARATOR && isInWord(text.charAt(at + 1));
    }

    /** Returns the end of the word that begins at a position, or -1 if the word is unknown and is not to be added. */
    private int lookUp(String text, int start, boolean adds) {
        long hash = 0;
        int later = 0;
        int end = start;
        for (; end < text.length(); end++) {
            char next = text.charAt(end);
            int kind = kind(next);
            if (kind < DIGIT) {
                break;
            }
            hash = Long.rotateLeft(hash, 23) * SPREAD + (next | ' ');
            later |= end == start ? 0 : kind;
        }
        int all = later | kind(text.charAt(start));
        if (all == DIGIT && end - start <= MOST_DIGITS) {
            return end;
        }
        boolean isCamelCase = (later & CAPITAL) != 0 && (all & SMALL) != 0;
        hash = (isCamelCase ? ~hash : hash) * SPREAD | 1;
        if (slots[slot(hash)] == hash || kind(text.charAt(start)) == DIGIT && NUMBER.matcher(text).region(start, end).matches()) {
            return end;
        }
        if (adds) {
            insert(hash);
        }
        return adds ? end : -1;
    }

    /** The slot that has a hash, or else the free one where it belongs. */
    private int slot(long hash) {
        int slot = (int) (hash >>> Integer.SIZE) & slots.length - 1;
        while (slots[slot] != 0 && slots[slot] != hash) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    private void insert(long hash) {
        slots = ownsSlots ? slots : slots.clone();
        ownsSlots = true;
        slots[slot(hash)] = hash;
        if (2 * ++size > slots.length) {
            long[] before = slots;
            slots = new long[2 * before.length];
            for (long known : before) {
                slots[slot(known)] = known;
            }
        }
    }
}
