package kraftaudit.reader.text;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a log system puts before each line, and after it, as in a table. It is learnt from the lines that begin an entry, so no
 * product has to be known.
 */
final class Prefix {
    private static final int LONGEST = 600;
    private static final int MOST_SHAPES = 4;
    private static final String WORD = "[\\p{L}\\p{N}_.-]++";
    private static final Pattern PART = Pattern.compile("(" + WORD + ")|( ++)|(?s:.)");
    /** Such as kafka-0. Other words, such as a level or a month, can change from one line of a writer to the next. */
    private static final Pattern NUMBERED_NAME = Pattern.compile("(?<![\\w.:-])[A-Za-z][A-Za-z_.-]*+[0-9][\\w.-]*+");
    private static final Pattern TIME = Pattern.compile("20[0-9]{2}-[0-9]{2}-[0-9]{2}T");
    private static final Pattern AFTER_LOGGER =
        Pattern.compile(" \\((?:org\\.apache\\.)?kafka\\.[\\w.$]++\\)([\\s|'\"<,;].{0," + LONGEST + "})$");

    private final List<Pattern> shapes;
    private final Optional<Pattern> suffix;

    private Prefix(List<Pattern> shapes, Optional<Pattern> suffix) {
        this.shapes = shapes;
        this.suffix = suffix;
    }

    /** Where an entry begins inside a line, after other text; -1 if none does. */
    static int entryInside(String line) {
        if (line.startsWith("[2") && Heads.parse(line) != null && Heads.loggerAtEnd(line) >= 0) {
            return -1;
        }
        int inBrackets = find(line, "[20");
        if (inBrackets > 0 || Heads.parse(line) != null) {
            return inBrackets;
        }
        int bare = find(line, "20");
        int json = line.indexOf(" {\"") + 1;
        return bare < 0 && json > 0 && JsonLayout.parse(line.substring(json)) != null ? json : bare;
    }

    private static int find(String line, String start) {
        for (int at = line.indexOf(start, 1); at > 0 && at < LONGEST; at = line.indexOf(start, at + 1)) {
            if (line.charAt(at - 1) != '[' && Heads.beginsWithTime(line, at) && Heads.parse(line.substring(at)) != null) {
                return at;
            }
        }
        return -1;
    }

    /** Empty if no entry follows a prefix. One that follows a quote is a value in a format that was not recognised. */
    static Optional<Prefix> learn(List<Line> sample) {
        Map<String, Integer> counts = new TreeMap<>();
        for (Line line : sample) {
            String text = Wrapped.withoutColours(line.text());
            int entry = entryInside(text);
            if (entry > 0 && text.charAt(entry - 1) != '"') {
                counts.merge(shape(text.substring(0, entry)), 1, Integer::sum);
            }
        }
        List<Pattern> shapes = counts.keySet().stream().sorted(Comparator.comparing(counts::get).reversed()).limit(MOST_SHAPES)
            .sorted(Comparator.comparingInt(String::length).reversed()).map(Pattern::compile).toList();
        return shapes.isEmpty() ? Optional.empty() : Optional.of(new Prefix(shapes, suffix(sample)));
    }

    /** What follows the logger in most entries. */
    private static Optional<Pattern> suffix(List<Line> sample) {
        List<String> shapes = sample.stream().flatMap(line -> afterLogger(Wrapped.withoutColours(line.text())).stream())
            .map(Prefix::punctuation).toList();
        return shapes.stream().distinct().limit(MOST_SHAPES).filter(shape -> !shape.isEmpty())
            .filter(shape -> Collections.frequency(shapes, shape) * 2 > shapes.size()).findFirst()
            .map(shape -> Pattern.compile(shape + "\\s*+$"));
    }

    private static Optional<String> afterLogger(String line) {
        if (Heads.loggerAtEnd(line) >= 0) {
            return Optional.of("");
        }
        return AFTER_LOGGER.matcher(line).results().findFirst().map(end -> end.group(1).stripTrailing());
    }

    private static String shape(String prefix) {
        String text = prefix.stripTrailing();
        return text.length() == prefix.length() ? punctuation(text) : punctuation(text) + "(?:[ \\t]|$)";
    }

    /** A pattern for the same punctuation between other words. */
    private static String punctuation(String text) {
        StringBuilder shape = new StringBuilder();
        for (Matcher part = PART.matcher(text); part.find();) {
            if (part.group(1) != null) {
                shape.append(WORD);
            } else {
                shape.append(part.group(2) != null ? " ++" : Pattern.quote(part.group()));
            }
        }
        return shape.toString();
    }

    /** A system that keeps an entry in one record puts nothing before its further lines. */
    Wrapped remove(String raw) {
        String line = Wrapped.withoutColours(raw);
        if (!line.startsWith("\t") && Thrown.parse(line).isEmpty()) {
            for (Pattern shape : shapes) {
                Matcher prefix = shape.matcher(line);
                if (prefix.lookingAt()) {
                    return new Wrapped(writer(prefix.group()), stamp(prefix.group()),
                        withoutSuffix(line.substring(prefix.end())), false);
                }
            }
        }
        return new Wrapped(Wrapped.SAME_WRITER, Stamp.NONE, withoutSuffix(line), false);
    }

    private String withoutSuffix(String line) {
        return suffix.map(shape -> shape.matcher(line).region(Math.max(0, line.length() - LONGEST), line.length()))
            .filter(Matcher::find).map(end -> line.substring(0, end.start())).orElse(line);
    }

    private static Writer writer(String prefix) {
        String name = NUMBERED_NAME.matcher(prefix).results().map(MatchResult::group).collect(Collectors.joining(" "));
        return name.isEmpty() ? Writer.PLAIN : new Writer("", name, 0);
    }

    private static Stamp stamp(String prefix) {
        Matcher time = TIME.matcher(prefix);
        Stamp stamp = time.find() ? Stamp.parse(prefix, time.start()) : Stamp.NONE;
        return stamp.hasOffset() ? stamp : Stamp.NONE;
    }
}
