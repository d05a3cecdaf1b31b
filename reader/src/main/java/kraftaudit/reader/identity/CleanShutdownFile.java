package kraftaudit.reader.identity;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import kraftaudit.reader.text.Jackson;
import kraftaudit.reader.text.JsonTrees;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads .kafka_cleanshutdown: empty up to Kafka 3.6, {@code {"version":0,"brokerEpoch":N}} since 3.7. Kafka lets Jackson map
 * it to a class with these two fields, which accepts {@code "13"} for 13, and ignores any other field.
 */
final class CleanShutdownFile {

    private CleanShutdownFile() {
    }

    static CleanShutdown decode(SmallFile file) {
        if (file.bytes().length == 0) {
            return new CleanShutdown(OptionalLong.empty());
        }
        String text = new String(file.bytes(), StandardCharsets.UTF_8);
        OptionalLong epoch = brokerEpoch(text, file);
        if (epoch.isEmpty()) {
            file.wrong("brokerEpoch", "a broker epoch", file.isEmptyOrZeros() ? file.content() : text);
        } else if (epoch.getAsLong() < -1) {
            file.wrong("brokerEpoch", "0 or more, or -1 for none", Long.toString(epoch.getAsLong()));
        } else if (!text.equals("{\"version\":0,\"brokerEpoch\":" + epoch.getAsLong() + "}")) {
            file.unusual("", "{\"version\":0,\"brokerEpoch\":" + epoch.getAsLong() + "}", text);
        }
        return new CleanShutdown(epoch.isPresent() && epoch.getAsLong() >= 0 ? epoch : OptionalLong.empty());
    }

    private static OptionalLong brokerEpoch(String text, SmallFile file) {
        try (JsonParser parser = JsonTrees.parser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return OptionalLong.empty();
            }
            Long epoch = null;
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String field = parser.currentName();
                boolean isWhole = parser.nextToken() == JsonToken.VALUE_NUMBER_INT;
                if (field.equals("version")) {
                    file.says(field,
                        Integer.toString(isWhole ? parser.getIntValue() : Jackson.MAPPER.readValue(parser, int.class)));
                } else if (field.equals("brokerEpoch")) {
                    epoch = isWhole ? Long.valueOf(parser.getLongValue()) : Jackson.MAPPER.readValue(parser, Long.class);
                    file.says(field, String.valueOf(epoch));
                } else {
                    parser.skipChildren();
                }
            }
            return epoch == null ? OptionalLong.empty() : OptionalLong.of(epoch);
        } catch (JacksonException unreadable) {
            return OptionalLong.empty();
        }
    }
}
