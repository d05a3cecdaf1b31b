package kraftaudit.audit.views.timeline;

import java.util.List;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;

/**
 * {@code timeline} as CSV: a row for each item, lane by lane. Both offsets are log offsets, the second one exclusive. The row
 * that covers offset h - 1 is in force at high watermark h. A finding without a place in the log has no offsets.
 */
public final class TimelineCsv {
    public static final List<String> HEADER = List.of(
        "cluster_id", "copy", "lane", "kind", "offset_from", "offset_to", "timestamp_from", "timestamp_to", "status", "label");

    private TimelineCsv() {
    }

    public static String render(List<Timeline> timelines, CsvForm form) {
        Cells cells = new Cells(form, HEADER);
        for (Timeline timeline : timelines) {
            for (Lane lane : timeline.lanes()) {
                lane.items().forEach(item -> row(cells, timeline, lane, item));
            }
        }
        return cells.toString();
    }

    /** The same in a given form. */
    public static String render(Timeline timeline, List<Chosen> chosen, CsvForm form) {
        Cells cells = new Cells(form, HEADER);
        chosen.forEach(c -> row(cells, timeline, c.lane(), c.item()));
        return cells.toString();
    }

    /** An item and the lane it is on. */
    public record Chosen(Lane lane, Item item) {
    }

    private static void row(Cells cells, Timeline timeline, Lane lane, Item item) {
        cells.text(timeline.clusterId()).text(lane.copy().isEmpty() ? item.locator().copy() : lane.copy())
            .text(lane.name()).text(lane.kindOf(item));
        if (item.isPlaced()) {
            cells.number(item.offsetFrom()).number(item.offsetTo());
        } else {
            cells.empty(2);
        }
        cells.time(item.timestampFrom()).time(item.timestampTo()).text(item.status().map(Enum::name)).text(item.label()).end();
    }
}
