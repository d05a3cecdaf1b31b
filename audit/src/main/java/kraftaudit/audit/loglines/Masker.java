package kraftaudit.audit.loglines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.capture.ByteOrderMark;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.stored.StoredFiles;

/**
 * Masks the secrets of a log entry: the values that the settings of the capture give to passwords and the like, and anything that
 * looks like a credential. A password can contain any character, so the whole rest of the line goes after its name.
 */
public final class Masker {
    public static final String MASK = "(hidden)";
    /** How the name of a secret ends. */
    private static final String NAME = "(?:password|passwd|passphrase|pwd|secret|token|credentials?|salt|hmac|authorization"
        + "|(?:api|access|secret|private|stored|server|keystore)[._-]?key|user[._]info|\\buser_[^\\s=:,;\"'\\\\]{1,100}+)";
    /** What stands between a name and its value, also where the name is the value of another field. */
    private static final String IS = "\\\\?[\"']?+(?:[ \\t]{0,8}+(?:[=:]|->)|,?\\s{1,40}+value[\"']?[ \\t]?[=:])[ \\t]{0,8}+";
    private static final String HAS_NO_VALUE = "(?:null|\\[hidden\\]|\\(redacted\\))(?:[,;)}\\]]|\\s|$)";
    /** In Kafka's logs, an api key is the number or the name of a kind of request. */
    private static final String NO_REQUEST = "(?![aA]piKey\\\\?\"?[=:] ?(?:[0-9]{1,3}|[A-Z][A-Z_]{3,40})(?:[,;)}\\s]|$))";
    /** In each pattern, the secret follows the first group. */
    private static final List<Pattern> NAMED = compiled(
        "(" + NO_REQUEST + "(?i:" + NAME + "|jaas[._]config)" + IS + ")(?!" + HAS_NO_VALUE + ").+",
        "((?i:--[\\w.-]{0,40}?(?:password|secret|token) |password (?=[\"'])|password (?:is|was) (?!null|not |req|inc|inv))).+",
        "^((?>.*?Invalid value )).+(?= for configuration \\S{0,200}?(?:" + NAME + "|jaas))",
        "(')[^']++(?=' in JAAS config)");
    private static final List<Lookalike> LOOKALIKES = List.of(
        new Lookalike("(://)[^\\s/:@]{0,200}+:\\S{1,200}(?=@)", "://"),
        new Lookalike("(\\b(?:Bearer|Basic) )(?![a-z]++(?:\\s|$))[\\w+/=.~-]{8,}+", "Bearer ", "Basic "),
        new Lookalike("()\\beyJ[\\w-]{8,}+\\.[\\w.-]++", "eyJ"),
        new Lookalike("()\\b(?:AKIA|ASIA)[A-Z0-9]{16}\\b", "AKIA", "ASIA"),
        // The tokens of GitHub, GitLab, Slack and Vault.
        new Lookalike("()\\b(?:gh[oprsu]_|github_pat_|glpat-|xox[abprs]-|hv[bs]\\.)[\\w-]{20,}+", "ghp_", "gho_", "ghr_",
            "ghs_", "ghu_", "github_pat_", "glpat-", "xox", "hvb.", "hvs."),
        new Lookalike("(-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----).+", "-----BEGIN "),
        // Kafka's own ids are shorter, apart from the one in the name of a partition folder that is set aside.
        new Lookalike("()(?<![\\w+/.-])(?!/)(?=[A-Za-z+/]*+[0-9])[A-Za-z0-9+/]{32,}+={0,2}+(?!-(?:delete|stray|future))",
            Masker::hasLongWord));
    /** Every name of a secret has one of these. Looking for them first spares most lines the slowest patterns. */
    private static final String[] STEMS = {"pass", "pwd", "secret", "token", "credential", "salt", "hmac", "authorization",
        "user_", "user.info", "jaas"};
    /** Or one of these. Many of Kafka's lines have other keys, such as a ReplicaKey. */
    private static final String[] KEYS = Stream.of("api", "access", "secret", "private", "stored", "server", "keystore")
        .flatMap(owner -> Stream.of("", ".", "_", "-").map(separator -> owner + separator + "key")).toArray(String[]::new);
    private static final Pattern NAMES_SECRET = Pattern.compile("(?i)(?:" + NAME + "|jaas[._]config)$");
    private static final Pattern BEGINS_KEY = Pattern.compile("-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----");
    private static final Pattern SETTING = Pattern.compile(
        "(?i)" + NAME + IS + "(?=\\\\?\"([^\"\\n]+?)\\\\?\"|'([^'\\n]++)'|([^\\n]++))");
    private static final Pattern HAS_SETTINGS = Pattern.compile("(?i).*(?:jaas.*|\\.(?:properties|conf|env))");
    private static final long LARGEST_SETTINGS = 1 << 20;
    /** 1 or 0 for each character of ASCII. */
    private static final int[] IN_BASE64 = IntStream.range(0, 0x80)
        .map(next -> Character.isLetterOrDigit(next) || next == '+' || next == '/' ? 1 : 0).toArray();

