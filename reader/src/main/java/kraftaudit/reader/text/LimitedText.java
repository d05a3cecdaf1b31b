package kraftaudit.reader.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line on which a match gives up after too many steps. A learnt pattern with many free words can need billions of them. */
final class LimitedText implements CharSequence {
    private static final int STEPS = 50_000;
    private static final int STEPS_PER_CHARACTER = 20;

    private final String line;
    private long left;

    private LimitedText(String line) {
        this.line = line;
        left = STEPS + (long) STEPS_PER_CHARACTER * line.length();
    }

    /** Null if the whole line does not match within the limit. */
    static Matcher match(Pattern pattern, String line) {
        Matcher matcher = pattern.matcher(new LimitedText(line));
        try {
            return matcher.matches() ? matcher : null;
        } catch (IllegalStateException exhausted) {
            return null;
        }
    }

    @Override
    public char charAt(int index) {
        if (--left < 0) {
            throw new IllegalStateException("too many steps");
        }
        return line.charAt(index);
    }

    @Override
    public int length() {
        return line.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return line.substring(start, end);
    }
}
