package kraftaudit.audit.rules.nodefacts;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.SettingValue;

/** Words for two values of one setting. */
final class ValueWords {

    /** They say who a node is, where its data is, and whom it calls. So they come first. */
    private static final Pattern BASIC = Pattern.compile(
        "node\\.id|process\\.roles|(metadata\\.)?log\\.dirs?|controller\\.quorum\\.voters");

    private ValueWords() {
    }

    /** The keys that are not at their default in one of two sources. Kafka copies node.id to broker.id. */
    static Stream<String> keys(ServerSettings one, ServerSettings other) {
        return Stream.of(one, other).flatMap(settings -> settings.comparable().values().keySet().stream()).distinct().sorted()
            .filter(key -> !key.equals("broker.id")).sorted(Comparator.comparing(key -> !BASIC.matcher(key).matches()));
    }

    static boolean isHidden(SettingValue value) {
        return value.shown().isEmpty() && !value.equals(SettingValue.DEFAULT);
    }

    static String of(String key, SettingValue value) {
        if (value.equals(SettingValue.DEFAULT)) {
            return ComparableSettings.defaultOf(key).map(usual -> usual.isEmpty() ? "not set" : usual).orElse("at its default");
        }
        return value.shown().map(text -> text.isEmpty() ? "empty" : text).orElse("a value that is not shown");
    }

    /** Such as {@code gained a and lost b}; empty unless the two are lists that have some entries in common. */
    static Optional<String> entries(SettingValue value, SettingValue other, String has, String lacks) {
        List<String> own = entries(value);
        List<String> theirs = entries(other);
        List<String> parts = Stream.concat(without(own, theirs).map(more -> has + " " + more).stream(),
            without(theirs, own).map(fewer -> lacks + " " + fewer).stream()).toList();
        return parts.isEmpty() || Collections.disjoint(own, theirs) ? Optional.empty() : Optional.of(String.join(" and ", parts));
    }

    private static List<String> entries(SettingValue value) {
        return value.shown().stream().flatMap(text -> Stream.of(text.split(","))).toList();
    }

    private static Optional<String> without(List<String> all, List<String> left) {
        return all.stream().filter(entry -> !left.contains(entry)).reduce((first, next) -> first + ", " + next);
    }
}
