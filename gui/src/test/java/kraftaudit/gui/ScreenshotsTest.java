package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;

/** The window opens without a display, loads a real capture and draws it. */
// The extension starts JavaFX for this class and the others alike.
@ExtendWith(ApplicationExtension.class)
@Slow
class ScreenshotsTest {
    @Test
    void aCaptureIsDrawnInBothThemes(@TempDir Path folder) throws Exception {
        Screenshots.write(Screenshots.SIZES.subList(0, 1), folder.toString(), Samples.all().toString(), "lost-voter-change");
        assertShowsTheLostChange(folder.resolve("lost-voter-change-light.png"), Palette.LIGHT);
        assertShowsTheLostChange(folder.resolve("lost-voter-change-dark.png"), Palette.DARK);
    }

    /** Controller 1 leads. Below it, two voters stop following before its term ends, and the lower one takes over. */
    private static void assertShowsTheLostChange(Path file, Palette palette) throws IOException {
        BufferedImage picture = ImageIO.read(file.toFile());
        assertEquals(List.of(1280, 720), List.of(picture.getWidth(), picture.getHeight()));
        List<Rectangle> leaders = bars(picture, Symbol.LEADER.colour(palette == Palette.DARK));
        List<Rectangle> missing = bars(picture, Symbol.DEGRADED.colour(palette == Palette.DARK));
        assertEquals(List.of(2, 2), List.of(leaders.size(), missing.size()), leaders + " " + missing);
        for (Rectangle voter : missing) {
            assertTrue(voter.y > leaders.get(0).y && voter.x < leaders.get(0).getMaxX(), voter + " " + leaders);
            assertEquals(leaders.get(1).x, voter.getMaxX(), 4);
        }
        assertEquals(leaders.get(1).getCenterY(), missing.get(1).getCenterY(), 4);
    }

    /** The areas of a colour, from the top, that are wider than a sample in the legend. */
    private static List<Rectangle> bars(BufferedImage picture, String colour) {
        int rgb = 0xff000000 | Integer.decode(colour);
        List<Rectangle> areas = new ArrayList<>();
        for (int y = 0; y < picture.getHeight(); y++) {
            int row = y;
            IntSummaryStatistics xs = IntStream.range(0, picture.getWidth()).filter(x -> picture.getRGB(x, row) == rgb)
                .summaryStatistics();
            if (xs.getCount() > 24) {
                Rectangle line = new Rectangle(xs.getMin(), y, xs.getMax() - xs.getMin(), 1);
                boolean continues = !areas.isEmpty() && areas.get(areas.size() - 1).getMaxY() == y;
                areas.add(continues ? areas.remove(areas.size() - 1).union(line) : line);
            }
        }
        // The line of the chart has the colour of the leader too.
        return areas.stream().filter(area -> area.height > 4).toList();
    }
}
