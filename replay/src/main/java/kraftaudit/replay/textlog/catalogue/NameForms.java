package kraftaudit.replay.textlog.catalogue;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.reader.identity.DirectoryId;

/** What the form of a name says about it. */
public final class NameForms {
    /** How the name of a secret ends, in lower case and without separators. */
    private static final String[] OF_SECRETS = {"password", "passwords", "passwd", "passphrase", "pass", "pwd", "secret", "token",
        "credential", "credentials", "salt", "hmac", "authbytes", "authorization", "license", "userinfo", "jaasconfig", "apikey",
        "accesskey", "accountkey", "secretkey", "privatekey", "storedkey", "serverkey", "keystorekey", "cookie"};
    /** What names, addresses, paths and classes are made of: short words, perhaps in camel case, and numbers. */
    private static final Pattern WORD = Pattern.compile("[0-9]*|\\p{L}\\p{Ll}{0,12}|(?:[a-z]{1,13}|[A-Z]{1,10}s?|TLSv)[0-9]{0,3}"
        + "|[a-z]{0,13}(?:(?:[A-Z]{1,5}|(?:S3|X509|2)[A-Z])[a-z]{1,13}+(?<=[a-z]{2}|Id|To|On|Of|By|In|Is)){1,9}");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}0-9]+");
    private static final Pattern MIXED = Pattern.compile(".{16,}|(?=.*\\p{Lu})(?=.*\\p{Ll}).{6,}");
    private static final Pattern OF_CODE = Pattern.compile("[\\w$.-]*[.A-Z][\\w$.-]*");

    private NameForms() {
    }

    /** Whether it is made like the names that people choose, and unlike a generated password. */
    public static boolean hasOnlyWords(String text) {
        return BETWEEN_WORDS.splitAsStream(text).allMatch(WORD.asMatchPredicate());
    }

    /** Whether it has a word that people would hardly choose for a name, unlike {@code k8s} or {@code kafka01prd}. */
    public static boolean looksGenerated(String text) {
        return BETWEEN_WORDS.splitAsStream(text).anyMatch(word -> !WORD.matcher(word).matches() && MIXED.matcher(word).matches());
    }

    /** What may become known of a name that only a text log has: an id, or those of its words that are made like that. */
    public static String ofLogged(String text) {
        return DirectoryId.parse(text).isPresent() ? text
            : BETWEEN_WORDS.splitAsStream(text).filter(WORD.asMatchPredicate()).collect(Collectors.joining(" "));
    }

    /** Whether it can be the name of a class, a method or a jar. */
    public static boolean isOfCode(String text) {
        return hasOnlyWords(text) && OF_CODE.matcher(text).matches();
    }

    /** Whether a setting or a field with this name holds a password or the like. No value is kept because this is false. */
    public static boolean isOfSecret(String name) {
        int last = name.isEmpty() ? 0 : name.charAt(name.length() - 1) | ' ';
        for (String ending : OF_SECRETS) {
            if (ending.charAt(ending.length() - 1) == last && endsWith(name, ending)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a name has this ending, apart from case and separators. */
    public static boolean endsWith(String name, String ending) {
        int left = ending.length();
        for (int at = name.length() - 1; at >= 0 && left > 0; at--) {
            char next = name.charAt(at);
            if (next != '.' && next != '_' && next != '-' && (next | ' ') != ending.charAt(--left)) {
                return false;
            }
        }
        return left == 0;
    }
}
