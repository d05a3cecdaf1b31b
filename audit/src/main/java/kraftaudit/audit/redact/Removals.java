package kraftaudit.audit.redact;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.loglines.Lookalikes;
import kraftaudit.audit.loglines.Masker;
import kraftaudit.audit.loglines.SettingValues;
import kraftaudit.audit.loglines.ValueFinder;
import kraftaudit.reader.Hashes;
import kraftaudit.reader.settings.SettingKeys;
import kraftaudit.reader.text.LogRewriter;

/**
 * What one run has removed. Values are numbered in the order in which they are first met, so a placeholder says which values are
 * equal, and nothing else.
 *
 * <p>Files are searched and masked as Latin-1, so the spellings of a value have one character for each byte.
 */
final class Removals {
    private static final String PREFIX = "redacted-";
    private static final Pattern NUMBER_OR_SWITCH = Pattern.compile("(?i)[+-]?[0-9.]+|true|false");
    private static final Pattern WORD = Pattern.compile("[A-Za-z]{0,7}");
    /** What names, addresses, paths and classes are made of: short words, perhaps in camel case, and numbers. */
    private static final Pattern PART_OF_NAME =
        Pattern.compile("[0-9]*|(?:[a-z]{1,13}|[A-Z]{1,10}s?|TLSv)[0-9]{0,3}|[a-z]{0,13}(?:[A-Z]{1,4}[a-z]{2,13}){1,9}");
    private static final Pattern NO_WORD = Pattern.compile("[^A-Za-z0-9]+");
    /** The sizes and switches of a JVM. */
    private static final Pattern JVM_OPTIONS =
        Pattern.compile("[\"']?+(?:(?:-X(?:m[nsx]|ss|X:\\w++=)[0-9.]++[kKmMgG]?+|-XX:[+-]\\w++|-server)\\s*+)++[\"']?");
    private static final Pattern KEY = Pattern.compile("[\\w.-]{1,120}");
    /** Beyond this, a value in a text log is only hidden. A plug-in can print a new one in each line. */
    private static final int MOST_VALUES = 200_000;
    private static final Pattern LIKE_NAME = Pattern.compile("[0-9]+|[A-Za-z]+(?:[._-][A-Za-z]+)*+");

