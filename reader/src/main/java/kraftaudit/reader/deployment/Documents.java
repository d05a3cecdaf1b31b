package kraftaudit.reader.deployment;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Shape;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The documents of a file in YAML or JSON. Scalars stay the text that was written, and no tag makes an object. */
final class Documents {
    /** A field that is added to a document in which a mapping has a key twice. Its value is the line. */
    static final String REPEATED = "!";

    private static final int DEEPEST = 64;
    private static final int MOST_ALIASES = 1000;
    /** Counted while parsing, and again when aliases are expanded, so that a small file cannot fill the memory. */
    private static final int MOST_VALUES = 500_000;
    private static final int MOST_CHARACTERS = 32 << 20;
    /** The parser's time grows with the square of a line's length. */
    private static final int LONGEST_LINE = 1 << 18;
    private static final String TOO_LARGE = "YAML that is too deep or too large: the limits are 64 levels, 1,000 aliases, and "
        + "500,000 values or 32 MiB with the aliases expanded";
    /** Compose and kubectl take these for numbers or dates, and write them in another way, such as 8 for 010. */
    private static final Pattern REWRITTEN = Pattern.compile("(?!-?(0|[1-9][0-9]{0,17})$|(0|[1-9][0-9]{0,4})\\.[0-9]{0,3}[1-9]$)"
        + "([-+]?(?=\\.?[0-9])[0-9_]*+\\.?[0-9_]*+([eE][-+]?[0-9]++)?|[-+]?0[xXoObB][0-9a-fA-F_]++|[0-9]{4}-[0-9]+-[0-9]+.*)");
    private static final Set<String> REPLACING = Set.of("!reset", "!override");

    private final List<JsonNode> documents = new ArrayList<>();
    private int values;
    private long characters;
    private int repeatedLine;

    private Documents() {
    }

    static List<JsonNode> read(String text) throws NotReadable {
        if (text.matches("(?s)\\s*+(\\[\\s*+)?\\{\\s*+\".*") && !text.contains("\n---")) {
            return json(text);
        }
        if (text.lines().anyMatch(line -> line.length() > LONGEST_LINE)) {
            throw new NotReadable("YAML with a line of more than 262,144 characters");
        }
        try {
            return new Documents().yaml(text);
        } catch (NotReadable malformed) {
            if (!text.contains("\t")) {
                throw malformed;
            }
            return new Documents().yaml(text.lines().map(Documents::withoutTabs).collect(Collectors.joining("\n", "", "\n")));
        }
    }

    /** YAML allows a tab wherever it does not indent, and this parser does not. */
    private static String withoutTabs(String line) {
        String content = line.stripLeading();
        return content.isEmpty() ? "" : line.substring(0, line.length() - content.length()) + content.replace('\t', ' ');
    }

