package kraftaudit.reader.text;

import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the JSON that every run needs, with Jackson's streaming parser alone. Fast path only: {@link Jackson#MAPPER} gives the
 * same trees, but setting it up takes a tenth of a short run.
 */
public final class JsonTrees {
    private static final JsonFactory STRICT = JsonFactory.builder().build();
    private static final JsonFactory WITH_COMMENTS = JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {
    }

    public static JsonParser parser(String json) {
        return STRICT.createParser(ObjectReadContext.empty(), json);
    }

    static JsonParser parser(Reader json) {
        return STRICT.createParser(ObjectReadContext.empty(), json);
    }

    /** Kafka's message definitions have comments. */
    public static JsonParser parserWithComments(InputStream json) {
        return WITH_COMMENTS.createParser(ObjectReadContext.empty(), json);
    }

    /** The value that begins with the next token; a missing node at the end of the text. */
    public static JsonNode next(JsonParser parser) {
        return parser.nextToken() == null ? NODES.missingNode() : current(parser);
    }

    /** The parser limits the depth, and refuses a text that ends inside a value. */
    static JsonNode current(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> NODES.stringNode(parser.getString());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private static JsonNode object(JsonParser parser) {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            object.set(name, next(parser));
        }
        return object;
    }

    private static JsonNode array(JsonParser parser) {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(current(parser));
        }
        return array;
    }

    private static JsonNode number(JsonParser parser) {
        return switch (parser.getNumberType()) {
            case INT -> NODES.numberNode(parser.getIntValue());
            case LONG -> NODES.numberNode(parser.getLongValue());
            case BIG_INTEGER -> NODES.numberNode(parser.getBigIntegerValue());
            case FLOAT, DOUBLE, BIG_DECIMAL -> NODES.numberNode(parser.getDoubleValue());
        };
    }

    /** The same as the node's {@code toString}, which sets up a mapper. */
    public static String text(JsonNode node) {
        StringWriter text = new StringWriter();
        try (JsonParser tokens = node.traverse(ObjectReadContext.empty());
             JsonGenerator out = STRICT.createGenerator(ObjectWriteContext.empty(), text)) {
            tokens.nextToken();
            out.copyCurrentStructure(tokens);
        }
        return text.toString();
    }
}
