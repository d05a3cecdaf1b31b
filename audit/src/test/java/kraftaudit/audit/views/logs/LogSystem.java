package kraftaudit.audit.views.logs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** What log systems, terminals and mail programs make of a log. A seed chooses names, columns, widths and the order. */
public enum LogSystem {
    PREFIX, TIME_AND_TAB, PREFIX_OF_ENTRIES, JSON_LINES, JSON_DOCUMENT, CSV, FOLDED, WORD_WRAPPED, COLOURS, NEWEST_FIRST,
    DAY_FIRST, CARRIAGE_RETURNS, ZEROS_FIRST, LOGFMT, JSON_ROWS, HTML;

    private static final List<String> PREFIXES = List.of("kafka-0 kafka ", "1798233918125 ip-10-0-0-7 | ", "<134>app/broker: ",
        "logs/server.log:", "[prod] [kafka-2]  ", "2026-12-25T21:25:18.125Z INFO shipper ");
    private static final List<String> FIELDS = List.of("message", "_raw", "textPayload", "line", "@message");

    public String export(String log, Random random) {
        List<String> lines = log.lines().toList();
        List<String> entries = List.of(log.stripTrailing().split("\n(?=\\[20)"));
        List<String> records = random.nextBoolean() ? lines : entries;
        List<String> ordered = random.nextBoolean() ? records : reversed(records);
        String prefix = PREFIXES.get(random.nextInt(PREFIXES.size()));
        String field = FIELDS.get(random.nextInt(FIELDS.size()));
        int width = 72 + random.nextInt(90);
        return switch (this) {
            case PREFIX -> each(lines, line -> prefix + line);
            case TIME_AND_TAB -> each(ordered, text -> "2026-12-25 21:25:18.125\t" + text);
            case PREFIX_OF_ENTRIES -> each(entries, entry -> prefix + entry);
            case JSON_LINES -> each(ordered, text -> object(field, text).toString());
            case JSON_DOCUMENT -> document(ordered, field, random.nextBoolean());
            case CSV -> csv(ordered, field, random);
            case FOLDED -> each(lines, line -> broken(line, width, false));
            case WORD_WRAPPED -> each(lines, line -> broken(line, width, true));
            case COLOURS -> log.replaceAll("(?m)^(\\[.{23}]) ([A-Z]+) ", "$1 \u001b[1;31m$2\u001b[m ");
            case NEWEST_FIRST -> each(reversed(records), text -> text);
            case DAY_FIRST -> log.replaceAll("(?m)^\\[(....)-(..)-(..) ", "[$3.$2.$1 ");
            case CARRIAGE_RETURNS -> log.replace('\n', '\r');
            case ZEROS_FIRST -> "\0".repeat(random.nextInt(400_000)) + log;
            case LOGFMT -> each(ordered, text -> "ts=2026-12-25T21:25:18.125Z host=k1 " + field + "=" + new StringNode(text)
                + " a=b");
            case JSON_ROWS -> rows(ordered);
            case HTML -> "<html><style>td {}</style><table>" + each(ordered, text -> "<tr><td><span>"
                + text.replace("&", "&amp;").replace("<", "&lt;").replace("'", "&#x27;") + "</span></td></tr>")
                + "</table></html>";
        };
    }

    private static List<String> reversed(List<String> records) {
        List<String> copy = new ArrayList<>(records);
        Collections.reverse(copy);
        return copy;
    }

    private static String each(List<String> records, UnaryOperator<String> form) {
        return records.stream().map(form).collect(Collectors.joining("\n", "", "\n"));
    }

    private static ObjectNode object(String field, String text) {
        ObjectNode object = JsonNodeFactory.instance.objectNode().put("level", "info").put(field, text);
        object.putObject("kubernetes").put("pod_name", "kafka-0");
        return object;
    }

    private static String document(List<String> records, String field, boolean pretty) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        ArrayNode events = document.putArray("events");
        records.forEach(text -> events.add(object(field, text)));
        return pretty ? document.toPrettyString() : document.toString();
    }

    private static String rows(List<String> records) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        ObjectNode stream = document.putObject("data").putArray("result").addObject();
        stream.putObject("stream").put("pod", "kafka-0");
        ArrayNode values = stream.putArray("values");
        records.forEach(text -> values.addArray().add("1798233918125000000").add(text));
        return document.toString();
    }

    private static String csv(List<String> records, String field, Random random) {
        String delimiter = random.nextBoolean() ? "," : ";";
        boolean first = random.nextBoolean();
        String before = first ? "" : "1798233918125" + delimiter;
        String header = (first ? "" : "timestamp" + delimiter) + field + delimiter + "host\n";
        return (random.nextBoolean() ? header : "")
            + each(records, text -> before + '"' + text.replace("\"", "\"\"") + '"' + delimiter + "h1");
    }

    /** As fold does it, with or without -s. A tab is eight columns wide. */
    private static String broken(String line, int width, boolean atSpaces) {
        List<String> pieces = new ArrayList<>();
        String rest = line;
        int room = line.startsWith("\t") ? width - 7 : width;
        while (rest.length() > room) {
            int space = atSpaces ? rest.lastIndexOf(' ', room - 1) : -1;
            int end = space < 0 ? room : space + 1;
            pieces.add(rest.substring(0, end));
            rest = rest.substring(end);
            room = width;
        }
        pieces.add(rest);
        return String.join("\n", pieces);
    }
}
