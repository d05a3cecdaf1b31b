package kraftaudit.audit.verdict.compliance;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;

/**
 * One piece of evidence.
 *
 * @param copies the copies that have it, if {@code what} is a part of a copy such as "the log"
 */
public record Source(String what, List<String> copies) {
    private static final int MOST_NAMED = 12;

    static Source of(String what) {
        return new Source(what.replaceFirst("\\.$", ""), List.of());
    }

    /** Each source once, with all its copies. */
    static List<Source> merged(Stream<Source> sources) {
        Map<String, Set<String>> byWhat = new LinkedHashMap<>();
        sources.forEach(source -> byWhat.computeIfAbsent(source.what, what -> new LinkedHashSet<>()).addAll(source.copies));
        return byWhat.entrySet().stream().map(same -> new Source(same.getKey(), List.copyOf(same.getValue()))).toList();
    }

    /** For a page. A year of collected folders has too many copies to name. */
    String briefly() {
        return copies.size() <= MOST_NAMED ? text()
            : what + " of " + copies.size() + " copies, which the CSV of the controls lists";
    }

    String text() {
        return copies.isEmpty() ? what : what + " of " + English.and(copies);
    }
}
