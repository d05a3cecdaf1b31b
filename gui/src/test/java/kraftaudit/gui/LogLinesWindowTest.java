package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.loglines.MaskedLine;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.panes.LogLinesPage;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.LineReader;
import kraftaudit.gui.widgets.LineTable;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** The real lines of the sample's text logs. The expected ones are read from its files. */
@ExtendWith(ApplicationExtension.class)
class LogLinesWindowTest {
    private static final String SAMPLE = "voter-changes.tar.xz";

    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, 1280, 720);
    }

    private List<MaskedLine> lines(Predicate<List<MaskedLine>> ready) {
        LogLinesPage page = opened.view().lines().page();
        opened.until(() -> page.isVisible() && page.isCurrent() && ready.test(page.table().getItems()),
            () -> opened.words("log-lines-note"));
        return opened.get(() -> List.copyOf(page.table().getItems()));
    }

    private MaskedLine selected(long number) {
        LineTable table = opened.view().lines().page().table();
        lines(any -> table.getSelectionModel().getSelectedItem() != null
            && table.getSelectionModel().getSelectedItem().line().number() == number);
        return opened.get(table.getSelectionModel()::getSelectedItem);
    }

    private void search(String text, String result) {
        CaptureView view = opened.view();
        opened.run(() -> Hit.of(view.exploration().explorer(), view.model().viewport().get(), text, () -> false).stream()
            .filter(hit -> hit.text().startsWith(result)).findFirst().orElseThrow().show().accept(view));
    }

    private void choose(String menu, String item) {
        MenuButton button = (MenuButton) opened.node(menu);
        opened.run(() -> button.getItems().stream().filter(one -> one.getText().equals(item)).findFirst().orElseThrow().fire());
    }

    @Test
    void anEvidenceLinkOpensItsLineAndNoFileGetsIt() throws IOException {
        CaptureView view = opened.open(SAMPLE).view();
        search("lost", "Adding");
        opened.follow("summary", "Open server.log:574 of controller 2");
        MaskedLine line = selected(574);
        Path file = Captures.unpacked(Samples.all().resolve(SAMPLE)).resolve(line.line().file());
        String written = Files.readAllLines(file).get(573);
        assertEquals("[2026-12-30 09:44:10,797] INFO " + line.text() + " (" + line.logger() + ")", written);
        assertEquals(Set.of("controller 2", "controller 4"), lines(any -> true).stream()
            .filter(other -> other.text().contains("at offset 29")).map(MaskedLine::writer).collect(Collectors.toSet()));

        opened.run(() -> view.exploration().inspect(new Focus.OfLine(line)));
        opened.shows("summary", line.text());
        List<byte[]> saved = opened.get(() -> List.of(Export.SVG.of(view, Palette.LIGHT), Export.CSV.of(view, Palette.LIGHT),
            Export.JSON.of(view, Palette.LIGHT), view.session(List.of(folder), 0).toJson()));
        saved.forEach(bytes -> assertFalse(new String(bytes, StandardCharsets.UTF_8).contains("RaftManager")));
    }

    @Slow
    @Test
    void theLinesFollowTheCursorAndTheFilters() {
        ClusterViewModel model = opened.open(SAMPLE).section(Drawer.Section.LINES).model();
        long time = Instant.parse("2026-12-30T09:44:23.930Z").toEpochMilli();
        opened.run(() -> model.goToTime(time, Optional.empty()));
        List<MaskedLine> around = lines(all -> all.size() > LineReader.LINES
            && all.get(LineReader.LINES - 1).time().millis() < time && all.get(LineReader.LINES).time().millis() >= time);
        assertEquals(around.stream().sorted(Comparator.comparing(MaskedLine::position)).toList(), around);

        choose("log-lines-node", "controller 4");
        choose("log-lines-level", "From WARN");
        List<MaskedLine> warnings = lines(all -> !all.isEmpty() && !all.equals(around));
        assertEquals(Set.of("controller 4"), warnings.stream().map(MaskedLine::writer).collect(Collectors.toSet()));
        assertTrue(warnings.stream().allMatch(line -> line.level().compareTo(LogLevel.WARN) >= 0));

        LineTable table = opened.view().lines().page().table();
        opened.run(() -> table.getSelectionModel().select(0));
        assertEquals(warnings.get(0).time().millis(), opened.get(model::cursorTime));
        assertEquals(warnings, lines(any -> true), "choosing a line does not move the others");
    }

    @Slow
    @Test
    void theSearchFindsLogTextAndAnyLine() {
        opened.open(SAMPLE);
        search("truncated to offset 27", "Find");
        assertEquals(List.of(636L, 1206L), lines(all -> !all.isEmpty()).stream().map(line -> line.line().number()).toList());
        search("node3/logs/server.log:3", "Open");
        assertEquals("controller 3", selected(3).writer());
    }

    @Slow
    @Test
    void theLineOfALinkStaysSelectedAndEnterShowsAllOfIt(FxRobot robot) {
        opened.open(SAMPLE);
        search("lost", "Adding");
        opened.follow("summary", "Open server.log:574 of controller 2");
        MaskedLine line = selected(574);
        choose("log-lines-node", "controller 2");
        lines(all -> all.stream().allMatch(one -> one.writer().equals("controller 2")));
        assertEquals(line, selected(574));

        opened.run(() -> opened.view().lines().page().table().requestFocus());
        robot.type(KeyCode.ENTER);
        opened.shows("summary", line.text());
    }

    @Test
    void aCaptureWithoutTextLogsSaysSo() {
        opened.open("lost-voter-change").section(Drawer.Section.LINES).shows("log-lines-note", "has no text logs");
    }
}
