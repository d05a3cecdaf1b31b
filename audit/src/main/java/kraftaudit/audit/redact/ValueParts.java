package kraftaudit.audit.redact;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.loglines.Lookalikes;

/** The parts of a removed value that another line may quote alone. */
final class ValueParts {
    /** A string in JSON that is not the name of a field. */
    private static final Pattern FIELD = Pattern.compile("[:\\[,]\\s{0,40}+\\\\?[\"']([^\"'\\n]{1,4000}?)\\\\?[\"'](?!\\s?:)");
    private static final Pattern FIRST_WORD = Pattern.compile("(?:(?i:Bearer|Basic|Negotiate|Token) )?(\\S++)");
    private static final Pattern INSIDE_PUNCTUATION =
        Pattern.compile("[\\\\\"'(\\[{<]{0,4}+(.+?)[\\\\\"')\\]}>,;.]{0,6}", Pattern.DOTALL);
    private static final Pattern COOKIE = Pattern.compile("(?:^|; ?)[\\w-]{1,40}+=([^\\s;=][^\\s;]*+)");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s,;:=(){}\\[\\]<>\"'\\\\]++|\\.(?!\\S)");
    /** A part of a time, or an id as Kafka prints it for a topic or a directory. */
    private static final Pattern TIME_OR_ID = Pattern.compile("[0-9.+-]++[TZ][0-9]{0,2}+|[\\w-]{21}[AQgw]");

    private ValueParts() {
    }

    static List<String> fields(String value) {
        return FIELD.matcher(value).results().map(field -> field.group(1)).toList();
    }

    /** In a log, the end of a value is not known, so brackets or the words of a sentence can follow it. */
    static List<String> inLog(String value) {
        List<String> parts = new ArrayList<>();
        Matcher first = FIRST_WORD.matcher(value);
        if (first.lookingAt()) {
            parts.add(first.group(1));
            parts.add(withoutPunctuation(first.group(1)));
        }
        COOKIE.matcher(value).results().forEach(cookie -> parts.add(cookie.group(1)));
        Lookalikes.hidden(value, (kind, secret) -> {
            parts.add(secret);
            return "";
        });
        return parts;
    }

    /** A value that reaches to the end of its line can have further settings in it. */
    static List<String> words(String value) {
        return BETWEEN_WORDS.splitAsStream(value).filter(word -> !TIME_OR_ID.matcher(word).matches()).toList();
    }

    static String withoutPunctuation(String word) {
        Matcher inside = INSIDE_PUNCTUATION.matcher(word);
        return inside.matches() ? inside.group(1) : word;
    }
}
