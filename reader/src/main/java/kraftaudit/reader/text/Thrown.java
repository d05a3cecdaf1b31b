package kraftaudit.reader.text;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One exception of a stack trace.
 *
 * @param type    the name of its class, with the package
 * @param message its raw first line; may be empty
 * @param frames  the raw lines with which its stack begins. An element can hold several
 */
public record Thrown(String type, String message, List<String> frames) {
    private static final String CAUSED_BY = "Caused by: ";
    private static final List<String> OF_KAFKA = List.of("at kafka.", "at org.apache.kafka.");
    private static final int LONGEST_NAME = 100;
    private static final Pattern FRAME =
        Pattern.compile("\\s*+(?:at [^\\s(]++\\([\\w$.: -]*+\\)(?: ~?\\[\\S*+)?|\\.\\.\\. [0-9]++ [a-z ]++)\\s*+");
    private static final Pattern BEFORE_EXCEPTION = Pattern.compile("^\\s*+(?:Suppressed: )?");

    /** The name of the class without its package. */
    public String simpleType() {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    /** The simple name of Kafka's innermost class on its stack; empty if there is none. */
    public String thrownIn() {
        for (String lines : frames) {
            for (int at = lines.indexOf("at "); at >= 0; at = lines.indexOf("at ", at + 1)) {
                for (String start : OF_KAFKA) {
                    if (lines.startsWith(start, at)) {
                        return className(lines, at + start.length());
                    }
                }
            }
        }
        return "";
    }

    private static String className(String frame, int from) {
        int start = from;
        while (start < frame.length() && Heads.isNamePart(frame.charAt(start)) && !Character.isUpperCase(frame.charAt(start))) {
            start++;
        }
        int end = start;
        while (end < frame.length() && end - start < LONGEST_NAME && Heads.isNamePart(frame.charAt(end))
            && Character.isLetterOrDigit(frame.charAt(end))) {
            end++;
        }
        return frame.substring(start, end);
    }

    public static boolean isFrame(String line) {
        return FRAME.matcher(line).matches();
    }

    /** The position after the class, if the line begins an exception at any depth of a stack trace; otherwise -1. */
    public static int startOfMessage(String line) {
        boolean mayBeOne = line.contains("Exception") || line.contains("Error") || line.contains("Caused by")
            || line.contains("Throwable");
        return !mayBeOne ? -1 : parse(BEFORE_EXCEPTION.matcher(line).replaceFirst(""))
            .map(thrown -> line.indexOf(thrown.type()) + thrown.type().length()).orElse(-1);
    }

    /** Reads a line such as {@code java.io.IOException: Broken pipe}, with or without {@code Caused by:}. */
    public static Optional<Thrown> parse(String line) {
        int start = line.startsWith(CAUSED_BY) ? CAUSED_BY.length() : 0;
        int end = start;
        while (end < line.length() && Heads.isNamePart(line.charAt(end))) {
            end++;
        }
        boolean nameEnds = end == line.length() || line.charAt(end) == ':';
        if (!nameEnds || end == start || !Character.isLowerCase(line.charAt(start))) {
            return Optional.empty();
        }
        String type = line.substring(start, end);
        int dot = type.lastIndexOf('.');
        boolean isClass = dot > 0 && dot + 1 < type.length() && Character.isUpperCase(type.charAt(dot + 1));
        boolean isThrowable = start > 0 || type.contains("Exception") || type.endsWith("Error") || type.endsWith("Throwable");
        if (!isClass || !isThrowable) {
            return Optional.empty();
        }
        String text = end == line.length() ? "" : line.substring(end + 1).strip();
        // Some layouts print "null" for an exception without a message.
        return Optional.of(new Thrown(type, text.equals("null") ? "" : text, List.of()));
    }
}
