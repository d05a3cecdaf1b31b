package kraftaudit.audit.output.redact;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.views.loglines.Masker;
import kraftaudit.audit.views.loglines.ValueFinder;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.settings.SettingKeys;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.NameForms;

/**
 * What one run has removed. Values are numbered in the order in which they are first met, so a placeholder says which values are
 * equal, and nothing else.
 *
 * <p>Files are searched and masked as Latin-1, so the spellings of a value have one character for each byte.
 */
final class Removals {
    static final String UNKNOWN_KEY = "a key that Kafka does not define";

    private static final String PREFIX = "redacted-";
    private static final Pattern NUMBER_OR_SWITCH = Pattern.compile("(?i)[+-]?[0-9.]+|true|false");
    private static final Pattern WORD = Pattern.compile("[A-Za-z]{0,7}");
    /** The sizes and switches of a JVM. */
    private static final Pattern JVM_OPTIONS =
        Pattern.compile("[\"']?+(?:(?:-X(?:m[nsx]|ss|X:\\w++=)[0-9.]++[kKmMgG]?+|-XX:[+-]\\w++|-server)\\s*+)++[\"']?");
    /** The password of a URL or an address, the value of a parameter, or a string in JSON that is not the name of a field. */
    private static final Pattern PART = Pattern.compile("(?<=:)(?!//)[^\\s@]{1,300}+(?=@)|(?<=[?&;][\\w.-]{1,60}=)[^\\s&;]++"
        + "|(?<=[:\\[,] ?\")[^\"\\n]{1,4000}+(?=\"(?! ?:))");
    private static final Pattern KEY =
        Pattern.compile("[a-z0-9_-]++(?:\\.[a-z0-9_-]++){1,20}+|[A-Z0-9]++(?:_++[A-Z0-9]++){1,20}+");
    private static final Pattern PART_OF_KEY = Pattern.compile("[^._]++");
    private static final Pattern FIRST_WORD = Pattern.compile("[^\\s,;\"'(){}\\[\\]\\\\]++");
    private static final Pattern TOO_COMMON = Pattern.compile("[A-Za-z]*|.{0,5}");
    /** Beyond this, a value in a text log gets the number 0. A client can send a new one in each request. */
    private static final int MOST_VALUES = 200_000;
    private static final Pattern LIKE_NAME = Pattern.compile("[0-9]+|[A-Za-z]+(?:[._-][A-Za-z]+)*+");

    /** By the SHA-256 of the value, because unknown records can be many and long. */
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
    private final Map<Subject, Tally> tallies = new LinkedHashMap<>();
    private final Map<String, Removed> spellings = new LinkedHashMap<>();
    private final Set<String> clusterIds;

    /** @param clusterIds those in meta.properties, which are unusual and yet no secrets */
    Removals(Set<String> clusterIds) {
        this.clusterIds = clusterIds;
    }

    enum Kind {
        SCRAM("SCRAM credential"), PASSWORD("password or key"),
        /** An unusual value of a key that is not known to be harmless. */
        POSSIBLE("possible secret"),
        /** A value that is not known to be harmless, but looks like a name, a number or a certificate. */
        SETTING("other setting"),
        UNKNOWN("unknown content");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        String words() {
            return words;
        }

        boolean isSecret() {
            return compareTo(POSSIBLE) <= 0;
        }
    }

    /** @param name for example the name of the user or the setting */
    record Subject(Kind kind, String name) {
    }

    /** The values of one subject, and where the first one was. */
    static final class Tally {
        final Set<Integer> values = new HashSet<>();
        final String firstPlace;
        long places;

        Tally(String firstPlace) {
            this.firstPlace = firstPlace;
        }
    }

    /** @param isStrong whether it is a secret, and so unusual that it cannot also be a name by accident */
    record Removed(Subject subject, String place, String placeholder, boolean isStrong) {
    }

    /** Returns the placeholder. */
    String remove(byte[] value, Subject subject, String place) {
        return remove(value, subject, place, subject.kind() != Kind.UNKNOWN);
    }

    String remove(String value, Subject subject, String place) {
        return remove(value.getBytes(StandardCharsets.UTF_8), subject, place);
    }

    private String remove(byte[] value, Subject subject, String place, boolean isSearched) {
        int next = numbers.size() + 1;
        int number = numbers.computeIfAbsent(Hashes.sha256(value), any -> next);
        Tally tally = tallies.computeIfAbsent(subject, any -> new Tally(place));
        tally.places++;
        if (tally.values.add(number) && isSearched) {
            addSpellings(value, subject, place, PREFIX + number);
        }
        return PREFIX + number;
    }

    /** Empty for a new value. Unlike the other methods, it can be called while another thread removes values. */
    Optional<String> placeholderOf(String value) {
        return Optional.ofNullable(numbers.get(Hashes.sha256(value.getBytes(StandardCharsets.UTF_8))))
            .map(known -> PREFIX + known);
    }

