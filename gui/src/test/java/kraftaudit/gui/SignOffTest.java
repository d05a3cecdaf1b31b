package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.model.KeptNotes;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.model.Statement;
import kraftaudit.gui.model.Work;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenJars;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** An auditor follows the next steps of the verdict with its buttons, and gets the report of {@code check}. */
@Slow
@ExtendWith(ApplicationExtension.class)
class SignOffTest {
    @TempDir
    Path folder;
    @TempDir
    static Path memory;
    private Opened opened;

    @Start
    void start(Stage stage) throws IOException {
        opened = Opened.empty(stage, Files.createTempDirectory(memory, "window").resolve("window.json"), Rules::check, 1280, 720);
    }

    private void press(String sheet, String words) {
        opened.shows(sheet, words);
        opened.run(() -> opened.window().lookup("#" + sheet).lookupAll(".button").stream().map(Button.class::cast)
            .filter(button -> words.equals(button.getText())).findFirst().orElseThrow().fire());
    }

    private void type(String id, String text) {
        opened.until(() -> opened.window().lookup("#" + id) != null, () -> id + " in " + Opened.words(opened.window()));
        opened.run(() -> ((TextField) opened.window().lookup("#" + id)).setText(text));
    }

    private void accept(String id, String reason) {
        submit("reason-" + id, reason);
        opened.shows("controls", "You accepted " + id + ": " + reason);
    }

    private void submit(String field, String reason) {
        type(field, reason);
        opened.run(() -> opened.window().lookup("#" + field).fireEvent(new ActionEvent()));
    }

    /** Fills in the first form of the sheet, and returns the statements that a report would then have. */
    private List<String> stateFirst(String reason) {
        submit(opened.get(() -> opened.window().lookup("#controls-page").lookupAll(".text-field").stream().map(Node::getId)
            .filter(id -> id != null && id.startsWith("reason-")).findFirst().orElseThrow()), reason);
        opened.shows("controls", ": " + reason);
        return opened.get(() -> opened.view().exploration().verdicts().shown().get().decision().statements());
    }

    private void chooseQuarter(String quarter, String verdict) {
        opened.run(opened.window()::choosePeriod);
        press("period-sheet", quarter);
        opened.until(() -> !opened.window().sheets().isShown());
        opened.run(opened.window()::showVerdict);
        opened.shows("controls", "Quorum history: " + verdict);
    }

    private void assertExportIsThatOfCheck(String... words) throws IOException {
        ChosenPeriod period = opened.get(() -> opened.window().view().orElseThrow().exploration().verdicts().period());
        press("controls", "Export the report …");
        Path written = folder.resolve("case");
        type("case-name", "A-17");
        type("examiner", "internal audit");
        type("case-folder", written.toString());
        press("case-sheet", "Export");
        opened.shows("case-written", "Open the report");

        Path expected = folder.resolve("expected");
        List<String> arguments = new ArrayList<>(List.of("check", "--output", expected.toString(), "--case", "A-17",
            "--examiner", "internal audit"));
        arguments.addAll(period.options());
        arguments.addAll(List.of(words));
        Ran check = Ran.run(arguments.toArray(String[]::new));
        assertEquals(0, check.code(), check.out() + check.err());
        try (Stream<Path> files = Files.list(expected)) {
            List<Path> tables = files.filter(file -> file.toString().endsWith(".csv")).toList();
            assertTrue(tables.size() >= 3, tables::toString);
            for (Path table : tables) {
                assertEquals(Files.readString(table), Files.readString(written.resolve(table.getFileName())), table.toString());
            }
        }
        assertTrue(Files.readString(written.resolve("report.html")).contains("internal audit"));
    }

