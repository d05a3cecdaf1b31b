package kraftaudit.reader.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The lines of UTF-8 or UTF-16 text, in bounded memory. Bytes that are not text become replacement characters. */
final class Lines {
    /** Characters kept of a line. A longer one loses its middle, because the logger's name is at the end. */
    static final int LONGEST = 1 << 16;
    private static final int TAIL = 1 << 10;
    private static final int BLOCK = 1 << 16;

    private final InputStream in;
    /** Null for UTF-8, where decoding whole blocks is several times faster. */
    private final Reader wide;
    private final byte[] bytes;
    private int carried;
    private String block = "";
    /** Whether each character of the block is still at the same position in the bytes. */
    private boolean isAscii;
    private int position;
    private long number;
    private long shortened;
    /** What ends a line. A text whose first block has only carriage returns uses those. */
    private char separator;

    Lines(InputStream source) throws IOException {
        PushbackInputStream peeking = new PushbackInputStream(source, 4);
        byte[] head = peeking.readNBytes(4);
        peeking.unread(head);
        Charset charset = charset(Arrays.copyOf(head, 4));
        in = peeking;
        // Many small texts are read just to find out whether they are logs.
        bytes = new byte[source instanceof ByteArrayInputStream small ? Math.min(BLOCK, small.available() + 8) : BLOCK];
        wide = charset.equals(StandardCharsets.UTF_8) ? null : new InputStreamReader(peeking, charset);
    }

    /** The same text as characters, for a parser that has its own idea of lines. */
    static Reader reader(InputStream source) throws IOException {
        PushbackInputStream peeking = new PushbackInputStream(source, 4);
        byte[] head = peeking.readNBytes(4);
        peeking.unread(head);
        return new InputStreamReader(ByteOrderMarks.skipped(peeking), charset(Arrays.copyOf(head, 4)));
    }

    /** A part of a file in UTF-16, such as its tail, has no mark. */
    private static Charset charset(byte[] head) {
        if (head[0] > 0 && head[1] == 0 && head[2] > 0 && head[3] == 0) {
            return StandardCharsets.UTF_16LE;
        }
        boolean isBigEndian = head[0] == 0 && head[1] > 0 && head[2] == 0 && head[3] > 0;
        return isBigEndian ? StandardCharsets.UTF_16BE : ByteOrderMarks.of(head).orElse(StandardCharsets.UTF_8);
    }

    /** How many lines were longer than {@link #LONGEST}. */
    long shortened() {
        return shortened;
    }

    /** The next line without its line break, or null at the end. */
    String next() throws IOException {
        int end = block.indexOf('\n', position);
        if (end < 0) {
            return acrossBlocks();
        }
        String line = block.substring(position, end);
        position = end + 1;
        number++;
        return trimmed(line);
    }

    /** The next line if it has Kafka's own layout. Otherwise null, and the line is left for {@link #next}. */
    Head nextUsual(UsualHeads heads) {
        int end = isAscii ? block.indexOf('\n', position) : -1;
        Head head = end < 0 ? null : heads.parse(bytes, position, end);
        if (head != null) {
            position = end + 1;
            number++;
        }
        return head;
    }

    /**
     * The next lines that begin with a tab, as one text, or null. Frames and settings are most of the lines in many logs,
     * and this saves making a string of each.
     */
    String indented() {
        int end = position;
        while (end < block.length() && block.charAt(end) == '\t') {
            int lineEnd = block.indexOf('\n', end);
            if (lineEnd < 0) {
                break;
            }
            end = lineEnd + 1;
            number++;
        }
        String lines = end == position ? null : block.substring(position, end);
        position = end;
        return lines;
    }

    /** Where the next line begins in the current block. */
    int position() {
        return position;
    }

    /** A part of the current block. */
    String part(int from, int length) {
        return block.substring(from, from + length);
    }

    /** The number of the last line that was read, from 1. */
    long number() {
        return number;
    }

    private String acrossBlocks() throws IOException {
        StringBuilder line = new StringBuilder().append(block, position, block.length());
        boolean cut = false;
        int end = -1;
        while (end < 0 && fill()) {
            end = block.indexOf('\n');
            position = end < 0 ? block.length() : end + 1;
            line.append(block, 0, end < 0 ? block.length() : end);
            if (line.length() > LONGEST) {
                shorten(line);
                cut = true;
            }
        }
        shortened += cut ? 1 : 0;
        if (end < 0 && line.length() == 0) {
            return null;
        }
        number++;
        return trimmed(line.toString());
    }

    /** A message about the quorum in the part that is dropped leaves its opening behind, so that it counts as unread. */
    private static void shorten(StringBuilder line) {
        boolean dropsQuorum = QuorumPhrases.areIn(line.substring(LONGEST - 2 * TAIL));
        String trace = dropsQuorum ? QuorumPhrases.TRANSITION : "";
        line.replace(LONGEST - TAIL - trace.length(), line.length() - TAIL, trace);
    }

    /** Without carriage returns at the end, and without a byte order mark or the zeros that a crash leaves at the start. */
    private static String trimmed(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\r') {
            end--;
        }
        int start = 0;
        while (start < end && (line.charAt(start) == 0 || line.charAt(start) == '\ufeff')) {
            start++;
        }
        return line.substring(start, end);
    }

    private boolean fill() throws IOException {
        boolean filled = readBlock();
        if (separator == 0 && block.indexOf('\n') >= 0) {
            separator = '\n';
        } else if (separator == 0 && block.indexOf('\r') < block.lastIndexOf('\r') - 1) {
            separator = '\r';
        }
        if (separator == '\r') {
            block = block.replace('\r', '\n');
        }
        return filled;
    }

    private boolean readBlock() throws IOException {
        block = "";
        position = 0;
        if (wide != null) {
            char[] chars = new char[BLOCK];
            int count = wide.read(chars);
            block = count < 0 ? "" : new String(chars, 0, count);
            return count >= 0;
        }
        int count = in.read(bytes, carried, bytes.length - carried);
        if (count < 0) {
            return false;
        }
        int length = carried + count;
        int whole = wholeCharacters(length);
        block = new String(bytes, 0, whole, StandardCharsets.UTF_8);
        carried = length - whole;
        isAscii = carried == 0 && block.length() == whole && block.indexOf('\ufffd') < 0;
        System.arraycopy(bytes, whole, bytes, 0, carried);
        return true;
    }

    /** The length without a last character of several bytes, which may continue in the next block. */
    private int wholeCharacters(int length) {
        for (int back = 1; back <= 3 && back <= length && bytes[length - back] < 0; back++) {
            if ((bytes[length - back] & 0xc0) == 0xc0) {
                return length - back;
            }
        }
        return length;
    }
}