    /**
     * The end of a value in a text log is not known, so its first word is taken for the secret. If that has an unknown word,
     * every line loses it anyway. Otherwise it can also be a name, and so it is no reason to refuse the run.
     */
    String removeFromLog(String key, String value, KnownWords words, String place) {
        if (numbers.size() >= MOST_VALUES || placeholderOf(value).isPresent()) {
            return placeholderOf(value).orElse(PREFIX + 0);
        }
        String first = FIRST_WORD.matcher(value).results().map(MatchResult::group).findFirst().orElse("");
        Kind kind = key.startsWith("user_") ? Kind.PASSWORD : kindOf(key, first);
        Subject subject = new Subject(kind == Kind.POSSIBLE && words.cover(first) ? Kind.SETTING : kind, shownKey(key));
        String placeholder = remove(value.getBytes(StandardCharsets.UTF_8), subject, place, false);
        if (kind == Kind.PASSWORD && words.cover(first) && !TOO_COMMON.matcher(first).matches()) {
            add(asBytes(first), new Removed(subject, place, placeholder, false));
        }
        return placeholder;
    }

    /** How the summary names a key. The known words of a plug-in's key are enough to find it in the original. */
    static String shownKey(String key) {
        if (SettingValues.isKnownKey(key)) {
            return key;
        }
        return !KEY.matcher(key).matches() ? UNKNOWN_KEY
            : "a key like " + PART_OF_KEY.matcher(key).replaceAll(one -> KnownWords.areKafkas(one.group()) ? one.group() : "*");
    }

    /** A JAAS value, a URL or a JSON object has its passwords inside. */
    private static List<String> passwordsIn(String text) {
        return Stream.concat(Masker.secretsIn(text).stream(), PART.matcher(text).results().map(MatchResult::group)
            .filter(part -> text.contains(part + "@") || !NameForms.hasOnlyWords(part))).toList();
    }

    /** Only decides how a value is listed and searched for. It is removed in any case. */
    Kind kindOf(String key, String value) {
        if (value.contains("PRIVATE KEY-----") || !passwordsIn(value).isEmpty()) {
            return Kind.PASSWORD;
        }
        boolean isPublic = key.contains(".certificate") || key.endsWith(".jaas.config") && value.matches("(?s)[^=]*\\s[^=]*");
        if (isPublic || value.strip().matches("\\$\\{[^}]*}")) {
            return Kind.SETTING;
        }
        if (SettingKeys.isPassword(key) || NameForms.isOfSecret(key) && !SettingKeys.isShown(key)) {
            return Kind.PASSWORD;
        }
        return isLikeName(value) && !key.startsWith("user_") ? Kind.SETTING : Kind.POSSIBLE;
    }

    private boolean isLikeName(String value) {
        return clusterIds.contains(value) || NameForms.hasOnlyWords(value) || JVM_OPTIONS.matcher(value).matches();
    }

    /** Whether a value is a number, a switch or a short word. Unless it is a credential, it is not searched for. */
    static boolean isOrdinary(String value) {
        return NUMBER_OR_SWITCH.matcher(value).matches() || WORD.matcher(value).matches();
    }

    private void addSpellings(byte[] value, Subject subject, String place, String placeholder) {
        String text = new String(value, StandardCharsets.ISO_8859_1).strip();
        boolean isCredential = subject.kind() == Kind.SCRAM || subject.kind() == Kind.PASSWORD;
        List<String> inner = subject.kind() == Kind.SCRAM ? List.of() : passwordsIn(text);
        List<String> forms = new ArrayList<>(List.of(text));
        if (subject.kind() == Kind.SCRAM && value.length >= ValueFinder.DISTINCT) {
            forms.addAll(List.of(Base64.getEncoder().encodeToString(value), HexFormat.of().formatHex(value),
                Base64.getEncoder().withoutPadding().encodeToString(value), Arrays.toString(value)));
        } else if (text.contains("-----BEGIN ")) {
            Arrays.stream(text.split("\\s+")).filter(line -> line.matches("[A-Za-z0-9+/=]{16,}")).forEach(forms::add);
        } else if (subject.kind().isSecret() && inner.isEmpty()) {
            // Logs are searched line by line.
            text.lines().map(String::strip).filter(line -> !line.equals(text) && !isOrdinary(line)).forEach(forms::add);
        }
        for (String form : forms) {
            if (isCredential || !isOrdinary(form)) {
                add(form, new Removed(subject, place, placeholder, subject.kind().isSecret() && isUnusual(form)));
            }
        }
        inner.forEach(secret -> add(secret, new Removed(subject, place, Masker.MASK, isUnusual(secret))));
    }

    private static boolean isUnusual(String value) {
        return value.length() >= ValueFinder.DISTINCT && !LIKE_NAME.matcher(value).matches() && !value.contains("${")
            && value.chars().distinct().count() > 2;
    }

    private void add(String spelling, Removed removed) {
        String inJson = spelling.replace("\\", "\\\\").replace("\"", "\\\"");
        for (String form : List.of(spelling, inJson)) {
            spellings.merge(form, removed, (known, again) -> again.isStrong() && !known.isStrong() ? again : known);
        }
    }

    /** Whether a value was removed already, or is a part of one. */
    boolean knows(String value) {
        return spellings.containsKey(asBytes(value));
    }

    static String asBytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Every way in which a removed value may be written elsewhere. */
    Map<String, Removed> spellings() {
        return spellings;
    }

    List<Map.Entry<Subject, Tally>> tallies() {
        return List.copyOf(tallies.entrySet());
    }
}
