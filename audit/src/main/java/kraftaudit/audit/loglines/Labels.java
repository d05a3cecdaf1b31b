package kraftaudit.audit.loglines;

import java.util.regex.Pattern;

/**
 * Finds settings that are printed as {@code key: value}, as JSON, with quotes around the key, or with an arrow. Sentences have
 * colons too, so in Kafka's entries a key has to have dots, the name of a secret, or a place in a JSON object of settings. In
 * those of a plug-in, any word is one. What follows a key only stays if it is known to be harmless, because a password can
 * consist of ordinary words.
 */
final class Labels {
    private static final int LONGEST_GAP = 8;
    private static final int LOOKED_BACK = 60;
    /** No value, the address or the protocol of a listener, an exception, or an error of the operating system. */
    private static final Pattern HARMLESS = Pattern.compile("(?:null|\\[hidden]|\\(redacted\\))(?:[,;)}\\]\\s]|$)"
        + "|//|\\\\/|(?:SASL_)?(?:SSL|PLAINTEXT)\\b|(?:[a-z]++\\.){2,9}+[\\w$]+(?:Exception|Error)\\b"
        + "|Name or service not known|nodename nor servname|Temporary failure in name|No route to host"
        + "|Connection (?:refused|reset|timed out)|No such file or|No space left on|Permission denied");
    private static final Pattern BEFORE_NAME =
        Pattern.compile("(?i)(?:\\b(?:topic|partition|listener|group) ['\"]?|UnknownHostException: )$");
    private static final Pattern BEFORE_HOST = Pattern.compile("(?://|@)$");
    private static final Pattern BEFORE_SUBJECT = Pattern.compile("(?:for configuration |User:|/)$");
    private static final Pattern SENTENCE = Pattern.compile("[A-Za-z][a-z]*+ [a-z]++(?:[ .]|$)");
    private static final Pattern CLASS = Pattern.compile("\\.[A-Z][A-Za-z0-9]*+$");
    private static final Pattern JSON_OF_SETTINGS =
        Pattern.compile("(?i)(?:config\\w{0,9}+|prop(?:ertie)?s|settings|overrides)[\\\\\"' :=]{1,5}+\\{");
    /** What follows a colon in an address: a port, or the rest of a scheme. */
    private static final Pattern IN_ADDRESS = Pattern.compile("[0-9]{1,5}+(?![\\w-])|[a-z0-9]{1,20}+://");
    private static final Pattern BEFORE_MESSAGE = Pattern.compile("\\s*+(?:Caused by|(?:Caused by: |Suppressed: )?"
        + "(?:[a-z]\\w*+\\.){2,12}+[A-Z][\\w$]*+)");
    private static final Pattern EXCEPTION = Pattern.compile("\\.[\\w$]+(?:Exception|Error)$");

    private final String text;
    private final int from;
    private final Author author;

    /** @param quote the one that opens the value, before {@code from}; may be empty */
    record Label(String key, int from, String quote) {
    }

    /** @param start where the key begins */
    private record Key(String name, int start, boolean isQuoted) {
    }

    private Labels(String text, int from, Author author) {
        this.author = author;
        this.text = text;
        this.from = from;
    }

    /** The first one from a position on; null if there is none. */
    static Label find(String text, int from, Author author) {
        Labels labels = new Labels(text, from, author);
        for (int at = from + 1; at < text.length(); at++) {
            char next = text.charAt(at);
            Label label = next == ':' || next == '=' || next == '>' ? labels.at(at) : null;
            if (label != null) {
                return label;
            }
        }
        return null;
    }

    /** @param sign the position of the last character of what may be a separator */
    private Label at(int sign) {
        boolean isArrow = text.charAt(sign) == '>';
        if (isArrow ? "-=".indexOf(text.charAt(sign - 1)) < 0 : text.startsWith("=>", sign)) {
            return null;
        }
        int separator = isArrow ? sign - 1 : sign;
        Key key = keyBefore(separator);
        if (key.name().isEmpty() || isPlainAssignment(key, separator)) {
            return null;
        }
        int value = sign + 1;
        while (value < text.length() && isBlank(value)) {
            value++;
        }
        String quote = quoteAt(value);
        boolean isSetting = isSetting(key, sign, value) || author == Author.PLUGIN && isSettingOfPlugin(key, sign, value);
        return isSetting ? new Label(key.name(), value + quote.length(), quote) : null;
    }

