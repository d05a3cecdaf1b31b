package kraftaudit.reader.record;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import kraftaudit.reader.text.JsonTrees;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;

/**
 * A record type from Kafka's message definitions: JSON with comments, the input of Kafka's own message generator. Only what
 * affects the encoding and Kafka's JSON output is kept.
 *
 * @param name     name of the message, such as {@code FeatureLevelRecord}
 * @param type     {@code metadata} for data records, {@code data} for the values of control records
 * @param apiKey   only for data records
 * @param versions versions that exist
 * @param flexible versions with the flexible encoding, the only one in metadata logs since Kafka 3.0
 * @param fields   in the order of the encoding
 * @param structs  fields of the structures that several fields share, by the name of the structure
 */
record MessageDefinition(String name, String type, OptionalInt apiKey, Versions versions, Versions flexible,
                         List<FieldDefinition> fields, Map<String, List<FieldDefinition>> structs) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9]*");

    MessageDefinition {
        fields = List.copyOf(fields);
        structs = Map.copyOf(structs);
    }

    /**
     * One field, in the order of the encoding.
     *
     * @param type        {@code int32}, {@code string}, {@code []SomeStruct} and so on
     * @param versions    versions that have the field
     * @param nullable    versions in which it may be null
     * @param tagged      versions in which it is in the tag buffer
     * @param tag         its tag there
     * @param defaultText the default as written in the definition; empty for the default of the type
     * @param fields      fields of a structure that is defined in place, or of an array's elements
     */
    record FieldDefinition(String name, String type, Versions versions, Versions nullable, Versions tagged, int tag,
                           Optional<String> defaultText, List<FieldDefinition> fields) {
        FieldDefinition {
            fields = List.copyOf(fields);
        }
    }

    /** Versions from lowest to highest, both inclusive. Empty if lowest is above highest. */
    record Versions(int lowest, int highest) {
        static final Versions NONE = new Versions(0, -1);

        static Versions parse(String text) {
            if (text.equals("none")) {
                return NONE;
            }
            int dash = text.indexOf('-');
            if (text.endsWith("+")) {
                return new Versions(number(text, 0, text.length() - 1), Short.MAX_VALUE);
            }
            return dash < 0 ? new Versions(number(text, 0, text.length()), number(text, 0, text.length()))
                : new Versions(number(text, 0, dash), number(text, dash + 1, text.length()));
        }

        private static int number(String text, int from, int to) {
            try {
                return Short.parseShort(text.substring(from, to));
            } catch (NumberFormatException notANumber) {
                throw new IllegalArgumentException("\"" + text + "\" is not a range of versions");
            }
        }

        boolean contains(int version) {
            return lowest <= version && version <= highest;
        }

        boolean isNone() {
            return lowest > highest;
        }

        @Override
        public String toString() {
            return isNone() ? "none" : lowest == highest ? Integer.toString(lowest) : lowest + "-" + highest;
        }
    }

    /**
     * Reads one definition.
     *
     * @throws IllegalArgumentException with the reason, if the text is not a definition
     * @throws IOException              if the stream cannot be read
     */
    static MessageDefinition read(InputStream in) throws IOException {
        try (JsonParser parser = JsonTrees.parserWithComments(in)) {
            return of(JsonTrees.next(parser));
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException notJson) {
            throw new IllegalArgumentException("not JSON: " + reason(notJson), notJson);
        }
    }

    private static String reason(JacksonException notJson) {
        String message = notJson.getOriginalMessage();
        int aside = message.indexOf(" (start marker");
        return (aside < 0 ? message : message.substring(0, aside))
            + (notJson.getLocation() == null ? "" : " in line " + notJson.getLocation().getLineNr());
    }

    /** @throws IllegalArgumentException with the reason, if this is not a definition */
    static MessageDefinition of(JsonNode top) {
        if (top.isMissingNode()) {
            throw new IllegalArgumentException("empty");
        }
        if (!top.isObject()) {
            throw new IllegalArgumentException("not a JSON object");
        }
        Map<String, List<FieldDefinition>> structs = new LinkedHashMap<>();
        for (JsonNode struct : list(top, "commonStructs")) {
            structs.put(name(struct), fields(struct));
        }
        Versions versions = Versions.parse(text(top, "validVersions"));
        return new MessageDefinition(name(top), text(top, "type"),
            top.has("apiKey") ? OptionalInt.of(number(top, "apiKey")) : OptionalInt.empty(), versions,
            top.has("flexibleVersions") ? Versions.parse(text(top, "flexibleVersions")) : Versions.NONE, fields(top),
            structs);
    }

    private static List<FieldDefinition> fields(JsonNode owner) {
        List<FieldDefinition> fields = new ArrayList<>();
        for (JsonNode field : list(owner, "fields")) {
            Versions versions = Versions.parse(text(field, "versions"));
            Versions tagged = versions(field, "taggedVersions");
            Optional<String> byDefault = Optional.ofNullable(field.get("default")).map(MessageDefinition::text);
            fields.add(new FieldDefinition(name(field), text(field, "type"), versions, versions(field, "nullableVersions"),
                tagged, tagged.isNone() ? -1 : number(field, "tag"),
                byDefault, fields(field)));
        }
        return fields;
    }

    private static Versions versions(JsonNode owner, String key) {
        return object(owner).has(key) ? Versions.parse(text(owner, key)) : Versions.NONE;
    }

    private static JsonNode object(JsonNode value) {
        if (value.isObject()) {
            return value;
        }
        throw new IllegalArgumentException("expected an object, got " + text(value));
    }

    private static Iterable<JsonNode> list(JsonNode owner, String key) {
        if (!object(owner).hasNonNull(key)) {
            return List.of();
        }
        if (owner.get(key).isArray()) {
            return owner.get(key);
        }
        throw new IllegalArgumentException("\"" + key + "\" is not a list");
    }

    private static String text(JsonNode owner, String key) {
        if (!object(owner).hasNonNull(key)) {
            throw new IllegalArgumentException("\"" + key + "\" is missing"
                + (owner.hasNonNull("name") ? " in " + text(owner.get("name")) : ""));
        }
        return text(owner.get(key));
    }

    private static String text(JsonNode value) {
        return value.isString() ? value.stringValue() : JsonTrees.text(value);
    }

    /** Only letters and digits, which Kafka's generator demands too: names are printed without escaping. */
    private static String name(JsonNode owner) {
        String name = text(owner, "name");
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(name.isEmpty() ? "a name is empty" : "\"" + name + "\" is not a valid name");
        }
        return name;
    }

    private static int number(JsonNode owner, String key) {
        String text = text(owner, key);
        try {
            int number = Integer.parseInt(text);
            if (number >= 0 && number <= Short.MAX_VALUE) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below.
        }
        throw new IllegalArgumentException("\"" + key + "\" is " + text + ", not a number from 0 to " + Short.MAX_VALUE);
    }
}
