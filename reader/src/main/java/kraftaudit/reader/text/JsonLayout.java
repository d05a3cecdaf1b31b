package kraftaudit.reader.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reads an entry that is one JSON object. There is no common schema, so each part is looked up under its usual names. */
final class JsonLayout {
    private static final List<String> MESSAGE = List.of("message", "msg", "short_message", "formattedMessage");
    private static final List<String> LEVEL = List.of("level", "log.level", "severity", "priority", "loglevel");
    private static final List<String> LOGGER = List.of("logger", "logger_name", "loggerName", "log.logger", "category", "class");
    private static final List<String> TIME = List.of("@timestamp", "timestamp", "time", "ts", "timeMillis", "date");
    private static final List<String> TRACE = List.of("error.stack_trace", "exception.stacktrace", "stack_trace", "stacktrace",
        "stackTrace", "exception", "throwable");
    private static final int DEEPEST_CAUSE = 32;

    /** Starting it takes a sixth of a small audit, and most captures have no log in JSON. */
    private static final class Mapper {
        static final ObjectMapper JSON = new ObjectMapper();
    }

    private JsonLayout() {
    }

    /** Null if the line is not a JSON object. */
    static JsonNode object(String line) {
        if (line.indexOf('}') < 0) {
            return null;
        }
        try {
            JsonNode node = Mapper.JSON.readTree(line);
            return node.isObject() ? node : null;
        } catch (JsonProcessingException malformed) {
            return null;
        }
    }

    /** Null if the line is not an entry. */
    static Head parse(String line) {
        boolean mayHaveMessage = MESSAGE.stream().anyMatch(line::contains) || line.contains("\\u");
        JsonNode object = mayHaveMessage ? object(line) : null;
        if (object == null) {
            return null;
        }
        JsonNode message = first(object, MESSAGE);
        Level level = Level.at(first(object, LEVEL).asText().toUpperCase(Locale.ROOT), 0);
        if (level == null || !message.isTextual()) {
            return null;
        }
        List<String> lines = new ArrayList<>(List.of(message.asText().split("\r?\n", -1)));
        String firstLine = lines.remove(0);
        Head inner = Heads.parse(firstLine);
        if (inner != null && inner.stamp().isKnown()) {
            // A log shipper has wrapped Kafka's own line, and its level says nothing.
            return new Head(inner.origin(), inner.stamp(), inner.level(), inner.logger(), inner.text(), lines);
        }
        first(object, TRACE).asText().lines().forEach(lines::add);
        JsonNode thrown = object.path("thrown");
        for (int depth = 0; thrown.has("name") && depth < DEEPEST_CAUSE; depth++) {
            lines.add((depth == 0 ? "" : "Caused by: ") + thrown.get("name").asText() + ": "
                + thrown.path("message").asText("").lines().findFirst().orElse(""));
            thrown = thrown.path("cause");
        }
        return new Head(Entry.Origin.LOGGER, stamp(object), level, first(object, LOGGER).asText(), firstLine, lines);
    }

    private static Stamp stamp(JsonNode object) {
        JsonNode instant = object.path("instant");
        if (instant.has("epochSecond")) {
            return ofEpoch(instant.get("epochSecond").asLong() * 1000 + instant.path("nanoOfSecond").asLong() / 1_000_000);
        }
        JsonNode time = first(object, TIME);
        if (!time.isNumber()) {
            return Stamp.parse(time.asText(), 0);
        }
        boolean inSeconds = time.asDouble() < 1e11;
        return ofEpoch(inSeconds ? Math.round(time.asDouble() * 1000) : time.asLong());
    }

    /** The stamp of an instant; {@link Stamp#NONE} if it is not between 1971 and 9998. */
    static Stamp ofEpoch(long millis) {
        return millis > 31_536_000_000L && millis < 253_370_764_800_000L ? new Stamp(millis, 0, 0) : Stamp.NONE;
    }

    /** The first plain value under one of the names, each of which may be one key or a path with a dot. */
    private static JsonNode first(JsonNode object, List<String> names) {
        for (String name : names) {
            int dot = name.indexOf('.');
            JsonNode value = object.has(name) || dot < 0 ? object.path(name)
                : object.path(name.substring(0, dot)).path(name.substring(dot + 1));
            if (value.isValueNode() && !value.isNull()) {
                return value;
            }
        }
        return MissingNode.getInstance();
    }
}
