package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;

/** The lane of the cluster id check. It has the same high watermarks as {@code voters}. */
final class CheckLane {
    private CheckLane() {
    }

    static Lane of(QuorumTable table, Clock clock) {
        String copy = table.cluster().cluster().main().flatMap(main -> main.copies().stream().findFirst()).orElse("");
        List<CheckFigure> bars = new ArrayList<>();
        for (QuorumRow row : table.rows()) {
            if (row.place() == QuorumRow.Place.IN_LOG || row.place() == QuorumRow.Place.GAP) {
                CheckFigure next = new CheckFigure(row, row);
                boolean continues = !bars.isEmpty() && bars.getLast().captions().equals(next.captions());
                bars.add(continues ? new CheckFigure(bars.removeLast().first(), row) : next);
            }
        }
        Map<Item, Figure> figures = new LinkedHashMap<>();
        bars.forEach(bar -> figures.put(item(bar, copy), bar));
        return new Lane(Subject.of(Subject.Type.CLUSTER_ID), "cluster id check", "cluster id check", "", clock, figures);
    }

    private static Item item(CheckFigure bar, String copy) {
        long from = Math.max(0, bar.first().first().orElseThrow() - 1);
        return new Item(bar.kind(), from, bar.last().last().orElseThrow(), bar.first().from(), bar.last().until(),
            Optional.empty(), QuorumWords.check(bar.first()), Locator.offset(copy, from));
    }
}
