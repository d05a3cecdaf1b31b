package kraftaudit.audit.cli.shell;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

/** Reports print spaces in times and in lists of ids, so people type them that way, as in {@code --expect-voters 1 2 4}. */
public final class UnquotedValues {
    private static final String IDS = "\\d+(,\\d+)*,?";
    private static final String DATE = "\\d{4}-\\d\\d-\\d\\d";
    private static final String TIME = "\\d\\d?:\\d\\d(:\\d\\d([.,]\\d+)?)?(Z|[+-]\\d\\d(:?\\d\\d)?)?";
    private static final List<Form> FORMS = List.of(new Form("--(at|since|until)", DATE, TIME, " "),
        new Form("--(expect-|static-)?voters", IDS, IDS, ","));

    /** Patterns for an option, for the beginning of its value, and for a word that continues it. */
    private record Form(String option, String beginning, String rest, String separator) {
        boolean continues(List<String> words, String next) {
            int last = words.size() - 1;
            if (last < 1 || !next.matches(rest)) {
                return false;
            }
            return words.get(last).matches(option + "=" + beginning)
                || words.get(last).matches(beginning) && words.get(last - 1).matches(option);
        }
    }

    private UnquotedValues() {
    }

    /** Joins the value of such an option with the words that continue it, unless a file has that name. */
    public static String[] joined(String[] arguments) {
        List<String> all = new ArrayList<>();
        for (String argument : arguments) {
            add(all, argument);
        }
        return all.toArray(new String[0]);
    }

    private static void add(List<String> words, String next) {
        for (Form form : FORMS) {
            if (form.continues(words, next) && !new File(next).exists()) {
                String begun = words.removeLast();
                words.add(begun + (begun.endsWith(form.separator()) ? "" : form.separator()) + next);
                return;
            }
        }
        words.add(next);
    }
}
