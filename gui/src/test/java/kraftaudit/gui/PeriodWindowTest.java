package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.ChangeEntry;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.sheets.CaseSheet;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** A period is chosen in the window, and the verdict, the tables and the case folders follow it. */
@ExtendWith(ApplicationExtension.class)
class PeriodWindowTest {
    private static final String SAMPLE = "lost-voter-change";

    @TempDir
    Path folder;

    @TempDir
    static Path memory;

    private Opened opened;

    @Start
    void start(Stage stage) throws IOException {
        opened = Opened.empty(stage, Files.createTempDirectory(memory, "window").resolve("window.json"), Rules::check, 1280, 720);
    }

    private void choose(String since, String until) {
        opened.run(opened.window()::choosePeriod);
        set("since", since);
        set("until", until);
        opened.run(((Button) opened.node("apply-period"))::fire);
    }

    private void set(String id, String text) {
        TextField field = (TextField) opened.node(id);
        opened.run(() -> field.setText(text));
    }

    private String quarter() {
        return ChosenPeriod.presets(opened.model().whole(), ZoneOffset.UTC).keySet().stream()
            .filter(name -> name.startsWith("Q")).findFirst().orElseThrow();
    }

    private void assertSameAsCommand(Path written, List<String> files, String... words) throws IOException {
        Path expected = folder.resolve("expected");
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--output", expected.toString(), Samples.folder(SAMPLE).toString()));
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        InProcess.run(arguments.toArray(String[]::new), nowhere, nowhere);
        for (String file : files) {
            assertEquals(Files.readString(expected.resolve(file)), Files.readString(written.resolve(file)), file);
        }
    }

    @Test
    void theVerdictAndTheTablesFollowThePeriod() {
        opened.open(SAMPLE).shows("period", "Period: everything");
        List<ChangeEntry> all = opened.section(Drawer.Section.CHANGES).rows(opened.view().tables().changes(),
            rows -> !rows.isEmpty());

        choose("10", "30");

        opened.shows("period", "Period: offset 10 to offset 30");
        opened.shows("check", "Quorum history: PASS");
        opened.run(opened.view().exploration()::showAll);
        List<ChangeEntry> inPeriod = opened.rows(opened.view().tables().changes(), rows -> rows.size() < all.size());
        assertTrue(inPeriod.stream().allMatch(row -> 10 <= row.at().offset() && row.at().offset() < 30), inPeriod.toString());
        assertFalse(inPeriod.isEmpty());
        opened.section(Drawer.Section.VOTERS).shows("voters-note", "in the period");
    }

    /** The sample is from November, and fails as a whole. */
    @Test
    void thePeriodOfTheCommandLineIsShown() {
        ComplianceRequest request = ComplianceRequest.DEFAULT.withSince(Moment.parse("2026-10-01"))
            .withUntil(Moment.parse("2026-10-31"));
        opened.run(() -> opened.window().open(List.of(Samples.folder(SAMPLE)), Optional.empty(), Optional.empty(), request));

        opened.shows("period", "Period: 2026-10-01 to 2026-10-31");
        opened.shows("check", "Quorum history: INCOMPLETE");
    }

    @Test
    void aWrongPeriodIsExplainedAndTheVerdictStays() {
        opened.open(SAMPLE);
        choose("soon", "");
        opened.shows("period-problem", "got 'soon'");
        choose("30", "10");
        opened.shows("period-problem", "The period ends before it begins.");
        opened.shows("period", "Period: everything");
    }

    @Slow
    @Test
    void aSessionAndAReloadKeepThePeriod() throws IOException {
        opened.open(SAMPLE);
        choose("10", "30");
        opened.shows("period", "offset 10");
        CaptureView first = opened.view();
        opened.run(opened.window()::reload);
        opened.until(() -> opened.window().view().filter(view -> view != first).isPresent());
        opened.shows("period", "Period: offset 10 to offset 30");

        Path file = folder.resolve("session.json");
        opened.run(() -> opened.window().saveSession(file));
        assertEquals(new Session.Question("10", "30", List.of(), Map.of()), Session.read(file).question());
        opened.run(opened.window()::closeTab);
        opened.run(() -> opened.window().openSession(file));
        opened.shows("period", "Period: offset 10 to offset 30");
    }

    @Slow
    @Test
    void theReportOfAQuarterIsMadeWithTheMouse(FxRobot robot) throws IOException {
        opened.open(SAMPLE);
        String quarter = quarter();
        robot.clickOn("#period");
        robot.clickOn(quarter);
        ChosenPeriod period = ChosenPeriod.presets(opened.model().whole(), ZoneOffset.UTC).get(quarter);
        opened.shows("period", period.words());
        robot.clickOn("#check").clickOn("#export-report");
        Path written = folder.resolve("case");
        set("case-folder", written.toString());
        robot.clickOn("#write-case");
        opened.shows("status", "Saved ");

        assertSameAsCommand(written, List.of("controls.csv", "quorum-history.csv", "evidence.csv", "report.html"), "check",
            "--since", period.since(), "--until", period.until());
    }