    private final ValueFinder secrets;

    /** @param mayBeIn a test that is much quicker than the pattern, and true for every line that it matches */
    private record Lookalike(Pattern pattern, Predicate<String> mayBeIn) {
        Lookalike(String regex, Predicate<String> mayBeIn) {
            this(Pattern.compile(regex, Pattern.DOTALL), mayBeIn);
        }

        /** @param parts every match has one of them */
        Lookalike(String regex, String... parts) {
            this(regex, line -> hasAny(line, parts));
        }
    }

    /** @param settings the texts of files with settings, in any syntax */
    public Masker(List<String> settings) {
        secrets = new ValueFinder(settings.stream().flatMap(text -> secretsIn(text).stream()).toList());
    }

    /** The values that a text with settings gives to passwords and the like, in each way in which they may be meant. */
    public static List<String> secretsIn(String settings) {
        return SETTING.matcher(settings).results().flatMap(Masker::values)
            .filter(value -> value.length() >= ValueFinder.SHORTEST && !value.startsWith("${") && !value.equals("null")).toList();
    }

    /** Whether a setting or a field with this name holds a password or the like. */
    public static boolean namesSecret(String name) {
        return NAMES_SECRET.matcher(name).find();
    }

    /** Whether a private key continues after this line. */
    public static boolean beginsKey(String line) {
        return line.contains("-----BEGIN ") && BEGINS_KEY.matcher(line).find() && !line.contains("-----END");
    }

    private static List<Pattern> compiled(String... regexes) {
        return Stream.of(regexes).map(regex -> Pattern.compile(regex, Pattern.DOTALL)).toList();
    }

    /** @throws IOException if the secrets of a file are unknown, because it can no longer be read */
    static Masker of(Capture capture) throws IOException {
        return new Masker(List.copyOf(settingsOf(capture).values()));
    }

    /** The texts of all files that may have settings, by name. */
    public static Map<String, String> settingsOf(Capture capture) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        for (CapturedFile file : Stream.concat(capture.directories().stream().flatMap(directory -> directory.files().stream()),
            capture.others().stream()).filter(Masker::mayHaveSettings).toList()) {
            try (InputStream in = StoredFiles.open(file.path())) {
                settings.put(file.name(), ByteOrderMark.decode(in.readNBytes((int) LARGEST_SETTINGS)));
            }
        }
        return settings;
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

    public String masked(String line) {
        String lowerCase = line.toLowerCase(Locale.ROOT);
        boolean mayNameSecret = hasAny(lowerCase, STEMS) || lowerCase.contains("key") && hasAny(lowerCase, KEYS);
        String text = line;
        for (Pattern named : mayNameSecret ? NAMED : List.<Pattern>of()) {
            text = masked(text, named);
        }
        for (Lookalike lookalike : LOOKALIKES) {
            text = lookalike.mayBeIn().test(text) ? masked(text, lookalike.pattern()) : text;
        }
        return secrets.replaceAll(text, secret -> MASK);
    }

    private static boolean hasAny(String line, String... parts) {
        for (String part : parts) {
            if (line.contains(part)) {
                return true;
            }
        }
        return false;
    }

    /** Whether there are 32 characters in a row that Base64 uses. */
    private static boolean hasLongWord(String line) {
        int length = 0;
        for (int i = 0; i < line.length() && length < 32; i++) {
            char next = line.charAt(i);
            length = next < IN_BASE64.length ? (length + 1) * IN_BASE64[next] : 0;
        }
        return length == 32;
    }

    private static String masked(String line, Pattern pattern) {
        return pattern.matcher(line).replaceAll("$1" + MASK);
    }

    /** The lines of one entry. A private key goes on over several. */
    List<String> masked(List<String> lines) {
        List<String> masked = new ArrayList<>();
        boolean inKey = false;
        for (String line : lines) {
            masked.add(inKey ? MASK : masked(line));
            inKey = inKey && !line.contains("-----END") || beginsKey(line);
        }
        return masked;
    }
}
