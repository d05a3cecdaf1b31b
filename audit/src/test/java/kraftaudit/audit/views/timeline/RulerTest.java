package kraftaudit.audit.views.timeline;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kraftaudit.audit.views.timeline.drawing.Ending;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Picture;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.exports.SvgPen;
import org.junit.jupiter.api.Test;

class RulerTest {
    private static final Pattern TICK = Pattern.compile("<text x=\"([0-9.]+)\"[^>]*text-anchor=\"middle\">([^<]+)<");
    /** Of the window's monospaced font, in pixels. */
    private static final double LETTER = 6.3;

    @Test
    void noTwoLabelsOverlapAndNoneLeavesTheAxis() {
        Timeline timeline = Timeline.of("", List.of(), new Clock.Builder().build());
        long start = Instant.parse("2026-12-30T09:44:09Z").toEpochMilli();
        for (int shift = 0; shift < 1000; shift += 20) {
            for (long span : List.of(3_400L, 4_500L, 6_800L)) {
                StringBuilder svg = new StringBuilder();
                new Picture(timeline, new Layout(List.of(), 0), new Viewport(Axis.TIME, start + shift, start + shift + span, 690),
                    200, Ending.NONE).ruler(new SvgPen(svg, Palette.LIGHT, ""), Picture.RULER);
                List<MatchResult> labels = TICK.matcher(svg).results().toList();
                assertTrue(labels.size() > 2, svg.toString());
                double free = 200 - 1;
                for (MatchResult label : labels) {
                    double half = label.group(2).length() * LETTER / 2;
                    assertTrue(Double.parseDouble(label.group(1)) - half >= free, svg.toString());
                    free = Double.parseDouble(label.group(1)) + half;
                }
                assertTrue(free <= 200 + 690 + 1, svg.toString());
            }
        }
    }
}
