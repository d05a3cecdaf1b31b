package kraftaudit.reader.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Definition.Type;

/** The types of all settings of brokers, topics and clients' metrics, which {@code samples/harness/config-types} writes. */
public final class SettingKeys {
    /** What comes before a setting for one listener, or for one SASL mechanism of a listener. */
    private static final Pattern OF_LISTENER = Pattern.compile("^listener\\.name\\.[\\w-]*\\.([\\w-]+\\.(?=(connections\\.max"
        + "\\.reauth\\.ms|sasl\\.jaas\\.config|sasl\\.login\\.class|sasl\\.(login|server)\\.callback\\.handler\\.class)$))?");
    private static final Map<String, Type> TYPES = new HashMap<>();

    static {
        for (String[] row : Definitions.rows(SettingKeys.class, "/kraftaudit/reader/record/config-types")) {
            String[] words = row[0].split(" ");
            TYPES.merge(words[0], Type.valueOf(words[1]), (one, other) -> one.compareTo(other) > 0 ? one : other);
        }
    }

    private SettingKeys() {
    }

    /** Whether Kafka defines the setting, with another type than PASSWORD. */
    public static boolean isShown(String key) {
        return type(key).filter(type -> type != Type.PASSWORD).isPresent();
    }

    public static boolean isPassword(String key) {
        return type(key).equals(Optional.of(Type.PASSWORD));
    }

    /** If releases differ, it is the later one in the order of the types, so PASSWORD prevails. */
    static Optional<Type> type(String key) {
        return Optional.ofNullable(TYPES.get(withoutListener(key)));
    }

    public static String withoutListener(String key) {
        return key.startsWith("listener.name.") ? OF_LISTENER.matcher(key).replaceFirst("") : key;
    }
}
