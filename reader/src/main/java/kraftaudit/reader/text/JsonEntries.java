package kraftaudit.reader.text;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Optional;
import java.util.OptionalInt;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.databind.JsonNode;

/** Entries in a {@link JsonLayout} that do not each have a line: they follow each other directly, or are elements of a list. */
final class JsonEntries implements Line.Source {
    private final RecordReader in;
    private final JsonParser parser;
    private final int depth;

    /** @param depth how deep the entries are nested; 1 if nothing surrounds them */
    JsonEntries(Reader text, int depth) {
        this.in = new RecordReader(text);
        this.parser = JsonTrees.parser(in);
        this.depth = depth;
    }

    /** The depth of the innermost list element or document that has the first message. */
    static OptionalInt depth(String sample) {
        try (JsonParser parser = JsonTrees.parser(new StringReader(sample))) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME && JsonLayout.MESSAGE.contains(parser.currentName())) {
                    TokenStreamContext entry = parser.streamReadContext();
                    while (entry.getParent().inObject()) {
                        entry = entry.getParent();
                    }
                    return OptionalInt.of(entry.getNestingDepth());
                }
            }
            return OptionalInt.empty();
        } catch (JacksonException noJson) {
            return OptionalInt.empty();
        }
    }

    /** An entry that has a line to itself, with the writer that it names. Other lines continue the entry before them. */
    static Wrapped ofLine(String line) {
        return Optional.ofNullable(JsonLayout.object(line)).map(entry -> wrapped(entry, line))
            .orElseGet(() -> new Wrapped(Wrapped.SAME_WRITER, Stamp.NONE, line, false));
    }

    private static Wrapped wrapped(JsonNode entry, String text) {
        return new Wrapped(JsonLayout.writer(entry), Stamp.NONE, text, false);
    }

    @Override
    public Line next() throws IOException {
        try {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                in.beginRecord();
                if (token == JsonToken.START_OBJECT && parser.streamReadContext().getNestingDepth() == depth) {
                    long number = parser.currentTokenLocation().getLineNr();
                    JsonNode entry = JsonTrees.current(parser);
                    return new Line(number, wrapped(entry, entry.toString()));
                }
            }
            return null;
        } catch (JacksonException malformed) {
            throw Jackson.unreadable(malformed);
        }
    }
}
