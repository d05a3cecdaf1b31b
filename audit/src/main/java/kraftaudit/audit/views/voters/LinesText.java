package kraftaudit.audit.views.voters;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.QuorumLine;

/** The history of the quorum as a table for the terminal. Its columns have the same order for every input. */
public final class LinesText {
    private static final int CHANGE = 3;
    private static final int OUTCOME = 4;
    private static final int CHECK = 5;
    private static final int NARROWEST = 16;
    private static final int SPACING = 2;

    private LinesText() {
    }

    /** The header, and a row for each line. */
    public static List<List<String>> cells(List<QuorumLine> lines) {
        // If all times are on one day, its date is the heading of their column.
        List<String> days = lines.stream().map(line -> Times.ifKnown(line.from()).split(" ")[0]).filter(day -> !day.isEmpty())
            .distinct().toList();
        String day = days.size() == 1 ? days.get(0) : "";
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(day.isEmpty() ? "from" : day, "high watermarks", "voters", "change", "outcome", "cluster id"));
        for (QuorumLine line : lines) {
            rows.add(List.of(Times.ifKnown(line.from()).replace(day, "").strip(), line.highWatermarks(), line.voters(),
                    line.change(),
                line.outcome(), line.check()));
        }
        return rows;
    }

    /** @param checks whether to show the cluster id check even if it is the same throughout */
    public static void write(Page page, Style style, List<List<String>> cells, boolean checks) {
        boolean varies = cells.stream().skip(1).map(row -> row.get(CHECK)).filter(cell -> !cell.isEmpty()).distinct().count() > 1;
        List<List<String>> rows = checks || varies ? cells : cells.stream().map(row -> row.subList(0, CHECK)).toList();
        int[] widths = widths(rows, style.width());
        page.compact(rows.stream().flatMap(row -> wrapped(row, widths)).toList());
    }

    /** The change and the outcome share the room that the other columns leave. */
    private static int[] widths(List<List<String>> rows, int room) {
        int[] widths = IntStream.range(0, rows.get(0).size())
            .map(column -> rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow()).toArray();
        int excess = IntStream.of(widths).sum() + SPACING * (widths.length - 1) - room;
        for (; excess > 0 && Math.max(widths[CHANGE], widths[OUTCOME]) > NARROWEST; excess--) {
            widths[widths[CHANGE] > widths[OUTCOME] ? CHANGE : OUTCOME]--;
        }
        return widths;
    }

    private static Stream<List<String>> wrapped(List<String> row, int[] widths) {
        List<List<String>> cells = IntStream.range(0, row.size())
            .mapToObj(column -> Page.wrap(row.get(column), widths[column], widths[column])).toList();
        return IntStream.range(0, cells.stream().mapToInt(List::size).max().orElseThrow())
            .mapToObj(line -> cells.stream().map(cell -> line < cell.size() ? cell.get(line) : "").toList());
    }
}
