package kraftaudit.audit.facts.settings;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.reader.settings.Shape;

/** An entry of a setting such as {@code INTERNAL:SSL,CONTROLLER:SSL}. */
record Pair(String name, String value) {
    /** As in Kafka, a comma at the end is ignored, and a later entry replaces an earlier one of the same name. */
    static List<Pair> parse(String key, String text) throws Stop {
        Values.require(!text.equals(Shape.MALFORMED), key, key + " has an entry without a colon or without a valid value");
        List<Pair> pairs = new ArrayList<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split("\\s*,\\s*")) {
            int colon = entry.lastIndexOf(':');
            Values.require(colon >= 0, key, key + " has an entry without a colon");
            Pair pair = new Pair(entry.substring(0, colon).trim(), entry.substring(colon + 1).trim());
            pairs.removeIf(earlier -> earlier.name().equals(pair.name()));
            pairs.add(pair);
        }
        return pairs;
    }
}