    /** By the SHA-256 of the value, because unknown records can be many and long. */
    private final Map<String, Integer> numbers = new HashMap<>();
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
        int number = numbers.computeIfAbsent(Hashes.sha256(value), any -> numbers.size() + 1);
        Tally tally = tallies.computeIfAbsent(subject, any -> new Tally(place));
        tally.places++;
        if (tally.values.add(number) && isSearched) {
            addSpellings(value, subject, place, PREFIX + number);
        }
        return PREFIX + number;
    }

    /** Empty for a new value. A log repeats its values, and those of the settings, which need not be listed again. */
    Optional<String> placeholderInLog(String value) {
        return Optional.ofNullable(numbers.get(Hashes.sha256(value.getBytes(StandardCharsets.UTF_8))))
            .map(known -> PREFIX + known).or(() -> Optional.of(Masker.MASK).filter(mask -> numbers.size() >= MOST_VALUES));
    }

    /** The dumps of plug-ins are full of the names of hosts and topics, which have to stay elsewhere. */
    String removeFromLog(String key, String value, boolean isInDump, String place) {
        Kind kind = kindOf(key, value);
        boolean isSearched = !isOrdinary(value.strip()) && (kind.isSecret() || !isInDump);
        return removeFromLog(value, new Subject(kind, nameOf(key)), place, isSearched);
    }

    private static String nameOf(String key) {
        return KEY.matcher(key).matches() ? key : "a setting";
    }

    /**
     * Most values in the entries of a plug-in are words, names and ids that Kafka's entries have too. So under a key that is
     * only a word, just the unusual parts are searched for, and they are no reason to refuse the run.
     */
    String removeFromPlugin(String key, String value, String place) {
        Kind kind = kindOf(key, value);
        boolean isSetting = kind == Kind.PASSWORD || key.contains(".");
        List<String> unusual = ValueParts.words(value).stream().filter(word -> !isLikeName(word) && isUnusual(word)).toList();
        if (!isSetting && unusual.isEmpty()) {
            return LogRewriter.MARKER;
        }
        String name = nameOf(key);
        boolean isFirst = unusual.isEmpty() || value.indexOf(unusual.get(0)) <= 1;
        Subject subject = new Subject(Kind.POSSIBLE, isFirst ? name : "the text after " + name);
        String placeholder = isSetting ? removeFromLog(key, value, false, place)
            : remove(value.getBytes(StandardCharsets.UTF_8), subject, place, false);
        unusual.forEach(word -> add(asBytes(word), new Removed(subject, place, placeholder, false)));
        return placeholder;
    }

    String removeLookalike(Lookalikes.Kind kind, String secret, String place) {
        if (kind.isCertain()) {
            return removeFromLog(secret, new Subject(Kind.PASSWORD, kind.name()), place, !isOrdinary(secret.strip()));
        }
        // It can be the name of a topic, which is no reason to refuse the run.
        Subject subject = new Subject(Kind.POSSIBLE, kind.name());
        String placeholder = remove(secret.getBytes(StandardCharsets.UTF_8), subject, place, false);
        add(asBytes(secret), new Removed(subject, place, placeholder, false));
        return placeholder;
    }

    private String removeFromLog(String value, Subject subject, String place, boolean isSearched) {
        String placeholder = remove(value.getBytes(StandardCharsets.UTF_8), subject, place, isSearched);
        if (isSearched) {
            String whole = ValueParts.withoutPunctuation(value.strip());
            boolean isPassword = subject.kind() == Kind.PASSWORD && !isOrdinary(whole);
            ValueParts.inLog(value.strip()).stream().filter(part -> !isLikeName(part) || isPassword && part.equals(whole))
                .forEach(part -> add(asBytes(part), new Removed(subject, place, placeholder, false)));
        }
        return placeholder;
    }

    /** @param part the user and password of a URL, or its query */
    String removeFromUrl(String part, String owner, String place) {
        List<String> secrets = secretsInUrl(part);
        Subject subject = new Subject(secrets.isEmpty() ? Kind.SETTING : Kind.PASSWORD, "the URL in " + owner);
        String placeholder = remove(part, subject, place);
        secrets.forEach(secret -> add(asBytes(secret), new Removed(subject, place, Masker.MASK, isUnusual(secret))));
        return placeholder;
    }

    /** A JAAS value or a URL has its passwords inside. */
    private static List<String> passwordsIn(String text) {
        List<String> passwords = new ArrayList<>(Masker.secretsIn(text));
        SettingValues.withoutSecretsOfUrls(text, part -> {
            passwords.addAll(secretsInUrl(part));
            return "";
        });
        return passwords;
    }

    private static List<String> secretsInUrl(String part) {
        return Stream.of(part.split("[&;]")).flatMap(Removals::secretInUrl).toList();
    }

    private static Stream<String> secretInUrl(String parameter) {
        String[] sides = parameter.split("[:=]", 2);
        String value = sides[sides.length - 1];
        boolean isPassword = sides.length == 2 && (parameter.charAt(sides[0].length()) == ':' || Masker.namesSecret(sides[0]));
        boolean isId = sides.length == 2 && sides[0].matches("(?i).*id");
        return isPassword || !isId && !hasOnlyWords(value) ? Stream.of(value) : Stream.empty();
    }

    /** Only decides how a value is listed and searched for. It is removed in any case. */
    Kind kindOf(String key, String value) {
        if (value.contains("PRIVATE KEY-----") || !passwordsIn(value).isEmpty()) {
            return Kind.PASSWORD;
        }
        boolean isPublic = key.contains(".certificate") || key.endsWith(".jaas.config") && value.matches("(?s)[^=]*\\s[^=]*");
        if (isPublic || SettingKeys.isShown(key) || value.strip().matches("\\$\\{[^}]*}")) {
            return Kind.SETTING;
        }
        if (SettingKeys.isPassword(key) || Masker.namesSecret(key)) {
            return Kind.PASSWORD;
        }
        return isLikeName(value) && !key.startsWith("user_") ? Kind.SETTING : Kind.POSSIBLE;
    }

    private boolean isLikeName(String value) {
        return clusterIds.contains(value) || hasOnlyWords(value) || JVM_OPTIONS.matcher(value).matches();
    }

    private static boolean hasOnlyWords(String value) {
        return NO_WORD.splitAsStream(value).allMatch(PART_OF_NAME.asMatchPredicate());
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
        if (subject.kind() != Kind.SCRAM) {
            ValueParts.fields(text).stream().filter(field -> !isLikeName(field))
                .forEach(field -> add(field, new Removed(subject, place, Masker.MASK, isUnusual(field))));
        }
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
