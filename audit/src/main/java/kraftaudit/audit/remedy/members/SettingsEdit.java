package kraftaudit.audit.remedy.members;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.print.Quote;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.Shape;

/**
 * The change of one node's server.properties.
 *
 * @param template the controller whose settings a new machine begins with
 * @param values   in the order in which they are printed
 * @param byHand   the keys that the operator has to change, because the files do not show their values
 * @param remarks  sentences on what the lines do not say
 */
record SettingsEdit(Optional<Integer> template, Map<String, String> values, List<String> removed, Set<String> byHand,
                    List<String> remarks) {
    List<String> lines() {
        return values.entrySet().stream().map(line -> line.getKey() + "=" + Quote.property(line.getValue())).toList();
    }

    /** A text log does not show what the file has now. */
    boolean changesNothingIn(ServerSettings file) {
        return file.form() != ServerSettings.Form.TEXT_LOG && remarks.isEmpty() && file.values().entrySet()
            .containsAll(values.entrySet());
    }

    ServerSettings appliedTo(ServerSettings before) {
        SortedMap<String, String> after = new TreeMap<>(before.values());
        removed.forEach(after::remove);
        after.putAll(values);
        byHand.forEach(key -> after.put(key, Shape.UNKNOWN));
        return new ServerSettings(after, before.form(), before.overriddenIn(),
            template.isPresent() ? Optional.empty() : before.launch(), ComparableSettings.NONE);
    }
}
