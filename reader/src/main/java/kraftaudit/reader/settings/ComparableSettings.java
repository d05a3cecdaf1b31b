package kraftaudit.reader.settings;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All settings of one source that are not at their defaults, for comparing them with another source. Only keys that Kafka defines
 * are kept, because a password on a line of its own reads as a key.
 *
 * @param printed the keys of a dump in a text log; empty for other sources
 */
public record ComparableSettings(Map<String, SettingValue> values, Set<String> printed) {

    public static final ComparableSettings NONE = new ComparableSettings(Map.of(), Set.of());

    private static final Pattern OF_LISTENER = Pattern.compile(
        "listener\\.name\\.[a-z0-9_-]{1,40}\\.(?:(?:plain|scram-sha-256|scram-sha-512|gssapi|oauthbearer)\\.)?(.+)");
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]{1,19}(\\.[0-9]{1,20})?([eE][0-9]{1,3})?");
    private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");
    /** The order of their entries has no meaning. */
    private static final Set<String> UNORDERED = Set.of("process.roles", "listener.security.protocol.map",
        "controller.quorum.voters", "controller.quorum.bootstrap.servers", "sasl.enabled.mechanisms");

    public ComparableSettings {
        values = Map.copyOf(values);
        printed = Set.copyOf(printed);
    }

    /** Read at the first use. */
    private static final class Defined {

        static final Map<String, List<Definition>> BY_NAME = Definitions.all().stream()
            .collect(Collectors.groupingBy(Definition::name));
    }

    /** @param isHarmless says which keys cannot hold a credential */
    public static ComparableSettings of(Map<String, String> written, Set<String> printed, Predicate<String> isHarmless) {
        Map<String, SettingValue> values = new HashMap<>();
        written.forEach((key, text) -> {
            if (isDefined(key, isHarmless)) {
                values.put(key, value(key, text.strip(), isHarmless.test(key) && !SettingValues.isStrayName(key, written)));
            }
        });
        values.values().removeIf(SettingValue.DEFAULT::equals);
        return new ComparableSettings(values, printed);
    }

    /** Whether a text is the name of a setting, perhaps of one listener. */
    public static boolean isDefined(String key, Predicate<String> isHarmless) {
        if (Defined.BY_NAME.containsKey(key) || isHarmless.test(key)) {
            return true;
        }
        Matcher ofListener = OF_LISTENER.matcher(key);
        return ofListener.matches() && Defined.BY_NAME.containsKey(ofListener.group(1));
    }

    private static SettingValue value(String key, String text, boolean isHarmless) {
        if (text.equals("[hidden]") || text.equals(Shape.WITHHELD)) {
            return SettingValue.UNPRINTED;
        }
        if (text.contains("${") || text.contains("{{")) {
            return SettingValue.UNKNOWN;
        }
        if (text.isEmpty() && isPassword(key)) {
            // Kafka prints an empty password as hidden, and a missing one as null.
            return SettingValue.UNKNOWN;
        }
        if (isDefault(key, text)) {
            return SettingValue.DEFAULT;
        }
        String value = isHarmless ? normal(key, text) : text;
        if (defaults(key).anyMatch(usual -> normal(key, usual).equals(value))) {
            return SettingValue.DEFAULT;
        }
        return isHarmless && SettingValues.isHarmless(key, value) ? SettingValue.plain(value) : SettingValue.secret(value);
    }

    /** Whether a value is Kafka's default in some release. */
    public static boolean isDefault(String key, String text) {
        return defaults(key).anyMatch(text::equals);
    }

    private static boolean isPassword(String key) {
        return Defined.BY_NAME.getOrDefault(key, List.of()).stream().anyMatch(one -> one.type() == Definition.Type.PASSWORD);
    }

    private static Stream<String> defaults(String key) {
        return Defined.BY_NAME.getOrDefault(key, List.of()).stream().map(definition -> definition.defaultValue().orElse(""));
    }

    /** Empty if it is not the same in all releases, and an empty text if it has none. */
    public static Optional<String> defaultOf(String key) {
        List<String> all = defaults(key).distinct().toList();
        return all.size() > 1 ? Optional.empty() : Optional.of(String.join("", all));
    }

    /** The same for every way of writing a value. */
    private static String normal(String key, String text) {
        if (NUMBER.matcher(text).matches()) {
            return new BigDecimal(text).stripTrailingZeros().toPlainString();
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return text.toLowerCase(Locale.ROOT);
        }
        Stream<String> entries = COMMA.splitAsStream(text.startsWith("class ") ? text.substring("class ".length()) : text);
        return (UNORDERED.contains(key) ? entries.sorted() : entries).collect(Collectors.joining(","));
    }

    /** These settings, in which some keys have other values. */
    public ComparableSettings with(Set<String> keys, Function<String, SettingValue> other) {
        Map<String, SettingValue> all = new HashMap<>(values);
        keys.forEach(key -> all.put(key, other.apply(key)));
        return new ComparableSettings(all, printed);
    }
}
