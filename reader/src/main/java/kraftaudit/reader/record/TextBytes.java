package kraftaudit.reader.record;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.io.NumberOutput;

/** Text that grows as UTF-8. With a {@link StringBuilder} in its place, {@code dump} takes nearly twice as long. */
public final class TextBytes {
    private static final int LONGEST_NUMBER = 20;
    private static final byte[] HEX_DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    private byte[] bytes = new byte[512];
    private int length;

    TextBytes() {
    }

    public int length() {
        return length;
    }

    /** Removes everything after the first bytes. */
    public void setLength(int shorter) {
        length = shorter;
    }

    boolean endsWith(char ascii) {
        return bytes[length - 1] == ascii;
    }

    /** For text that repeats, and is encoded only once. */
    public TextBytes append(byte[] utf8) {
        System.arraycopy(utf8, 0, room(utf8.length), length, utf8.length);
        length += utf8.length;
        return this;
    }

    public TextBytes append(String text) {
        return append(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The same for text that has only ASCII characters, such as our own words. */
    public TextBytes ascii(String text) {
        byte[] out = room(text.length());
        for (int i = 0; i < text.length(); i++) {
            out[length + i] = (byte) text.charAt(i);
        }
        length += text.length();
        return this;
    }

    public TextBytes append(char ascii) {
        room(1)[length++] = (byte) ascii;
        return this;
    }

    public TextBytes append(long number) {
        if (number >= 0 && number < 10) {
            return append((char) ('0' + number));
        }
        length = NumberOutput.outputLong(number, room(LONGEST_NUMBER), length);
        return this;
    }

    /** The lowest hexadecimal digits of a number. Making a string of them for each batch slows {@code dump} down. */
    public TextBytes hex(int number, int digits) {
        byte[] out = room(digits);
        for (int shift = 4 * (digits - 1); shift >= 0; shift -= 4) {
            out[length++] = HEX_DIGITS[number >>> shift & 0xf];
        }
        return this;
    }

    /** Appends other text as a quoted cell of CSV. */
    public TextBytes cell(TextBytes text) {
        byte[] out = room(Math.multiplyExact(2, text.length + 1));
        int at = length;
        out[at++] = '"';
        for (int i = 0; i < text.length; i++) {
            out[at++] = text.bytes[i];
            if (text.bytes[i] == '"') {
                out[at++] = '"';
            }
        }
        length = at;
        return append('"');
    }

    public void writeTo(OutputStream out) throws IOException {
        out.write(bytes, 0, length);
    }

    @Override
    public String toString() {
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    private byte[] room(int count) {
        return count <= bytes.length - length ? bytes : grown(count);
    }

    private byte[] grown(int count) {
        bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, count), 2 * length));
        return bytes;
    }
}
