package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes room on the first screen for the facts about nodes. */
final class ScreenFit {

    private static final int LINES = 40;
    private static final Pattern OF_NODES = Pattern.compile("(Controller|Broker|Node)s? [0-9]");

    private ScreenFit() {
    }

    /** How much of the rest of the screen gives way. */
    enum Form {
        USUAL,
        /** What is over or routine is left to {@code --details}. */
        TIGHT,
        /** The nodes also share one row, and only what was not examined is listed. */
        TIGHTEST
    }

    /** The fullest form that fits. If the plan is too long for any, leaving out facts does not help. */
    static String of(List<FactsText> choices, BiFunction<FactsText, Form, String> render) {
        String usual = render.apply(choices.get(0), Form.USUAL);
        if (choices.get(0).shown().isEmpty() || fits(usual)) {
            return usual;
        }
        return Stream.of(Form.TIGHT, Form.TIGHTEST).flatMap(form -> choices.stream().map(facts -> render.apply(facts, form)))
            .filter(ScreenFit::fits).findFirst().orElseGet(() -> render.apply(choices.get(0), Form.TIGHT));
    }

    private static boolean fits(String screen) {
        return screen.lines().count() <= LINES;
    }

    static List<List<String>> table(List<List<String>> rows, Form form) {
        return switch (form) {
            case USUAL -> withoutRepeatedNames(rows);
            case TIGHT -> joined(rows.stream());
            case TIGHTEST -> joined(rows.stream().filter(row -> !row.get(0).equals("Examined"))
                .map(row -> OF_NODES.matcher(row.get(0)).lookingAt() ? List.of("Nodes", String.join(" ", row)) : row));
        };
    }

    /** One row for each name. */
    private static List<List<String>> joined(Stream<List<String>> rows) {
        Map<String, String> byName = new LinkedHashMap<>();
        rows.forEachOrdered(row -> byName.merge(row.get(0), row.get(1),
            (first, next) -> first + (first.endsWith(".") ? " " : "; ") + next));
        return byName.entrySet().stream().map(row -> List.of(row.getKey(), row.getValue())).toList();
    }

    private static List<List<String>> withoutRepeatedNames(List<List<String>> rows) {
        List<List<String>> shown = new ArrayList<>();
        String above = "";
        for (List<String> row : rows) {
            shown.add(row.get(0).equals(above) ? List.of("", row.get(1)) : row);
            above = row.get(0);
        }
        return shown;
    }
}
