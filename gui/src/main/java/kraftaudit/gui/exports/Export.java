package kraftaudit.gui.exports;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import javafx.scene.paint.Color;
import javax.imageio.ImageIO;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.WithNotice;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.exports.Plate;
import kraftaudit.audit.views.timeline.exports.TimelineCsv;
import kraftaudit.audit.views.timeline.exports.TimelineDocuments;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Digits;
import kraftaudit.reader.collect.RedactedCopy;

/** The formats that the window exports. */
public enum Export {
    HTML("The post-mortem, with this view and your notes (HTML)"),
    PNG("The view as a picture (PNG)"),
    SVG("The view as a drawing (SVG)"),
    CSV("The selection, or everything in view, as CSV"),
    JSON("The selection, or everything in view, as JSON");

    /** The highest image, in pixels, that every graphics card can draw. */
    private static final double LARGEST = 8192;

    private final String words;

    Export(String words) {
        this.words = words;
    }

    public String words() {
        return words;
    }

    public String extension() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The bytes of the file. */
    public byte[] of(Exported view, Palette palette) {
        ClusterViewModel model = view.timeline().model();
        boolean isRedacted = view.services().isOfRedactedCopy();
        return switch (this) {
            case HTML -> new PostMortemFile(view).html().getBytes(StandardCharsets.UTF_8);
            case PNG -> png(image(plate(view), palette, isRedacted));
            case SVG -> TimelineSvg.svg(plate(view), palette, isRedacted).getBytes(StandardCharsets.UTF_8);
            case CSV -> TimelineCsv.render(model.whole(), chosen(model), view.services().csvForm())
                .getBytes(StandardCharsets.UTF_8);
            case JSON -> Json.write(chosen(model).stream()
                .map(c -> WithNotice.of(TimelineDocuments.item(c.item()), isRedacted)).toList())
                .getBytes(StandardCharsets.UTF_8);
        };
    }

    /** The open lanes, also those that would have to be scrolled into view, with the notes in the visible range. */
    static Plate plate(Exported view) {
        ClusterViewModel model = view.timeline().model();
        return new Plate(view.timeline().wholePicture(), true, view.captions(), model.notes().stream()
            .map(note -> new Plate.Note(model.placeOf(note.at()), "at " + Digits.inFull(note.at()) + ": " + note.text()))
            .toList());
    }

    /** At twice its size, which is sharp enough to print. */
    private static Image image(Plate plate, Palette palette, boolean isRedacted) {
        double scale = Math.min(2, LARGEST / plate.height());
        Canvas canvas = new Canvas(plate.width() * scale, plate.height() * scale);
        GraphicsContext gc = canvas.getGraphicsContext2D();
        gc.setFill(Color.web(palette.background()));
        gc.fillRect(0, 0, canvas.getWidth(), canvas.getHeight());
        gc.scale(scale, scale);
        CanvasPen pen = new CanvasPen(gc, palette);
        pen.begin();
        plate.draw(pen, 0);
        if (isRedacted) {
            pen.text(12, 10, RedactedCopy.NOTICE, Pen.Type.TICK, Pen.Align.LEFT);
        }
        return canvas.snapshot(null, null);
    }

    /** An image as a PNG file. */
    public static byte[] png(Image image) {
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        int[] pixels = new int[width * height];
        image.getPixelReader().getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        BufferedImage buffered = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        buffered.setRGB(0, 0, width, height, pixels, 0, width);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            ImageIO.write(buffered, "png", out);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    /** The selected item, or every item in view if none is selected. */
    static List<LaneItem> chosen(ClusterViewModel model) {
        Optional<Item> selected = model.selected().get();
        Optional<Lane> its = selected.flatMap(model::lane);
        if (its.isPresent()) {
            return List.of(new LaneItem(its.get(), selected.get()));
        }
        Viewport viewport = model.viewport().get();
        Set<Lane> lanes = new LinkedHashSet<>();
        for (Layout.Line line : model.layout().get().lines()) {
            line.row().ifPresent(row -> lanes.addAll(row.lanes()));
        }
        List<LaneItem> chosen = new ArrayList<>();
        for (Lane lane : lanes) {
            lane.between(viewport.axis(), viewport.from(), viewport.to())
                .forEach(item -> chosen.add(new LaneItem(lane, item)));
        }
        return chosen;
    }
}
