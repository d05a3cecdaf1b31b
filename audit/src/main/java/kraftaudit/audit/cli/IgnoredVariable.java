package kraftaudit.audit.cli;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Definition;
import kraftaudit.reader.settings.Definitions;

/**
 * A variable that has no effect, because it is misspelt or has the prefix of another image.
 *
 * @param meant the variable that its image expects
 */
record IgnoredVariable(String name, String meant) {
    private static final int MOST_TYPOS = 2;

    /** Only those that resemble a setting which the node does not get in another way. */
    static List<IgnoredVariable> of(ServerSettings settings) {
        return settings.launch().stream().flatMap(launch -> launch.ignored().stream()).flatMap(name -> nearestKey(name)
            .filter(key -> !settings.has(key)).map(key -> "KAFKA_" + key.toUpperCase(Locale.ROOT).replace('.', '_'))
            .filter(meant -> !meant.equals(name)).map(meant -> new IgnoredVariable(name, meant)).stream()).toList();
    }

    private static Optional<String> nearestKey(String variable) {
        String written = variable.replaceFirst("^KAFKA_(CFG_)?", "").toLowerCase(Locale.ROOT).replace('_', '.');
        return Definitions.all().stream().map(Definition::name)
            .filter(key -> Math.abs(key.length() - written.length()) <= MOST_TYPOS)
            .filter(key -> Suggestions.distance(key, written) <= MOST_TYPOS)
            .min(Comparator.comparingInt(key -> Suggestions.distance(key, written)));
    }
}
