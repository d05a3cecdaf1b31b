package kraftaudit.audit.print;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.MinimalPrettyPrinter;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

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
        return WRITER.writeValueAsString(document) + "\n";
    }

    /** The document on a single line, for output with one document on each line. */
    public static String line(Object document) {
        return LINES.writeValueAsString(document) + "\n";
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

    private static <T> ValueSerializer<T> with(BiConsumer<T, JsonGenerator> write) {
        return new ValueSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializationContext context) {
                write.accept(value, out);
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
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter);
        return JsonMapper.builderWithJackson2Defaults().addModule(module).build().writer().with(printer)
            .with(new HiddenCharacters());
    }

    private static void number(long value, JsonGenerator out) {
        if (value > EXACT || value < -EXACT) {
            out.writeString(Long.toString(value));
        } else {
            out.writeNumber(value);
        }
    }
}
