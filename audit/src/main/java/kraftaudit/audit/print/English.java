package kraftaudit.audit.print;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Small parts of sentences. */
public final class English {
    private English() {
    }

    /** Such as {@code 1 copy} and {@code 2 copies}. */
    public static String count(long count, String one) {
        return count + " " + (count == 1 ? one : one.endsWith("y") ? one.substring(0, one.length() - 1) + "ies" : one + "s");
    }

    /** Such as {@code 1, 2, 3}. */
    public static String list(Collection<?> things) {
        return things.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /** Such as {@code 1, 2 and 3}. */
    public static String and(List<?> things) {
        int last = things.size() - 1;
        return last < 1 ? list(things) : list(things.subList(0, last)) + " and " + things.get(last);
    }

    /** Clauses as sentences, without the last full stop. */
    public static String sentences(List<String> clauses) {
        return clauses.stream().map(clause -> clause.substring(0, 1).toUpperCase(Locale.ROOT) + clause.substring(1))
            .collect(Collectors.joining(". "));
    }
}