    /** The addition of controller 4 was lost, and the sample has no text logs. */
    @Test
    void aQuarterGoesFromFailToPassWithTwoStatements() throws IOException {
        opened.open("lost-voter-change");
        chooseQuarter("Q4 2026", "FAIL");
        assertFalse(opened.words("controls").contains("; No copy has"), "the evidence repeats the reason");
        accept("add-4-at-54", "ticket 812");
        stateFirst("nothing else was changed");
        press("controls", "Use this period");
        opened.shows("controls", "Quorum history: PASS");
        assertExportIsThatOfCheck("--accept", "add-4-at-54=ticket 812", "--accept", "blackout-at-52=nothing else was changed",
            Samples.folder("lost-voter-change").toString());

        Path session = folder.resolve("session.json");
        opened.run(() -> opened.window().saveSession(session));
        opened.run(opened.window()::closeTab);
        opened.run(() -> opened.window().openSession(session));
        opened.shows("check", "Quorum history: PASS");
        opened.run(opened.window()::showVerdict);
        opened.run(() -> ((Button) opened.window().lookup("#withdraw-add-4-at-54")).fire());
        opened.shows("controls", "Quorum history: FAIL");
    }

    /** Kafka 4.4.0 lost the addition of controller 4 while all controllers were down. The capture has no text logs. */
    @Test
    void statingThatNothingWasRestoredSaysNothingAboutAnElection() throws IOException {
        Path copies = Path.of("src/test/resources/change-lost-unseen.tar.xz");
        String restore = "The operator stated that nothing was restored from 2026-12-30 08:15:09Z to 08:15:32Z: \"no backup\".";
        opened.open(List.of(copies));
        opened.run(opened.window()::showVerdict);
        opened.shows("controls", "Quorum history: INCOMPLETE");

        assertEquals(List.of(restore), stateFirst("no backup"));
        opened.shows("controls", "Quorum history: INCOMPLETE");
        assertEquals(List.of(restore, "The operator stated that no voter change was lost in the election at "
            + "2026-12-30 08:15:32Z: \"no ticket\"."), stateFirst("no ticket"));
        opened.shows("controls", "Quorum history: PASS by statement");
        assertTrue(opened.node("check").getStyleClass().contains("check-stated"));
        assertExportIsThatOfCheck("--accept", "blackout-at-26=no backup", "--accept", "election-at-26=no ticket",
            copies.toString());
    }

    @Test
    void eachElectionHasItsOwnStatement() {
        opened.open(List.of(Path.of("../audit/src/test/packed/pauses.tar.xz")));
        opened.run(opened.window()::showVerdict);
        opened.shows("controls", "State that no voter change was lost");
        assertFalse(opened.words("controls").contains("--accept"), "the form has no options of the command line");
        type("reason-election-at-374", "ticket 2");
        submit("reason-election-at-331", "ticket 1");
        opened.shows("controls", "was lost: ticket 1");
        opened.shows("controls", "Quorum history: INCOMPLETE");
        assertEquals("ticket 2", ((TextField) opened.node("reason-election-at-374")).getText(), "what was typed stays");
        opened.run(() -> opened.window().lookup("#reason-election-at-374").fireEvent(new ActionEvent()));
        opened.shows("controls", "was lost: ticket 2");
        submit("reason-election-at-162", "ticket 3");
        opened.shows("controls", "was lost: ticket 3");
        assertEquals(Map.of("election-at-162", "ticket 3", "election-at-331", "ticket 1", "election-at-374", "ticket 2"),
            opened.get(() -> opened.view().exploration().verdicts().shown().get().request().accepted()));
    }

    /** Only the text log of controller 3, the old leader, shows that the addition of controller 4 was lost. */
    @Test
    void aMissingTextLogIsAddedAndWhatItShowsIsAccepted() throws IOException {
        Path copies = folder.resolve("copies");
        Samples.copy(Captures.unpacked(Path.of("../audit/src/test/verdicts/lost-change-given-up.tar.xz")), copies);
        Path logs = folder.resolve("late-logs");
        try (Stream<Path> all = Files.walk(copies)) {
            Files.move(all.filter(path -> path.endsWith("node3/logs")).findFirst().orElseThrow(), logs);
        }
        opened.open(List.of(copies));
        chooseQuarter("Q1 2027", "INCOMPLETE");
        press("controls", "Add or replace files …");
        type("added-path", logs.toString());
        press("files-sheet", "Audit again");
        opened.shows("controls", "Quorum history: FAIL");
        accept("add-4-at-56", "controller 5 took its place");
        press("controls", "Use this period");
        opened.shows("controls", "Quorum history: PASS");
        opened.run(opened.window().sheets()::close);
        opened.run(opened.window()::closeTab);
        opened.open(List.of(copies)).run(opened.window()::showVerdict);
        opened.shows("controls", "You accepted add-4-at-56: controller 5 took its place");
        assertExportIsThatOfCheck("--accept", "add-4-at-56=controller 5 took its place", copies.toString(), logs.toString());
        opened.run(opened.window()::showVerdict);
        press("controls", "Start over …");
        press("start-over", "Start over");
        opened.shows("controls", "Period: everything");
        opened.run(opened.window().sheets()::close);
        opened.open(List.of(copies));
        assertEquals(Session.Question.NONE, opened.get(() -> opened.window().view().orElseThrow().question()));
        assertEquals(List.of(copies), opened.get(() -> opened.window().tab().orElseThrow().paths()));
    }

