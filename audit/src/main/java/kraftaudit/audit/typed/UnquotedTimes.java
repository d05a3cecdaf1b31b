package kraftaudit.audit.typed;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

/** Reports print a space between a date and its time, so people type the two as separate arguments. */
public final class UnquotedTimes {
    private static final String OPTION = "--(at|since|until)";
    private static final String DATE = "\\d{4}-\\d\\d-\\d\\d";
    private static final String TIME = "\\d\\d?:\\d\\d(:\\d\\d([.,]\\d+)?)?(Z|[+-]\\d\\d(:?\\d\\d)?)?";

    private UnquotedTimes() {
    }

    /** Joins the date of an option with a time that follows it, unless a file has that name. */
    public static String[] joined(String[] arguments) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            if (i > 1 && endsWithDate(arguments, i - 1) && arguments[i].matches(TIME) && !new File(arguments[i]).exists()) {
                all.set(all.size() - 1, arguments[i - 1] + " " + arguments[i]);
            } else {
                all.add(arguments[i]);
            }
        }
        return all.toArray(String[]::new);
    }

    private static boolean endsWithDate(String[] arguments, int last) {
        return arguments[last].matches(OPTION + "=" + DATE)
            || arguments[last].matches(DATE) && arguments[last - 1].matches(OPTION);
    }
}
