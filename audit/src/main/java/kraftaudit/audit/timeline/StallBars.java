package kraftaudit.audit.timeline;

import java.util.List;
import kraftaudit.audit.figures.Ink;
import kraftaudit.audit.figures.Symbol;

/** Colours the lane of the committed voters where a voter change stalled, as the chart below it does. */
final class StallBars {
    private static final double LEAST_WIDTH = 4;
    private static final double MARGIN = 2;

    private StallBars() {
    }

    static void draw(Ink ink, Timeline timeline, Viewport viewport, double gutter, double y, double height) {
        List<LogChart.Stalled> stalls = timeline.lanes().stream().flatMap(lane -> lane.chart().stream()).findFirst()
            .map(LogChart::stalls).orElse(List.of());
        for (LogChart.Stalled stall : stalls) {
            double left = Math.max(0, viewport.x(stall.from().on(viewport.axis())));
            // The lane of a stall that has not ended goes on after the last record.
            double right = stall.isOngoing() ? viewport.width()
                : Math.min(viewport.width(), viewport.x(stall.until().on(viewport.axis())));
            if (right >= left) {
                Symbol.STALL.draw(ink, gutter + left, y + MARGIN, Math.max(LEAST_WIDTH, right - left), height - 2 * MARGIN);
            }
        }
    }
}
