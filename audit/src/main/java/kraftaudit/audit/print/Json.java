package kraftaudit.audit.print;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Writes records as JSON: fields in the order of their components, indented by two spaces, lines ending in {@code }. Unknown
 * values are {@code null}. Integers beyond 2^53 are strings, since many readers would round them.
 */
public final class Json {
    private static final long EXACT = 1L << 53;
    private static final ObjectWriter WRITER = writer();
    private static final ObjectWriter LINES = WRITER.with(new MinimalPrettyPrinter(""));

    private Json() {
    }

    /** The document, followed by a line end. */
    public static String write(Object document) {
        try {
            return WRITER.writeValueAsString(document) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The document on a single line, for output with one document on each line. */
    public static String line(Object document) {
        try {
            return LINES.writeValueAsString(document) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** JSON itself only requires escapes below U+0020, but a terminal obeys other characters too. */
    private static final class HiddenCharacters extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            codes[0x7f] = ESCAPE_STANDARD;
            return codes;
        }

        @Override
        public SerializableString getEscapeSequence(int c) {
            return Quote.isHidden(c) ? new SerializedString(String.format(Locale.ROOT, "\\u%04x", c)) : null;
        }
    }

    private interface Write<T> {
        void write(T value, JsonGenerator out) throws IOException;
    }

    private static <T> JsonSerializer<T> with(Write<T> write) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                write.write(value, out);
            }
        };
    }

    private static ObjectWriter writer() {
        SimpleModule module = new SimpleModule();
        module.addSerializer(Long.class, with((value, out) -> number(value, out)));
        module.addSerializer(Long.TYPE, with((value, out) -> number(value, out)));
        module.addSerializer(OptionalLong.class, with((value, out) -> {
            if (value.isPresent()) {
                number(value.getAsLong(), out);
            } else {
                out.writeNull();
            }
        }));
        module.addSerializer(OptionalInt.class, with((value, out) -> {
            if (value.isPresent()) {
                out.writeNumber(value.getAsInt());
            } else {
                out.writeNull();
            }
        }));
        module.addSerializer(Optional.class, with((value, out) -> out.writeObject(((Optional<?>) value).orElse(null))));
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter);
        return JsonMapper.builder().addModule(module).build().writer(printer).with(new HiddenCharacters());
    }

    private static void number(long value, JsonGenerator out) throws IOException {
        if (value > EXACT || value < -EXACT) {
            out.writeString(Long.toString(value));
        } else {
            out.writeNumber(value);
        }
    }
}