    /** {@link PrintedSettings} finds those, together with the list that they are in. */
    private boolean isPlainAssignment(Key key, int separator) {
        int end = key.start() + key.name().length();
        return text.charAt(separator) == '=' && !text.startsWith("=>", separator)
            && (end == separator || end + 1 == separator && text.charAt(end) == ' ');
    }

    private Key keyBefore(int separator) {
        int end = separator;
        while (end > Math.max(from, separator - LONGEST_GAP) && isBlank(end - 1)) {
            end--;
        }
        boolean isQuoted = end > from && "\"'".indexOf(text.charAt(end - 1)) >= 0;
        if (isQuoted) {
            end -= end - 1 > from && text.charAt(end - 2) == '\\' ? 2 : 1;
        }
        int start = PrintedSettings.startOfKey(text, from, end);
        return new Key(text.substring(start, end), start, isQuoted);
    }

    private boolean isSetting(Key key, int sign, int value) {
        boolean isSecret = Masker.namesSecret(key.name(), text, value);
        boolean mayBeOne = isSecret || key.isQuoted() || key.name().indexOf('.') >= 0;
        if (!mayBeOne || SettingValues.isHarmless(key.name()) || isAt(HARMLESS, value) || isName(key, sign)) {
            return false;
        }
        if (isSecret) {
            return !(isAt(SENTENCE, value) && follows(key, BEFORE_SUBJECT)) && !PrintedSettings.isObject(text, value);
        }
        return key.isQuoted() ? isQuotedSetting(key, value) : isDottedSetting(key, sign, value);
    }

    private boolean isSettingOfPlugin(Key key, int sign, int value) {
        if (value == text.length() || SettingValues.isHarmless(key.name()) || isAt(HARMLESS, value)) {
            return false;
        }
        if (key.isQuoted() || text.charAt(sign) != ':') {
            return true;
        }
        return value == sign + 1 ? !isInTimeOrAddress(key, value) : !isClassOfException(key, sign);
    }

    private boolean isInTimeOrAddress(Key key, int value) {
        boolean isTime = Character.isDigit(key.name().charAt(0)) && Character.isDigit(text.charAt(value));
        return isTime || isAt(IN_ADDRESS, value) || follows(key, BEFORE_HOST) || key.name().equals("User");
    }

    private boolean isClassOfException(Key key, int sign) {
        return BEFORE_MESSAGE.matcher(text).region(0, sign).matches() || EXCEPTION.matcher(key.name()).find();
    }

    /** Whether the key is the name of a topic, a listener or a host. In "listener password", the second word is none. */
    private boolean isName(Key key, int sign) {
        if (Masker.namesSecret(key.name())) {
            return follows(key, BEFORE_HOST) && !text.startsWith(" ", sign + 1);
        }
        return follows(key, BEFORE_HOST) || follows(key, BEFORE_NAME);
    }

    private boolean isQuotedSetting(Key key, int value) {
        if (quoteAt(value).isEmpty()) {
            return PrintedSettings.isDotted(key.name());
        }
        return PrintedSettings.isDotted(key.name()) || JSON_OF_SETTINGS.matcher(text).region(0, key.start()).find();
    }

    /** Hosts, files and exceptions have dots too. */
    private boolean isDottedSetting(Key key, int sign, int value) {
        boolean hasForm = text.startsWith(": ", sign) && value < text.length() && PrintedSettings.isDotted(key.name());
        return hasForm && !CLASS.matcher(key.name()).find() && !follows(key, BEFORE_SUBJECT);
    }

    private String quoteAt(int at) {
        if (text.startsWith("\\\"", at)) {
            return "\\\"";
        }
        return text.startsWith("\"", at) || text.startsWith("'", at) ? text.substring(at, at + 1) : "";
    }

    private boolean isBlank(int at) {
        return text.charAt(at) == ' ' || text.charAt(at) == '\t';
    }

    private boolean isAt(Pattern pattern, int at) {
        return pattern.matcher(text).region(at, text.length()).lookingAt();
    }

    private boolean follows(Key key, Pattern before) {
        return before.matcher(text).region(Math.max(0, key.start() - LOOKED_BACK), key.start()).find();
    }
}
