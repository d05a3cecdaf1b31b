package kraftaudit.reader.identity;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * For Kafka, a comment or a second setting on the same line is a part of the value. Either can hold a password, so a mark takes
 * its place. {@code collect.sh} does the same on the node.
 */
final class RestOfLine {
    static final String MORE = "(more)";
    private static final String COMMENT = "# " + MORE;

    private static final Pattern START_OF_COMMENT = Pattern.compile("(?:^|\\s)#");
    private static final String BEFORE_WORD = " \t\f\r\n,;:{";
    /** What stands before an equals sign in a distinguished name: a keyword of X.500 or an object identifier. */
    private static final Pattern ATTRIBUTE = Pattern.compile(
        "(?i)\\s*(CN|OU|O|L|ST|S|C|DC|UID|STREET|E|EMAILADDRESS|SERIALNUMBER|SURNAME|GIVENNAME|T|(OID\\.)?[0-9][0-9.]*)\\s*");

    private RestOfLine() {
    }

    /** No harmless value has an equals sign, except for the distinguished names among the super users. */
    static String dropped(String key, String value) {
        Matcher comment = START_OF_COMMENT.matcher(value);
        boolean hasComment = comment.find();
        String kept = hasComment ? value.substring(0, comment.start()) : value;
        int from = 0;
        for (int sign = kept.indexOf('='); sign >= 0; sign = kept.indexOf('=', from)) {
            if (!key.equals("super.users") || !endsWithAttribute(kept.substring(from, sign))) {
                return marked(withoutLastWord(kept.substring(0, sign)), MORE);
            }
            from = sign + 1;
        }
        return hasComment ? marked(kept, COMMENT) : value;
    }

    /** Whether more than a comment may have been dropped, such as the end of a path with an equals sign. */
    static boolean hidesText(String value) {
        return value.endsWith(MORE) && !value.endsWith(COMMENT);
    }

    private static boolean endsWithAttribute(String text) {
        int separator = Math.max(text.lastIndexOf(':'), Math.max(text.lastIndexOf(','), text.lastIndexOf('+')));
        return separator >= 0 && ATTRIBUTE.matcher(text.substring(separator + 1)).matches();
    }

    private static String withoutLastWord(String text) {
        int end = text.stripTrailing().length();
        while (end > 0 && BEFORE_WORD.indexOf(text.charAt(end - 1)) < 0) {
            end--;
        }
        return text.substring(0, end);
    }

    private static String marked(String kept, String mark) {
        return (kept.trim() + " " + mark).trim();
    }
}
