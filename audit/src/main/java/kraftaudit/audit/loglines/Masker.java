package kraftaudit.audit.loglines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.stored.StoredFiles;

/**
 * Masks the secrets of a log entry: the values that the settings of the capture give to passwords and the like, and anything that
 * looks like a credential. A password can contain any character, so the whole rest of the line goes after its name.
 */
final class Masker {
    static final String MASK = "(hidden)";
    /** How the name of a secret ends. */
    private static final String NAME = "(?:password|passwd|passphrase|pwd|secret|token|credentials?|salt|hmac|authorization"
        + "|(?:api|access|secret|private|stored|server|keystore)[._-]?key|user[._]info|\\buser_[\\w.@-]{1,100}+)";
    /** What stands between a name and its value, also where the name is the value of another field. */
    private static final String IS = "\\\\?[\"']?+(?:[ \\t]{0,8}+(?:[=:]|->)|,?\\s{1,40}+value[\"']?[ \\t]?[=:])[ \\t]{0,8}+";
    private static final String HAS_NO_VALUE = "(?:null|\\[hidden\\]|\\(redacted\\))(?:[,;)}\\]]|\\s|$)";
    /** In each pattern, the secret follows the first group. */
    private static final List<Pattern> NAMED = compiled(
        "((?i:" + NAME + "|jaas[._]config)" + IS + ")(?!" + HAS_NO_VALUE + ").+",
        "((?i:--[\\w.-]{0,40}?(?:password|secret|token) |password (?=[\"'])|password (?:is|was) (?!null|not |req|inc|inv))).+",
        "^((?>.*?Invalid value )).+(?= for configuration \\S{0,200}?(?:" + NAME + "|jaas))",
        "(')[^']++(?=' in JAAS config)");
    private static final List<Pattern> LOOKALIKES = compiled(
        "(://)[^\\s/:@]{0,200}+:\\S{1,200}(?=@)",
        "(\\b(?:Bearer|Basic) )(?![a-z]++(?:\\s|$))[\\w+/=.~-]{8,}+",
        "()\\beyJ[\\w-]{8,}+\\.[\\w.-]++",
        "()\\b(?:AKIA|ASIA)[A-Z0-9]{16}\\b",
        // The tokens of GitHub, GitLab, Slack and Vault.
        "()\\b(?:gh[oprsu]_|github_pat_|glpat-|xox[abprs]-|hv[bs]\\.)[\\w-]{20,}+",
        "(-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----).+",
        // Kafka's own ids are shorter, apart from the one in the name of a partition folder that is set aside.
        "()(?<![\\w+/.-])(?!/)(?=[A-Za-z+/]*+[0-9])[A-Za-z0-9+/]{32,}+={0,2}+(?!-(?:delete|stray|future))");
    /** Every name of a secret has one of these. Looking for them first spares most lines the slowest patterns. */
    private static final List<String> STEMS = List.of("pass", "pwd", "secret", "token", "credential", "salt", "hmac", "auth",
        "key", "user", "jaas");
    private static final Pattern BEGINS_KEY = Pattern.compile("-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----");
    private static final Pattern SETTING = Pattern.compile(
        "(?i)" + NAME + IS + "(?=\\\\?\"([^\"\\n]+?)\\\\?\"|'([^'\\n]++)'|([^\\n]++))");
    private static final Pattern HAS_SETTINGS = Pattern.compile("(?i).*(?:jaas.*|\\.(?:properties|conf|env))");
    private static final long LARGEST_SETTINGS = 1 << 20;
    /** A shorter secret is only masked as a word of its own, and one of fewer than three characters only after its name. */
    private static final int DISTINCT = 8;
    private static final int SHORTEST = 3;

    private final List<Pattern> secrets;

    /** @param settings the texts of files with settings, in any syntax */
    Masker(List<String> settings) {
        secrets = settings.stream().flatMap(text -> SETTING.matcher(text).results()).flatMap(Masker::values)
            .filter(value -> value.length() >= SHORTEST && !value.startsWith("${") && !value.equals("null")).distinct()
            .sorted(Comparator.comparingInt(String::length).reversed()).map(Masker::literal).toList();
    }

    private static List<Pattern> compiled(String... regexes) {
        return Stream.of(regexes).map(regex -> Pattern.compile(regex, Pattern.DOTALL)).toList();
    }

    /** @throws IOException if the secrets of a file are unknown, because it can no longer be read */
    static Masker of(Capture capture) throws IOException {
        List<String> settings = new ArrayList<>();
        for (CapturedFile file : Stream.concat(capture.directories().stream().flatMap(directory -> directory.files().stream()),
            capture.others().stream()).filter(Masker::mayHaveSettings).toList()) {
            try (InputStream in = StoredFiles.open(file.path())) {
                settings.add(new String(in.readNBytes((int) LARGEST_SETTINGS), StandardCharsets.UTF_8));
            }
        }
        return new Masker(settings);
    }

    private static boolean mayHaveSettings(CapturedFile file) {
        boolean isNamedSo = file.kind() == FileKind.FOREIGN && HAS_SETTINGS.matcher(file.ownName()).matches()
            && Files.isRegularFile(file.path(), LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file.path());
        return file.kind() == FileKind.SERVER_SETTINGS || isNamedSo;
    }

    /** Without quotes, a value can end with its line or at a space. Backslashes can be escapes. */
    private static Stream<String> values(MatchResult setting) {
        String quoted = setting.group(1) == null ? setting.group(2) : setting.group(1);
        Stream<String> written = quoted != null ? Stream.of(quoted)
            : Stream.of(setting.group(3).strip(), setting.group(3).strip().split("[\\s;\"']", 2)[0]);
        return written.flatMap(value -> Stream.of(value, value.replaceAll("\\\\(.)", "$1")));
    }

    private static Pattern literal(String secret) {
        String quoted = Pattern.quote(secret);
        return Pattern.compile(secret.length() < DISTINCT ? "(?<![A-Za-z0-9])" + quoted + "(?![A-Za-z0-9])" : quoted);
    }

    String masked(String line) {
        boolean mayNameSecret = STEMS.stream().anyMatch(line.toLowerCase(Locale.ROOT)::contains);
        String text = masked(masked(line, mayNameSecret ? NAMED : List.of()), LOOKALIKES);
        for (Pattern secret : secrets) {
            text = secret.matcher(text).replaceAll(MASK);
        }
        return text;
    }

    private static String masked(String line, List<Pattern> patterns) {
        String text = line;
        for (Pattern pattern : patterns) {
            text = pattern.matcher(text).replaceAll("$1" + MASK);
        }
        return text;
    }

    /** The lines of one entry. A private key goes on over several. */
    List<String> masked(List<String> lines) {
        List<String> masked = new ArrayList<>();
        boolean inKey = false;
        for (String line : lines) {
            masked.add(inKey ? MASK : masked(line));
            inKey = (inKey || BEGINS_KEY.matcher(line).find()) && !line.contains("-----END");
        }
        return masked;
    }
}
