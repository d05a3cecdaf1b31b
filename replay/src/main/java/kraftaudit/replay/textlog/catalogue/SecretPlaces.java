package kraftaudit.replay.textlog.catalogue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.KnownWords;

/**
 * The places in a line of a text log where a secret can stand, whatever its words: after the key of a setting that is not
 * harmless, between the user and the host of an address, and where Kafka quotes a value that does not have its setting's form.
 */
public final class SecretPlaces {
    /** What Kafka prints in place of a value. */
    private static final Set<String> NO_VALUES = Set.of("", "null", "[hidden]", "(redacted)", "[]", Cleaner.HIDDEN);
    private static final Pattern NO_VALUE = Pattern.compile("(?:null|\\[hidden]|\\(redacted\\))'?(?:[,;)}\\]\\s]|$)");
    /** The name of a partition can have dots too. */
    static final String DOTTED = "[A-Za-z][\\w-]{0,99}+(?:\\.[\\w-]{1,99}+){1,20}+(?<!-[0-9]{1,9})";
    private static final Pattern DOTTED_KEY = Pattern.compile("-{0,2}" + DOTTED);
    /** A value can contain any character, so it only ends where Kafka names the next setting, or the one that it refuses. */
    private static final Pattern NEXT_SETTING = Pattern.compile(", ?" + DOTTED + "(?:=| -> )|'\\), \\w++\\(name='"
        + "| (?:for configuration|defined in) " + DOTTED);
    /** How Kafka begins to list the settings of a change that it refuses. */
    private static final String REFUSED = "configProps {";
    private static final String NAME_OF_PAIR = "name='";
    private static final int LONGEST_KEY = 250;
    /** A longer value probably has the rest of a message. */
    private static final int LONGEST_MISPLACED = 300;
    /** Programs make these, so if two words of a sentence follow such a label, it only says what the sentence is about. */
    private static final Pattern GENERATED = Pattern.compile("(?i).*(?:token|credentials?|authorization|license|cookie)");
    private static final Pattern SENTENCE = Pattern.compile(" ([A-Za-z]++ [A-Za-z]++)(?![\\w-])");
    private static final String NO_PORT = "(?!-?[0-9]{1,5}(?:[,;:/\\s)\\]}'\"]|\\.? |\\.?$))";
    private static final String WITH_SCHEME = "(?<=://)[^\\s:/@,\\[]{0,100}+:" + NO_PORT
        + "([^\\s@]{1,1000}+(?: [^\\s@]{0,100}+){0,5}+(?:@[^\\s@/,]{0,100}+(?=@)){0,5}+)@|(?<=://)([^\\s:/@,]{1,1000}+)@";
    /** Without a scheme, principals, voters and the hash codes of objects look much the same. */
    private static final Pattern IN_ADDRESS = Pattern.compile(WITH_SCHEME + "|(?<![\\w.:/-])(?![A-Z])[\\w.-]{1,100}+:"
        + "(?!//|[0-9]{1,5}[,;/@])([^\\s@]{1,100}+)@(?!(?=\\S{0,7}[a-f])\\p{XDigit}{5,8}(?![\\w.:-]))\\w");
    private static final String IN_URL = "password";

    /**
     * @param key    names the setting whose value stands there
     * @param isOpen whether nothing shows where the value ends. It can then go on in the next lines
     */
    public record Place(int start, int end, String key, boolean isOpen) {
        public String in(String line) {
            return line.substring(start, end);
        }
    }

    private SecretPlaces() {
    }

    public static boolean isNoValue(String value) {
        return NO_VALUES.contains(value);
    }

    /** In the order of the line. They do not overlap. */
    public static List<Place> in(String line) {
        List<Place> found = new ArrayList<>();
        addValuesOfKeys(line, found);
        QuotedValues.addAll(line, found);
        if (line.indexOf('@') >= 0) {
            ofAddresses(line).forEach(found::add);
        }
        if (found.size() < 2) {
            return found;
        }
        found.sort(Comparator.comparingInt(Place::start).thenComparingInt(place -> -place.end()));
        List<Place> apart = new ArrayList<>();
        for (Place place : found) {
            if (apart.isEmpty() || place.start() >= apart.getLast().end()) {
                apart.add(place);
            } else if (place.end() > apart.getLast().end()) {
                Place earlier = apart.removeLast();
                apart.add(new Place(earlier.start(), place.end(), earlier.key(), place.isOpen()));
            }
        }
        return apart;
    }

    /** The same for the message of an exception, which for some classes is nothing but the value. */
    public static List<Place> inException(String type, String message) {
        return QuotedValues.ofException(type, message).map(List::of).orElseGet(() -> in(message));
    }

    /** Replaces what stands in each place, and the text between them. */
    public static String replace(String line, List<Place> places, Function<Place, String> hide, Function<String, String> rest) {
        if (places.isEmpty()) {
            return rest.apply(line);
        }
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (Place place : places) {
            shown.append(rest.apply(line.substring(done, place.start()))).append(hide.apply(place));
            done = place.end();
        }
        return shown + rest.apply(line.substring(done));
    }

    /** What has to be hidden elsewhere too, because of its place in this line. */
    public static List<Secret> secretsIn(String line) {
        return secretsIn(line, in(line));
    }

    public static List<Secret> secretsIn(String line, List<Place> places) {
        return places.stream().flatMap(place -> secretsOf(place.key(), place.in(line)).stream()).toList();
    }

