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
import javafx.geometry.Insets;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.image.PixelFormat;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import javafx.scene.transform.Transform;
import javax.imageio.ImageIO;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.WithNotice;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.exports.TimelineCsv;
import kraftaudit.audit.views.timeline.exports.TimelineDocuments;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.reader.collect.RedactedCopy;

/** The formats that the window exports. */
public enum Export {
    PNG("The view as a picture (PNG)"),
    SVG("The view as a drawing (SVG)"),
    CSV("The selection, or everything in view, as CSV"),
    JSON("The selection, or everything in view, as JSON");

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
        TimelinePane pane = view.timeline();
        ClusterViewModel model = pane.model();
        boolean isRedacted = view.services().isOfRedactedCopy();
        return switch (this) {
            case PNG -> png(titled(view, palette));
            case SVG -> TimelineSvg.svg(pane.wholePicture(), palette, isRedacted).getBytes(StandardCharsets.UTF_8);
            case CSV -> TimelineCsv.render(model.whole(), chosen(model), view.services().csvForm())
                .getBytes(StandardCharsets.UTF_8);
            case JSON -> Json.write(chosen(model).stream()
                .map(c -> WithNotice.of(TimelineDocuments.item(c.item()), isRedacted)).toList())
                .getBytes(StandardCharsets.UTF_8);
        };
    }

    /** The lanes between the headline and the legend, so that the picture can be read without the window. */
    private static Image titled(Exported view, Palette palette) {
        Image lanes = view.timeline().image();
        double scale = lanes.getWidth() / view.legend().getWidth();
        String id = view.timeline().model().whole().clusterId();
        Text title = new Text("Timeline of cluster " + (id.isEmpty() ? "without a known id" : CanvasPen.printable(id)));
        title.setFont(Font.font(16 * scale));
        title.setFill(Color.web(palette.text()));
        VBox.setMargin(title, new Insets(12 * scale, 12 * scale, 4 * scale, 12 * scale));
        String notice = view.services().isOfRedactedCopy() ? "\n" + RedactedCopy.NOTICE : "";
        Text headline = new Text(CanvasPen.printable(view.headline()) + notice);
        headline.setFont(Font.font(13 * scale));
        headline.setFill(title.getFill());
        headline.setWrappingWidth(lanes.getWidth() - 24 * scale);
        VBox.setMargin(headline, new Insets(0, 12 * scale, 8 * scale, 12 * scale));
        SnapshotParameters plain = new SnapshotParameters();
        plain.setFill(Color.web(palette.background()));
        SnapshotParameters enlarged = new SnapshotParameters();
        enlarged.setFill(plain.getFill());
        enlarged.setTransform(Transform.scale(scale, scale));
        return new VBox(title, headline, new ImageView(lanes), new ImageView(view.legend().snapshot(enlarged, null)))
            .snapshot(plain, null);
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
