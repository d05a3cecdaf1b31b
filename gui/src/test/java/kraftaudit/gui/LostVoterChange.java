package kraftaudit.gui;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.geometry.Point2D;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.reader.batch.RecordDetail;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;

/**
 * A window with the sample of a lost voter change. The expected values come from its about.md, where they were recorded from the
 * live quorum.
 */
@ExtendWith(ApplicationExtension.class)
abstract class LostVoterChange {
    @TempDir
    static Path folder;

    Opened opened;

    /** Each test class calls this from its own method, since TestFX does not find inherited ones. */
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"));
    }

    @BeforeEach
    void open() {
        opened.open("lost-voter-change");
        opened.run(() -> model().axis(Axis.OFFSET));
    }

    ClusterViewModel model() {
        return opened.model();
    }

    /** The point on the screen for a place on the axis and a lane; a point on the ruler if there is no such lane. */
    Point2D screen(double place, String lane) {
        TimelinePane pane = opened.view().timeline();
        return opened.get(() -> {
            double x = TimelinePane.GUTTER + model().viewport().get().x(place);
            double y = TimelinePane.RULER / 2;
            Layout.Choice choice = model().choice().get();
            if (model().layout().get().lines().stream().flatMap(line -> line.row().stream()).noneMatch(row -> has(row, lane))) {
                Set<String> folded = new HashSet<>(choice.folded());
                model().whole().lanes().stream().filter(one -> one.name().equals(lane))
                    .forEach(one -> folded.remove(one.group().name()));
                model().choice().set(new Layout.Choice(choice.pinned(), choice.order(), folded, choice.hidden()));
                pane.layout();
            }
            List<Layout.Line> all = model().layout().get().lines();
            IntStream.range(0, all.size()).filter(i -> all.get(i).row().filter(row -> has(row, lane)).isPresent()).findFirst()
                .ifPresent(pane::currentRow);
            for (var line : pane.picture().layout().lines()) {
                if (line.row().filter(row -> has(row, lane)).isPresent()) {
                    y = TimelinePane.RULER + line.y() + line.height() / 2;
                }
            }
            return pane.localToScreen(x, y);
        });
    }

    private static boolean has(Row row, String lane) {
        return row.lanes().stream().anyMatch(one -> one.name().equals(lane));
    }

    /** The text of the page with the proofs. */
    String moment() {
        return opened.section(Drawer.Section.WHY).words("proofs");
    }

    /** The fields of the displayed record. */
    @SuppressWarnings("unchecked")
    TableView<RecordDetail.Field> fields() {
        opened.section(Drawer.Section.RECORD);
        return (TableView<RecordDetail.Field>) opened.window().lookup("#fields");
    }
}
