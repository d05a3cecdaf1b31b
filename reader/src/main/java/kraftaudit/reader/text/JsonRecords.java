package kraftaudit.reader.text;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;

/** An export in JSON, as one document or as one on each line. Kafka's text can be in any field or array, at any depth. */
final class JsonRecords extends Records {
    private final JsonParser parser;
    private final String field;
    private final Deque<Found> open = new ArrayDeque<>();

    /** What has been seen in an object, and in the objects within it that hold no text themselves. */
    private static final class Found {
        private String text;
        private long line;
        private String writer = "";
    }

    JsonRecords(Reader in, String field) {
        this.parser = JsonTrees.parser(in);
        this.field = field;
    }

    /** The first place whose text begins an entry. */
    static Optional<String> field(Reader sample, Predicate<String> beginsEntry) {
        try (JsonParser parser = JsonTrees.parser(sample)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                boolean isText = token == JsonToken.VALUE_STRING && !parser.streamReadContext().inRoot();
                if (isText && beginsEntry.test(parser.getString())) {
                    return Optional.of(place(parser.streamReadContext()));
                }
            }
            return Optional.empty();
        } catch (JacksonException noJson) {
            return Optional.empty();
        }
    }

    /** The name of a field. A list of lines has the name of its field, and a column in a list of rows its index too. */
    private static String place(TokenStreamContext context) {
        if (!context.inArray()) {
            return Objects.requireNonNullElse(context.currentName(), "");
        }
        TokenStreamContext parent = context.getParent();
        return place(parent) + (parent.inArray() ? "[" + context.getCurrentIndex() + "]" : "[]");
    }

    @Override
    boolean advance() throws IOException {
        try {
            JsonToken token = parser.nextToken();
            if (token == JsonToken.START_OBJECT) {
                open.push(new Found());
            } else if (token == JsonToken.END_OBJECT) {
                close(open.pop());
            } else if (token == JsonToken.VALUE_STRING && parser.streamReadContext().inObject()) {
                note(open.element(), parser.currentName());
            } else if (token == JsonToken.VALUE_STRING && place(parser.streamReadContext()).equals(field)) {
                add(parser.currentTokenLocation().getLineNr(), 0, open.isEmpty() ? "" : open.element().writer,
                    parser.getString());
            }
            return token != null;
        } catch (JacksonException malformed) {
            throw Jackson.unreadable(malformed);
        }
    }

    private void note(Found found, String name) {
        if (name.equals(field)) {
            found.text = parser.getString();
            found.line = parser.currentTokenLocation().getLineNr();
        } else if (namesWriter(name)) {
            found.writer += parser.getString() + " ";
        }
    }

    private void close(Found found) {
        if (found.text != null) {
            add(found.line, 0, found.writer, found.text);
        } else if (!open.isEmpty() && open.element().writer.isEmpty()) {
            open.element().writer = found.writer;
        }
    }
}
