package kraftaudit.audit.loglines;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the values of the settings that log entries print, unless their keys are known to be harmless. A value can contain any
 * character, even a line break, so it only ends where the next setting or the end of the message is certain. One instance reads
 * the lines of one writer in their order.
 */
public final class PrintedSettings {
    private static final int LONGEST_KEY = 250;
    private static final int MOST_REMEMBERED = 5_000;
    private static final String DOTTED = "[A-Za-z][\\w-]{0,99}+(?:\\.[\\w-]{1,99}+){1,20}+";
    /** The name of a partition can have dots too. */
    private static final Pattern DOTTED_KEY = Pattern.compile("-{0,2}" + DOTTED + "(?<!-[0-9]{1,9})");
    private static final Pattern IN_DUMP = Pattern.compile("\t([^\\s=]{1,250}+) = ?");
    /** The words before a list of settings, and its first key. */
    private static final Pattern LIST = Pattern.compile("(?:[cC]onfig\\w{0,9}+|[pP]rop(?:ertie)?s|[sS]ettings|[oO]verrides)"
        + "(?:[ :=][^{(=]{0,40}?(?:\\{|Map\\()|\\s?: (?=\\S++ -> ))([^={}]{1,250}?)(=| -> )");
    private static final Pattern PAIR = Pattern.compile("\\(?name='([^']{0,250}+)', (?:\\w++=\\w++, )?value='");
    private static final Pattern REFUSED = Pattern.compile("Invalid value (?![\\w.]+Exception: )");
    private static final Pattern OBJECT = Pattern.compile("[A-Z][A-Za-z]++\\(");
    /** Unlike {@code Some(VALUE)}, it has named fields or only numbers. */
    private static final Pattern OBJECT_WITH_FIELDS = Pattern.compile("[A-Z][A-Za-z]++\\((?:\\w++ ?=|[0-9, ]*+\\))");
    private static final Pattern URL_BEFORE = Pattern.compile("://[^\\s\"]*+");
    /** The value of a parameter in a URL, which ends at a space. */
    private static final Pattern PARAMETER = Pattern.compile("(?![{'])[^\\s\"]++(?:\\s|$|\"(?!\\w))");
    /** A connection string can have spaces in a value, so only the next parameter or the end of the text ends it. */
    private static final Pattern OF_CONNECTION =
        Pattern.compile("(?:;[^=]++=[^\\s;]*+;?|[?&][^=]++=[^\\s&]*+&?)(?:[\\w.]++=|$)");
    /** The anchor keeps a search from trying every position. */
    private static final String NEVER = "\\A(?!)";
    private static final String FOR_KEY = " for configuration ";

    private final Hider hider;
    /** Every start of Kafka prints some 350 settings, and a log can have thousands of starts. */
    private final Set<String> harmlessLines = new HashSet<>();
    /** The setting whose value may go on in the next line; otherwise null. */
    private Setting open;
    private Author author = Author.KAFKA;

    /** Gives the text that stands for a value. */
    public interface Hider extends Lookalikes.Hider {
        /** @param isInDump whether Kafka has printed it among all its settings, in which it hides the passwords that it knows */
        String value(String key, String value, boolean isInDump);

        /** A further line of a value. */
        String rest(String key, String line);

        String partOfUrl(String key, String part);
    }

    /** The ways in which settings are printed. */
    private enum Form {
        /** A line {@code key = value} for each. */
        DUMP(NEVER, NEVER, ""),
        /** {@code {key=value, key=value}} */
        MAP(", ([^\\s,=]{1,250}+)=", ", (" + DOTTED + "|listeners)=", "}"),
        /** {@code key -> value,key -> value} */
        ARROWS(", ?([^\\s,]{1,250}+) -> ", ", ?(" + DOTTED + "|listeners) -> ", ""),
        /** {@code (name='key', value='value')} */
        NAMED("'\\)[^']*?" + PAIR, "'\\)[^']*?" + PAIR, "')"),
        /** {@code Invalid value VALUE for configuration KEY} */
        INVALID(NEVER, NEVER, FOR_KEY),
        /** {@code key: value, key: value} */
        LABELLED(", ([^\\s,:]{1,250}+): ", ", (" + DOTTED + "): ", ""),
        /** {@code "key": "value"} */
        JSON("(?<!\\\\)\"(?=[\\s,})\\]]|$)"),
        /** The same inside a string of JSON. */
        ESCAPED_JSON("(?<!\\\\)\\\\\"(?=[\\s,})\\]]|$)"),
        /** {@code 'key': 'value'}, or {@code 'key' = 'value' was supplied} */
        QUOTED("(?<!\\\\)'(?=, ?'|[})\\]]|$| was )");

