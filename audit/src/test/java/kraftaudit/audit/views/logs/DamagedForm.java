package kraftaudit.audit.views.logs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** An export that nobody has seen yet: it moves, renames or drops the parts of Kafka's entries, as a seed decides. */
final class DamagedForm implements UnaryOperator<String> {
    private static final Pattern ENTRY =
        Pattern.compile("(?s)\\[(.{23})] ([A-Z]+) (?:\\[([^]\n]+)]:? )?(.*?) \\(([\\w.$]+)\\)(\n.*)?");
    private static final List<String> NAMES = List.of("message", "msg", "text", "level", "time", "source", "body", "component");
    private static final List<String> ENDS = List.of("\n", "\n", "\n", "\n", " ", "", ",\n", "\\n", "\n\t");

    private enum Part { TIME, LEVEL, CONTEXT, MESSAGE, LOGGER }

    private final List<Part> order = new ArrayList<>(List.of(Part.values()));
    private final Map<Part, String> names = new EnumMap<>(Part.class);
    private final Map<Part, UnaryOperator<String>> edits = new EnumMap<>(Part.class);
    private final List<String> done = new ArrayList<>();
    private final boolean isJson;
    private final String end;

    DamagedForm(long seed) {
        Random random = new Random(seed * 7919);
        isJson = random.nextInt(3) == 0;
        end = ENDS.get(random.nextInt(ENDS.size()));
        order.forEach(part -> names.put(part, part.name().toLowerCase(Locale.ROOT)));
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            Part part = order.get(random.nextInt(order.size()));
            switch (random.nextInt(4)) {
                case 0 -> order.remove(part);
                case 1 -> Collections.swap(order, order.indexOf(part), random.nextInt(order.size()));
                case 2 -> names.put(part, NAMES.get(random.nextInt(NAMES.size())) + (random.nextBoolean() ? "" : part.ordinal()));
                default -> edit(part, random.nextInt(4));
            }
        }
    }

    private void edit(Part part, int how) {
        done.add(part + " edited in way " + how);
        edits.put(part, switch (how) {
            case 0 -> text -> text.toUpperCase(Locale.ROOT);
            case 1 -> text -> text.substring(0, Math.min(text.length(), 12));
            case 2 -> text -> text.replace(' ', '_');
            default -> text -> text.replace("Raft", "Quorum").replace("=", ": ").replace("INFO", "I");
        });
    }

    @Override
    public String apply(String log) {
        return Pattern.compile("\n(?=\\[20)").splitAsStream(log.stripTrailing()).map(this::damaged)
            .collect(Collectors.joining(end, "", "\n"));
    }

    private String damaged(String entry) {
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches()) {
            return entry;
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        List<String> words = new ArrayList<>();
        for (Part part : order) {
            if (parts.group(part.ordinal() + 1) != null) {
                String text = edits.getOrDefault(part, UnaryOperator.identity()).apply(parts.group(part.ordinal() + 1));
                object.put(names.get(part), text);
                words.add(switch (part) {
                    case TIME, CONTEXT -> "[" + text + "]";
                    case LOGGER -> "(" + text + ")";
                    default -> text;
                });
            }
        }
        return isJson ? object.toString() : String.join(" ", words) + (parts.group(6) == null ? "" : parts.group(6));
    }

    @Override
    public String toString() {
        return order + " " + done + (isJson ? " as JSON " + names.values() : "") + " ending in '"
            + end.replace("\n", "LF") + "'";
    }
}
