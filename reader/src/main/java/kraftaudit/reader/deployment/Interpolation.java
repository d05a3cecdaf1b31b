package kraftaudit.reader.deployment;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Shape;

/**
 * How Compose fills in variables, in its own files and in env files. The shell that runs it is taken to set none. A variable
 * without a default is probably meant to come from there, so it is unknown, and not empty.
 */
final class Interpolation {
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|([A-Za-z_]\\w*+)|\\{([A-Za-z_]\\w*+)(}|:?[-+?])"
        + "|\\{(?!}))");
    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*+(?:#.*+|(?:export[ \\t]++)?([\\p{L}\\p{N}_.\\[\\]-]++)"
        + "[ \\t]*+(?:([=:])[ \\t]*+|(?=\\r?\\n))|\\z)");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");
    private static final Map<String, String> ESCAPED = Map.of("n", "\n", "r", "\r", "t", "\t", "\\", "\\", "\"", "\"", "$", "$$");
    private static final int DEEPEST = 64;
    private static final long MOST_CHARACTERS = 32 << 20;

    private long characters;

    /** @param unset the variables that were taken to be unset for it */
    record Value(String text, Set<String> unset) {
        static final Value UNKNOWN = new Value(Shape.UNKNOWN, Set.of());

        static Value ofUnset(String name) {
            return new Value(Shape.UNKNOWN, Set.of(name));
        }
    }

    /** Counts what a project grows to, so that a small one cannot fill the memory. */
    void count(long more) throws NotReadable {
        characters += more;
        if (characters > MOST_CHARACTERS) {
            throw new NotReadable("a Compose project of more than 32 MiB once its variables, files and ports are expanded");
        }
    }

    Value fill(String text, Function<String, Optional<Value>> variables) throws NotReadable {
        Set<String> unset = new TreeSet<>();
        return new Value(fill(text, variables, unset, 0), unset);
    }

    private String fill(String text, Function<String, Optional<Value>> variables, Set<String> unset, int depth)
        throws NotReadable {
        count(text.length() + 1);
        StringBuilder filled = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        int at = 0;
        while (reference.find(at)) {
            filled.append(text, at, reference.start());
            at = reference.end();
            String name = reference.group(1) != null ? reference.group(1) : reference.group(2);
            if (reference.group().equals("${")) {
                throw new NotReadable("a ${ that begins no variable, which Compose refuses; write $${ to pass it on");
            }
            if (name == null) {
                filled.append('$');
                continue;
            }
            Optional<Value> value = variables.apply(name);
            Value used = value.orElse(Value.ofUnset(name));
            count(used.text().length() + (long) DEEPEST * used.unset().size());
            unset.addAll(used.unset());
            String operator = Objects.requireNonNullElse(reference.group(3), "}");
            String result = used.text();
            if (!operator.equals("}")) {
                int end = closingBrace(text, at, depth);
                boolean isSet = value.isPresent() && !(operator.startsWith(":") && result.isEmpty());
                if (value.isPresent() && result.equals(Shape.UNKNOWN) || !isSet && operator.endsWith("?")) {
                    result = Shape.UNKNOWN;
                } else if (operator.endsWith(isSet ? "+" : "-")) {
                    result = fill(text.substring(at, end), variables, unset, depth + 1);
                } else if (!isSet) {
                    result = "";
                }
                at = end + 1;
            }
            filled.append(result);
        }
        return filled.append(text, at, text.length()).toString();
    }

    private static int closingBrace(String text, int from, int depth) throws NotReadable {
        int open = 1;
        for (int at = from; at < text.length() && depth < DEEPEST; at++) {
            if (text.charAt(at) == '{') {
                open++;
            } else if (text.charAt(at) == '}' && --open == 0) {
                return at;
            }
        }
        throw new NotReadable("a ${ that is not closed, or more than " + DEEPEST + " of them in each other");
    }

    /**
     * Adds the variables of an env file.
     *
     * @param outer those that references in it find first
     */
    void read(InputFiles.Text file, Function<String, Optional<Value>> outer, Map<String, Value> into) throws NotReadable {
        if (file.isUtf16()) {
            throw new NotReadable("a project whose " + file.name() + " is in UTF-16, which Compose refuses; save it as UTF-8");
        }
        String text = file.content() + "\n";
        count(text.length());
        Function<String, Optional<Value>> variables = name -> outer.apply(name).or(() -> Optional.ofNullable(into.get(name)));
        Matcher line = ASSIGNMENT.matcher(text);
        int at = 0;
        while (at < text.length()) {
            if (!line.region(at, text.length()).lookingAt()) {
                throw new NotReadable("a project whose " + file.name() + " has a line that is no assignment" + line(text, at));
            }
            at = line.end();
            String name = line.group(1);
            if (line.group(2) == null) {
                Optional.ofNullable(name).ifPresent(bare -> into.put(bare, outer.apply(bare).orElse(Value.ofUnset(bare))));
                continue;
            }
            boolean isQuoted = text.charAt(at) == '"' || text.charAt(at) == '\'';
            int end = isQuoted ? EnvFile.closingQuote(text, at) : text.indexOf('\n', at);
            if (end < 0) {
                throw new NotReadable("a project whose " + file.name() + " has a quote that is not closed" + line(text, at));
            }
            into.put(name, value(text.substring(at, end), variables));
            at = end + 1;
        }
    }

    /** Names the line of the first word from an index on. */
    private static String line(String text, int from) {
        int word = text.length() - text.substring(from).stripLeading().length();
        return " (line " + (1 + text.chars().limit(word).filter(letter -> letter == '\n').count()) + ")";
    }

    /** @param written with its opening quote, and without the closing one */
    private Value value(String written, Function<String, Optional<Value>> variables) throws NotReadable {
        if (written.startsWith("'")) {
            return new Value(written.substring(1).replace("\\'", "'"), Set.of());
        }
        if (written.startsWith("\"")) {
            return fill(ESCAPE.matcher(written.substring(1)).replaceAll(escape ->
                Matcher.quoteReplacement(ESCAPED.getOrDefault(escape.group(1), "$${}"))), variables);
        }
        return fill(written.split(" #", 2)[0].stripTrailing(), variables);
    }
}
