package kraftaudit.reader.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Finds what a program that read an earlier output would miss in today's. Fields and the objects of a list may be added, and
 * text for people may be reworded. A plan may have other steps, as long as they fill the same fields with the same types.
 */
final class KeptValues {
    private static final Set<String> STEPS = Set.of("plan", "fix", "steps", "before", "back");
    /** Their text is data, even if it has several words. */
    private static final Set<String> NAMES = Set.of("name", "before", "after", "value", "resource", "principal");
    /** The version, and the tally of its rules. */
    private static final Set<String> OF_THE_BUILD = Set.of("tool", "toolVersion", "counts");

    private final Set<String> corrected;

    /** @param corrected paths such as {@code $.clusters[].offline} whose earlier value was wrong; may now be null */
    KeptValues(Set<String> corrected) {
        this.corrected = corrected;
    }

    List<String> missed(JsonNode earlier, JsonNode today) {
        return missed("$", earlier, today);
    }

    private List<String> missed(String path, JsonNode earlier, JsonNode today) {
        String field = path.substring(path.lastIndexOf('.') + 1);
        boolean sameType = earlier.getNodeType() == today.getNodeType();
        boolean wasUnknown = earlier.isNull() && !today.isMissingNode();
        boolean wasWrong = corrected.contains(path) && (sameType || today.isNull());
        if (wasUnknown || wasWrong || sameType && OF_THE_BUILD.contains(field)) {
            return List.of();
        }
        if (sameType && earlier.isObject()) {
            return earlier.properties().stream().filter(old -> !isOlderName(old.getKey(), earlier))
                .flatMap(old -> missed(path + "." + old.getKey(), old.getValue(), today.path(old.getKey())).stream()).toList();
        }
        if (sameType && earlier.isArray() && STEPS.contains(field)) {
            Set<String> emptied = filled(path, earlier);
            emptied.removeAll(filled(path, today));
            return emptied.stream().map(lost -> lost + " is in no step any more").toList();
        }
        if (sameType && earlier.isArray() && (earlier.isEmpty() || earlier.get(0).isContainer() || isProse(earlier.get(0)))) {
            return missedEntries(path + "[]", earlier, today);
        }
        boolean reworded = isProse(earlier) && !NAMES.contains(field) && today.isString() && !today.asString().isEmpty();
        return reworded || earlier.equals(today) ? List.of() : List.of(path + " was " + earlier + ", and is " + today);
    }

    private static boolean isProse(JsonNode value) {
        return value.isString() && value.asString().contains(" ");
    }

    /** Each earlier entry needs an entry of its own. One that has none is compared with the closest that is left. */
    private List<String> missedEntries(String path, JsonNode earlier, JsonNode today) {
        if (corrected.contains(path)) {
            return List.of();
        }
        List<JsonNode> left = new ArrayList<>();
        today.forEach(left::add);
        List<JsonNode> unmatched = new ArrayList<>();
        for (JsonNode entry : earlier) {
            left.stream().filter(candidate -> missed(path, entry, candidate).isEmpty()).findFirst()
                .ifPresentOrElse(left::remove, () -> unmatched.add(entry));
        }
        return unmatched.stream().flatMap(entry -> left.stream().map(candidate -> missed(path, entry, candidate))
            .min(Comparator.comparingInt(List::size)).orElse(List.of(path + " has lost " + entry)).stream()).toList();
    }

    /** The paths that have a value somewhere, each with its type. */
    private static Set<String> filled(String path, JsonNode node) {
        Set<String> paths = new TreeSet<>();
        if (node.isArray()) {
            node.forEach(entry -> paths.addAll(filled(path + "[]", entry)));
        } else if (node.isObject()) {
            node.properties().forEach(field -> paths.addAll(filled(path + "." + field.getKey(), field.getValue())));
        } else if (!node.isNull()) {
            paths.add(path + " as " + node.getNodeType());
        }
        return paths;
    }

    /** 0.8.0 dropped these repetitions of another field, with a step in the changelog. */
    private static boolean isOlderName(String field, JsonNode object) {
        List<String> names = Map.of("replica", List.of("copy"), "replicas", List.of("copies", "nodes")).getOrDefault(field,
                List.of());
        return names.stream().anyMatch(name -> object.path(name).equals(object.get(field)));
    }
}
