package kraftaudit.audit.loglines;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds what looks like a credential in text that has no structure. */
public final class Lookalikes {
    private static final String NAME = "(?:pass(?:words?|wd|phrase)|pwd|secret|token|credentials?|authorization|salt|hmac"
        + "|(?:api|access|secret|private|stored|server|keystore)[._-]?key|user[._]info|jaas[._]config)";
    /** Not the name of a user or a topic, nor that of a listener, which Kafka prints in capitals. */
    private static final String PASSWORD = "(?<!User:|(?i:topic) )(?!(?<=(?i:listener) )PASSWORD)(?i:password) ";
    private static final String KEY_BEGINS = "-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----";
    private static final Pattern BEGINS_KEY = Pattern.compile(KEY_BEGINS);
    /** In each pattern, the secret follows the first group. */
    private static final List<Rule> RULES = List.of(
        certain("an option of a command", "((?i:--[\\w.-]{0,40}?(?:password|secret|token) )).+", "--"),
        certain("a password in a sentence", "(" + PASSWORD + "(?:(?=[\"'])|(?i:(?:is|was):? (?!null|not |req|inc|inv)))).+",
            "assword ", "ASSWORD "),
        certain("a password in a sentence", "(" + PASSWORD + ")(?=\\S{0,99}[0-9])(?=\\S{0,99}[A-Z])(?=\\S{0,99}[a-z])"
            + "[^\\s=(]{8,}+(?!\\S)", "assword "),
        certain("a named value", "((?i:" + NAME + "\\\\?[\"']?+,?\\s{0,40}+\\\\?[\"']?+value\\\\?[\"']?[ \\t]?[=:])[ \\t]{0,8}+)"
            + "(?!null\\b|'?\\[hidden]|'?\\(redacted\\)|'$).+", "alue", "ALUE"),
        certain("an XML element", "(<(?i:[\\w.:-]{0,60}?" + NAME + ")>)(?:.+?(?=</)|.+)", "</"),
        certain("a word of a JAAS setting", "(')[^']++(?=' in JAAS config)", "JAAS"),
        certain("an address of a database", "(jdbc:oracle:\\w{1,9}+:[^\\s/@]{1,200}+/)\\S{1,200}(?=@)", "jdbc:oracle:"),
        certain("an address with a password",
            "((?<![^\\s\"'(=])(?!User:)[\\w.-]{1,60}+:)[^\\s@/\\\\,]{4,200}+(?=@[\\w.-]++:[0-9])", "@"),
        certain("an HTTP credential", "(\\b(?:Bearer|Basic) )(?![a-z]++(?:\\s|$))[\\w+/=.~-]{8,}+", "Bearer ", "Basic "),
        certain("a JSON web token", "()\\beyJ[\\w-]{8,}+\\.[\\w.-]++", "eyJ"),
        certain("an access key of AWS", "()\\b(?:AKIA|ASIA)[A-Z0-9]{16}\\b", "AKIA", "ASIA"),
        certain("a token of GitHub, GitLab, Slack or Vault",
            "()\\b(?:gh[oprsu]_|github_pat_|glpat-|xox[abprs]-|hv[bs]\\.)[\\w-]{20,}+", "ghp_", "gho_", "ghr_", "ghs_", "ghu_",
            "github_pat_", "glpat-", "xox", "hvb.", "hvs."),
        certain("a private key", "(" + KEY_BEGINS + ").+", "-----BEGIN "),
        // Kafka's own ids are shorter, apart from the one in the name of a partition folder that is set aside. A long name
        // of a topic consists of words.
        new Rule(new Kind("a long random word", false), Pattern.compile("()(?<![\\w+/.-])"
            + "(?!/|(?:[A-Z]?[a-z]{2,}+[0-9]{0,4}+|V[0-9])++\\b)(?=[A-Za-z+/]*+[0-9])[A-Za-z0-9+/]{32,}+"
            + "={0,2}+(?!-(?:delete|stray|future))"), Lookalikes::hasLongWord));
    /** 1 or 0 for each character of ASCII. */
    private static final int[] IN_BASE64 = IntStream.range(0, 0x80)
        .map(next -> Character.isLetterOrDigit(next) || next == '+' || next == '/' ? 1 : 0).toArray();

    /** @param isCertain false if a name or a hash can look the same */
    public record Kind(String name, boolean isCertain) {
    }

    /** Gives the text that stands for a credential. */
    public interface Hider {
        String lookalike(Kind kind, String secret);
    }

    /** @param mayBeIn a test that is much quicker than the pattern, and true for every line that it matches */
    private record Rule(Kind kind, Pattern pattern, Predicate<String> mayBeIn) {
        String applyTo(String text, Hider hider) {
            return !mayBeIn.test(text) ? text : pattern.matcher(text).replaceAll(found ->
                Matcher.quoteReplacement(found.group(1) + hider.lookalike(kind, text.substring(found.end(1), found.end()))));
        }
    }

    private Lookalikes() {
    }

    /** @param parts every match has one of them */
    private static Rule certain(String name, String regex, String... parts) {
        return new Rule(new Kind(name, true), Pattern.compile(regex, Pattern.DOTALL), line -> hasAny(line, parts));
    }

    public static String hidden(String line, Hider hider) {
        String text = line;
        for (Rule rule : RULES) {
            text = rule.applyTo(text, hider);
        }
        return text;
    }

    /** Whether a private key continues after this line. */
    public static boolean isInKeyAfter(String line, boolean wasInKey) {
        return (wasInKey || line.contains("-----BEGIN ") && BEGINS_KEY.matcher(line).find()) && !line.contains("-----END");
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
}
