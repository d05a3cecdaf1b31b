package kraftaudit.reader.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.KnownWords;

/**
 * Which keys and values of settings may be shown, whether they are in a file, a record or a text log. A value needs a harmless
 * key, and the {@link Shape} of that key. Its words have to be Kafka's own too, unless it looks like the name that belongs there.
 */
public final class SettingValues {
    /** Words as people write them, each perhaps with a number at its end. A generated password mixes cases and digits. */
    private static final String PLAIN = "(?:(?:[A-Z]++|[a-z]*+(?:[A-Z][a-z]{2,}+)*+)[0-9]{0,4}+(?:[_./\\\\*:-]|$))++";
    private static final String LISTENER = "[A-Z0-9_-]+|" + PLAIN;
    private static final Pattern OF_LISTENERS =
        Pattern.compile("(?:inter\\.broker|control\\.plane|controller)\\.listener\\.names?|early\\.start\\.listeners");
    /** For the endings of the keys whose values the operator chooses, what an entry with an unknown word has to look like. */
    private static final List<Form> FORMS = List.of(
        new Form(OF_LISTENERS + "|listeners|url|issuer|rack|voters|servers|users|overrides|map|local\\.rules|match|reset"
            + "|cluster\\.id|directory\\.id", ".*"),
        new Form("dirs?", ".*[/\\\\].*|" + PLAIN),
        new Form("location|file|path", "(?:[A-Za-z]:|[.~0]*)[/\\\\].*|(?=.*[/\\\\])" + PLAIN
            + "|.*\\.(?i:jks|jceks|bcfks|p12|pfx|pkcs12|pem|crt|cer|key|keystore|truststore|jar|json|jwt|txt)"),
        new Form("class|class\\.name|reporters|assignors|security\\.providers", "(?:class )?"
            + "(?:[a-z][a-z0-9_]*\\.(?:[a-z]\\w*\\.)*[A-Z][\\w$.]*"
            + "|[A-Z][A-Za-z]*(?:Authorizer|Builder|Handler|Policy|Reporter))"),
        new Form("metrics", "(?:org|com|io|net|kafka)\\.[a-z0-9_.*-]*"),
        new Form("listener\\.name", LISTENER),
        new Form("zookeeper\\.connect", ".*[:.].*|" + PLAIN),
        new Form("audience|tags|config\\.providers|topic\\.name", "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){4}\\p{XDigit}{8}|" + PLAIN));
    /** The checks of a start read some keys that plug-ins of Kafka define, and features and ids are printed like settings. */
    private static final Set<String> OTHER_KEYS = Stream.of(HarmlessKeys.ALL.stream(),
        Stream.of("metadata.version", "directory.id"),
        Definitions.RELEASES.stream().flatMap(release -> Definitions.features(release).keySet().stream()))
        .flatMap(keys -> keys).collect(Collectors.toUnmodifiableSet());

    private record Form(Pattern keys, Pattern entry) {
        Form(String endings, String entry) {
            this(Pattern.compile("(?:.*\\.)?(?:" + endings + ")"), Pattern.compile(entry, Pattern.DOTALL));
        }

        boolean fits(String value) {
            return entries(value).allMatch(one -> entry.matcher(one).matches() || KnownWords.areKafkas(one));
        }
    }

    private SettingValues() {
    }

    private static Stream<String> entries(String value) {
        return Stream.of(value.split(",")).map(String::strip);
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
            || Shape.of(ofNode).fits(value) && FORMS.stream().filter(form -> form.keys().matcher(ofNode).matches()).findFirst()
                .map(form -> form.fits(value)).orElseGet(() -> KnownWords.areKafkas(value)));
    }

    /** The harmless values that have other words than Kafka's own. */
    public static List<String> namesIn(Map<String, String> settings) {
        return settings.entrySet().stream()
            .filter(one -> !KnownWords.areKafkas(one.getValue()) && isHarmless(one.getKey(), one.getValue()))
            .map(Map.Entry::getValue).toList();
    }

    /** Whether a setting refers to a listener that the others do not have, by a name that does not look like one. */
    static boolean isStrayName(String key, Map<String, String> all) {
        if (!OF_LISTENERS.matcher(key).matches()) {
            return false;
        }
        String defined = Stream.of("listeners", "advertised.listeners", "listener.security.protocol.map")
            .map(other -> all.getOrDefault(other, "").toUpperCase(Locale.ROOT)).collect(Collectors.joining(","));
        return entries(all.get(key)).anyMatch(name -> name.matches("[\\w.-]+") && !name.matches(LISTENER)
            && !KnownWords.areKafkas(name) && !defined.contains(name.toUpperCase(Locale.ROOT)));
    }

    /** What is kept of the value of a harmless key while settings are read: all of it, or one of the marks of {@link Shape}. */
    public static String kept(String key, Map<String, String> all) {
        String value = isStrayName(key, all) ? Shape.WITHHELD : Shape.kept(key, all.get(key));
        boolean isMark = value.equals(Shape.UNKNOWN) || Shape.isWithheld(value);
        return isMark || isHarmless(key, value.replace(Shape.UNKNOWN, "0")) ? value : Shape.WITHHELD;
    }
}
