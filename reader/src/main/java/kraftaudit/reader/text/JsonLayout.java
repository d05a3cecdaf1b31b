package kraftaudit.reader.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads an entry that is one JSON object. There is no common schema, so each part is looked up under its usual names, and
 * otherwise recognised by its value.
 */
final class JsonLayout {
    static final List<String> MESSAGE = List.of("message", "msg", "short_message", "formattedMessage");
    private static final List<String> LEVEL = List.of("level", "log.level", "severity");
    private static final List<String> LOGGER = List.of("logger", "logger_name", "loggerName", "log.logger", "category", "class",
        "kafka.log.class");
    private static final List<String> TIME = List.of("@timestamp", "timestamp", "time");
    private static final Pattern ANY_LEVEL = Pattern.compile("\"\\s*(?i:" + Level.NAMES + ")\\s*\"");
    /** GELF has the levels of syslog. */
    private static final List<Level> BY_SEVERITY = List.of(Level.FATAL, Level.FATAL, Level.FATAL, Level.ERROR, Level.WARN,
        Level.INFO, Level.INFO, Level.DEBUG);
    private static final Pattern NOT_MESSAGE = Pattern.compile("(?i).*(thread|exception|throw|error|stack).*");
    private static final Pattern SECONDS = Pattern.compile("(.*)(?:[sS]econds|epochSecond)");
    private static final int DEEPEST_CAUSE = 32;

    private JsonLayout() {
    }

    /** Null if the line is not exactly one JSON object. */
    static JsonNode object(String line) {
        if (line.indexOf('}') < 0) {
            return null;
        }
        try (JsonParser parser = JsonTrees.parser(line)) {
            JsonNode node = JsonTrees.next(parser);
            return node.isObject() && parser.nextToken() == null ? node : null;
        } catch (JacksonException malformed) {
            return null;
        }
    }

    /** Null if the line is not an entry. */
    static Head parse(String line) {
        boolean mayBeEntry = Phrases.hasAny(line, MESSAGE) || line.contains("\\u") || ANY_LEVEL.matcher(line).find();
        // In a list, each entry but the last ends with a comma.
        JsonNode object = mayBeEntry ? object(line.endsWith(",") ? line.substring(0, line.length() - 1) : line) : null;
        if (object == null) {
            return null;
        }
        Map<String, JsonNode> values = values(object);
        Level level = level(values);
        Stamp stamp = stamp(values);
        Optional<String> message = first(values, MESSAGE).filter(JsonNode::isString).map(JsonNode::asString)
            .or(() -> stamp.isKnown() ? longestText(values) : Optional.empty());
        if (level == null || message.isEmpty()) {
            return null;
        }
        List<String> lines = new ArrayList<>(List.of(message.get().split("\r?\n", -1)));
        String firstLine = lines.remove(0);
        Head inner = Heads.parse(firstLine);
        if (inner != null && inner.stamp().isKnown()) {
            // A log shipper has wrapped Kafka's own line, and its level says nothing.
            return new Head(inner.origin(), inner.stamp(), inner.level(), inner.logger(), inner.text(), lines);
        }
        values.values().stream().map(JsonNode::asString).filter(text -> !text.equals(message.get()) && isTrace(text))
            .max(Comparator.comparingInt(String::length)).ifPresent(trace -> trace.lines().forEach(lines::add));
        JsonNode thrown = object.path("thrown");
        for (int depth = 0; thrown.has("name") && depth < DEEPEST_CAUSE; depth++) {
            lines.add((depth == 0 ? "" : "Caused by: ") + thrown.get("name").asString("") + ": "
                + thrown.path("message").asString("").lines().findFirst().orElse(""));
            thrown = thrown.path("cause");
        }
        first(values, List.of("kafka.log.trace.class")).ifPresent(type -> lines.add(type.asString("") + ": "
            + values.getOrDefault("kafka.log.trace.message", MissingNode.getInstance()).asString("")));
        return new Head(Entry.Origin.LOGGER, stamp, level, logger(values), context(values) + firstLine, lines);
    }

    /** Elastic's Kafka module moves the context of a message, such as {@code [RaftManager id=1]}, to a field of its own. */
    private static String context(Map<String, JsonNode> values) {
        return first(values, List.of("kafka.log.component")).map(JsonNode::asString).filter(name -> !name.equals("unknown"))
            .map(name -> "[" + name + "] ").orElse("");
    }

    /** The host, pod or container that an entry names. */
    static Writer writer(JsonNode object) {
        String name = values(object).entrySet().stream().filter(value -> Records.namesWriter(value.getKey()))
            .map(value -> value.getValue().asString("")).collect(Collectors.joining(" "));
        return name.isEmpty() ? Writer.PLAIN : new Writer("", name, 0);
    }

