package kraftaudit.reader.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** The types of all settings of brokers, topics and clients' metrics, which {@code samples/harness/config-types} writes. */
public final class SettingKeys {
    /** What comes before a setting for one listener, or for one SASL mechanism of a listener. */
    private static final Pattern OF_LISTENER = Pattern.compile("^listener\\.name\\.[^.]*\\.([^.]+\\.(?=(connections\\.max"
        + "\\.reauth\\.ms|sasl\\.jaas\\.config|sasl\\.login\\.class|sasl\\.(login|server)\\.callback\\.handler\\.class)$))?");
    private static final Set<String> SHOWN = new HashSet<>();
    private static final Set<String> PASSWORDS = new HashSet<>();

    static {
        try (InputStream in = SettingKeys.class.getResourceAsStream("/kraftaudit/reader/record/config-types")) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                (line.contains(" PASSWORD") ? PASSWORDS : SHOWN).add(line.substring(0, line.indexOf(' ')));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        SHOWN.removeAll(PASSWORDS);
    }

    private SettingKeys() {
    }

    /** Whether Kafka defines the setting, with another type than PASSWORD. */
    public static boolean isShown(String key) {
        return SHOWN.contains(key) || SHOWN.contains(withoutListener(key));
    }

    public static boolean isPassword(String key) {
        return PASSWORDS.contains(withoutListener(key));
    }

    public static String withoutListener(String key) {
        return OF_LISTENER.matcher(key).replaceFirst("");
    }
}
