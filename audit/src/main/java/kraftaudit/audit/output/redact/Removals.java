package kraftaudit.audit.output.redact;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.views.loglines.Masker;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.NameForms;
import kraftaudit.replay.textlog.catalogue.Secret;
import kraftaudit.replay.textlog.catalogue.SecretPlaces;
import kraftaudit.replay.textlog.catalogue.SettingSecrets;
import kraftaudit.replay.textlog.catalogue.ValueFinder;

/**
 * What one run has removed. Values are numbered in the order in which they are first met, so a placeholder says which values are
 * equal, and nothing else.
 *
 * <p>Files are searched and masked as Latin-1, so the spellings of a value have one character for each byte.
 */
final class Removals {
    static final String UNKNOWN_KEY = "a key that Kafka does not define";

    private static final String PREFIX = "redacted-";
    /** The sizes and switches of a JVM. */
    private static final Pattern JVM_OPTIONS =
        Pattern.compile("[\"']?+(?:(?:-X(?:m[nsx]|ss|X:\\w++=)[0-9.]++[kKmMgG]?+|-XX:[+-]\\w++|-server)\\s*+)++[\"']?");
    private static final Pattern PART_OF_KEY = Pattern.compile("[^._]++");
    /** Beyond this, a value in a text log gets the number 0. A client can send a new one in each request. */
    private static final int MOST_VALUES = 200_000;
    private static final Pattern LIKE_NAME = Pattern.compile("[0-9]+|[A-Za-z]+(?:[._-][A-Za-z]+)*+");

    /** By the SHA-256 of the value, because unknown records can be many and long. */
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
    private final Map<Subject, Tally> tallies = new LinkedHashMap<>();
    private final Map<String, Removed> spellings = new LinkedHashMap<>();
    private final Set<String> logsWithPhrases = new HashSet<>();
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

