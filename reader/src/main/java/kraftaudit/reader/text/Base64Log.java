package kraftaudit.reader.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Recognises a log in base64, so that it can be named as unread: a whole file, single lines, or the fields of an export. */
final class Base64Log {
    static final String ADVICE = "it is in base64; decode it with `base64 -d`, and give the result";

    /** In either alphabet. It can continue on further lines, which YAML indents. */
    private static final Pattern ENCODED = Pattern.compile("[\\w+/\\s-]++");
    private static final int SHORTEST = 40;
    private static final Pattern SPACE = Pattern.compile("\\s++");
    private static final String GZIP = "H4sI";
    private static final int MOST_DECODED = 1 << 18;

    private Base64Log() {
    }

    /** Whether the beginning of a file has a node's entries in base64, and none in plain text. */
    static boolean isIn(String text) {
        if (Sniffer.hasEntryOfNode(text)) {
            return false;
        }
        String unescaped = text.replace("\\n", "\n").replace("\\/", "/");
        StringBuilder decoded = new StringBuilder();
        Matcher encoded = ENCODED.matcher(unescaped);
        int at = nextRun(unescaped, 0);
        while (at >= 0 && decoded.length() < MOST_DECODED && encoded.find(at)) {
            decoded.append(Sniffer.text(decode(encoded.group()))).append('\n');
            at = nextRun(unescaped, encoded.end());
        }
        return KafkaLines.areIn(decoded.toString());
    }

    /** Where the next {@link #SHORTEST} digits in a row begin, or -1. Looking from their end skips most of an ordinary text. */
    static int nextRun(String text, int from) {
        int start = from;
        while (start + SHORTEST <= text.length()) {
            int first = start + SHORTEST;
            while (first > start && isDigit(text.charAt(first - 1))) {
                first--;
            }
            if (first == start) {
                return start;
            }
            start = first;
        }
        return -1;
    }

    private static boolean isDigit(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '/' && c <= '9' || c == '_' || c == '+' || c == '-';
    }

    private static byte[] decode(String encoded) {
        String digits = SPACE.matcher(encoded).replaceAll("").replace('-', '+').replace('_', '/');
        // The text can be cut off anywhere, and a last digit on its own holds no byte.
        int length = digits.length() % 4 == 1 ? digits.length() - 1 : digits.length();
        byte[] bytes = Base64.getDecoder().decode(digits.substring(0, length));
        if (!digits.startsWith(GZIP)) {
            return bytes;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return new Peeked(in, MOST_DECODED).beginning();
        } catch (IOException noGzip) {
            return bytes;
        }
    }
}
