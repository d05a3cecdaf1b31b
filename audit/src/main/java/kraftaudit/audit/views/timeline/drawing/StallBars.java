package kraftaudit.audit.views.timeline.drawing;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.quorum.watermark.Stall;

/** Colours the lane of the committed voters where a voter change stalled, as the chart below it does. */
final class StallBars {
    private static final double LEAST_WIDTH = 4;
    private static final double MARGIN = 2;

    private StallBars() {
    }

    static List<Stall> of(Timeline timeline) {
        return timeline.lanes().stream().filter(lane -> lane.shows(ChangeFigure.class))
            .flatMap(lane -> lane.figures().stream()).map(mark -> ((ChangeFigure) mark).stall()).filter(Optional::isPresent)
            .map(Optional::get).toList();
    }

    static void draw(Pen pen, Timeline timeline, Viewport viewport, double gutter, double y, double height) {
        boolean byTime = viewport.axis() == Axis.TIME;
        for (Stall stall : of(timeline)) {
            double left = Math.max(0, viewport.x(byTime ? stall.record().timestamp() : stall.record().offset()));
            double until = byTime ? stall.until() : timeline.clock().offsetAt(stall.until() - 1) + 1;
            // The lane of a stall that has not ended goes on after the last record.
            double right = Math.min(viewport.width(), viewport.x(stall.isOngoing() ? end(timeline, viewport.axis()) : until));
            if (right >= left) {
                Symbol.STALL.draw(pen, gutter + left, y + MARGIN, Math.max(LEAST_WIDTH, right - left), height - 2 * MARGIN);
            }
            // The bar of a stall that has not ended has its own label. The voters' label is at the left of theirs.
            double words = Widths.of(Standing.STALLED.word(), Picture.LABEL_SIZE);
            if (!stall.isOngoing() && right - left > 3 * words) {
                Symbol.STALL.caption(pen, gutter + right - words - 2 * LEAST_WIDTH, y + height / 2 + 4,
                    Standing.STALLED.word(), words);
            }
        }
    }

    private static double end(Timeline timeline, Axis axis) {
        return timeline.lanes().stream().filter(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS))
            .flatMapToDouble(lane -> lane.items().stream().mapToDouble(bar -> lane.to(bar, axis))).max().orElse(0);
    }
}
