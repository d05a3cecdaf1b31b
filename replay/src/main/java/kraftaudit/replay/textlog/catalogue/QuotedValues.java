package kraftaudit.replay.textlog.catalogue;

import static kraftaudit.replay.textlog.catalogue.SecretPlaces.DOTTED;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.replay.textlog.catalogue.SecretPlaces.Place;

/** The sentences in which Kafka and the JDK quote a setting. What they quote can be a secret if it lacks that setting's form. */
final class QuotedValues {
    /** The sentence names the key itself. */
    private static final String NAMED = "(named)";
    /** What is quoted was given as the key of a setting. */
    private static final String AS_KEY = "(key)";
    /** No form makes it harmless. */
    private static final String ANY = "";
    private static final String VALUE = "(?<value>.{1,1000}?)";
    /** Up to the end of the sentence, which another message can have wrapped. */
    private static final String REST = "(?<value>.+?)(?=[).]{0,3}(?: for configuration |$))";
    private static final String KEY = "(?<key>" + DOTTED + ")";
    private static final String LOCATION = "ssl.keystore.location";
    private static final String CLASS = "principal.builder.class";
    private static final String PASSWORD = "password";
    private static final Pattern NOT_FOUND = Pattern.compile("(?:: )?+([^/\\\\]+?)(?: \\(No such file or directory\\))?");

    private static final List<Sentence> SENTENCES = List.of(
        new Sentence("Invalid value ", "(?<value>(?:(?!Invalid value ).){1,1000}?) for configuration " + KEY, NAMED),
        new Sentence("set configuration ", KEY + " to " + REST, NAMED),
        new Sentence("name='", KEY + "', (?:configOperation=[0-9], )?value='" + VALUE + "'[,)]", NAMED),
        new Sentence("configProps {", "", "(?:\\{|, )" + KEY + "=" + VALUE + "(?=, [\\w.-]++=|}(?: |$))", NAMED),
        new Sentence("new configuration : ", "", "(?:: |,)" + KEY + " -> " + VALUE + "(?=,[\\w.-]++ -> |$)", NAMED),
        new Sentence("new configuration : ", "", "(?:: |,)(?<value>[^,:]{1,200}?) -> ", AS_KEY),
        new Sentence(" from entry ", VALUE + " for the configuration " + KEY, NAMED),
        new Sentence("Invalid security protocol `", VALUE + "` defined in", "security.inter.broker.protocol"),
        new Sentence("SecurityProtocol.", "No enum constant ", "[\\w.]{1,100}SecurityProtocol\\." + REST,
            "security.inter.broker.protocol"),
        new Sentence("broker listeners from '", VALUE + "': ", "listeners"),
        new Sentence("Unable to parse ", VALUE + " to a broker endpoint", "listeners"),
        new Sentence("Invalid url in bootstrap.servers: ", REST, "controller.quorum.bootstrap.servers"),
        new Sentence("principalType:principalName but got ", REST, "super.users"),
        new Sentence("SSL keystore ", VALUE + " of type ", LOCATION),
        new Sentence("SSL keystore ", ".{1,1000}? of type " + REST, "ssl.keystore.type"),
        new Sentence("key store could not be obtained: ", REST, LOCATION),
        new Sentence("PEM key store ", "(?<value>\\S++)$", LOCATION),
        new Sentence(" not available", "(?:^|: )", "(?<value>[^:]{1,200}?) (?:KeyStore|SSLContext|SecureRandom|KeyManagerFactory"
            + "|TrustManagerFactory) not available", "ssl.protocol"),
        new Sentence("no such provider: ", REST, "ssl.provider"),
        new Sentence("Unsupported CipherSuite: ", REST, "ssl.cipher.suites"),
        new Sentence("Unsupported protocol: ", REST, "ssl.protocol"),
        new Sentence("Unsupported SASL mechanism ", REST, "sasl.enabled.mechanisms"),
        new Sentence("Class ", VALUE + " (?:could not|cannot) be found", CLASS),
        new Sentence("No LoginModule found for ", REST, CLASS),
        new Sentence("contains a URL (", VALUE + "\\) that ", "sasl.oauthbearer.token.endpoint.url"),
        new Sentence("For input string: \"", "(?<value>.{1,1000})\"", "log.cleaner.min.cleanable.ratio"),
        new Sentence("?", "https?://[^\\s?]{1,500}+\\?", "(?<value>[^\\s)\"']++)", ANY),
        new Sentence("Invalid rule: ", REST, ANY),
        new Sentence("Value not specified for key '", "(?!password'|username')" + VALUE + "' in JAAS", ANY),
        new Sentence("module control flag '", VALUE + "' in JAAS", ANY),
        new Sentence("], found [", VALUE + "]$", ANY),
        new Sentence("message format: ", "Invalid SCRAM [a-z ]{1,20} message format: ", REST, ANY),
        new Sentence("load main class ", "(?![\\w$]+\\.[\\w.$]+$)" + REST, CLASS),
        new Sentence("Unrecognized VM option '", "(?![+-]?[A-Z]\\w*(?:=\\w{0,5})?')" + VALUE + "'", ANY),
        new Sentence("agent library ", "(?![A-Za-z][A-Za-z0-9]* |\\S*/)" + VALUE + " on the library path", ANY),
        new Sentence("Malformed JWT provided (", VALUE + "\\); ", PASSWORD),
        new Sentence("Bearer ", "(?<value>[\\w.~+/=-]*[0-9._-][\\w.~+/=-]*\\w=*)", PASSWORD),
        new Sentence("pass", "(?:(?<!\\S)--?[a-z-]{0,20}pass(?:word)? |password ['\"])", "(?<value>[^\\s'\"]++)", PASSWORD),
        new Sentence(" config name: ", REST, AS_KEY),
        new Sentence("set configuration ", VALUE + " to ", AS_KEY),
        new Sentence("These configurations '[", "", "(?:'\\[|, )(?<value>[^,]{1,200}?)(?=, |]')", AS_KEY),
        new Sentence("Config(name='", VALUE + "', (?:configOperation|value)=", AS_KEY));

