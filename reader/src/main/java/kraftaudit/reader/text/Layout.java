package kraftaudit.reader.text;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.text.Part.Kind;

/**
 * Where the lines of one file have their time, level, logger and message. Most of Kafka's messages begin with a context such as
 * {@code [RaftManager id=1]}. Whatever comes before that belongs to the layout, and so does an ending that most lines share:
 *
 * <pre>
 * [INFO] 2026-12-01 02:13:07,120 [main] kafka.server.ControllerServer info - [ControllerServer id=1] Starting controller
 * [LEVEL] TIME                   [any]  LOGGER                        any  - message
 * </pre>
 */
final class Layout {
    private static final Pattern MESSAGE = Pattern.compile("\\[[A-Z][A-Za-z]++ (?:[A-Za-z]++=|[0-9]++\\])|Principal = "
        + "|Kafka version: |Registered `?kafka:type|Exiting Kafka due to ");
    private static final int LONGEST_SIDE = 300;
    private static final int MOST_EXAMPLES = 60;
    /** An ending with more words that show nothing by themselves is part of a message that is repeated. */
    private static final int MOST_WORDS = 3;
    /** A thread's name can have spaces. */
    private static final String ANY = "(?:SIG[A-Z]+ handler|\\S{0,200}?(?: \\S{1,60}?){0,2}?)";
    private static final String TEXT = "(?<text>.*)(?! handler)";

    private final Form wholeLine;
    /** For a message of several lines, whose ending is on the last. */
    private final Form firstLine;

    /** A regular expression for some parts, and the fields that it captures. */
    private record Shape(String regex, Set<Kind> fields) {
    }

    private record Form(Pattern pattern, Set<Kind> fields) {
        Form(Shape before, Shape after) {
            this(Pattern.compile(before.regex() + TEXT + after.regex(), Pattern.DOTALL), after.fields());
        }

        /** Null if the line has another form. */
        Head parse(String line) {
            Matcher head = LimitedText.match(pattern, line);
            if (head == null) {
                return null;
            }
            return new Head(Entry.Origin.LOGGER, fields.contains(Kind.TIME) ? TimeFormats.of(head) : Stamp.NONE,
                fields.contains(Kind.LEVEL) ? Level.named(head.group("level")) : Level.INFO,
                fields.contains(Kind.LOGGER) ? Part.logger(head.group("logger")) : "", head.group("text").stripTrailing(),
                List.of());
        }
    }

    /** A line in which the message is known to begin at a position. */
    private record Example(String line, int message) {
        static Optional<Example> of(String line) {
            if (line.indexOf('[') < 0 && !line.contains("afka") && !line.contains("Principal")) {
                return Optional.empty();
            }
            Matcher message = MESSAGE.matcher(line).region(0, Math.min(line.length(), LONGEST_SIDE));
            return !line.startsWith("{") && message.find() ? Optional.of(new Example(line, message.start())) : Optional.empty();
        }

        /** The last part is the first character of the message. */
        List<Part> before() {
            return Part.of(line.substring(0, message) + "[");
        }

        boolean isReadAs(Head head) {
            return head != null && !head.text().isEmpty() && line.startsWith(head.text(), message);
        }
    }

    private Layout(Shape before, Shape after) {
        wholeLine = new Form(before, after);
        boolean showsEntry = before.fields().contains(Kind.TIME) || before.fields().contains(Kind.LEVEL);
        firstLine = showsEntry ? new Form(before, new Shape("", before.fields())) : wholeLine;
    }

    /** Null if the line does not begin an entry in this layout. */
    Head parse(String line) {
        Head head = wholeLine.parse(line);
        return head == null ? firstLine.parse(line) : head;
    }