    @Test
    void theJarsOfKafkaAreAddedAndDecideTheCheck() throws IOException {
        Path libs = WrittenJars.released(folder.resolve("libs"));
        opened.open("mv-4.5-without-cluster-id").run(opened.window()::showVerdict);
        opened.shows("controls", "Quorum history: INCOMPLETE");
        opened.shows("controls", "This Kafka does not implement KIP-1262");
        press("controls", "Add Kafka's libs folder …");
        type("folder-path", libs.toString());
        press("folder-sheet", "Open");
        opened.shows("controls", "Quorum history: PASS");
        assertExportIsThatOfCheck(Samples.folder("mv-4.5-without-cluster-id").toString(), libs.toString());
    }

    @Test
    void bothAnswersAboutTheRecordCanBeStatedAndWithdrawn() throws IOException {
        opened.open("mv-4.5-without-cluster-id").run(opened.window()::showVerdict);
        press("controls", "This Kafka does not implement KIP-1262");
        opened.shows("controls", "You stated that this Kafka does not implement KIP-1262.");
        assertFalse(opened.get(() -> Opened.words(opened.node("controls"))).contains("--profile"));
        press("controls", "Withdraw");
        opened.shows("controls", "Quorum history: INCOMPLETE");
        submit("profile-numbers", "key=29,level=31");
        opened.shows("controls", "Quorum history: FAIL");
        opened.shows("controls", "You stated that this Kafka implements KIP-1262 with the key 29 from level 31 on.");
    }

    @Test
    void theVotersOfAStaticQuorumCanBeStatedAndWithdrawn() {
        opened.open(List.of(Path.of("../audit/src/test/verdicts/static-followers-pass.tar.xz")));
        opened.run(opened.window()::showVerdict);
        submit("static-voters", "1, 2, 3");
        opened.shows("controls", "You stated that controller.quorum.voters had controllers 1, 2 and 3.");
        press("controls", "Withdraw");
        opened.shows("controls", "you can state the voters below");
    }

    @Test
    void votersThatWereTypedCountForAnExportWithoutACheck() {
        opened.open("snapshots").run(opened.window()::showVerdict);
        type("expected-voters", "1,2,9");
        press("controls", "Export the report …");
        opened.shows("case-sheet", "Name of the case");
        opened.shows("check", "Quorum history: FAIL");
    }

    @Test
    void theFormOutlastsAnErrorAndTheNextExport() throws IOException {
        opened.open("lost-voter-change").run(() -> opened.window().exportCase(CaseFolder.Content.CHECK));
        type("case-name", "A-17");
        type("examiner", "internal audit");
        type("case-folder", Files.createFile(folder.resolve("a-file")).toString());
        press("case-sheet", "Export");
        opened.shows("case-problem", "is not a folder");
        assertEquals("A-17", ((TextField) opened.node("case-name")).getText());

        type("case-folder", folder.toString());
        assertTrue(opened.node("write-case").isDisabled(), "the folder is not empty");
        opened.run(((CheckBox) opened.node("replace-case"))::fire);
        press("case-sheet", "Export");
        opened.shows("case-written", "Open the report");
        assertTrue(Files.exists(folder.resolve("report.html")) && Files.exists(folder.resolve("a-file")));

        opened.run(() -> opened.window().exportCase(CaseFolder.Content.CHECK));
        assertEquals("internal audit", ((TextField) opened.node("examiner")).getText());
    }

