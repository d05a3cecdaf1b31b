package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.canvas.Canvas;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.replay.raft.RaftHistory;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** In histories of Kafka's own Raft client, a click on any lane gives the library's answer for that second. */
@Slow
@ExtendWith(ApplicationExtension.class)
class EveryLaneTest {
    @TempDir
    Path folder;

    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"));
    }

    /** In each of these histories a change stalls. */
    @ParameterizedTest
    @ValueSource(longs = {401, 403})
    void atEverySecond(long seed) throws Exception {
        RaftHistory.Played history = RaftHistory.play(seed, folder.resolve("history"));
        opened.open(List.of(history.copies()));
        List<Double> lanes = opened.get(this::middlesOfLanes);
        assertTrue(lanes.size() > 5, lanes::toString);
        Viewport view = opened.model().viewport().get();
        int stalled = 0;
        try (KraftAudit library = KraftAudit.read(history.copies())) {
            for (long time = (long) view.from() + 500; time < view.to(); time += 1000) {
                for (double lane : lanes) {
                    OptionalLong asked = click(view.x(time), lane);
                    if (asked.isPresent()) {
                        QuorumAt answer = library.quorumAt(library.clusters().get(0), Instant.ofEpochMilli(asked.getAsLong()))
                            .get(0);
                        compare(asked.getAsLong(), answer);
                        stalled += answer.change().equals(Optional.of("STALLED")) ? 1 : 0;
                    }
                    assertTrue(asked.isEmpty() ? isOnMark() : Math.abs(asked.getAsLong() - time) <= 1 || isOnMark(),
                        "a click at " + Instant.ofEpochMilli(time) + " asks for " + asked);
                }
            }
        }
        assertTrue(stalled > lanes.size());
    }

    private List<Double> middlesOfLanes() {
        double height = opened.window().view().orElseThrow().timeline().getHeight();
        return opened.window().view().orElseThrow().model().layout().get().lines().stream()
            .filter(line -> line.row().isPresent()).map(line -> TimelinePane.RULER + line.y() + line.height() / 2)
            .filter(middle -> middle < height).toList();
    }

    /** Returns the time that the window is then asked for. */
    private OptionalLong click(double x, double y) {
        return opened.get(() -> {
            CaptureView view = opened.window().view().orElseThrow();
            Canvas canvas = view.timeline().canvas();
            Point2D place = canvas.localToScene(TimelinePane.GUTTER + x, y);
            for (EventType<MouseEvent> type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
                canvas.fireEvent(new MouseEvent(type, place.getX(), place.getY(), 0, 0, MouseButton.PRIMARY, 1, false, false,
                    false, false, false, false, false, false, false, true, null));
            }
            return view.model().moment().get() instanceof SelectedMoment.Time time ? OptionalLong.of(time.millis())
                : OptionalLong.empty();
        });
    }

    /** A click on a mark goes to the time of that mark. */
    private boolean isOnMark() {
        return opened.model().selected().get().filter(item -> item.kind().isMark()).isPresent();
    }

    private void compare(long time, QuorumAt expected) {
        Exploration exploration = opened.view().exploration();
        Callable<Optional<MomentAnswer>> answered = () -> Optional.of(exploration.answer().get())
            .filter(then -> then.moment().equals(new SelectedMoment.Time(time)) && !then.otherwise().isEmpty());
        if (opened.get(answered).isEmpty()) {
            opened.until(() -> answered.call().isPresent());
        }
        List<List<Integer>> shown = opened.get(answered).orElseThrow().answers().stream().limit(1)
            .filter(answer -> answer.branch().orElseThrow().isMain())
            .flatMap(answer -> answer.committed().candidates().stream()).toList();
        assertEquals(expected.candidates(), shown, "at " + Instant.ofEpochMilli(time));
    }
}