        Tally(String firstPlace) {
            this.firstPlace = firstPlace;
        }
    }

    /** One way to write a removed value, or a part of it. */
    record Removed(Subject subject, String place, String placeholder, Secret secret) {
        /** Whether it is so unusual that none of our own sentences has it by accident. */
        boolean isUnusual() {
            String text = secret.text();
            return subject.kind().isSecret() && text.length() >= ValueFinder.DISTINCT && !LIKE_NAME.matcher(text).matches()
                && !text.contains("${") && text.chars().distinct().count() > 2;
        }

        /** Whether people would hardly choose it as a name. A path stands where a password goes if two values were swapped. */
        boolean isGenerated() {
            return isUnusual()
                && (subject.kind() == Kind.SCRAM || NameForms.looksGenerated(secret.text()) && !isPath(secret.text()));
        }
    }

    private static boolean isPath(String text) {
        return SettingValues.isHarmless("ssl.keystore.location", text) && text.contains(".");
    }

    /** Removes a credential or unknown content, and returns the placeholder. */
    String remove(byte[] value, Subject subject, String place) {
        return remove(value, subject, place, () -> subject.kind() == Kind.UNKNOWN ? List.of() : spellingsOf(value));
    }

    /** Java prints bytes as a list of numbers. In hex, they are an unknown word anyway. */
    private static List<Secret> spellingsOf(byte[] credential) {
        Stream<String> encoded = credential.length < ValueFinder.DISTINCT ? Stream.empty()
            : Stream.of(Base64.getEncoder().encodeToString(credential), Arrays.toString(credential));
        return Stream.concat(Stream.of(new String(credential, StandardCharsets.ISO_8859_1)), encoded)
            .map(spelling -> new Secret(spelling, true)).toList();
    }

    /** @param name how the summary calls the setting */
    String removeSetting(String key, String value, String name, String place) {
        return removeText(value, new Subject(kindOf(key, value), name), place, () -> SettingSecrets.of(key, value));
    }

    /** What does not have the form of its setting can be a password, even if it is made of ordinary words. */
    void removeMisshapen(String key, String value, String place) {
        Kind kind = kindOf(key, value) == Kind.PASSWORD ? Kind.PASSWORD : Kind.POSSIBLE;
        removeText(value, new Subject(kind, "the unusual value of " + key), place, () -> SettingSecrets.of(key, value));
    }

    /** @param secrets what has to be hidden wherever else it occurs */
    String removeText(String value, Subject subject, String place, Supplier<List<Secret>> secrets) {
        return remove(value.getBytes(StandardCharsets.UTF_8), subject, place,
            () -> secrets.get().stream().map(one -> new Secret(asBytes(one.text()), one.isPassword())).toList());
    }

    private String remove(byte[] value, Subject subject, String place, Supplier<List<Secret>> secrets) {
        int next = numbers.size() + 1;
        int number = numbers.computeIfAbsent(Hashes.sha256(value), any -> next);
        String placeholder = PREFIX + number;
        Tally tally = tallies.computeIfAbsent(subject, any -> new Tally(place));
        if (tally.values.add(number)) {
            String whole = new String(value, StandardCharsets.ISO_8859_1).strip();
            for (Secret secret : secrets.get()) {
                boolean isPart = subject.kind() != Kind.SCRAM && !secret.text().equals(whole);
                add(new Removed(subject, place, isPart ? Masker.MASK : placeholder, secret));
            }
        }
        return placeholder;
    }

    /** Empty for a new value. Unlike the other methods, it can be called while another thread removes values. */
    Optional<String> placeholderOf(String value) {
        return Optional.ofNullable(numbers.get(Hashes.sha256(value.getBytes(StandardCharsets.UTF_8))))
            .map(known -> PREFIX + known);
    }

    String removeFromLog(String key, String value, KnownWords words, String file, long line) {
        if (numbers.size() >= MOST_VALUES || placeholderOf(value).isPresent()) {
            return placeholderOf(value).orElse(PREFIX + 0);
        }
        Kind kind = kindOf(key, value);
        Subject subject = new Subject(kind == Kind.POSSIBLE && words.cover(value) ? Kind.SETTING : kind,
            key.isEmpty() ? "a value that Kafka has refused" : shownKey(key));
        List<Secret> secrets = SecretPlaces.secretsOf(key, value);
        if (secrets.stream().anyMatch(one -> !knows(one.text()) && isPartlyKnown(one.text(), words))) {
            logsWithPhrases.add(file);
        }
        return removeText(value, subject, file + ":" + line, () -> secrets);
    }

    private static boolean isPartlyKnown(String text, KnownWords words) {
        return !words.cover(text) && words.hideOthers(text, _ -> "").chars().anyMatch(Character::isLetterOrDigit);
    }

    /** Whether a text log has given away a secret that its other lines can have kept in part, which no search would find. */
    boolean hasPhraseFrom(String log) {
        return logsWithPhrases.contains(log);
    }

    /** How the summary names a key. The known words of a plug-in's key are enough to find it in the original. */
    static String shownKey(String key) {
        boolean isLabel = key.matches("[A-Za-z_-]+") && NameForms.isOfSecret(key) || key.startsWith("user_");
        if (SettingValues.isKnownKey(key) || isLabel && KnownWords.areKafkas(key)) {
            return key;
        }
        return !SettingValues.hasFormOfKey(key) ? UNKNOWN_KEY
            : "a key like " + PART_OF_KEY.matcher(key).replaceAll(one -> KnownWords.areKafkas(one.group()) ? one.group() : "*");
    }

    /** Only decides how a value is listed. It is removed in any case. */
    Kind kindOf(String key, String value) {
        if (SettingSecrets.isPassword(key, value) || value.contains("PRIVATE KEY-----")
                || !SettingSecrets.passwordsIn(value).isEmpty()) {
            return Kind.PASSWORD;
        }
        boolean isPublic = key.contains(".certificate") || key.endsWith(".jaas.config") && !value.contains("=");
        return isPublic || value.strip().matches("\\$\\{[^}]*}") || isLikeName(value) ? Kind.SETTING : Kind.POSSIBLE;
    }

    private boolean isLikeName(String value) {
        return clusterIds.contains(value) || NameForms.hasOnlyWords(value) || JVM_OPTIONS.matcher(value).matches();
    }

    private void add(Removed removed) {
        String spelling = removed.secret().text();
        if (removed.secret().isPassword() || removed.secret().reach() != Secret.Reach.NOWHERE) {
            spellings.merge(spelling, removed, Removals::stronger);
            spellings.merge(spelling.replace("\\", "\\\\").replace("\"", "\\\""), removed, Removals::stronger);
        }
    }

    private static Removed stronger(Removed known, Removed again) {
        return again.secret().isPassword() && !known.secret().isPassword() ? again : known;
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

    /** The capture has this value as a name too, so it is no reason to rotate anything. */
    void noteAsName(Removed removed) {
        Tally tally = tallies.get(removed.subject());
        if (removed.subject().kind() == Kind.POSSIBLE && !removed.placeholder().equals(Masker.MASK) && tally != null
                && tally.values.size() == 1) {
            tallies.putIfAbsent(new Subject(Kind.SETTING, removed.subject().name()), tallies.remove(removed.subject()));
        }
    }

    List<Map.Entry<Subject, Tally>> tallies() {
        return List.copyOf(tallies.entrySet());
    }
}