    /** A log system can put the entry into a field such as {@code _source}. Then the paths start there too. */
    private static Map<String, JsonNode> values(JsonNode object) {
        Map<String, JsonNode> values = new LinkedHashMap<>();
        if (MESSAGE.stream().noneMatch(object::has)) {
            object.properties().stream().filter(field -> !NOT_MESSAGE.matcher(field.getKey()).matches())
                .map(Map.Entry::getValue).filter(inner -> MESSAGE.stream().anyMatch(inner::has)).findFirst()
                .ifPresent(entry -> flatten("", entry, values));
        }
        flatten("", object, values);
        return values;
    }

    /** Collects the plain values by their paths, with dots between the keys. */
    private static void flatten(String path, JsonNode object, Map<String, JsonNode> values) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (field.getValue().isObject()) {
                flatten(path + field.getKey() + ".", field.getValue(), values);
            } else if (field.getValue().isValueNode() && !field.getValue().isNull()) {
                values.putIfAbsent(path + field.getKey(), field.getValue());
            }
        }
    }

    private static Optional<JsonNode> first(Map<String, JsonNode> values, List<String> names) {
        return names.stream().map(values::get).filter(Objects::nonNull).findFirst();
    }

    /** The values under the usual names, and then all others. */
    private static Stream<JsonNode> preferring(Map<String, JsonNode> values, List<String> names) {
        return Stream.concat(first(values, names).stream(), values.values().stream());
    }

    private static Level level(Map<String, JsonNode> values) {
        int severity = values.containsKey("short_message") ? first(values, LEVEL).map(code -> code.asInt(-1)).orElse(-1) : -1;
        if (severity >= 0 && severity < BY_SEVERITY.size()) {
            return BY_SEVERITY.get(severity);
        }
        return preferring(values, LEVEL).map(JsonNode::asString).filter(text -> text.length() <= "EMERGENCY".length())
            .map(Level::named).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static Stamp stamp(Map<String, JsonNode> values) {
        for (Map.Entry<String, JsonNode> value : values.entrySet()) {
            Matcher seconds = value.getValue().isIntegralNumber() ? SECONDS.matcher(value.getKey()) : null;
            if (seconds != null && seconds.matches() && ofEpoch(value.getValue().asLong(0) * 1000).isKnown()) {
                long nanos = first(values, Stream.of("nanos", "Nanos", "nanoOfSecond").map(seconds.group(1)::concat).toList())
                    .map(JsonNode::asLong).orElse(0L);
                return ofEpoch(value.getValue().asLong(0) * 1000 + nanos / 1_000_000);
            }
        }
        return preferring(values, TIME).map(JsonLayout::time).filter(Stamp::isKnown).findFirst().orElse(Stamp.NONE);
    }

    private static Stamp time(JsonNode value) {
        if (value.isFloatingPointNumber()) {
            return ofEpoch(Math.round(value.asDouble(0) < 1e11 ? value.asDouble(0) * 1000 : value.asDouble(0)));
        }
        Stamp usual = Stamp.parse(value.asString(""), 0);
        return usual.isKnown() ? usual : TimeFormats.parse(value.asString(""));
    }

    private static Optional<String> longestText(Map<String, JsonNode> values) {
        return values.entrySet().stream().filter(value -> !NOT_MESSAGE.matcher(value.getKey()).matches())
            .map(Map.Entry::getValue).filter(value -> value.asString("").strip().contains(" ") && !time(value).isKnown())
            .map(JsonNode::asString).filter(text -> !isTrace(text)).max(Comparator.comparingInt(String::length));
    }

    private static boolean isTrace(String text) {
        return text.contains("\n") && Thrown.parse(text.stripLeading().lines().findFirst().orElse("")).isPresent()
            || text.contains(": ") && Thrown.parse(text).isPresent();
    }

    private static String logger(Map<String, JsonNode> values) {
        return first(values, LOGGER).map(JsonNode::asString).or(() -> values.entrySet().stream()
            .filter(value -> !NOT_MESSAGE.matcher(value.getKey()).matches()).map(value -> value.getValue().asString(""))
            .filter(Part::isQualifiedLogger).findFirst().map(Part::logger)).orElse("");
    }

    /** The stamp of an instant; {@link Stamp#NONE} if it is not between 1971 and 9998. */
    static Stamp ofEpoch(long millis) {
        return millis > 31_536_000_000L && millis < 253_370_764_800_000L ? new Stamp(millis, 0, 0) : Stamp.NONE;
    }
}
