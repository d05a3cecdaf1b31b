package kraftaudit.reader.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Tells from the beginning of a file whether it is a text log. Its name does not matter. */
public final class Sniffer {
    private static final int FIRST_LOOK = 1 << 12;
    private static final int SECOND_LOOK = 1 << 18;
    /** Text that Kafka's loggers, its stack traces or its contexts contain. */
    private static final Pattern OF_KAFKA = Pattern.compile("kafka\\.|state\\.change\\.logger|Principal = |\\[(RaftManager|"
        + "QuorumController|Broker\\w*|Controller\\w*|Replica\\w+|Partition|UnifiedLog|LocalLog|Group\\w+|SocketServer) ");
    private static final Pattern DMESG =
        Pattern.compile("\\[ *[0-9]+\\.[0-9]{6}\\] |\\[\\w{3} \\w{3} [ 0-9]{2} [0-9:]{8} [0-9]{4}\\] ");

    private Sniffer() {
    }

    /** Whether the bytes begin like a log of Kafka or of a garbage collector, or like a system log, which may include one. */
    public static boolean isTextLog(InputStream in) throws IOException {
        byte[] first = in.readNBytes(FIRST_LOOK);
        if (isBinary(first)) {
            return false;
        }
        if (holdsLog(first)) {
            return true;
        }
        if (first.length < FIRST_LOOK) {
            return false;
        }
        byte[] rest = in.readNBytes(SECOND_LOOK - FIRST_LOOK);
        byte[] head = Arrays.copyOf(first, FIRST_LOOK + rest.length);
        System.arraycopy(rest, 0, head, FIRST_LOOK, rest.length);
        return holdsLog(head);
    }

    /** A renamed segment can hold messages that are log lines. Its first batch has a magic byte and other control bytes. */
    private static boolean isBinary(byte[] head) {
        boolean utf16 = head.length > 1 && (head[0] == -1 && head[1] == -2 || head[0] == -2 && head[1] == -1);
        for (int i = 0; i < Math.min(head.length, 64) && !utf16; i++) {
            if (head[i] > 0 && head[i] < '\b') {
                return true;
            }
        }
        return false;
    }

    private static boolean holdsLog(byte[] head) throws IOException {
        List<Entry> entries = new ArrayList<>();
        EntryReader.read(new ByteArrayInputStream(head), entries::add);
        if (entries.stream().anyMatch(entry -> entry.origin() == Entry.Origin.GC || entry.origin() == Entry.Origin.SYSTEM)) {
            return true;
        }
        if (!entries.isEmpty() && OF_KAFKA.matcher(new String(head, StandardCharsets.ISO_8859_1).replace("\0", "")).find()) {
            return true;
        }
        Lines lines = new Lines(new ByteArrayInputStream(head));
        for (int i = 0; i < 3; i++) {
            String line = lines.next();
            if (line != null && (!Wrapped.of(line).writer().host().isEmpty() || DMESG.matcher(line).lookingAt())) {
                return true;
            }
        }
        return false;
    }
}