    @Test
    void aStatementIsNotKeptForAnotherClusterInTheSameFolder() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("copies"), Samples.folder("lost-voter-change").toAbsolutePath());
        opened.open(List.of(link)).run(opened.window()::showVerdict);
        accept("add-4-at-54", "ticket 812");
        opened.run(opened.window().sheets()::close);
        opened.run(opened.window()::closeTab);
        Files.delete(link);
        Files.createSymbolicLink(link, Samples.folder("dynamic-4.1").toAbsolutePath());
        opened.open(List.of(link)).shows("status", "were not restored, because they were about other copies");
    }

    /** The second copies were taken after a restore, so the log is in a new generation. */
    @Test
    void thePeriodIsKeptAfterARestore() throws IOException {
        Path days = Captures.unpacked(Path.of("../audit/src/test/histories/restore-old-side-current.tar.xz"));
        Path copies = folder.resolve("copies");
        Samples.copy(days.resolve("day1"), copies.resolve("day1"));
        opened.open(List.of(copies)).run(opened.window()::choosePeriod);
        press("period-sheet", "Q1 2027");
        opened.until(() -> !opened.window().sheets().isShown());
        opened.run(opened.window()::closeTab);
        Samples.copy(days.resolve("day2"), copies.resolve("day2"));
        opened.open(List.of(copies));
        assertEquals(new Session.Question("2027-01-01", "2027-03-31", List.of(), Map.of()),
            opened.get(() -> opened.window().view().orElseThrow().question()));
    }

    /** The saved election had the same offset, but was in another log. */
    @Test
    void savedWorkThatNoLongerFitsIsNamedAndTheRestIsKept() throws IOException {
        List<Path> copies = List.of(Path.of("src/test/resources/change-lost-unseen.tar.xz"));
        opened.open(copies).run(opened.window()::showVerdict);
        stateFirst("no backup");
        KeptNotes notes = opened.view().services().notes();
        opened.run(opened.window().sheets()::close);
        opened.run(opened.window()::closeTab);
        Work saved = notes.work(copies).orElseThrow();
        Statement other = new Statement("election-at-26", "no ticket", List.of(1_700_000_000_000L));
        notes.keep(copies, Optional.of(new Work(List.of(copies.getFirst(), folder.resolve("late-logs")),
            List.of("--profile=gone.json"), saved.question(), List.of(saved.statements().getFirst(), other),
            saved.clusterIds())));

        String status = opened.open(copies).shows("status", "KIP-1262 was not restored: no profile or file gone.json");
        assertTrue(status.contains("late-logs is gone") && status.contains("Not all of your statements apply"), status);
        assertEquals(Map.of("blackout-at-26", "no backup"),
            opened.get(() -> opened.window().view().orElseThrow().question().accepted()));
        opened.run(opened.window()::showVerdict);
        opened.shows("controls", "does not apply to these copies, and is not in the report: no ticket");
        stateFirst("ticket 7");
        assertTrue(notes.work(copies).orElseThrow().statements().contains(other));
        press("controls", "Discard");
        assertEquals(List.of("no backup", "ticket 7"),
            notes.work(copies).orElseThrow().statements().stream().map(Statement::reason).toList());
    }

    @ParameterizedTest
    @EnumSource(CaseFolder.Content.class)
    void filesThatHaveChangedAreNotExported(CaseFolder.Content content) throws IOException {
        Path copies = folder.resolve("copies");
        Samples.copy(Samples.folder("snapshots"), copies);
        opened.open(List.of(copies));
        try (Stream<Path> files = Files.walk(copies)) {
            for (Path segment : files.filter(file -> file.toString().matches(".*__cluster_metadata-0/[0-9]+\\.log")).toList()) {
                Files.delete(segment);
            }
        }
        opened.run(() -> opened.window().exportCase(content));
        type("case-folder", folder.resolve("case").toString());
        press("case-sheet", "Export");
        opened.shows("case-problem", "The files no longer give the verdict that the window shows");
        assertFalse(Files.exists(folder.resolve("case")));
    }
}
