package kraftaudit.reader.record;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Text from a record, which Kafka does not check. */
final class Utf8 {
    private Utf8() {
    }

    /** Whether all bytes belong to characters. */
    static boolean isText(byte[] in, int index, int length) {
        return !StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(in, index, length), CharBuffer.allocate(length), true)
            .isError();
    }

    /** Bytes as text. A byte that belongs to no character appears as {@code \xNN}. */
    static String text(byte[] in, int index, int length) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer bytes = ByteBuffer.wrap(in, index, length);
        CharBuffer text = CharBuffer.allocate(4 * length);
        while (decoder.decode(bytes, text, true).isError()) {
            text.put("\\x").put(HexFormat.of().withUpperCase().toHexDigits(bytes.get()));
        }
        return text.flip().toString();
    }
}
