package kraftaudit.reader.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Searches a text of any form for a node's log lines: a level, and soon after it the logger or the context of a node. */
final class KafkaLines {
    /** Documentation quotes a line here and there. */
    private static final int SEVERAL = 3;
    private static final int BLOCK = 1 << 18;
    private static final int MOST_BLOCKS = 256;
    /** An export can fold a line, or put the level into a field of its own. */
    private static final int REACH = 1000;
    private static final Pattern LEVEL = Pattern.compile("(?:INFO|WARN|ERROR|FATAL)\\b");

    private KafkaLines() {
    }

    /** @param beginning what was already read of the stream */
    static boolean areIn(byte[] beginning, InputStream rest) throws IOException {
        int found = 0;
        byte[] block = beginning;
        for (int i = 0; i < MOST_BLOCKS && block.length > 0; i++) {
            found += count(Sniffer.text(block));
            if (found >= SEVERAL) {
                return true;
            }
            block = rest.readNBytes(BLOCK);
        }
        return false;
    }

    private static int count(String text) {
        if (!text.contains("kafka.") && !text.contains(" id=")) {
            return 0;
        }
        int count = 0;
        Matcher level = LEVEL.matcher(text);
        for (boolean hasNext = level.find(); hasNext && count < SEVERAL;) {
            int start = level.start();
            hasNext = level.find();
            String line = text.substring(start, Math.min(start + REACH, hasNext ? level.start() : text.length()));
            if (Sniffer.hasEntryOfNode(line) && !isComment(text, start)) {
                count++;
            }
        }
        return count;
    }

    /** Settings and scripts quote the errors that they work around. */
    private static boolean isComment(String text, int position) {
        return text.startsWith("#", Heads.skipSpaces(text, text.lastIndexOf('\n', position) + 1));
    }
}
