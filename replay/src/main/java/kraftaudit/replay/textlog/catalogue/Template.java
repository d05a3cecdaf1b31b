package kraftaudit.replay.textlog.catalogue;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.replay.textlog.Field;

/**
 * The beginning of one of Kafka's messages, such as {@code Connection to node {node} ({address}) could not be established}.
 * {@code {name}} is a {@link Field}, {@code {}} is any text, and {@code {=TEXT}} is a value that Kafka fills in and that has to
 * be exactly this. An empty {@code {=}} marks where Kafka joins two constants. A field that occurs twice has to have one
 * value. Matching looks for each literal once, so it takes linear time on any input.
 */
public final class Template {
    private static final Pattern HOLE = Pattern.compile("\\{(=?)([^{}]*)\\}");

    /** One more than there are holes. The first and the last may be empty. */
    private final String[] literals;
    /** Null for a hole whose text is skipped. */
    private final Field[] holes;
    private final List<String> fragments;
    private final String releases;

    /** @param releases such as {@code 3.7-}; see {@link #isIn} */
    Template(String source, String releases) {
        List<String> between = new ArrayList<>();
        List<Field> fields = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        int from = 0;
        for (Matcher hole = HOLE.matcher(source); hole.find(); from = hole.end()) {
            literal.append(source, from, hole.start());
            if (hole.group(1).isEmpty()) {
                between.add(literal.toString());
                literal.setLength(0);
                fields.add(hole.group(2).isEmpty() ? null : Field.valueOf(hole.group(2).toUpperCase(Locale.ROOT)));
            } else {
                literal.append(hole.group(2));
            }
        }
        between.add(literal + source.substring(from));
        this.literals = between.toArray(new String[0]);
        this.holes = fields.toArray(new Field[0]);
        this.fragments = List.of(HOLE.split(source));
        this.releases = releases;
    }

    /** The pieces of text that are constants in Kafka's classes. */
    public List<String> fragments() {
        return fragments;
    }

    /**
     * Whether the catalogue claims this text for a release of Apache Kafka. The claim is empty for all releases, a range such as
     * {@code 3.7-} or {@code -3.9}, or {@code other} for the text of another program.
     *
     * @param release such as {@code 3.9}
     */
    public boolean isIn(String release) {
        if (releases.equals("other")) {
            return false;
        }
        String[] range = (releases.isEmpty() ? "-" : releases).split("-", -1);
        return release.compareTo(range[0]) >= 0 && (range[1].isEmpty() || release.compareTo(range[1]) <= 0);
    }

    /** What every match begins with; may be empty. */
    String start() {
        return literals[0];
    }

    /** The text between the holes. */
    List<String> literals() {
        return List.of(literals);
    }

    /** The fields of a match that begins at a position, or null. A field {@link Field#TEXT} is still raw. */
    Map<Field, String> match(String text, int from) {
        if (!text.startsWith(literals[0], from)) {
            return null;
        }
        Map<Field, String> fields = null;
        int at = from + literals[0].length();
        for (int i = 0; i < holes.length; i++) {
            String next = literals[i + 1];
            int end = next.isEmpty() && holes[i] != null ? FieldSyntax.end(holes[i], text, at) : text.indexOf(next, at);
            if (end < 0) {
                return null;
            }
            if (holes[i] != null) {
                String value = text.substring(at, end);
                if (!FieldSyntax.accepts(holes[i], value)) {
                    return null;
                }
                fields = fields == null ? new EnumMap<>(Field.class) : fields;
                String earlier = fields.put(holes[i], value);
                if (earlier != null && !earlier.equals(value)) {
                    return null;
                }
            }
            at = end + next.length();
        }
        return fields == null ? Map.of() : fields;
    }

    /** Like {@link #match}, from the first place where the text has the template's beginning. */
    Map<Field, String> find(String text) {
        int from = text.indexOf(literals[0]);
        return from < 0 ? null : match(text, from);
    }
}
