package kraftaudit.replay.textlog.catalogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.settings.SettingKeys;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.settings.Shape;

/**
 * The secrets of a setting, whether it is in a file, a record or a text log: what stands where a password goes, a value that is
 * not known to be harmless, and the part of it that does not have its setting's form.
 */
public final class SettingSecrets {
    /** A longer value is only searched for by its parts. */
    private static final int LONGEST = 4096;
    private static final int MOST_PIECES = 24;
    private static final int MOST_ENTRIES = 100;
    /** A key in a file of any syntax, and its value. In a manifest, the key can be the value of another field. */
    private static final Pattern SETTING = Pattern.compile("(?<![^\\s\"'{,;])([^\\s=:,;\"'\\\\]{1,200}+)\\\\?[\"']?+"
        + "(?:[ \\t]{0,8}+(?:=|:(?=[\\s\"']))|,?\\s{1,40}+value[\"']?[ \\t]?[=:])[ \\t]{0,8}+"
        + "(?=\\\\?\"([^\"\\n]{1,4000}?)\\\\?\"|'([^'\\n]{1,4000}+)'|([^\\n]{1,4000}+))");
    /** The value of a parameter or an option, or a string in JSON that is not the name of a field. */
    private static final Pattern PART = Pattern.compile("(?<=[?&;][\\w.-]{1,60}=)[^\\s&;]++"
        + "|(?<=[:\\[,=] ?\")[^\"\\n]{1,4000}+(?=\"(?! ?:))");
    private static final Pattern PIECE = Pattern.compile("[^\\s=,;:@#?&\"'(){}\\[\\]]++");
    private static final Pattern PIECE_OR_GAP = Pattern.compile(PIECE + "|[\\s=,;:@#?&\"'(){}\\[\\]]");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^}]{0,500}+}");

    private SettingSecrets() {
    }

    /** Those of all settings of a node. */
    public static List<Secret> of(Map<String, String> settings) {
        return settings.entrySet().stream().filter(one -> !SettingValues.isShown(one.getKey(), settings))
            .flatMap(one -> of(one.getKey(), one.getValue()).stream()).toList();
    }

    /** Those of a setting whose value is not shown. */
    public static List<Secret> of(String key, String written) {
        String value = written.strip();
        List<Secret> secrets = new ArrayList<>();
        if (!SettingValues.hasFormOfKey(key)) {
            secrets.add(new Secret(key, false));
        }
        if (!isStandIn(value)) {
            boolean isPassword = isPassword(key, value);
            secrets.add(new Secret(value, isPassword));
            passwordsIn(value).forEach(password -> secrets.add(new Secret(password, true)));
            parts(key, value, isPassword).forEach(part -> secrets.add(new Secret(part, false)));
        }
        return secrets.stream().filter(one -> one.text().length() <= LONGEST && one.reach() != Secret.Reach.NOWHERE).distinct()
            .toList();
    }

    private static boolean isStandIn(String value) {
        return REFERENCE.matcher(value).matches() || Shape.isWithheld(value) || SecretPlaces.isNoValue(value);
    }

    /** Whether the whole value stands where a password goes. Kafka also gives that type to certificates and login modules. */
    public static boolean isPassword(String key, String value) {
        boolean isPublic = key.contains(".certificate") && !value.contains("PRIVATE KEY-----")
            || key.endsWith("jaas.config") && value.matches("(?s).*\\s(?i:required|requisite|sufficient|optional).*");
        boolean isOfPassword = SettingKeys.isPassword(key) || key.startsWith("user_")
            || NameForms.isOfSecret(key) && !SettingKeys.isShown(key);
        return isOfPassword && !isPublic && !isStandIn(value.strip());
    }

    /** The passwords inside a value, such as a JAAS entry, a URL or a JSON object. */
    public static List<String> passwordsIn(String value) {
        return Stream.concat(assignedIn(value).stream(), SecretPlaces.ofAddresses(value).map(place -> place.in(value))).toList();
    }

    /** The values that a text with settings gives to passwords and the like, in each way in which they may be meant. */
    public static List<String> assignedIn(String settings) {
        return SETTING.matcher(settings).results()
            .filter(one -> NameForms.isOfSecret(one.group(1)) || one.group(1).startsWith("user_"))
            .filter(one -> !NameForms.endsWith(one.group(1), "jaasconfig"))
            .flatMap(SettingSecrets::values)
            .filter(value -> value.length() >= ValueFinder.SHORTEST && !value.startsWith("${") && !value.equals("null")).toList();
    }

    /** Without quotes, a value can end with its line or at a space. Backslashes can be escapes. */
    private static Stream<String> values(MatchResult setting) {
        String quoted = setting.group(2) == null ? setting.group(3) : setting.group(2);
        Stream<String> written = quoted != null ? Stream.of(quoted)
            : Stream.of(setting.group(4).strip(), setting.group(4).strip().split("[\\s;\"']", 2)[0]);
        return written.flatMap(value -> value.contains("\\") ? Stream.of(value, value.replaceAll("\\\\(.)", "$1"))
            : Stream.of(value));
    }

    /** What a log can quote of a value without the rest. Kafka changes the case of some values. */
    private static Stream<String> parts(String key, String value, boolean isPassword) {
        if (SettingValues.isHarmless(key)) {
            return misfits(key, value).flatMap(misfit -> Stream.concat(Stream.of(misfit), longPieces(misfit)))
                .flatMap(part -> Stream.of(part, part.toUpperCase(Locale.ROOT), part.toLowerCase(Locale.ROOT)));
        }
        if (value.contains("-----BEGIN ")) {
            return Stream.of(value.split("\\s+")).filter(line -> line.matches("[A-Za-z0-9+/=]{16,}"));
        }
        return Stream.of(value.lines().map(String::strip), isPassword ? longPieces(value) : Stream.<String>empty(),
            PART.matcher(value).results().map(MatchResult::group)).flatMap(parts -> parts);
    }

    /** One word of several is no secret by itself. */
    private static Stream<String> longPieces(String text) {
        return PIECE.matcher(text).results().map(MatchResult::group)
            .filter(piece -> !piece.chars().allMatch(Character::isLetter) || !NameForms.hasOnlyWords(piece));
    }

    /** Of each entry of a value, the shortest part without which it would be harmless. */
    private static Stream<String> misfits(String key, String value) {
        List<String> entries = Stream.of(value.split("[,;]")).map(String::strip).filter(entry -> !isHarmless(key, entry))
            .limit(MOST_ENTRIES).toList();
        return entries.isEmpty() ? Stream.of(value) : entries.stream().map(entry -> misfit(key, entry));
    }

    private static String misfit(String key, String entry) {
        List<MatchResult> pieces = PIECE_OR_GAP.matcher(entry).results().limit(MOST_PIECES).toList();
        for (int count = 1; count < pieces.size(); count++) {
            for (int first = pieces.size() - count; first > 0; first--) {
                int start = pieces.get(first).start();
                int end = first + count == pieces.size() ? entry.length() : pieces.get(first + count).start();
                String part = withoutGaps(entry.substring(start, end));
                if (!part.isEmpty() && isHarmless(key, entry.substring(0, start) + entry.substring(end))) {
                    return part;
                }
            }
        }
        return entry;
    }

    private static String withoutGaps(String part) {
        List<MatchResult> pieces = PIECE.matcher(part).results().toList();
        return pieces.isEmpty() ? "" : part.substring(pieces.getFirst().start(), pieces.getLast().end());
    }

    private static boolean isHarmless(String key, String value) {
        return SettingValues.isHarmless(key, REFERENCE.matcher(value).replaceAll("0"));
    }
}
