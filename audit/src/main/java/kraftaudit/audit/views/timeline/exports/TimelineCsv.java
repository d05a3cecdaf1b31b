package kraftaudit.audit.views.timeline.exports;

import java.util.List;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.Timeline;

/**
 * {@code timeline} as CSV: a row for each item, lane by lane. Both offsets are log offsets, the second one exclusive. The row
 * that covers offset h - 1 is in force at high watermark h. A finding without a place in the log has no offsets.
 */
public final class TimelineCsv {
    public static final Table<Within<String, LaneItem>> TABLE = Table.<LaneItem>empty()
        .with("copy", row -> row.lane().copy().isEmpty() ? row.item().locator().copy() : row.lane().copy(),
            "The copy that shows the item.")
        .with("lane", row -> row.lane().name(), "The line of the timeline that it is on.")
        .with("kind", row -> row.item().kind(), "The type of item, such as EPOCH, VOTERS, or BREAK for a restore, "
            + "a wipe or a split. The controllers' lanes have LEADER, CONTROLLER_STATE, VOTER_CHANGE and INCIDENT, and the "
            + "cluster id check has CHECK_PASSED, CHECK_FAILED, CHECK_UNDECIDED and CHECK_NOT_APPLICABLE. "
            + "The account of the incidents has FAULT, COMMITS_HELD_UP, VOTERS_TO_SPARE and NO_WRITES. They cover all the time "
            + "in which they can have held, and their offsets are estimates.")
        .with("offset_from", row -> row.item().isPlaced() ? row.item().offsetFrom() : "", "Its first offset.")
        .with("offset_to", row -> row.item().isPlaced() ? row.item().offsetTo() : "", "The offset after its last one.")
        .with("timestamp_from", row -> Times.iso(row.item().timestampFrom()), "When it began.")
        .with("timestamp_to", row -> Times.iso(row.item().timestampTo()), "When it ended.")
        .with("status", row -> row.item().status(),
            "PROVEN if its first record is final (a VOTER_CHANGE also has to be committed), otherwise UNPROVEN or LOST.")
        .with("label", row -> row.item().label(), "The item in a few words.")
        .inCluster();

    private TimelineCsv() {
    }

    public static String render(List<Timeline> timelines, CsvForm form) {
        return TABLE.csv(form, timelines.stream().flatMap(timeline -> timeline.lanes().stream()
            .flatMap(lane -> lane.items().stream().map(item -> new Within<>(timeline.clusterId(), new LaneItem(lane, item))))));
    }

    /** The same in a given form. */
    public static String render(Timeline timeline, List<LaneItem> chosen, CsvForm form) {
        return TABLE.csv(form, Within.each(timeline.clusterId(), chosen));
    }
}
