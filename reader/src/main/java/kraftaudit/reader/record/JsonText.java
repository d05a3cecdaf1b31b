package kraftaudit.reader.record;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * The JSON of decoded records, and whatever an output needs around it. The JSON is what Kafka's converters print, except that
 * characters that could control a terminal are escaped, which makes no difference to a JSON parser. It is no generator of
 * Jackson, because the decoder has to take back what it has written of a malformed record. Not safe for use by several threads.
 */
public final class JsonText extends FieldVisitor {
    /**
     * Characters that should not reach a terminal or editor unescaped: control characters, invisible characters, characters
     * that change the direction of writing, and line ends that only some programs recognise. The list is fixed, so that the
     * output does not depend on the Unicode version of the Java in use.
     */
    static final Pattern UNSAFE =
            Pattern.compile("[\\x00-\\x1f\\x7f-\\x9f\\xad\\x{61c}\\x{180e}\\x{200b}-\\x{200f}\\x{2028}-\\x{202e}"
        + "\\x{2060}-\\x{206f}\\x{feff}\\x{fff9}-\\x{fffb}\\x{e0000}-\\x{e007f}]");
    private static final long EXACT = 1L << 53;
    private static final Base64.Encoder UUIDS = Base64.getUrlEncoder().withoutPadding();

    private final TextBytes out = new TextBytes();

    public JsonText() {
    }

    /** The text so far, to which the caller can append anything. */
    public TextBytes raw() {
        return out;
    }

    @Override
    public String toString() {
        return out.toString();
    }

    /** Text as a JSON string. */
    public static String quoted(String text) {
        StringBuilder json = new StringBuilder();
        JsonStringEncoder.getInstance().quoteAsString(text, json);
        return '"' + UNSAFE.matcher(json).replaceAll(found -> found.group().chars()
            .mapToObj(unit -> String.format(Locale.ROOT, "\\\\u%04X", unit)).collect(Collectors.joining())) + '"';
    }

    /** Adds a number to the innermost object; as a string if many readers would round it. The name must need no escaping. */
    public JsonText field(String name, long value) {
        name(name);
        exact(value);
        return this;
    }

    private void exact(long value) {
        if (value > EXACT || value < -EXACT) {
            word(Long.toString(value));
        } else {
            out.append(value);
        }
    }

    /** The same for a text, a constant, a boolean, or a list or map of such values. An empty optional value is null. */
    public JsonText field(String name, Object value) {
        name(name);
        value(value);
        return this;
    }

    public void value(Object value) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresentOrElse(this::value, this::nothing);
        } else if (value instanceof OptionalInt number) {
            number.ifPresentOrElse(this::number, this::nothing);
        } else if (value instanceof OptionalLong number) {
            number.ifPresentOrElse(this::exact, this::nothing);
        } else if (value instanceof Number number) {
            exact(number.longValue());
        } else if (value instanceof Boolean truth) {
            bool(truth);
        } else if (value instanceof List<?> list) {
            startArray();
            list.forEach(one -> {
                element();
                value(one);
            });
            endArray();
        } else if (value instanceof Map<?, ?> map) {
            startObject();
            map.forEach((name, one) -> {
                separate('{').append(quoted(name.toString())).append(':');
                value(one);
            });
            endObject();
        } else {
            out.append(quoted(value instanceof Enum<?> constant ? constant.name() : value.toString()));
        }
    }

    private TextBytes separate(char opening) {
        return out.endsWith(opening) ? out : out.append(',');
    }

    @Override
    int mark() {
        return out.length();
    }

    @Override
    void reset(int mark) {
        out.setLength(mark);
    }

    @Override
    public void startObject() {
        out.append('{');
    }

    @Override
    public void endObject() {
        out.append('}');
    }

    @Override
    void startArray() {
        out.append('[');
    }

    @Override
    void endArray() {
        out.append(']');
    }

    @Override
    void name(RecordSchema.Field field) {
        separate('{').append(field.key);
    }

    @Override
    public void name(String name) {
        separate('{').append('"').ascii(name).append('"').append(':');
    }

    @Override
    void element() {
        separate('[');
    }

    @Override
    void nothing() {
        out.ascii("null");
    }

    @Override
    void bool(boolean value) {
        out.ascii(Boolean.toString(value));
    }

    @Override
    void number(long value) {
        out.append(value);
    }

    @Override
    void number(double value) {
        out.append(Double.isFinite(value) ? Double.toString(value) : quoted(Double.toString(value)));
    }

    @Override
    void uuid(byte[] in, int index) {
        out.append('"').append(UUIDS.encode(Arrays.copyOfRange(in, index, index + 16))).append('"');
    }

    @Override
    void masked(byte[] in, int index, int length) {
        word(Secrets.MASK);
    }

    @Override
    boolean text(byte[] in, int index, int length) {
        int plain = 0;
        while (plain < length && in[index + plain] >= ' ' && in[index + plain] <= '~' && in[index + plain] != '"'
                && in[index + plain] != '\\') {
            plain++;
        }
        if (plain == length) {
            out.append('"').append(Arrays.copyOfRange(in, index, index + length)).append('"');
            return true;
        }
        out.append(quoted(Utf8.text(in, index, length)));
        return Utf8.isText(in, index, length);
    }

    @Override
    void bytes(byte[] in, int index, int length) {
        word(Base64.getEncoder().encodeToString(Arrays.copyOfRange(in, index, index + length)));
    }

    private void word(String plain) {
        out.append('"').ascii(plain).append('"');
    }
}
