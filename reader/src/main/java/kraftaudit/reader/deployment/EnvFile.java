package kraftaudit.reader.deployment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Shape;

/** Variables as a shell, {@code export -p} or /proc/PID/environ writes them. */
final class EnvFile {
    private static final Pattern NAME = Pattern.compile("[ \\t]*+(?:(?:export|declare -x|typeset -x|ENV|-) ++)?"
        + "([A-Za-z_]\\w*+)[ \\t]*+[=:][ \\t]*+");
    private static final Pattern BESIDE_NUL = Pattern.compile("\\x00KAFKA_\\w+=|\\AKAFKA_\\w+=[^\\x00\\n]*\\x00");
    private static final Pattern REFERENCE =
        Pattern.compile("\\$\\{[^}]{0,500}+}++|\\$\\([^)]{0,500}+\\)++|\\$[A-Za-z_]\\w*+|`[^`]*+`");

    private final String text;
    private int at;

    private EnvFile(String text) {
        this.text = text.replace("\r\n", "\n");
    }

    static Map<String, String> variables(String text) {
        if (!BESIDE_NUL.matcher(text).find()) {
            return new EnvFile(text).read();
        }
        // This is what the process got, so quotes are a part of the value.
        return assignments(List.of(text.split("\0")));
    }

    /** Each is {@code NAME=value}. A name alone takes its value from elsewhere. */
    static Map<String, String> assignments(List<String> all) {
        Map<String, String> variables = new HashMap<>();
        for (String assignment : all) {
            String[] parts = assignment.split("=", 2);
            variables.put(parts[0], parts.length == 1 ? Shape.UNKNOWN : parts[1]);
        }
        return variables;
    }

    /** Marks what a shell or Kubernetes fills in as unknown. */
    static String withoutReferences(String value) {
        return REFERENCE.matcher(value).replaceAll(Matcher.quoteReplacement(Shape.UNKNOWN));
    }

    private Map<String, String> read() {
        Map<String, String> variables = new HashMap<>();
        Matcher name = NAME.matcher(text);
        while (at < text.length()) {
            if (name.region(at, text.length()).lookingAt()) {
                at = name.end();
                variables.put(name.group(1), withoutReferences(value()));
            }
            int end = text.indexOf('\n', at);
            at = end < 0 ? text.length() : end + 1;
        }
        return variables;
    }

    /** Reads up to the end of the line or a comment. Quotes and a backslash can continue the line. */
    private String value() {
        StringBuilder value = new StringBuilder();
        int close = closingQuote(text, at);
        if (close > 0) {
            value.append(text, at + 1, close);
            at = close + 1;
        }
        while (at < text.length() && text.charAt(at) != '\n' && !text.startsWith(" #", at) && !text.startsWith("\t#", at)) {
            int length = text.startsWith("\\\n", at) ? 2 : 1;
            value.append(text, at, at + length);
            at += length;
        }
        return value.toString().replace("\\\n", "").replace('\n', ' ').strip();
    }

    /** Where the quote ends that begins at an index; -1 if there is none. */
    static int closingQuote(String text, int at) {
        if (!text.startsWith("\"", at) && !text.startsWith("'", at)) {
            return -1;
        }
        for (int i = at + 1; i < text.length(); i += text.charAt(i) == '\\' ? 2 : 1) {
            if (text.charAt(i) == text.charAt(at)) {
                return i;
            }
        }
        return -1;
    }
}
