package kraftaudit.audit.loglines;

import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.SettingKeys;
import kraftaudit.reader.settings.Shape;

/** Which values of settings and which parts of URLs may be shown. */
public final class SettingValues {
    /** What Kafka prints in place of a value. */
    private static final Set<String> NO_VALUES = Set.of("", "null", "[hidden]", "(redacted)", "[]");
    private static final Set<String> WITH_SHAPE = Set.copyOf(ServerSettings.KEYS);
    /** They are printed like settings. */
    private static final Set<String> FEATURES_AND_IDS = Stream.concat(Stream.of("metadata.version", "directory.id"),
        Definitions.RELEASES.stream().flatMap(release -> Definitions.features(release).keySet().stream()))
        .collect(Collectors.toUnmodifiableSet());
    /** Whatever follows a space could be another setting. */
    private static final Pattern WORDS = Pattern.compile("(?:[^\\s,]*+, ?)*+\\S*+");
    /** JSON can escape the slashes. */
    private static final String SCHEME_END = ":(?://|\\\\/\\\\/)";
    /** A password can have a slash in it. The address of a voter is followed by a comma and the next voter's id. */
    private static final Pattern USER = Pattern.compile(SCHEME_END
        + "(?![\\w.:\\[\\]-]{0,300}:[0-9]++[,/?])([^\\s/?#]{1,500}(?=@)"
        + "|[^\\s/:@]{0,200}+:[^\\s@]{1,300}+(?=@))");
    private static final Pattern QUERY = Pattern.compile(SCHEME_END + "[^\\s?#;\"]{0,2000}+[?#;]([^\\s\"]++)");

    private SettingValues() {
    }

    /** Whether the key is known not to hold a secret. */
    static boolean isHarmless(String key) {
        return SettingKeys.isShown(key) || WITH_SHAPE.contains(key) || FEATURES_AND_IDS.contains(key);
    }

    /** Whether a value may stay, apart from the secret parts of a URL. */
    public static boolean isHarmless(String key, String value) {
        if (NO_VALUES.contains(value) || ComparableSettings.isDefault(key, value)) {
            return true;
        }
        if (!isHarmless(key)) {
            return false;
        }
        String entries = withoutBrackets(value);
        if (WITH_SHAPE.contains(SettingKeys.withoutListener(key))) {
            return !Shape.isWithheld(Shape.kept(key, entries));
        }
        return WORDS.matcher(entries).matches() || key.endsWith(".location") && Shape.kept("log.dir", value).equals(value);
    }

    /** What reports say about a value that is not harmless; null if they only compare it. */
    static String markOfReports(String key, String value) {
        return WITH_SHAPE.contains(key) ? Shape.kept(key, withoutBrackets(value)) : null;
    }

    private static String withoutBrackets(String value) {
        boolean isQuoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return isQuoted || value.startsWith("[") && value.endsWith("]") ? value.substring(1, value.length() - 1) : value;
    }

    /** Each URL keeps its scheme, host, port and path. */
    public static String withoutSecretsOfUrls(String text, UnaryOperator<String> hide) {
        if (text.indexOf('@') < 0 && text.indexOf('?') < 0 && text.indexOf('#') < 0 && text.indexOf(';') < 0) {
            return text;
        }
        return replaced(replaced(text, USER, hide), QUERY, hide);
    }

    private static String replaced(String text, Pattern part, UnaryOperator<String> hide) {
        return !text.contains("://") && !text.contains(":\\/") ? text : part.matcher(text).replaceAll(url ->
            Matcher.quoteReplacement(text.substring(url.start(), url.start(1)) + hide.apply(url.group(1))));
    }
}
