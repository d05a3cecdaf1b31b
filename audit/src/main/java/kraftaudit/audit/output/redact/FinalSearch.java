package kraftaudit.audit.output.redact;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import kraftaudit.audit.output.redact.Removals.Removed;
import kraftaudit.audit.views.loglines.ValueFinder;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.NameForms;

/**
 * Decides what happens if a removed value is found in the copy. In a text log, it is replaced. Any other file has only names and
 * harmless settings, which the answers need, so the run is refused, or warns of a value that is an ordinary word.
 */
final class FinalSearch {
    private final Path folder;
    private final Map<String, Removed> spellings;
    private final List<String> warnings;
    private final LongConsumer progress;
    private final Map<String, String> placeholders = new HashMap<>();
    private ValueFinder finder;

    FinalSearch(Path folder, Removals removals, List<String> warnings, LongConsumer progress) {
        this.folder = folder;
        spellings = Map.copyOf(removals.spellings());
        this.warnings = warnings;
        this.progress = progress;
        spellings.forEach((spelling, removed) -> placeholders.put(spelling, removed.placeholder()));
    }

    /**
     * Searches these files, and returns the text logs among them in which {@link #placeholders} have to be put.
     *
     * @param words those that the text logs have kept. They cannot have a value with another word, unless it is made like a name
     */
    List<String> logsWithValues(List<String> names, Set<String> logs, KnownWords words) throws RedactionRefused {
        Map<String, Set<String>> found = LeakSearch.in(folder, names.stream().filter(name -> !logs.contains(name)).toList(),
            spellings.keySet(), progress);
        for (String name : found.keySet()) {
            for (String spelling : found.get(name)) {
                // Replacing a name only in the text logs would hide nothing, and would show which name it is.
                if (placeholders.remove(spelling) != null) {
                    object(spellings.get(spelling), name, "Hand over a report from `kraft-audit audit --output` instead. "
                        + "If a settings file has the value, you can also redact a copy of the folder without that line");
                }
            }
        }
        finder = new ValueFinder(placeholders.keySet());
        return List.copyOf(LeakSearch.in(folder, names.stream().filter(logs::contains).toList(), placeholders.keySet().stream()
            .filter(value -> words.cover(value) || NameForms.hasOnlyWords(value)).toList(), progress).keySet());
    }

    /** By the spelling of each value that only text logs can still have. */
    Map<String, String> placeholders() {
        return placeholders;
    }

    String withoutValues(String text) {
        return new String(finder.replaceAll(Removals.asBytes(text), spelling -> spellings.get(spelling).isStrong()
            ? placeholders.get(spelling) : spelling).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    void requireAbsent(List<String> logs) throws RedactionRefused {
        requireAbsent(logs, List.copyOf(placeholders.keySet()));
    }

    /** Our own sentences have words such as "secret", which can be a weak password too. */
    void requireAbsentFromOwn(List<String> names) throws RedactionRefused {
        requireAbsent(names, placeholders.keySet().stream().filter(value -> spellings.get(value).isStrong()).toList());
    }

    private void requireAbsent(List<String> names, List<String> values) throws RedactionRefused {
        for (Map.Entry<String, Set<String>> file : LeakSearch.in(folder, names, values, bytes -> { }).entrySet()) {
            for (String spelling : file.getValue()) {
                object(spellings.get(spelling), file.getKey(), "Rename that file if its name has the value, or use "
                    + "--without-text-logs");
            }
        }
    }

    private void object(Removed removed, String file, String nextStep) throws RedactionRefused {
        String what = "value of " + removed.subject().name() + " (" + removed.place() + ")";
        if (removed.isStrong()) {
            throw new RedactionRefused(withoutSecrets("the " + what + " also occurs in " + file + ", in a name or a setting that "
                + "the copy has to keep, so nothing was written. Names are not secret, so change that password. " + nextStep));
        }
        warnings.add("The " + what + " is also a name or an ordinary word in " + file + ", so the copy still has it. "
            + (removed.subject().kind().isSecret() ? "Change it" : "If it is a secret, change it") + ", and do not pass this "
            + "warning on.");
    }

    /** The name of a user or a file can be the password. */
    private String withoutSecrets(String sentence) {
        return new ValueFinder(spellings.keySet().stream().filter(value -> spellings.get(value).isStrong()).toList())
            .replaceAll(sentence, value -> spellings.get(value).placeholder());
    }
}