    /** Empty if the lines show no layout with a time and a level, or one that {@link Heads} reads, which is faster. */
    static Optional<Layout> learn(List<Line> sample) {
        Map<String, Example> distinct = new LinkedHashMap<>();
        for (int i = 0; i < sample.size() && distinct.size() < MOST_EXAMPLES; i++) {
            Optional<Example> found = Example.of(sample.get(i).text());
            if (distinct.isEmpty() && found.filter(Layout::isKafkasOwn).isPresent()) {
                return Optional.empty();
            }
            found.ifPresent(one -> distinct.putIfAbsent(one.line().replaceAll("[0-9]", ""), one));
        }
        List<Example> examples = List.copyOf(distinct.values());
        Optional<Layout> layout = beginning(examples).map(before -> new Layout(before, ending(examples, before)));
        boolean wrapperHasTime = sample.stream().anyMatch(line -> line.wrapped().stamp().isKnown());
        Set<Kind> needed = wrapperHasTime ? Set.of(Kind.LEVEL) : Set.of(Kind.LEVEL, Kind.TIME);
        return layout.filter(one -> one.wholeLine.fields().containsAll(needed))
            .filter(one -> examples.stream().filter(one::improves).count() * 2 > examples.size());
    }

    private static boolean isKafkasOwn(Example example) {
        Head head = Heads.parse(example.line());
        if (!example.line().startsWith("[2") || !example.isReadAs(head) || Heads.loggerAtEnd(example.line()) < 0) {
            return false;
        }
        return Part.of(head.text().substring(head.text().lastIndexOf(' ') + 1)).stream()
            .noneMatch(last -> last.kind() == Kind.THREAD || last.kind() == Kind.FILE);
    }

    private boolean improves(Example example) {
        Head learnt = parse(example.line());
        Head usual = Heads.parse(example.line());
        return example.isReadAs(learnt) && (usual == null || !usual.text().strip().equals(learnt.text())
            || usual.stamp().written() != learnt.stamp().written() || usual.logger().isEmpty() != learnt.logger().isEmpty());
    }

    /** The shape that finds the message in most lines. */
    private static Optional<Shape> beginning(List<Example> examples) {
        Map<Shape, Long> found = new LinkedHashMap<>();
        for (Example example : examples) {
            List<Part> parts = example.before();
            Shape before = shape(parts.subList(0, parts.size() - 1), Set.of(), parts.getLast().spaced());
            found.computeIfAbsent(before, first -> {
                Form form = new Form(before, new Shape("", before.fields()));
                return examples.stream().filter(one -> one.isReadAs(form.parse(one.line()))).count();
            });
        }
        // A shape that takes the logger for any word fits as well, so the one with more fields wins.
        return found.keySet().stream().max(Comparator.<Shape>comparingLong(found::get)
            .thenComparingInt(shape -> shape.fields().size()).thenComparingInt(shape -> -shape.regex().length()));
    }

    /** The longest ending that most lines share. Its first word cannot be one of the message. */
    private static Shape ending(List<Example> examples, Shape before) {
        Map<Shape, Integer> counts = new HashMap<>();
        boolean isOneMessage = examples.size() == 1;
        for (Example example : examples) {
            String line = example.line();
            List<Part> parts = Part.of(line.substring(Math.max(example.message(), line.length() - LONGEST_SIDE)));
            Set<Kind> taken = new HashSet<>(before.fields());
            boolean isOfLayout = false;
            int words = 0;
            for (int i = parts.size() - 1; i > 0 && words <= MOST_WORDS; i--) {
                Part first = parts.get(i);
                words += first.kind() == Kind.WORD ? 1 : 0;
                // A line has one logger, time and level. Another one is a word of the message.
                boolean mayBeWord = taken.contains(first.kind()) || isOneMessage && first.text().matches("[A-Z][A-Za-z]*[a-z]");
                isOfLayout = first.isTelling() && !mayBeWord || isOfLayout && first.kind() == Kind.PUNCTUATION;
                if (first.kind() == Kind.LOGGER) {
                    taken.add(Kind.LOGGER);
                }
                if (isOfLayout && (first.spaced() || first.isOneOf("|\";"))) {
                    counts.merge(shape(parts.subList(i, parts.size()), before.fields(), false), 1, Integer::sum);
                }
            }
        }
        return counts.keySet().stream().filter(shape -> counts.get(shape) * 2 > examples.size())
            .max(Comparator.comparingInt(shape -> shape.regex().length())).orElse(new Shape("", before.fields()));
    }

