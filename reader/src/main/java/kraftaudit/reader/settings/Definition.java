package kraftaudit.reader.settings;

import java.util.List;
import java.util.Optional;

/**
 * One setting of a node, as some releases of Kafka define it.
 *
 * @param defaultValue empty if the setting is required, or is null unless it is set
 * @param limits       what Kafka's validator demands, as words such as {@code not-empty} and {@code least=1}
 */
public record Definition(String name, Type type, boolean required, Optional<String> defaultValue, List<String> limits) {
    /** The types of Kafka's ConfigDef. */
    public enum Type { BOOLEAN, STRING, INT, SHORT, LONG, DOUBLE, LIST, CLASS, PASSWORD }

    /** Whether it has a limit without a value. */
    public boolean has(String limit) {
        return limits.contains(limit);
    }

    /** The value of a limit, such as 1 for {@code least}. */
    public Optional<String> limit(String limit) {
        return limits.stream().filter(word -> word.startsWith(limit + "=")).map(word -> word.substring(limit.length() + 1))
            .findFirst();
    }
}
