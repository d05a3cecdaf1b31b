package kraftaudit.audit.typed;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reports print a space between node ids, so people type {@code --expect-voters 1 2 4} or {@code 1, 2, 4}. */
public final class UnquotedIds {
    private static final Set<String> OPTIONS = Set.of("--expect-voters", "--static-voters", "--voters");
    private static final String IDS = "\\d+(,\\d+)*,?";

    private UnquotedIds() {
    }

    /** Joins the ids of such an option with the numbers that follow them, unless a file has that name. */
    public static String[] joined(String[] arguments) {
        List<String> all = new ArrayList<>();
        for (String argument : arguments) {
            if (endsWithIds(all) && argument.matches(IDS) && !new File(argument).exists()) {
                String earlier = all.remove(all.size() - 1);
                all.add(earlier + (earlier.endsWith(",") ? "" : ",") + argument);
            } else {
                all.add(argument);
            }
        }
        return all.toArray(String[]::new);
    }

    private static boolean endsWithIds(List<String> words) {
        int last = words.size() - 1;
        return last > 0 && OPTIONS.contains(words.get(last - 1)) && words.get(last).matches(IDS);
    }
}