    /** @param captured the fields that an earlier part of the line has */
    private static Shape shape(List<Part> parts, Set<Kind> captured, boolean endsWithSpace) {
        Set<Kind> fields = EnumSet.noneOf(Kind.class);
        fields.addAll(captured);
        StringBuilder regex = new StringBuilder();
        boolean mayBePadded = captured.isEmpty();
        for (Part part : parts) {
            // Padding comes and goes with the length of a field.
            mayBePadded |= part.kind() == Kind.LEVEL && regex.length() > 0 || part.isOneOf("])>|");
            regex.append(part.spaced() && !mayBePadded ? "\\s++" : "\\s*+");
            regex.append(regex(part, fields));
            mayBePadded = part.kind() == Kind.LEVEL || part.isOneOf("[(<|");
        }
        return new Shape(regex + (endsWithSpace && !mayBePadded ? "\\s++" : "\\s*+"), fields);
    }

    /** Only the first time, level and logger of a line are captured, and added to the fields. */
    private static String regex(Part part, Set<Kind> fields) {
        // Kafka's Scala classes log from a method that is named like the level.
        String levels = part.text().matches("[A-Z]+") ? Level.NAMES : "(?i:" + Level.NAMES + ")";
        return switch (part.kind()) {
            case PUNCTUATION, KEY -> Pattern.quote(part.text());
            case TIME -> fields.add(Kind.TIME) ? "(?:" + TimeFormats.ANY + ")" : ANY;
            case LEVEL -> fields.add(Kind.LEVEL) ? "\\b(?<level>" + levels + ")\\b" : ANY;
            case LOGGER -> fields.add(Kind.LOGGER) ? "(?<logger>[\\w$.]++)" : ANY;
            case THREAD, FILE, WORD -> ANY;
        };
    }

    /** Whether what was taken for a wrapper has the only time or level of a line, or its thread or logger. */
    static boolean isCutBy(List<Line> raw, List<Line> unwrapped) {
        Map<Long, String> rest = new HashMap<>();
        unwrapped.forEach(line -> rest.put(line.number(), line.text()));
        int changed = 0;
        int cut = 0;
        for (int i = 0; i < raw.size() && changed < MOST_EXAMPLES; i++) {
            String whole = raw.get(i).text();
            String inner = rest.getOrDefault(raw.get(i).number(), whole);
            if (inner.length() < whole.length() && Example.of(whole).isPresent()) {
                changed++;
                cut += kindsBeforeMessage(inner).containsAll(kindsBeforeMessage(whole)) ? 0 : 1;
            }
        }
        return cut * 4 > changed;
    }

    /** A wrapper can have the words "main" and "Kafka" too. */
    private static List<Kind> kindsBeforeMessage(String line) {
        return Example.of(line).stream().flatMap(example -> example.before().stream()).filter(Part::isTelling)
            .filter(part -> part.kind() != Kind.KEY && !part.text().matches("main|[A-Z][a-z]+")).map(Part::kind).toList();
    }

    /** Whether a text has one of Kafka's messages, and a time and a level besides. */
    static boolean surroundsMessage(String text) {
        return Example.of(text).isPresent() && hasTimeAndLevel(text);
    }

    /** Whether a line in any layout begins an entry. */
    static boolean hasTimeAndLevel(String line) {
        String beginning = line.substring(0, Math.min(line.length(), LONGEST_SIDE));
        return Level.mayBeIn(beginning)
            && Part.of(beginning).stream().map(Part::kind).toList().containsAll(List.of(Kind.TIME, Kind.LEVEL));
    }
}