    /**
     * @param sign what every such line has, which is found much faster than the pattern
     * @param key  a setting with the form that the value should have, or one of the constants
     */
    private record Sentence(String sign, Pattern pattern, String key) {
        Sentence(String opening, String rest, String key) {
            this(opening, Pattern.quote(opening), rest, key);
        }

        Sentence(String sign, String before, String rest, String key) {
            this(sign, Pattern.compile(before + rest), key);
        }

        void addAll(String line, List<Place> found) {
            for (Matcher quoted = pattern.matcher(line); quoted.find();) {
                String value = quoted.group("value");
                String setting = key.equals(NAMED) ? quoted.group("key") : key.equals(AS_KEY) ? ANY : key;
                if (!SecretPlaces.isNoValue(value) && !(key.equals(AS_KEY) ? isKey(value) : isHarmless(setting, value))) {
                    found.add(new Place(quoted.start("value"), quoted.end("value"), setting, false));
                }
            }
        }
    }

    private QuotedValues() {
    }

    static void addAll(String line, List<Place> found) {
        for (Sentence sentence : SENTENCES) {
            if (line.contains(sentence.sign())) {
                sentence.addAll(line, found);
            }
        }
    }

    /** A file without a folder, or a class without a package, that was not found. */
    static Optional<Place> ofException(String type, String message) {
        String key = type.endsWith("ClassNotFoundException") ? CLASS : LOCATION;
        if (key.equals(LOCATION) && !type.endsWith("NoSuchFileException") && !type.endsWith("FileNotFoundException")) {
            return Optional.empty();
        }
        Matcher missing = NOT_FOUND.matcher(message);
        boolean isMisspelt = key.equals(CLASS) && message.matches("(?:: )?[\\w$]+\\.[\\w.$]+");
        return missing.matches() && !isMisspelt && !isHarmless(key, missing.group(1))
            ? Optional.of(new Place(missing.start(1), missing.end(1), key, false)) : Optional.empty();
    }

    private static boolean isKey(String text) {
        return SettingValues.hasFormOfKey(text) || text.matches("[a-z]{1,5}");
    }

    /** Kafka prints a list as {@code [a, b]}. */
    private static boolean isHarmless(String key, String value) {
        boolean isList = value.startsWith("[") && value.endsWith("]");
        return SettingValues.isHarmless(key, isList ? value.substring(1, value.length() - 1) : value);
    }
}