    /**
     * The same for one place. Text in a log is weaker evidence than a setting: its end is not always known, and a client can have
     * written it. So an ordinary word counts for less, and the many settings that clients and plug-ins print do not count.
     */
    public static List<Secret> secretsOf(String key, String value) {
        if (!SettingSecrets.isPassword(key, value)) {
            boolean isMisplaced = value.length() <= LONGEST_MISPLACED && (SettingValues.isHarmless(key) || key.isEmpty());
            return SettingSecrets.of(key, value).stream().filter(one -> one.isPassword() || isMisplaced).map(SecretPlaces::ofLog)
                .toList();
        }
        String first = Stream.of(value.split("[\\s,;\"'(){}\\[\\]\\\\]+", 3)).filter(word -> !word.isEmpty())
            .findFirst().orElse("");
        return Stream.of(value.split("[\"'}\\]]|, ", 2)[0].strip(), first, value.strip()).distinct()
            .map(text -> ofLog(new Secret(text, true))).toList();
    }

    private static Secret ofLog(Secret secret) {
        boolean isCommon = secret.text().length() <= 5 || ValueFinder.WORD.matcher(secret.text()).matches();
        return new Secret(secret.text(), secret.isPassword() && !isCommon);
    }

    /** The passwords of URLs and addresses. */
    static Stream<Place> ofAddresses(String text) {
        return IN_ADDRESS.matcher(text).results().map(SecretPlaces::ofAddress);
    }

    private static Place ofAddress(MatchResult address) {
        int group = 1;
        while (address.start(group) < 0) {
            group++;
        }
        return new Place(address.start(group), address.end(group), IN_URL, false);
    }

    private static void addValuesOfKeys(String text, List<Place> found) {
        int list = text.contains(REFUSED) ? text.indexOf(REFUSED) : text.length();
        for (int at = nextSign(text, 1); at < text.length(); at = nextSign(text, at + 1)) {
            String key = secretKeyBefore(text, at, list);
            int value = text.startsWith(" ", at + 1) ? at + 2 : at + 1;
            if (!key.isEmpty() && !NO_VALUE.matcher(text).region(value, text.length()).lookingAt()) {
                Matcher following = NEXT_SETTING.matcher(text);
                boolean isOpen = !following.find(value);
                at = isOpen ? text.length() : following.start();
                if (isOpen || !text.substring(value, at).isBlank()) {
                    found.add(new Place(value, at, key, isOpen));
                }
            }
        }
    }

    /** The next character that can stand between a key and a value, or the end of the text. */
    private static int nextSign(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '=' && text.charAt(at) != ':' && text.charAt(at) != '>') {
            at++;
        }
        return at;
    }

    /**
     * The key of {@code key=}, {@code key ->}, {@code key: }, {@code "key":} or {@code name='key', value=}. It is empty if the
     * text has none of these, or if the key holds no secret.
     *
     * @param list the position from which every key names a setting
     */
    private static String secretKeyBefore(String text, int sign, int list) {
        boolean isColon = text.charAt(sign) == ':';
        int end = text.charAt(sign) == '>' ? sign - 1 : sign;
        if (end < sign && text.charAt(end) != '-') {
            return "";
        }
        end = endOfKey(text, end);
        String key = text.substring(startOfKey(text, end), end);
        if (key.equals("value") && text.startsWith("'", sign + 1)) {
            return keyOfPair(text, end);
        }
        // Sentences, times and addresses have colons too.
        if (isColon && end == sign) {
            return isLabelOfSecret(key, text, sign) ? key : "";
        }
        boolean isOfJaas = key.startsWith("user_") && text.startsWith("\"", sign + 1);
        return (isOfJaas || mayBeSecret(key) || sign > list) && !SettingValues.isHarmless(key) ? key : "";
    }

    private static boolean isLabelOfSecret(String key, String text, int colon) {
        if (!text.startsWith(" ", colon + 1) || key.indexOf('.') >= 0 || !NameForms.isOfSecret(key)) {
            return false;
        }
        Matcher sentence = SENTENCE.matcher(text).region(colon + 1, text.length());
        boolean endsPhrase = colon > key.length() + 1 && text.charAt(colon - key.length() - 1) == ' '
            && Character.isLetter(text.charAt(colon - key.length() - 2));
        return !(endsPhrase && GENERATED.matcher(key).matches() && sentence.lookingAt()
            && KnownWords.areKafkas(sentence.group(1)));
    }

    private static String keyOfPair(String text, int value) {
        int name = text.lastIndexOf(NAME_OF_PAIR, value) + NAME_OF_PAIR.length();
        String key = name < NAME_OF_PAIR.length() ? "" : text.substring(name, text.indexOf('\'', name));
        return SettingValues.isHarmless(key) ? "" : key;
    }

    /** Most keys without a dot are the fields of Kafka's objects, and its api key is a kind of request. */
    private static boolean mayBeSecret(String key) {
        return key.indexOf('.') >= 0 && DOTTED_KEY.matcher(key).matches() || NameForms.isOfSecret(key) && !key.endsWith("piKey");
    }

    private static int endOfKey(String text, int sign) {
        int end = sign;
        while (end > 0 && isBlankOrQuote(text.charAt(end - 1))) {
            end--;
        }
        return end;
    }

    private static boolean isBlankOrQuote(char next) {
        return next == ' ' || next == '"' || next == '\'' || next == '\\';
    }

    private static int startOfKey(String text, int end) {
        int start = end;
        while (start > Math.max(0, end - LONGEST_KEY) && isInKey(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    private static boolean isInKey(char next) {
        return next >= 'a' && next <= 'z' || next == '.' || next == '-' || next == '_' || Character.isLetterOrDigit(next);
    }
}
