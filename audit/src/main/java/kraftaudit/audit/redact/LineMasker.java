package kraftaudit.audit.redact;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.loglines.Masker;
import kraftaudit.audit.loglines.ValueFinder;

/**
 * Masks the lines of one text log in their order, as the window does, and also every value that was removed elsewhere. A line
 * keeps what a parser needs: the logger at its end, and its form if it is JSON.
 */
final class LineMasker {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern JSON_STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    /** A field, or an element of an array that has a line of its own. */
    private static final Pattern JSON_PART =
        Pattern.compile("(?:^\\s*+|\\{\\s*+)\"[^\"]{1,100}+\"\\s*+:|^\\s*+" + JSON_STRING + ",?\\s*+$");
    private static final Pattern LOGGER =
        Pattern.compile(" \\((?:org\\.apache|kafka|state\\.change|io\\.confluent|io\\.strimzi)\\.[A-Za-z0-9.$]{1,200}\\)\\s*");
    private static final Pattern OF_KEY = Pattern.compile("(?<![^\\s])[A-Za-z0-9+/=]++\\s*+$");
    /** Compared with the copy, these numbers would show how long the removed values were, or allow testing a guess. */
    private static final Pattern POSITION = Pattern.compile("(relativePositionInSegment=|(?:stored|computed) crc = )[0-9]+");
    private static final Pattern SIZE = Pattern.compile("(?i)((?:\\bsize|sizeInBytes|snapshotSize|\\bposition)[= (]{1,2})[0-9]+"
        + "|()\\b[0-9]+(?= (?:of at least [0-9]+ )?bytes)");
    private static final List<String> OF_METADATA_LOG = List.of("__cluster_metadata", "RaftManager", "napshot");

    private final Masker masker = new Masker(List.of());
    private final Values values;
    private boolean isInKey;

    /**
     * @param placeholders by the spelling of a removed value
     * @param dumpLines    see {@link SettingsCopies#dumpLines}
     */
    record Values(ValueFinder finder, Map<String, String> placeholders, Map<String, String> dumpLines) {
    }

    LineMasker(Values values) {
        this.values = values;
    }

    String masked(String line) {
        if (line.indexOf('"') < 0 || !JSON_PART.matcher(line).find()) {
            return plain(line);
        }
        String aroundStrings = JSON_STRING.matcher(line).replaceAll("\"x\"");
        boolean onlyInStrings = withoutValues(masker.masked(aroundStrings)).equals(aroundStrings);
        return onlyInStrings ? json(line) : plain(line);
    }

    private String json(String line) {
        StringBuilder masked = new StringBuilder();
        Matcher string = JSON_STRING.matcher(line);
        boolean isSecret = false;
        int end = 0;
        while (string.find()) {
            String text = decoded(string.group());
            // The name of a secret is the key of its value, or the value of the field before "value".
            boolean hides = isSecret && line.substring(end, string.start()).strip().matches(":[\\s\\[]*");
            isSecret = Masker.namesSecret(text) && !text.endsWith("piKey") || isSecret && text.equals("value");
            String safe = hides ? Masker.MASK
                : Stream.of(text.split("\n", -1)).map(this::masked).collect(Collectors.joining("\n"));
            masked.append(line, end, string.start()).append(safe.equals(text) ? string.group() : TextNode.valueOf(safe));
            end = string.end();
        }
        return masked.append(line, end, line.length()).toString();
    }

    private static String decoded(String string) {
        try {
            return string.indexOf('\\') < 0 ? string.substring(1, string.length() - 1) : JSON.readValue(string, String.class);
        } catch (JsonProcessingException malformed) {
            return string.substring(1, string.length() - 1);
        }
    }

    private String plain(String line) {
        if (isInKey && OF_KEY.matcher(line).find()) {
            return OF_KEY.matcher(line).replaceFirst(Masker.MASK);
        }
        isInKey = Masker.beginsKey(line);
        int tab = line.indexOf('\t') < 0 ? -1 : line.lastIndexOf('\t');
        String setting = tab < 0 ? null : values.dumpLines().get(line.substring(tab + 1));
        if (setting != null) {
            return plain(line.substring(0, tab + 1)) + setting;
        }
        int loggerAt = line.lastIndexOf(" (");
        boolean hasLogger = loggerAt >= 0 && LOGGER.matcher(line).region(loggerAt, line.length()).matches();
        String message = hasLogger ? line.substring(0, loggerAt) : line;
        String masked = withoutLengths(masker.masked(message), line);
        return withoutValues(masked.equals(message) ? line : masked + line.substring(message.length()));
    }

    private String withoutValues(String text) {
        return values.finder().replaceAll(text, values.placeholders()::get);
    }

    /** The numbers become 0, so that the line is still understood. */
    private static String withoutLengths(String message, String line) {
        String text = message.contains("InSegment=") || message.contains(" crc = ") ? POSITION.matcher(message).replaceAll("$10")
            : message;
        boolean mayHaveSize = text.contains("ize") || text.contains("osition") || text.contains(" bytes");
        return mayHaveSize && OF_METADATA_LOG.stream().anyMatch(line::contains) ? SIZE.matcher(text).replaceAll("$1$20") : text;
    }
}
