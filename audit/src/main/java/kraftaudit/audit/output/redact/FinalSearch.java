package kraftaudit.audit.output.redact;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import kraftaudit.audit.output.redact.Removals.Removed;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.NameForms;
import kraftaudit.replay.textlog.catalogue.Secret;

/**
 * Decides what happens if a removed value is found in the copy. In a text log, it is replaced. Any other file has only names and
 * harmless settings, which the answers need, so there the value is public, and stays. Only a generated password in a name stops
 * the run, because nobody can have meant to publish it.
 */
final class FinalSearch {
    private final Path folder;
    private final Removals removals;
    private final Map<String, Removed> hidden;
    private final Replacements unusual;
    private final List<String> warnings;
    private final LongConsumer progress;

    FinalSearch(Path folder, Removals removals, List<String> warnings, LongConsumer progress) {
        this.folder = folder;
        this.removals = removals;
        this.warnings = warnings;
        this.progress = progress;
        hidden = new HashMap<>(removals.spellings());
        unusual = Replacements.of(hidden, (_, removed) -> removed.secret().isPassword() ? removed.isUnusual()
            : removed.isGenerated());
    }

    /**
     * Searches these files, and returns the text logs among them that still have a value which is {@link #hidden}.
     *
     * @param words those that the text logs have kept. They cannot have a value with another word, unless it is made like a name
     */
    List<String> logsWithValues(List<String> names, Set<String> logs, KnownWords words) throws RedactionRefused {
        Map<String, Set<String>> found = LeakSearch.in(folder, names.stream().filter(name -> !logs.contains(name)).toList(),
            hidden.keySet(), progress);
        for (Map.Entry<String, Set<String>> file : found.entrySet()) {
            for (String spelling : file.getValue()) {
                // Replacing a name only in the text logs would hide nothing, and would show which name it is.
                if (hidden.containsKey(spelling)) {
                    foundAsName(hidden.remove(spelling), file.getKey(), "Reports show that name too. If only a settings file "
                        + "has it, redact a copy of the folder without that line");
                }
            }
        }
        return List.copyOf(LeakSearch.in(folder, names.stream().filter(logs::contains).toList(), hidden.keySet().stream()
            .filter(value -> hidden.get(value).secret().reach() != Secret.Reach.NOWHERE)
            .filter(value -> words.cover(value) || NameForms.hasOnlyWords(value)).toList(), progress).keySet());
    }

    /** By their spellings, the values that only text logs can still have. */
    Map<String, Removed> hidden() {
        return hidden;
    }

    /** Our own sentences have words such as "secret", which can be a weak password too. */
    String withoutValues(String text) {
        return unusual.in(text);
    }

    void requireAbsent(List<String> logs) throws RedactionRefused {
        requireAbsent(logs, hidden.keySet().stream()
            .filter(value -> hidden.get(value).secret().reach() == Secret.Reach.EVERYWHERE).toList());
    }

    void requireAbsentFromOwn(List<String> names) throws RedactionRefused {
        requireAbsent(names, unusual.bySpelling().keySet().stream().filter(hidden::containsKey).toList());
    }

    private void requireAbsent(List<String> names, List<String> values) throws RedactionRefused {
        for (Map.Entry<String, Set<String>> file : LeakSearch.in(folder, names, values, bytes -> { }).entrySet()) {
            for (String spelling : file.getValue()) {
                foundAsName(hidden.get(spelling), file.getKey(), "Rename that file if its name has the value, or use "
                    + "--without-text-logs");
            }
        }
    }

    /** The name of a user or a file can be the password, so the sentences are searched too. */
    private void foundAsName(Removed removed, String file, String nextStep) throws RedactionRefused {
        String what = "value of " + removed.subject().name() + " (" + removed.place() + ")";
        if (removed.secret().isPassword() && removed.isGenerated()) {
            throw new RedactionRefused(withoutValues("the " + what + " also occurs in " + file + ", in a name or a setting that "
                + "the copy has to keep, so nothing was written. Names are not secret, so change that password. " + nextStep));
        }
        if (removed.secret().isPassword() || removed.isGenerated()) {
            warnings.add(withoutValues("The " + what + " is also a name or an ordinary word in " + file + ", so the copy still "
                + "has it. If it is a secret, change it. The copy does not say which name it is, so leave this warning out of "
                + "the ticket."));
        } else {
            removals.noteAsName(removed);
        }
    }
}
