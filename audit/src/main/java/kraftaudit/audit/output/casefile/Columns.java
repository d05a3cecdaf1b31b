package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.print.Bundled;

/**
 * What the columns of a case folder's CSV files mean. The resource {@code columns.txt} has a section for each table; a column
 * without words of its own has those of the section {@code [*]}.
 */
public final class Columns {
    private Columns() {
    }

    /** @param columns the name and the meaning of each, in their order */
    public record Table(List<String> files, List<List<String>> columns) {
    }

    public static List<Table> all() {
        List<Table> tables = new ArrayList<>();
        Map<String, String> shared = new HashMap<>();
        for (String section : Bundled.text(Columns.class, "columns.txt").split("\n\n")) {
            List<String> lines = section.lines().toList();
            List<List<String>> columns = lines.stream().skip(1).map(line -> List.of(line.split(": ", 2)))
                .map(cells -> cells.size() == 2 ? cells : List.of(cells.get(0), shared.get(cells.get(0)))).toList();
            if (lines.get(0).equals("[*]")) {
                columns.forEach(column -> shared.put(column.get(0), column.get(1)));
            } else {
                tables.add(new Table(List.of(lines.get(0).replaceAll("[\\[\\]]", "").split(" ")), columns));
            }
        }
        return tables;
    }
}