        private final Pattern anyNext;
        private final Pattern certainNext;
        private final String end;
        /** The quote that ends a value; null if there are no quotes. */
        private final Pattern quote;

        Form(String quote) {
            this(NEVER, NEVER, "", Pattern.compile(quote));
        }

        Form(String anyNext, String certainNext, String end) {
            this(anyNext, certainNext, end, null);
        }

        Form(String anyNext, String certainNext, String end, Pattern quote) {
            this.quote = quote;
            this.anyNext = Pattern.compile(anyNext);
            this.certainNext = Pattern.compile(certainNext);
            this.end = end;
        }
    }

    /** @param from where its value begins */
    private record Setting(String key, Form form, int from) {
    }

    public PrintedSettings(Hider hider) {
        this.hider = hider;
    }

    /** Whether the next line may be the rest of a value. */
    public boolean isInValue() {
        return open != null;
    }

    /** Applies to the lines from now on. */
    public void writtenBy(Author next) {
        author = next;
    }

    public Author author() {
        return author;
    }

    /**
     * The first line of a message or of an exception.
     *
     * @param isLast whether the message is known to end with it
     */
    public String first(String text, boolean isLast) {
        open = null;
        return masked(text, find(text, 0), isLast);
    }

    public String next(String text, boolean isLast) {
        if (harmlessLines.contains(text)) {
            open = new Setting("", Form.DUMP, 0);
            return text;
        }
        Matcher dump = IN_DUMP.matcher(text);
        if ((open == null || open.form() == Form.DUMP) && dump.lookingAt()) {
            String masked = masked(text, new Setting(dump.group(1), Form.DUMP, dump.end()), isLast);
            if (masked.equals(text) && !isLast && harmlessLines.size() < MOST_REMEMBERED) {
                harmlessLines.add(text);
            }
            return masked;
        }
        return masked(text, open == null ? find(text, 0) : new Setting(open.key(), open.form(), 0), isLast);
    }

    private String masked(String text, Setting first, boolean isLast) {
        open = null;
        if (first == null) {
            return around(text);
        }
        StringBuilder masked = new StringBuilder();
        int done = 0;
        for (Setting setting = first; setting != null;) {
            // The rest of a value from an earlier line begins at 0.
            Matcher next = setting.form().anyNext.matcher(text);
            int end = end(text, setting, next, isLast);
            boolean isHarmless = setting.from() > 0
                && SettingValues.isHarmless(setting.key(), text.substring(setting.from(), end));
            if (!isHarmless) {
                next = setting.form().certainNext.matcher(text);
                end = end(text, setting, next, isLast || setting.form() == Form.INVALID);
            }
            masked.append(around(text.substring(done, setting.from())))
                .append(shown(setting, text.substring(setting.from(), end), isHarmless));
            done = end;
            open = end == text.length() && !isLast ? setting : null;
            setting = next.find(end) ? new Setting(next.group(1), setting.form(), next.end()) : find(text, end);
        }
        return masked + around(text.substring(done));
    }

    /** @param mayClose whether the last bracket of the line can be trusted to close the list */
    private static int end(String text, Setting setting, Matcher next, boolean mayClose) {
        if (setting.form().quote != null) {
            Matcher quote = setting.form().quote.matcher(text);
            return quote.find(setting.from()) ? quote.start() : text.length();
        }
        if (next.find(setting.from())) {
            return next.start();
        }
        int end = setting.form().end.isEmpty() ? -1 : text.lastIndexOf(setting.form().end);
        boolean closes = end >= setting.from()
            && (mayClose || SettingValues.isHarmless(setting.key(), text.substring(setting.from(), end)));
        return closes ? end : text.length();
    }

    private String shown(Setting setting, String value, boolean isHarmless) {
        if (isHarmless || value.isBlank()) {
            return SettingValues.withoutSecretsOfUrls(value, part -> hider.partOfUrl(setting.key(), part));
        }
        if (setting.from() == 0) {
            return hider.rest(setting.key(), value);
        }
        boolean isInDump = setting.form() == Form.DUMP;
        String hidden = hider.value(setting.key(), value, isInDump);
        return isInDump ? Optional.ofNullable(SettingValues.markOfReports(setting.key(), value)).orElse(hidden) : hidden;
    }

    private String around(String text) {
        return Lookalikes.hidden(SettingValues.withoutSecretsOfUrls(text, part -> hider.partOfUrl("", part)), hider);
    }

