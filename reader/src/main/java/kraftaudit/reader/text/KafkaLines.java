package kraftaudit.reader.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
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
        String text = Sniffer.text(beginning);
        boolean isManifest = ManifestText.begins(text);
        int missing = isManifest ? ManifestText.mostQuoted(text) + 1 : SEVERAL;
        byte[] block = beginning;
        for (int i = 0; i < MOST_BLOCKS && block.length > 0; i++) {
            text = Sniffer.text(block);
            for (int line : find(text, missing)) {
                // A block can begin in the middle of a line.
                boolean followsManifest = isManifest && line > 0 && !ManifestText.owns(text, line);
                if (--missing == 0 || followsManifest) {
                    return true;
                }
            }
            block = rest.readNBytes(BLOCK);
        }
        return false;
    }

    static boolean areIn(String text) {
        return find(text, SEVERAL).size() == SEVERAL;
    }

    /** For each of the first entries, where the line of the text begins that has it. */
    private static List<Integer> find(String text, int most) {
        if (!text.contains("kafka.") && !text.contains(" id=")) {
            return List.of();
        }
        List<Integer> lines = new ArrayList<>();
        Matcher level = LEVEL.matcher(text);
        for (boolean hasNext = level.find(); hasNext && lines.size() < most;) {
            int start = level.start();
            hasNext = level.find();
            String line = text.substring(start, Math.min(start + REACH, hasNext ? level.start() : text.length()));
            if (Sniffer.hasEntryOfNode(line) && !isComment(text, start)) {
                lines.add(lineStart(text, start));
            }
        }
        return lines;
    }

    /** Settings and scripts quote the errors that they work around. */
    private static boolean isComment(String text, int position) {
        return text.startsWith("#", Heads.skipSpaces(text, lineStart(text, position)));
    }

    private static int lineStart(String text, int position) {
        return text.lastIndexOf('\n', position) + 1;
    }
}
