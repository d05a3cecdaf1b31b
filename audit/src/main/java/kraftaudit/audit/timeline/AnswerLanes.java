package kraftaudit.audit.timeline;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.Locator;
import kraftaudit.audit.MetadataVersions;
import kraftaudit.audit.figures.CheckFigure;
import kraftaudit.audit.figures.Figure;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.LogState;

/** The lanes that show the central table. They have the same high watermarks as {@code voters}. */
final class AnswerLanes {
    private final Timeline timeline;
    private final QuorumTable table;
    private final CaptureHistory cluster;

    AnswerLanes(Timeline timeline, QuorumTable table) {
        this.timeline = timeline;
        this.table = table;
        cluster = table.cluster().cluster();
    }

    /** What a row shows on a lane. Rows in a line that show the same are one item. */
    private record Shown(Kind kind, String label) {
    }

    Lane metadataVersion() {
        return lane(Subject.Type.METADATA_VERSION, LogState.METADATA_VERSION, row -> {
            Optional<Integer> level = row.facts().flatMap(QuorumRow.Facts::level);
            if (level.isEmpty() && row.facts().flatMap(QuorumRow.Facts::required).isEmpty()) {
                return Optional.of(new Shown(Kind.UNKNOWN, "unknown"));
            }
            return level.map(known -> new Shown(Kind.LEVEL, MetadataVersions.shown(known)));
        });
    }

    Lane clusterIdCheck() {
        List<CheckFigure> bars = new ArrayList<>();
        for (QuorumRow row : table.rows()) {
            if (row.place() == QuorumRow.Place.IN_LOG || row.place() == QuorumRow.Place.GAP) {
                CheckFigure next = new CheckFigure(row, row);
                boolean continues = !bars.isEmpty() && bars.get(bars.size() - 1).captions().equals(next.captions());
                bars.add(continues ? new CheckFigure(bars.remove(bars.size() - 1).first(), row) : next);
            }
        }
        Map<Item, Figure> figures = new LinkedHashMap<>();
        bars.forEach(bar -> figures.put(item(bar), bar));
        return new Lane(Subject.of(Subject.Type.CLUSTER_ID), "cluster id check", "cluster id check", "", timeline.clock(),
            figures);
    }

    private Item item(CheckFigure bar) {
        Kind kind = switch (bar.first().clusterIdResult()) {
            case PASS -> Kind.CLUSTER_ID;
            case FAIL -> Kind.DAMAGE;
            case NOT_APPLICABLE -> Kind.LEVEL;
            case UNDECIDED -> Kind.UNKNOWN;
        };
        long from = Math.max(0, bar.first().first().orElseThrow() - 1);
        String copy = cluster.main().flatMap(main -> main.copies().stream().findFirst()).orElse("");
        return new Item(kind, from, bar.last().last().orElseThrow(), bar.first().from(), bar.last().until(),
            Optional.empty(), QuorumWords.check(bar.first()), Locator.offset(copy, from));
    }

    private Lane lane(Subject.Type type, String name, Function<QuorumRow, Optional<Shown>> view) {
        String copy = cluster.main().flatMap(main -> main.copies().stream().findFirst()).orElse("");
        List<Item> items = new ArrayList<>();
        Optional<Shown> previous = Optional.empty();
        for (QuorumRow row : table.rows()) {
            boolean onAxis = row.place() == QuorumRow.Place.IN_LOG || row.place() == QuorumRow.Place.GAP;
            Optional<Shown> shown = onAxis ? view.apply(row) : Optional.empty();
            if (shown.isPresent()) {
                Optional<Item> begun = shown.equals(previous) ? Optional.of(items.remove(items.size() - 1)) : Optional.empty();
                long from = begun.map(Item::offsetFrom).orElse(Math.max(0, row.first().orElseThrow() - 1));
                items.add(new Item(shown.get().kind(), from, row.last().orElseThrow(),
                    begun.map(Item::timestampFrom).orElse(row.from()), row.until(), Optional.empty(), shown.get().label(),
                    Locator.offset(copy, from)));
            }
            previous = shown;
        }
        return new Lane(Subject.of(type), name, name, "", "", timeline.clock(), items);
    }
}
