package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.Image;
import javafx.scene.paint.Color;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.sheets.Help;
import kraftaudit.gui.widgets.Icons;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.framework.junit5.ApplicationExtension;

/** There are few signs, and they can be told apart on a grey printout. */
@ExtendWith(ApplicationExtension.class)
class SignsTest {
    /** Two signs differ if this many of their pixels differ by this much in brightness, on a scale of 0 to 1. */
    private static final int PIXELS = 8;
    private static final double BRIGHTNESS = 0.2;

    private static List<Symbol> explained() {
        return Stream.of(Symbol.values()).filter(symbol -> !symbol.words().isEmpty()).toList();
    }

    @Test
    void theHelpHasAtMostTwentySigns() throws Exception {
        Screenshots.onWindow(() -> {
            int signs = Help.signs(Palette.LIGHT).lookupAll("Canvas").size();
            assertEquals(explained().size() + 1, signs, "every symbol, and the dots for what is not proven");
            assertTrue(signs <= 20, signs + " signs");
        });
    }

    @ParameterizedTest
    @EnumSource(Palette.class)
    void noTwoSignsLookAlikeWithoutColour(Palette palette) throws Exception {
        Map<Symbol, double[]> greys = new EnumMap<>(Symbol.class);
        Screenshots.onWindow(() -> explained().forEach(symbol -> greys.put(symbol, grey(Icons.sign(symbol, palette), palette))));
        List<String> alike = new ArrayList<>();
        greys.forEach((one, ours) -> greys.forEach((other, theirs) -> {
            long differing = IntStream.range(0, ours.length).filter(i -> Math.abs(ours[i] - theirs[i]) >= BRIGHTNESS).count();
            if (one.compareTo(other) < 0 && differing < PIXELS) {
                alike.add(one + " and " + other + " differ in " + differing + " pixels");
            }
        }));
        assertEquals(List.of(), alike);
    }

    private static double[] grey(Node sign, Palette palette) {
        SnapshotParameters onPaper = new SnapshotParameters();
        onPaper.setFill(Color.web(palette.background()));
        Image image = sign.snapshot(onPaper, null);
        int width = (int) image.getWidth();
        return IntStream.range(0, width * (int) image.getHeight())
            .mapToDouble(i -> image.getPixelReader().getColor(i % width, i / width).grayscale().getRed()).toArray();
    }
}
