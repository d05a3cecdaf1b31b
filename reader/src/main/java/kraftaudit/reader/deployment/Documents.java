package kraftaudit.reader.deployment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** The documents of a file in YAML or JSON. Scalars stay the text that was written, and no tag makes an object. */
final class Documents {
    private static final int DEEPEST = 64;
    private static final int MOST_ALIASES = 1000;
    /** Counted after aliases are expanded, so that a small file cannot fill the memory. */
    private static final int MOST_VALUES = 500_000;
    private static final int MOST_CHARACTERS = 32 << 20;

    private int values;
    private long characters;

    private Documents() {
    }

    static List<JsonNode> read(String text) throws NotReadable {
        if (text.matches("(?s)\\s*+(\\[\\s*+)?\\{\\s*+\".*")) {
            try {
                return List.of(new ObjectMapper().readTree(text));
            } catch (JsonProcessingException malformed) {
                throw new NotReadable("malformed JSON");
            }
        }
        LoaderOptions limits = new LoaderOptions();
        limits.setNestingDepthLimit(DEEPEST);
        limits.setMaxAliasesForCollections(MOST_ALIASES);
        limits.setCodePointLimit(Math.max(1, text.length()) + 1);
        Documents converter = new Documents();
        List<JsonNode> documents = new ArrayList<>();
        try {
            for (Node document : new Yaml(limits).composeAll(new StringReader(text))) {
                documents.add(converter.tree(document, 0));
            }
        } catch (MarkedYAMLException malformed) {
            // Its message quotes the line.
            throw new NotReadable("malformed YAML"
                + (malformed.getProblemMark() == null ? "" : " in line " + (malformed.getProblemMark().getLine() + 1)));
        } catch (YAMLException beyondLimits) {
            throw new NotReadable("YAML with control characters, or with too many levels or aliases");
        }
        return documents;
    }

    private JsonNode tree(Node node, int depth) throws NotReadable {
        characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
        if (depth > DEEPEST || ++values > MOST_VALUES || characters > MOST_CHARACTERS) {
            throw new NotReadable("YAML that is too deep or too large once its aliases are expanded");
        }
        if (node instanceof MappingNode mapping) {
            return object(mapping, depth);
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            for (Node element : sequence.getValue()) {
                array.add(tree(element, depth + 1));
            }
            return array;
        }
        return node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL)
            ? JsonNodeFactory.instance.textNode(scalar.getValue()) : JsonNodeFactory.instance.nullNode();
    }

    private ObjectNode object(MappingNode mapping, int depth) throws NotReadable {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (NodeTuple entry : mapping.getValue()) {
            JsonNode value = tree(entry.getValueNode(), depth + 1);
            if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                elements(value).forEach(merged -> merged.properties()
                    .forEach(field -> object.putIfAbsent(field.getKey(), field.getValue())));
            } else if (entry.getKeyNode() instanceof ScalarNode key) {
                object.set(key.getValue(), value);
            }
        }
        return object;
    }

    /** The elements of a list, or else the one value, if there is any. */
    static List<JsonNode> elements(JsonNode node) {
        if (node.isArray()) {
            return node.valueStream().toList();
        }
        return node.isMissingNode() || node.isNull() ? List.of() : List.of(node);
    }

    /** A command, whether it is written as one text or as a list of words. */
    static String words(JsonNode... parts) {
        return Stream.of(parts).flatMap(part -> elements(part).stream()).map(JsonNode::asText).collect(Collectors.joining(" "));
    }
}
