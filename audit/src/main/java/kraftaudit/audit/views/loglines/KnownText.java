package kraftaudit.audit.views.loglines;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.NameForms;

/**
 * Keeps the {@link KnownWords} of log entries, and hides all others. Where an entry prints a setting that is not harmless, the
 * whole value is hidden, because a password can also be a number or consist of Kafka's words. One instance reads the lines of one
 * writer in their order.
 */
public final class KnownText {
    /** What Kafka prints in place of a value. */
    private static final Set<String> NO_VALUES = Set.of("", "null", "[hidden]", "(redacted)", "[]");
    private static final Pattern NO_VALUE = Pattern.compile("(?:null|\\[hidden]|\\(redacted\\))'?(?:[,;)}\\]\\s]|$)");
    /** The name of a partition can have dots too. */
    private static final String DOTTED = "[A-Za-z][\\w-]{0,99}+(?:\\.[\\w-]{1,99}+){1,20}+(?<!-[0-9]{1,9})";
    private static final Pattern DOTTED_KEY = Pattern.compile("-{0,2}" + DOTTED);
    /** A value can contain any character, so it only ends where Kafka names the next setting, or the one that it refuses. */
    private static final Pattern NEXT_SETTING = Pattern.compile(", ?" + DOTTED + "(?:=| -> )|'\\), \\w++\\(name='"
        + "| (?:for configuration|defined in) " + DOTTED);
    /** How Kafka begins to list the settings of a change that it refuses. */
    private static final String REFUSED = "configProps {";
    private static final String NAME_OF_PAIR = "name='";
    private static final String IN_DUMP = " = ";
    private static final int LONGEST_KEY = 250;

    private final KnownWords words;
    private final Hider hider;
    private boolean isInValue;

    /** Gives the text that stands for what is hidden. */
    public interface Hider {
        /** Replaces the values of settings that are known to be secret, which can have known words among others. */
        String withoutSecrets(String text);

        String unknown(String piece);

        String value(String key, String value);

        /** Takes the value of a harmless setting, which the lines after a dump of settings can quote. */
        default void harmless(String value) {
        }
    }

    public KnownText(KnownWords words, Hider hider) {
        this.words = words;
        this.hider = hider;
    }

    /** Whether the last line has ended inside a hidden value, which can have several lines. */
    public boolean isInValue() {
        return isInValue;
    }

    /** Another entry begins. */
    public void endValue() {
        isInValue = false;
    }

    /** A line of a message or of an exception. */
    public String line(String text) {
        isInValue = false;
        int list = text.contains(REFUSED) ? text.indexOf(REFUSED) : text.length();
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (int at = nextSign(text, 1); at < text.length(); at = nextSign(text, at + 1)) {
            String key = secretKeyBefore(text, at, list);
            int value = text.startsWith(" ", at + 1) ? at + 2 : at + 1;
            if (!key.isEmpty() && !NO_VALUE.matcher(text).region(value, text.length()).lookingAt()) {
                Matcher following = NEXT_SETTING.matcher(text);
                isInValue = !following.find(value);
                at = isInValue ? text.length() : following.start();
                shown.append(knownWords(text.substring(done, value))).append(hidden(key, text.substring(value, at)));
                done = at;
            }
        }
        return done == 0 ? knownWords(text) : shown + knownWords(text.substring(done));
    }

    /** The next character that can stand between a key and a value, or the end of the text. */
    private static int nextSign(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '=' && text.charAt(at) != ':' && text.charAt(at) != '>') {
            at++;
        }
        return at;
    }

    /** Whether a line has the form in which Kafka lists all its settings. */
    public static boolean isOfDump(String text) {
        int end = text.indexOf(' ');
        return end > 1 && text.charAt(0) == '\t' && (text.startsWith(IN_DUMP, end) || text.substring(end).equals(" ="));
    }

    public String lineOfDump(String text) {
        int end = text.indexOf(' ');
        int from = Math.min(text.length(), end + IN_DUMP.length());
        String key = text.substring(1, end);
        String value = text.substring(from);
        boolean isList = value.startsWith("[") && value.endsWith("]");
        isInValue = !NO_VALUES.contains(value)
            && !SettingValues.isHarmless(key, isList ? value.substring(1, value.length() - 1) : value);
        if (!isInValue && !words.cover(value)) {
            value = hider.withoutSecrets(value);
            hider.harmless(value);
        }
        return knownWords(text.substring(0, from)) + (isInValue ? hider.value(key, value) : value);
    }

    /** The names of a plug-in's classes and methods stay too. */
    public String code(String text) {
        return words.hideOthers(text, piece -> NameForms.isOfCode(piece) ? piece : hider.unknown(piece));
    }

    /** What a layout or a wrapper prints before a message, such as the name of a thread, a host or a container. */
    public String margin(String text) {
        return words.hideOthers(text, piece -> NameForms.hasOnlyWords(piece) ? piece : hider.unknown(piece));
    }

    private String knownWords(String text) {
        return words.cover(text) ? text : words.hideOthers(hider.withoutSecrets(text), hider::unknown);
    }

    private String hidden(String key, String value) {
        return value.isBlank() && !isInValue ? value : hider.value(key, value);
    }

    /**
     * The key of {@code key=}, {@code key ->}, {@code key: }, {@code "key":} or {@code name='key', value=}. It is empty if the
     * text has none of these, or if the key holds no secret.
     *
     * @param list the position from which every key is that of a setting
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
        return text.startsWith(" ", colon + 1) && key.indexOf('.') < 0 && NameForms.isOfSecret(key);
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
