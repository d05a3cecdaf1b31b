package kraftaudit.reader.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.KnownWords;

/**
 * Which keys and values of settings may be shown, whether they are in a file, a record or a text log. A value needs a harmless
 * key, and the {@link Shape} of that key. If that allows any word, the value also has to look like what belongs there: a path, a
 * class, an address, or a constant with Kafka's own words.
 */
public final class SettingValues {
    /** Words as people write them, each perhaps with a number at its end. A generated password mixes cases and digits. */
    private static final String PLAIN = "(?:(?:[A-Z]++|[a-z]*+(?:[A-Z][a-z]{2,}+)*+)[0-9]{0,4}+(?:[_./\\\\*:-]|$))++";
    private static final String LISTENER = "[A-Z0-9_-]+|" + PLAIN;
    private static final Pattern OF_LISTENERS =
        Pattern.compile("(?:inter\\.broker|control\\.plane|controller)\\.listener\\.names?|early\\.start\\.listeners");
    /** A listener that is not defined can have been misspelt. */
    private static final Pattern MISSPELT_LISTENER = Pattern.compile("[A-Z][A-Z0-9_-]*|[A-Za-z][a-z]*+(?:[_-][a-z]++)?[0-9]?");
    /** After the host come only a port and the groups of an IPv6 address. */
    private static final String ADDRESS = "(?:[^:]*+://)?[^:]*+"
        + "(?::-?(?:[0-9]{1,3}(?:\\.[0-9]{1,3}){3}|\\p{XDigit}{0,6})(?:%[\\w.-]+)?]?)*";
    private static final Pattern NO_NAME = Pattern.compile("[0-9.-]*|true|false");
    /** Such as JKS, SCRAM-SHA-512 or SunJSSE. */
    private static final Pattern CONSTANT = Pattern.compile("(?!.*[0-9]{4}).*[A-Z]{2}.*");
    /** What any setting can have: a reference, a version, or the name of a mechanism or a format in any case. */
    private static final Pattern USUAL = Pattern.compile("(?i)|[0-9]{1,3}(?:\\.[0-9]{1,2}){0,3}(?:-IV[0-9])?|true|false"
        + "|kafka|plain|oauthbearer|scram(?:.?sha.?[0-9]{1,3})?|pkcs1[12]|p12|pem|jceks|bcfks|tls|debug|trace"
        + "|read_(?:un)?committed");
    /** The name of a setting, or of a variable that holds one. A long number is more likely a part of a password. */
    private static final Pattern KEY = Pattern.compile("(?!.*(?<![0-9])(?!256|512)[0-9]{3}|.*[._][0-9]{2}$)"
        + "(?:[a-z][\\w-]*+(?:\\.[\\w-]++){1,20}+|[A-Z][A-Z0-9]*+(?:_++[A-Z0-9]++){1,20}+)");
    /** For the endings of the keys whose values the operator chooses, what an entry has to look like. */
    private static final List<Form> FORMS = List.of(
        new Form(OF_LISTENERS + "|url|issuer|rack|overrides|map|local\\.rules|match|reset|cluster\\.id|directory\\.id", ".*"),
        new Form("listeners|voters|servers", ADDRESS + "@*"),
        new Form("users", "(?:[A-Z][A-Za-z]*|user|group):.*|[^:]*|.*=.*"),
        new Form("claim\\.name|impl\\.prefix", "[a-z_.]+"),
        new Form("dirs?", ".*[/\\\\].*|" + PLAIN),
        new Form("location|file|path", "(?:[A-Za-z]:|[.~0]*)[/\\\\].*|(?=.*[/\\\\])" + PLAIN
            + "|.*\\.(?i:jks|jceks|bcfks|p12|pfx|pkcs12|pem|crt|cer|key|keystore|truststore|jar|json|jwt|txt|properties|conf)"),
        new Form("class|class\\.name|reporters|assignors|security\\.providers|clientCnxnSocket", "(?:class )?"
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

    /** Read at the first use. */
    private static final class Defined {
        /** In lower case, the entries of all defaults and choices that are no numbers. */
        static final Set<String> WORDS = Definitions.all().stream()
            .flatMap(one -> Stream.concat(one.defaultValue().stream(), one.limit("in").stream()))
            .filter(text -> !text.isEmpty() && !Character.isDigit(text.charAt(0))).flatMap(SettingValues::entries)
            .map(entry -> entry.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    private record Form(Pattern keys, Pattern entry) {
        Form(String endings, String entry) {
            this(Pattern.compile("(?:.*\\.)?(?:" + endings + ")"), Pattern.compile(entry, Pattern.DOTALL));
        }

        boolean fits(String value) {
            return entries(value).allMatch(one -> entry.matcher(one).matches() || isUsual(one));
        }
    }

    private SettingValues() {
    }

    private static Stream<String> entries(String value) {
        return Stream.of(value.replace(';', ',').split(",")).map(String::strip);
    }

    private static boolean isUsual(String entry) {
        return USUAL.matcher(entry).matches() || Defined.WORDS.contains(entry.toLowerCase(Locale.ROOT));
    }

    /** A password on a line of its own reads as a key. */
    public static boolean hasFormOfKey(String key) {
        String ofNode = SettingKeys.withoutListener(key);
        return ofNode.isEmpty() || SettingKeys.type(ofNode).isPresent() || KEY.matcher(ofNode).matches();
    }

    /** Whether a key may be shown. One that Kafka does not define needs known words. */
    public static boolean isKnownKey(String key) {
        String ofNode = SettingKeys.withoutListener(key);
        return SettingKeys.type(ofNode).isPresent() || hasFormOfKey(key) && KnownWords.areKafkas(ofNode);
    }

    /** Whether Kafka defines the key, with another type than PASSWORD. Plug-ins can keep credentials under any name. */
    public static boolean isHarmless(String key) {
        return SettingKeys.isShown(key) || OTHER_KEYS.contains(key);
    }

    public static boolean isHarmless(String key, String value) {
        String ofNode = SettingKeys.withoutListener(key);
        return isHarmless(key) && (ComparableSettings.isDefault(ofNode, value)
            || Shape.of(ofNode).fits(value) && FORMS.stream().filter(form -> form.keys().matcher(ofNode).matches()).findFirst()
                .map(form -> form.fits(value)).orElseGet(() -> isOfKafka(ofNode, value)));
    }

    /** A password of digits is too long for a count, but a size or a time can be so by mistake. */
    private static boolean isOfKafka(String key, String value) {
        if (SettingKeys.type(key).equals(Optional.of(Definition.Type.INT)) && !key.matches(".*(?:bytes|size|ms).*")) {
            return value.strip().matches("[+-]?[0-9]{0,10}");
        }
        return KnownWords.areKafkas(value)
            && (!Shape.of(key).isOpen() || entries(value).allMatch(one -> isUsual(one) || CONSTANT.matcher(one).matches()));
    }

    /** Whether the value of a key is harmless among these settings, apart from the references in it. */
    public static boolean isShown(String key, Map<String, String> all) {
        return isHarmless(key) && (ComparableSettings.isDefault(key, all.get(key)) || !Shape.isWithheld(kept(key, all)));
    }

    /** The harmless values that can name something, such as a host or a folder. */
    public static List<String> namesIn(Map<String, String> settings) {
        return settings.entrySet().stream().filter(one -> !NO_NAME.matcher(one.getValue()).matches())
            .filter(one -> isHarmless(one.getKey(), one.getValue()) && !isStrayName(one.getKey(), settings))
            .map(Map.Entry::getValue).toList();
    }

    /** Whether a setting refers to a listener that the others do not have, by a name that does not look like one. */
    static boolean isStrayName(String key, Map<String, String> all) {
        if (!OF_LISTENERS.matcher(key).matches()) {
            return false;
        }
        String defined = Stream.of("listeners", "advertised.listeners", "listener.security.protocol.map")
            .map(other -> all.getOrDefault(other, "").toUpperCase(Locale.ROOT)).collect(Collectors.joining(","));
        return entries(all.get(key)).anyMatch(name -> name.matches("[\\w.-]+") && !name.equals("0")
            && !MISSPELT_LISTENER.matcher(name).matches() && !defined.contains(name.toUpperCase(Locale.ROOT)));
    }

    /** What is kept of the value of a harmless key while settings are read: all of it, or one of the marks of {@link Shape}. */
    public static String kept(String key, Map<String, String> all) {
        String value = isStrayName(key, all) ? Shape.WITHHELD : Shape.kept(key, all.get(key));
        boolean isMark = value.equals(Shape.UNKNOWN) || Shape.isWithheld(value);
        return isMark || isHarmless(key, value.replace(Shape.UNKNOWN, "0")) ? value : Shape.WITHHELD;
    }
}