    @Slow
    @Test
    void theReportIsMadeWithTheKeyboard(FxRobot robot) throws IOException {
        opened.open(SAMPLE);
        opened.run(opened.window()::toTimeline);
        robot.push(KeyCode.Q);
        opened.shows("period-sheet", "Last hour");
        robot.push(KeyCode.TAB).push(KeyCode.SPACE);
        opened.shows("period", "since ");
        robot.push(KeyCode.SHIFT, KeyCode.Q);
        opened.shows("controls", "Expected voters");
        robot.push(KeyCode.TAB).write("1, 2").push(KeyCode.ENTER);
        opened.shows("controls", "Quorum history: FAIL");
        for (int i = 0; i < 12 && !opened.get(() -> opened.window().lookup("#export-report").isFocused()); i++) {
            robot.push(KeyCode.TAB);
        }
        robot.push(KeyCode.SPACE);
        opened.shows("case-sheet", "Name of the case");
        robot.write("A-17");
        Path written = folder.resolve("case");
        set("case-folder", written.toString());
        robot.push(KeyCode.ENTER);
        opened.shows("status", "Saved ");

        assertSameAsCommand(written, List.of("controls.csv", "quorum-history.csv", "report.html"), "check", "--since", "-1h",
            "--expect-voters", "1,2", "--case", "A-17");
    }

    @Slow
    @Test
    void theWholeAuditFollowsThePeriod() throws IOException {
        opened.open(SAMPLE);
        choose("10", "30");
        opened.shows("period", "offset 10");
        Path written = folder.resolve("case");
        opened.run(() -> opened.window().caseSheet().orElseThrow()
            .write(new CaseFolder.Order(CaseFolder.Content.AUDIT, written, Optional.empty(), Optional.empty(), false)));
        opened.shows("status", "Saved ");

        assertSameAsCommand(written, List.of("controls.csv", "quorum.csv", "findings.csv", "report.html"), "audit",
            "--since", "10", "--until", "30");
    }

    /** `check` exits with 3 if the copies have lost their records. */
    @Test
    void theManifestHasTheExitCodeOfTheCommand() throws Exception {
        Path emptied = folder.resolve("emptied");
        Path sample = Samples.folder(SAMPLE);
        try (Stream<Path> files = Files.walk(sample)) {
            for (Path file : files.toList()) {
                Path copy = Files.copy(file, emptied.resolve(sample.relativize(file)));
                if (copy.toString().endsWith(".log")) {
                    Files.write(copy, new byte[0]);
                }
            }
        }
        opened.open(List.of(emptied));
        Path written = folder.resolve("case");
        CaseFolder.Order order = new CaseFolder.Order(CaseFolder.Content.CHECK, written, Optional.empty(), Optional.empty(),
                false);

        opened.get(() -> new CaseFolder(order, List.of(emptied), opened.window().tab().orElseThrow().services(),
            opened.view().exploration().verdicts().shown().get())).run();

        assertTrue(Files.readString(written.resolve("manifest.json")).contains("\"exitCode\" : 3,"));
    }

    @Test
    void aCancelledExportLeavesNothing() throws Exception {
        opened.open(SAMPLE);
        CaseFolder.Order order = new CaseFolder.Order(CaseFolder.Content.CHECK, folder.resolve("case"), Optional.empty(),
            Optional.empty(), false);
        CaseFolder work = opened.get(() -> new CaseFolder(order, List.of(Samples.folder(SAMPLE)),
            opened.window().tab().orElseThrow().services(), opened.window().view().orElseThrow().exploration().verdicts().shown()
                .get()));
        Thread thread = new Thread(work);
        // The lock keeps the work from committing.
        synchronized (work) {
            thread.start();
            while (thread.getState() != Thread.State.BLOCKED && thread.isAlive()) {
                Thread.onSpinWait();
            }
            work.giveUp();
        }
        thread.join();

        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void closingTheProgressCancelsTheExport() {
        CaptureView view = opened.open(SAMPLE).view();
        opened.run(() -> {
            new CaseSheet(opened.window(), opened.window().tab().orElseThrow(), view).write(
                new CaseFolder.Order(CaseFolder.Content.CHECK, folder.resolve("case"), Optional.empty(), Optional.empty(),
                        false));
            opened.window().sheets().close();
        });
        opened.until(() -> Opened.words(opened.window()).contains("The export was cancelled"));
        assertFalse(Files.exists(folder.resolve("case")));
    }

    @Test
    void aTimeOfDayMeansTheDayOnScreen() {
        CaptureView view = opened.open(SAMPLE).view();
        Explorer explorer = view.exploration().explorer();
        Timeline timeline = explorer.timeline();
        long dayBefore = timeline.timeFrom() - Duration.ofDays(1).toMillis();
        Viewport earlier = new Viewport(Axis.TIME, dayBefore, dayBefore + 1, 500);

        assertEquals("go to " + LocalDate.ofInstant(Instant.ofEpochMilli(dayBefore), ZoneOffset.UTC) + "T17:45:00Z",
            Hit.of(explorer, earlier, "17:45", () -> false).get(0).text());
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(timeline.timeFrom()), ZoneOffset.UTC);
        String spelled = DateTimeFormatter.ofPattern("MMM d", Locale.ENGLISH).format(day) + " 17:45";
        assertEquals("go to " + day + "T17:45:00Z", Hit.of(explorer, earlier, spelled, () -> false).get(0).text());
    }
}
