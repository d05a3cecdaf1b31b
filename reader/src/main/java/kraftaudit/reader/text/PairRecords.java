package kraftaudit.reader.text;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An export with pairs such as {@code host=k1 msg="..."} on each line, as in logfmt. Kafka's text can have any key. */
final class PairRecords extends Records {
    private static final Pattern PAIR = Pattern.compile("(?<![\\w.@-])([\\w.@-]++)=(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|(\\S*+))");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|x\\p{XDigit}{2}|.)");
    private static final int HEX = 16;

    private final Line.Source lines;
    private final String key;

    PairRecords(Line.Source lines, String key) {
        this.lines = lines;
        this.key = key;
    }

    /** The first key whose value is an entry. */
    static Optional<String> key(List<Line> sample) {
        return sample.stream().flatMap(line -> pairs(line.text()).entrySet().stream())
            .filter(pair -> beginsEntry(pair.getValue())).map(Map.Entry::getKey).findFirst();
    }

    private static Map<String, String> pairs(String line) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (Matcher pair = PAIR.matcher(line); pair.find();) {
            pairs.putIfAbsent(pair.group(1), pair.group(2) == null ? pair.group(3)
                : ESCAPE.matcher(pair.group(2)).replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1)))));
        }
        return pairs;
    }

    private static String unescaped(String escape) {
        return switch (escape) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            default -> escape.length() > 2 ? Character.toString(Integer.parseInt(escape.substring(1), HEX)) : escape;
        };
    }

    /** A line without the key is passed on as it is, so that it is read or counted as not understood. */
    @Override
    boolean advance() throws IOException {
        Line line = lines.next();
        if (line == null) {
            return false;
        }
        Map<String, String> pairs = pairs(line.text());
        String writer = pairs.keySet().stream().filter(Records::namesWriter).map(pairs::get).collect(Collectors.joining(" "));
        add(line.number(), 0, writer, pairs.getOrDefault(key, line.text()));
        return true;
    }
}
