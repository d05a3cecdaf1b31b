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
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.loglines.Masker;
import kraftaudit.audit.loglines.ValueFinder;
import kraftaudit.reader.Hashes;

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
    private static final Pattern IN_URL = Pattern.compile("://[^\\s/:@]{0,200}+:([^\\s@]{4,200}+)@");
    private static final Pattern LIKE_NAME = Pattern.compile("[0-9]+|[A-Za-z]+(?:[._-][A-Za-z]+)*+");

    /** By the SHA-256 of the value, because unknown records can be many and long. */
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<Subject, Tally> tallies = new LinkedHashMap<>();
    private final Map<String, Removed> spellings = new LinkedHashMap<>();

    enum Kind {
        SCRAM("SCRAM credential"), PASSWORD("password or key"),
        /** A setting that is not known to be harmless. */
        SETTING("other setting"),
        /** What looks like a password in a file of which the copy has no value. */
        IN_FILE("possible password"),
        UNKNOWN("unknown content");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        String words() {
            return words;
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

    /** @param isStrong whether it is a credential, and so unusual that it cannot also be a name by accident */
    record Removed(Subject subject, String place, String placeholder, boolean isStrong) {
    }

    /** Returns the placeholder. */
    String remove(byte[] value, Subject subject, String place) {
        int number = numbers.computeIfAbsent(Hashes.sha256(value), any -> numbers.size() + 1);
        Tally tally = tallies.computeIfAbsent(subject, any -> new Tally(place));
        tally.places++;
        if (tally.values.add(number) && subject.kind() != Kind.UNKNOWN) {
            addSpellings(value, subject, place, PREFIX + number);
        }
        return PREFIX + number;
    }

    String remove(String value, Subject subject, String place) {
        return remove(value.getBytes(StandardCharsets.UTF_8), subject, place);
    }

    static Kind kindOfSetting(String name) {
        return Masker.namesSecret(name) ? Kind.PASSWORD : Kind.SETTING;
    }

    /** Whether a value is a number, a switch or a short word. Unless it is a credential, it is not searched for. */
    static boolean isOrdinary(String value) {
        return NUMBER_OR_SWITCH.matcher(value).matches() || WORD.matcher(value).matches();
    }

    private void addSpellings(byte[] value, Subject subject, String place, String placeholder) {
        String text = new String(value, StandardCharsets.ISO_8859_1).strip();
        boolean isCredential = subject.kind() == Kind.SCRAM || subject.kind() == Kind.PASSWORD;
        List<String> forms = new ArrayList<>(List.of(text));
        if (subject.kind() == Kind.SCRAM && value.length >= ValueFinder.DISTINCT) {
            forms.addAll(List.of(Base64.getEncoder().encodeToString(value), HexFormat.of().formatHex(value),
                Base64.getEncoder().withoutPadding().encodeToString(value), Arrays.toString(value)));
        } else if (text.contains("-----BEGIN ")) {
            Arrays.stream(text.split("\\s+")).filter(line -> line.matches("[A-Za-z0-9+/=]{16,}")).forEach(forms::add);
        } else if (isCredential && Masker.secretsIn(text).isEmpty()) {
            // Logs are masked line by line, and JSON can escape the characters beyond ASCII.
            Stream.concat(text.lines(), new String(value, StandardCharsets.UTF_8).lines()).map(String::strip)
                .filter(line -> !line.equals(text) && !isOrdinary(line)).forEach(forms::add);
        }
        for (String form : forms) {
            if (isCredential || !isOrdinary(form)) {
                add(form, new Removed(subject, place, placeholder, isCredential && isUnusual(form)));
            }
        }
        for (String inner : subject.kind() == Kind.SCRAM ? List.<String>of() : passwordsIn(text)) {
            add(inner, new Removed(subject, place, Masker.MASK, isCredential && isUnusual(inner)));
        }
    }

    /** A JAAS value or a URL has its passwords inside. */
    private static List<String> passwordsIn(String text) {
        return Stream.concat(Masker.secretsIn(text).stream(), IN_URL.matcher(text).results().map(url -> url.group(1))).toList();
    }

    private static boolean isUnusual(String value) {
        return value.length() >= ValueFinder.DISTINCT && !LIKE_NAME.matcher(value).matches() && !value.contains("${")
            && value.chars().distinct().count() > 2;
    }

    private void add(String spelling, Removed removed) {
        spellings.merge(spelling, removed, (known, again) -> again.isStrong() && !known.isStrong() ? again : known);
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
