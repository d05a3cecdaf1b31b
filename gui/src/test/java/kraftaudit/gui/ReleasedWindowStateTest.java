package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.model.Session.Question;
import kraftaudit.gui.model.Session.Reading;
import kraftaudit.reader.NothingFound;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The window states that earlier releases saved still open. */
class ReleasedWindowStateTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    @Test
    void thePeriodAndTheExpectedVotersOpen() throws Exception {
        assertEquals(new Session.Question("2026-12-30T09:44:20Z", "2026-12-30T09:44:26Z", List.of(1, 2, 4), Map.of()),
            Session.read(RELEASED.resolve("window-b4ed937b.json")).question());
    }

    @Test
    void theStatementsOpen() throws Exception {
        assertEquals(Map.of("add-4-at-54", "given up, see CHG-17", "unwitnessed", "no backup was \"restored\""),
            Session.read(RELEASED.resolve("window-f752dd2b5.json")).question().accepted());
    }

    @ParameterizedTest
    @ValueSource(strings = {"window-2e0bd51.json", "window-eb36761c.json", "window-f752dd2b5.json"})
    void aSavedWindowStateOpens(String name) throws Exception {
        Session session = Session.read(RELEASED.resolve(name));
        assertEquals(List.of(Path.of("lost-voter-change")), session.paths());
        assertEquals(List.of(30.0, 70.0), List.of(session.from(), session.to()));
        assertEquals(OptionalLong.of(55), session.cursor());
        assertEquals(Optional.of(new SelectedMoment.HighWatermark(47)), session.pin());
        assertEquals(List.of("COPIES/node3"), session.choice().pinned());
        assertEquals(Set.of("COPIES/node2", "VOTERS/voter 2"), hiddenBy(session));
        assertEquals(List.of(new Session.Note(new SelectedMoment.HighWatermark(55), "lost here")), session.notes());
    }

    @Test
    void theLaneOfABranchStaysHidden(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("window.json"), Files.readString(RELEASED.resolve("window-2e0bd51.json"))
            .replace("COPIES/node2", "QUORUM/epochs, branch of node1 node4"));
        assertEquals(Set.of("QUORUM/epochs, only on node1 and node4", "VOTERS/voter 2"), hiddenBy(Session.read(file)));
    }

    private static CaptureInput capture() throws NothingFound {
        return CaptureLoader.load(List.of(Samples.folder("lost-voter-change")), Pipe.Settings.defaults());
    }

    /** The rows that the window shows before it restores a session, and not afterwards. */
    private static Set<String> hiddenBy(Session session) throws NothingFound {
        ClusterReport report = Rules.check(capture()).clusters().get(0);
        ClusterViewModel model = new ClusterViewModel(report, TimelineBuilder.ofLog(report));
        model.restore(new Session(session.paths(), 0, session.axis(), 0, 0, session.cursor(), session.pin(), Optional.empty(),
            new Layout.Choice(List.of(), List.of(), Set.of(), Set.of()), session.filter(), List.of(), "", Reading.NONE,
            Question.NONE));
        Set<String> rows = new TreeSet<>();
        model.layout().get().lines().forEach(line -> line.row().ifPresent(row -> rows.add(row.key())));
        model.restore(session);
        model.layout().get().lines().forEach(line -> line.row().ifPresent(row -> rows.remove(row.key())));
        return rows;
    }
}
