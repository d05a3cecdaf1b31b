package kraftaudit.audit.print;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Quotes text for the language that it is written into. Every result is one line that a terminal only displays. */
public final class Quote {
    /** A leading {@code =} names a command in zsh. */
    private static final Pattern PLAIN_WORD = Pattern.compile("(?!=)[A-Za-z0-9_./:@=+,-]+");
    /** An underscore within a word has no meaning in Markdown. */
    private static final Pattern CODE_OR_TEXT = Pattern.compile("(`[\\w .=/-]+`)|[^`]+|`");
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*\\[\\]<>&|~#$]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])");

    private Quote() {
    }

    /**
     * One word for a POSIX shell. Only text with control characters needs {@code $'...'}; a shell that lacks this form gets other
     * text, but runs nothing. A word that may begin with a dash belongs after {@code --option=}.
     */
    public static String shell(String text) {
        if (PLAIN_WORD.matcher(text).matches()) {
            return text;
        }
        if (text.codePoints().noneMatch(Quote::isHidden)) {
            // Backslashes go outside the quotes, where fish reads them as the other shells do.
            return "'" + text.replaceAll("['\\\\]", "'\\\\$0'") + "'";
        }
        StringBuilder word = new StringBuilder("$'");
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = b >= ' ' && b <= '~' && b != '\'' && b != '\\' && b != '!';
            word.append(plain ? Character.toString(b) : String.format(Locale.ROOT, "\\%03o", b & 0xff));
        }
        return word.append('\'').toString();
    }

    /** A value in a properties file. It is ASCII, since Kafka reads these files as ISO 8859-1. */
    public static String property(String text) {
        StringBuilder value = new StringBuilder();
        for (char c : text.toCharArray()) {
            if (c == '\\' || c == ' ' && value.isEmpty()) {
                value.append('\\');
            }
            value.append(c >= ' ' && c <= '~' ? Character.toString(c) : String.format(Locale.ROOT, "\\u%04X", (int) c));
        }
        return value.toString();
    }

    /** Text within a paragraph or heading of Markdown. Not for a code span, where nothing can be escaped. */
    public static String markdown(String text) {
        return MARKUP.matcher(visible(text)).replaceAll("\\\\$0");
    }

    /** The text with control, format and line-separating characters and lone surrogates written as escapes. */
    public static String visible(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(c -> shown.append(switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> isHidden(c) || Character.getType(c) == Character.SURROGATE
                ? String.format(Locale.ROOT, c > 0xffff ? "\\u{%x}" : "\\u%04x", c) : Character.toString(c);
        }));
        return shown.toString();
    }

    /** Whether a terminal might act on a character, or show nothing for it. */
    public static boolean isHidden(int c) {
        int type = Character.getType(c);
        return type == Character.CONTROL || type == Character.FORMAT || type == Character.LINE_SEPARATOR
            || type == Character.PARAGRAPH_SEPARATOR || type == Character.UNASSIGNED;
    }

    /** The same for our own words, which can hold names from the capture. Only plain code spans stay markup. */
    public static String markdownWithCode(String words) {
        return CODE_OR_TEXT.matcher(words)
            .replaceAll(piece -> Matcher.quoteReplacement(piece.group(1) != null ? piece.group() : markdown(piece.group())));
    }
}