    private static List<JsonNode> json(String text) throws NotReadable {
        JsonMapper mapper = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build()).build());
        try (MappingIterator<JsonNode> all = mapper.readerFor(JsonNode.class).readValues(mapper.createParser(text))) {
            return all.readAll();
        } catch (StreamReadException malformed) {
            throw new NotReadable("malformed JSON in line " + malformed.getLocation().getLineNr());
        } catch (StreamConstraintsException beyondLimits) {
            throw new NotReadable("JSON with more than 64 levels, or a number of more than 1,000 digits");
        }
    }

    private List<JsonNode> yaml(String text) throws NotReadable {
        LoaderOptions limits = new LoaderOptions();
        limits.setNestingDepthLimit(DEEPEST);
        limits.setMaxAliasesForCollections(MOST_ALIASES);
        limits.setCodePointLimit(Math.max(1, text.length()) + 1);
        ParserImpl parser = new ParserImpl(new StreamReader(text), limits) {
            private int count;

            @Override
            public Event getEvent() {
                Event event = super.getEvent();
                if (event instanceof NodeEvent && ++count > MOST_VALUES) {
                    throw new YAMLException(TOO_LARGE);
                }
                return event;
            }
        };
        try {
            Composer composer = new Composer(parser, new Resolver(), limits);
            while (composer.checkNode()) {
                add(composer.getNode());
            }
        } catch (MarkedYAMLException malformed) {
            // Its message quotes the line.
            throw new NotReadable("malformed YAML"
                + (malformed.getProblemMark() == null ? "" : " in line " + (malformed.getProblemMark().getLine() + 1)));
        } catch (ReaderException unprintable) {
            throw new NotReadable("YAML with control characters");
        } catch (YAMLException beyondLimits) {
            throw new NotReadable(TOO_LARGE);
        }
        return documents;
    }

    /** Outputs of kubectl are often joined without a separator. Each begins where a key of the one before comes again. */
    private void add(Node root) throws NotReadable {
        if (!(root instanceof MappingNode mapping)) {
            documents.add(tree(root, 0));
            return;
        }
        Set<String> keys = new HashSet<>();
        List<NodeTuple> entries = new ArrayList<>();
        repeatedLine = 0;
        for (NodeTuple entry : mapping.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode key && !keys.add(key.getValue())) {
                repeatedLine = key.getStartMark().getLine() + 1;
                documents.add(object(entries, 0));
                entries.clear();
                keys.retainAll(Set.of(key.getValue()));
            }
            entries.add(entry);
        }
        ObjectNode last = object(entries, 0);
        documents.add(repeatedLine > 0 ? last.put(REPEATED, repeatedLine) : last);
    }

    private JsonNode tree(Node node, int depth) throws NotReadable {
        characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
        if (depth > DEEPEST || ++values > MOST_VALUES || characters > MOST_CHARACTERS) {
            throw new NotReadable(TOO_LARGE);
        }
        if (node instanceof MappingNode mapping) {
            return object(mapping.getValue(), depth);
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            for (Node element : sequence.getValue()) {
                array.add(tree(element, depth + 1));
            }
            return array;
        }
        return node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL)
            ? JsonNodeFactory.instance.stringNode(text(scalar)) : JsonNodeFactory.instance.nullNode();
    }

    private static String text(ScalarNode scalar) {
        String text = scalar.getValue();
        boolean hasOwnTag = scalar.getTag().isSecondary() && !REPLACING.contains(scalar.getTag().getValue());
        if (hasOwnTag || scalar.isPlain() && REWRITTEN.matcher(text).matches()) {
            return Shape.UNKNOWN;
        }
        return scalar.isPlain() && text.matches("True|TRUE|False|FALSE") ? text.toLowerCase(Locale.ROOT) : text;
    }

    private ObjectNode object(List<NodeTuple> entries, int depth) throws NotReadable {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        Set<String> keys = new HashSet<>();
        for (NodeTuple entry : entries) {
            JsonNode value = tree(entry.getValueNode(), depth + 1);
            String tag = entry.getValueNode().getTag().getValue();
            if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                elements(value).forEach(merged -> merged.properties()
                    .forEach(field -> object.putIfAbsent(field.getKey(), field.getValue())));
            } else if (entry.getKeyNode() instanceof ScalarNode key) {
                if (!keys.add(key.getValue())) {
                    repeatedLine = key.getStartMark().getLine() + 1;
                }
                if (REPLACING.contains(tag)) {
                    object.putNull("!" + key.getValue());
                }
                if (!tag.equals("!reset")) {
                    object.set(key.getValue(), value);
                }
            }
        }
        return object;
    }

    /** The keys of a mapping for which Compose drops what earlier files said. */
    static List<String> replaced(JsonNode mapping) {
        return mapping.propertyStream().map(Map.Entry::getKey).filter(key -> key.startsWith("!")).map(key -> key.substring(1))
            .toList();
    }

    /** As Compose lays one value over another: mappings are merged, and lists are joined. It may change {@code base}. */
    static JsonNode merged(JsonNode base, JsonNode over) {
        if (base instanceof ObjectNode object && over.isObject()) {
            object.remove(replaced(over));
            over.propertyStream().filter(field -> !field.getKey().startsWith("!"))
                .forEach(field -> object.set(field.getKey(), merged(object.path(field.getKey()), field.getValue())));
            return object;
        }
        if (base instanceof ArrayNode array && over instanceof ArrayNode more) {
            return array.addAll(more);
        }
        return over.isMissingNode() || over.isNull() && !base.isMissingNode() ? base : over.deepCopy();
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
        return Stream.of(parts).flatMap(part -> elements(part).stream()).map(JsonNode::asString).collect(Collectors.joining(" "));
    }

    /** The values of a field, at any depth. One that is a list or a mapping gives the empty text. */
    static List<String> texts(JsonNode tree, String field) {
        return tree.findValues(field).stream().map(value -> value.asString("")).toList();
    }
}
