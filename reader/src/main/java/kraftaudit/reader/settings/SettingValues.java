package kraftaudit.reader.settings;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.KnownWords;

/**
 * Which keys and values of settings may be shown, whether they are in a file, a record or a text log. A value needs a harmless
 * key, and the {@link Shape} of that key. Unless it is a name that the operator chooses, its words have to be Kafka's own too.
 */
public final class SettingValues {
    /** The keys whose values are hosts, listeners, paths, classes, principals and the like. */
    private static final Pattern OF_NAMES = Pattern.compile("(?:.*\\.)?(?:listeners|names?|dirs?|location|file|path|url|issuer"
        + "|audience|class|rack|tags|connect|voters|servers|users|overrides|map|reporters|assignors|providers"
        + "|rules|match|metrics|reset)|cluster\\.id|directory\\.id");
    /** The checks of a start read some keys that plug-ins of Kafka define, and features and ids are printed like settings. */
    private static final Set<String> OTHER_KEYS = Stream.of(HarmlessKeys.ALL.stream(),
        Stream.of("metadata.version", "directory.id"),
        Definitions.RELEASES.stream().flatMap(release -> Definitions.features(release).keySet().stream()))
        .flatMap(keys -> keys).collect(Collectors.toUnmodifiableSet());

    private SettingValues() {
    }

    /** A password on a line of its own reads as a key, so a key that Kafka does not define needs known words. */
    public static boolean isKnownKey(String key) {
        String ofNode = SettingKeys.withoutListener(key);
        return SettingKeys.type(ofNode).isPresent() || !ofNode.contains("=") && KnownWords.areKafkas(ofNode);
    }

    /** Whether Kafka defines the key, with another type than PASSWORD. Plug-ins can keep credentials under any name. */
    public static boolean isHarmless(String key) {
        return SettingKeys.isShown(key) || OTHER_KEYS.contains(key);
    }

    public static boolean isHarmless(String key, String value) {
        String ofNode = SettingKeys.withoutListener(key);
        return isHarmless(key) && (ComparableSettings.isDefault(ofNode, value)
            || Shape.of(ofNode).fits(value) && (OF_NAMES.matcher(ofNode).matches() || KnownWords.areKafkas(value)));
    }

    /** What is kept of the value of a harmless key while settings are read: all of it, or one of the marks of {@link Shape}. */
    public static String kept(String key, String written) {
        String value = Shape.kept(key, written);
        boolean isMark = value.equals(Shape.UNKNOWN) || Shape.isWithheld(value);
        return isMark || isHarmless(key, value.replace(Shape.UNKNOWN, "0")) ? value : Shape.WITHHELD;
    }
}
