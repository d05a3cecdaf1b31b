package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Bundled;
import kraftaudit.audit.print.Table;

/**
 * What the columns of a case folder's CSV files mean. A column without words of its own has those of the resource {@code
 * common-columns.txt}.
 */
public final class Columns {
    private Columns() {
    }

    /** @param columns the name and the meaning of each, in their order */
    public record Section(List<String> files, List<List<String>> columns) {
    }

    public static List<Section> all() {
        Map<String, String> common = Bundled.text(Columns.class, "common-columns.txt").lines().map(line -> line.split(": ", 2))
            .collect(Collectors.toMap(cells -> cells[0], cells -> cells[1]));
        Map<Table<?>, List<String>> files = new LinkedHashMap<>();
        CaseFiles.ALL.forEach(file ->
            file.table().ifPresent(table -> files.computeIfAbsent(table, any -> new ArrayList<>()).add(file.name())));
        return files.entrySet().stream().map(entry -> new Section(entry.getValue(), entry.getKey().columns().stream()
            .map(column -> List.of(column.name(), column.meaning().isEmpty() ? common.get(column.name()) : column.meaning()))
            .toList())).toList();
    }
}