    /** The first setting from a position on; null if there is none. */
    private Setting find(String text, int from) {
        Setting label = labelled(text, from);
        // Fast path: any other form has to begin before it.
        String head = text.substring(from, label == null ? text.length() : label.from());
        Setting first = earlier(head.indexOf('=') >= 0 ? inSentence(text, from) : null, label);
        if (head.contains("onfig") || head.contains("rops") || head.contains("roperties") || head.contains("ettings")
                || head.contains("verrides")) {
            Matcher list = LIST.matcher(text);
            if (list.find(from)) {
                Form form = list.group(2).equals("=") ? Form.MAP : Form.ARROWS;
                first = earlier(new Setting(list.group(1), form, list.end()), first);
            }
        }
        if (head.contains("alue")) {
            Matcher pair = PAIR.matcher(text);
            first = pair.find(from) ? earlier(new Setting(pair.group(1), Form.NAMED, pair.end()), first) : first;
            first = earlier(refused(text, from), first);
        }
        return first;
    }

    private Setting labelled(String text, int from) {
        Labels.Label label = Labels.find(text, from, author);
        if (label == null) {
            return null;
        }
        Form form = switch (label.quote()) {
            case "\"" -> Form.JSON;
            case "\\\"" -> Form.ESCAPED_JSON;
            case "'" -> Form.QUOTED;
            default -> Form.LABELLED;
        };
        return new Setting(label.key(), form, label.from());
    }

    private static Setting earlier(Setting one, Setting other) {
        return other == null || one != null && one.from() <= other.from() ? one : other;
    }

    private static Setting refused(String text, int from) {
        Matcher refused = REFUSED.matcher(text);
        if (!refused.find(from)) {
            return null;
        }
        int key = text.lastIndexOf(FOR_KEY);
        String name = key < refused.end() ? "" : text.substring(key + FOR_KEY.length()).split("[\\s:]", 2)[0];
        return new Setting(name, Form.INVALID, refused.end());
    }

    /** Outside a list, most words before an equals sign are fields of Kafka's objects. A setting has dots, or a telling name. */
    private Setting inSentence(String text, int from) {
        for (int equals = text.indexOf('=', from); equals >= 0; equals = text.indexOf('=', equals + 1)) {
            int end = equals > 0 && text.charAt(equals - 1) == ' ' ? equals - 1 : equals;
            int start = startOfKey(text, from, end);
            String key = text.substring(start, end);
            int value = text.startsWith(" ", equals + 1) ? equals + 2 : equals + 1;
            if (!text.startsWith("=>", equals) && mayBeSecret(key, text, value) && !isInUrl(text, start, value)) {
                return new Setting(key, Form.MAP, value);
            }
        }
        return null;
    }

    /** Such a value is hidden with the other parameters of its URL. */
    private static boolean isInUrl(String text, int key, int value) {
        int url = key > 0 && "?&;".indexOf(text.charAt(key - 1)) >= 0 ? text.lastIndexOf("://", key) : -1;
        if (url < 0 || !URL_BEFORE.matcher(text).region(url, value).matches()) {
            return false;
        }
        boolean isConnection = text.charAt(key - 1) == ';' || text.lastIndexOf("jdbc:", url) >= 0;
        return PARAMETER.matcher(text).region(value, text.length()).lookingAt()
            && (!isConnection || OF_CONNECTION.matcher(text).region(key - 1, text.length()).lookingAt());
    }

    private boolean mayBeSecret(String key, String text, int value) {
        if (author == Author.PLUGIN) {
            return !key.isEmpty() && !SettingValues.isHarmless(key);
        }
        if (Masker.namesSecret(key, text, value)) {
            return !SettingValues.isHarmless(key) && !isObject(text, value);
        }
        return isDotted(key) && !SettingValues.isHarmless(key) && !OBJECT.matcher(text).region(value, text.length()).lookingAt();
    }

    static boolean isDotted(String key) {
        return key.indexOf('.') >= 0 && DOTTED_KEY.matcher(key).matches();
    }

    /** Kafka prints one after the name of a topic or a listener. */
    static boolean isObject(String text, int value) {
        return OBJECT_WITH_FIELDS.matcher(text).region(value, text.length()).lookingAt();
    }

    static int startOfKey(String text, int from, int end) {
        int start = end;
        while (start > Math.max(from, end - LONGEST_KEY) && isInKey(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    private static boolean isInKey(char next) {
        return Character.isLetterOrDigit(next) || ".-_$+".indexOf(next) >= 0;
    }
}
