package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Makes room on the first screen for the facts about nodes. */
final class ScreenFit {

    private static final int LINES = 40;

    private ScreenFit() {
    }

    /**
     * The fullest form that fits. If the plan is too long for any, leaving out facts does not help.
     *
     * @param render writes the screen with some facts, in its tight form or its usual one
     */
    static String of(List<FactsText> choices, BiFunction<FactsText, Boolean, String> render) {
        String usual = render.apply(choices.get(0), false);
        if (choices.get(0).shown().isEmpty() || fits(usual)) {
            return usual;
        }
        return choices.stream().map(facts -> render.apply(facts, true)).filter(ScreenFit::fits).findFirst()
            .orElseGet(() -> render.apply(choices.get(0), true));
    }

    private static boolean fits(String screen) {
        return screen.lines().count() <= LINES;
    }

    /** One row for each name. */
    static List<List<String>> joined(List<List<String>> rows) {
        Map<String, String> byName = new LinkedHashMap<>();
        rows.forEach(row -> byName.merge(row.get(0), row.get(1), (first, next) -> first + "; " + next));
        return byName.entrySet().stream().map(row -> List.of(row.getKey(), row.getValue())).toList();
    }

    static List<List<String>> withoutRepeatedNames(List<List<String>> rows) {
        List<List<String>> shown = new ArrayList<>();
        String above = "";
        for (List<String> row : rows) {
            shown.add(row.get(0).equals(above) ? List.of("", row.get(1)) : row);
            above = row.get(0);
        }
        return shown;
    }
}
