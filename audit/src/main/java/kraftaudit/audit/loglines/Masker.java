package kraftaudit.audit.loglines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.capture.ByteOrderMark;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.Thrown;

/**
 * Masks the secrets of a log entry for the window: the {@link PrintedSettings}, the values that the settings of the capture give
 * to passwords, and what looks like a credential in free text.
 */
public final class Masker {
    public static final String MASK = "(hidden)";
    /** How the name of a secret ends, in lower case and without separators. */
    private static final String[] ENDINGS = {"password", "passwords", "passwd", "passphrase", "pass", "pwd", "secret", "token",
        "credential", "credentials", "salt", "hmac", "authbytes", "authorization", "license", "userinfo", "jaasconfig", "apikey",
        "accesskey", "accountkey", "secretkey", "privatekey", "storedkey", "serverkey", "keystorekey", "cookie"};
    /** In Kafka's logs, an api key is the number or the name of a kind of request. */
    private static final Pattern REQUEST = Pattern.compile("(?:[0-9]{1,3}|[A-Z][A-Z_]{3,40})(?:[,;)}\\s]|$)");
    /** What Kafka's maps have for a topic: nothing, a number, an id, an error or a collection. */
    private static final Pattern IN_MAP_OF_TOPICS =
        Pattern.compile("(?:null|-?[0-9]++|[\\w-]{22}|NONE|[A-Z]++(?:_[A-Z]++)++)[,)}\\]]|[(\\[{]");
    private static final Pattern BEFORE_ENTRY_OF_MAP = Pattern.compile("(?:[{(]|, ?)$");
    private static final Pattern COUNT = Pattern.compile("[0-9]++ (?:partition|replica|record)");
    private static final Pattern PARTITION = Pattern.compile(".*-[0-9]+");
    /** A key in a file of any syntax, and its value. In a manifest, the key can be the value of another field. */
    private static final Pattern SETTING = Pattern.compile("(?<![^\\s\"'{,;])([^\\s=:,;\"'\\\\]{1,200}+)\\\\?[\"']?+"
        + "(?:[ \\t]{0,8}+(?:=|:(?=[\\s\"']))|,?\\s{1,40}+value[\"']?[ \\t]?[=:])[ \\t]{0,8}+"
        + "(?=\\\\?\"([^\"\\n]+?)\\\\?\"|'([^'\\n]++)'|([^\\n]{1,4000}+))");
    private static final Pattern HAS_SETTINGS = Pattern.compile("(?i).*(?:jaas.*|\\.(?:properties|conf|env))");
    /** A frame, or the logger after a dump of settings. */
    private static final Pattern AFTER_MESSAGE = Pattern.compile("\tat .*| \\([\\w.$]++\\)");
    private static final long LARGEST_SETTINGS = 1 << 20;

    private final ValueFinder secrets;

    /** @param settings the texts of files with settings, in any syntax */
    public Masker(List<String> settings) {
        secrets = new ValueFinder(settings.stream().flatMap(text -> secretsIn(text).stream()).toList());
    }

    /** The values that a text with settings gives to passwords and the like, in each way in which they may be meant. */
    public static List<String> secretsIn(String settings) {
        return SETTING.matcher(settings).results()
            .filter(one -> namesSecret(one.group(1), settings, one.end()) && !endsWith(one.group(1), "jaasconfig"))
            .flatMap(Masker::values)
            .filter(value -> value.length() >= ValueFinder.SHORTEST && !value.startsWith("${") && !value.equals("null")).toList();
    }

    /** Whether a setting or a field with this name holds a password or the like. No value is kept because this is false. */
    public static boolean namesSecret(String name) {
        int last = name.isEmpty() ? 0 : name.charAt(name.length() - 1) | ' ';
        for (String ending : ENDINGS) {
            if (ending.charAt(ending.length() - 1) == last && endsWith(name, ending)) {
                return true;
            }
        }
        return false;
    }

    /** The same for a key whose value begins at a position. JAAS has a key for each user. */
    static boolean namesSecret(String key, String text, int value) {
        if (key.endsWith("piKey")) {
            return !REQUEST.matcher(text).region(value, text.length()).lookingAt();
        }
        return namesSecret(key) || key.startsWith("user_") && !isAboutTopic(key, text, value);
    }

    /** The name of a topic can begin like such a key, but only Kafka's ways of printing a topic count as one. */
    private static boolean isAboutTopic(String key, String text, int value) {
        if (text.startsWith("\"", value) || text.contains("LoginModule")) {
            return false;
        }
        int start = text.lastIndexOf(key, value - key.length());
        boolean isInMap = BEFORE_ENTRY_OF_MAP.matcher(text).region(Math.max(0, start - 2), start).find()
            && (text.lastIndexOf('{', start) >= 0 || text.lastIndexOf('(', start) >= 0);
        if (PARTITION.matcher(key).matches()) {
            return isInMap || !text.startsWith("=", value - 1);
        }
        return COUNT.matcher(text).region(value, text.length()).lookingAt()
            || isInMap && IN_MAP_OF_TOPICS.matcher(text).region(value, text.length()).lookingAt();
    }

    private static boolean endsWith(String name, String ending) {
        int left = ending.length();
        for (int at = name.length() - 1; at >= 0 && left > 0; at--) {
            char next = name.charAt(at);
            if (next != '.' && next != '_' && next != '-' && (next | ' ') != ending.charAt(--left)) {
                return false;
            }
        }
        return left == 0;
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
        String quoted = setting.group(2) == null ? setting.group(3) : setting.group(2);
        Stream<String> written = quoted != null ? Stream.of(quoted)
            : Stream.of(setting.group(4).strip(), setting.group(4).strip().split("[\\s;\"']", 2)[0]);
        return written.flatMap(value -> Stream.of(value, value.replaceAll("\\\\(.)", "$1")));
    }

    public String masked(String line) {
        return masked(List.of(line), Author.KAFKA).get(0);
    }

    /** The lines of one entry. A value or a private key can go on over several, until the stack trace begins. */
    List<String> masked(List<String> lines, Author author) {
        PrintedSettings settings = new PrintedSettings(new Hiding());
        List<String> masked = new ArrayList<>();
        boolean inKey = false;
        for (String line : lines) {
            boolean endsValue = masked.isEmpty() || AFTER_MESSAGE.matcher(line).matches() || Thrown.parse(line).isPresent();
            if (endsValue) {
                settings.writtenBy(author.ofException(line));
            }
            String text = endsValue ? settings.first(line, lines.size() == 1) : settings.next(line, false);
            masked.add(inKey ? MASK : secrets.replaceAll(text, secret -> MASK));
            inKey = Lookalikes.isInKeyAfter(line, inKey);
        }
        return masked;
    }

    private static final class Hiding implements PrintedSettings.Hider {
        @Override
        public String value(String key, String value, boolean isInDump) {
            return MASK;
        }

        @Override
        public String lookalike(Lookalikes.Kind kind, String secret) {
            return MASK;
        }

        @Override
        public String rest(String key, String line) {
            return MASK;
        }

        @Override
        public String partOfUrl(String key, String part) {
            return MASK;
        }
    }
}
