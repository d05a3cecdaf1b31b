package kraftaudit.gui.sheets;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import javafx.stage.DirectoryChooser;
import kraftaudit.audit.print.Zone;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.launch.KraftAuditWindow;
import kraftaudit.gui.model.Remembered;
import kraftaudit.gui.selection.Verdicts;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Problem;
import kraftaudit.gui.widgets.Sheets;

/** Asks for the name and the place of a case folder, shows the progress of writing it, and then what was written. */
public final class CaseSheet {
    private final SheetHost.Window window;
    private final SheetHost.Tab tab;
    private final Verdicts verdicts;
    private final Sheets sheets;

    public CaseSheet(SheetHost.Window window, SheetHost.Tab tab, SheetHost.View view) {
        this.window = window;
        this.tab = tab;
        verdicts = view.exploration().verdicts();
        sheets = window.sheets();
    }

    public void show(CaseFolder.Content content) {
        Remembered last = window.remembered();
        show(content, last.caseName(), last.examiner(), unused(Path.of(System.getProperty("user.home", "."))).toString(), "");
    }

    /** @param problem why the last attempt wrote nothing; empty if there was none */
    private void show(CaseFolder.Content content, String caseName, String by, String path, String problem) {
        TextField name = new TextField(caseName);
        TextField examiner = new TextField(by);
        TextField folder = new TextField(path);
        List.of(name, examiner).forEach(field -> field.setPromptText("optional, for the first page"));
        folder.setPrefColumnCount(32);
        Button choose = Controls.button("Choose …", () -> {
            DirectoryChooser chooser = new DirectoryChooser();
            chooser.setTitle("Where to create the case folder");
            Optional.ofNullable(chooser.showDialog(window.getScene().getWindow()))
                .ifPresent(parent -> folder.setText(unused(parent.toPath()).toString()));
        });
        GridPane form = new GridPane();
        form.setHgap(8);
        form.setVgap(8);
        form.addRow(0, new Label("Period"), new Label(verdicts.period().words()));
        form.addRow(1, Controls.naming("Name of the case", "case-name", name), name);
        form.addRow(2, Controls.naming("Examiner", "examiner", examiner), examiner);
        form.addRow(3, Controls.naming("New folder", "case-folder", folder), folder, choose);

        Label refusal = FactGrid.text(problem, "check-fail");
        refusal.setId("case-problem");
        refusal.setMaxWidth(640);
        CheckBox replace = new CheckBox("This folder is not empty. Replace its files that have the same names");
        replace.setId("replace-case");
        replace.visibleProperty().bind(folder.textProperty().map(CaseSheet::hasFiles));
        folder.textProperty().addListener((of, old, now) -> replace.setSelected(false));
        form.add(replace, 1, 4, 2, 1);
        form.add(refusal, 0, 5, 3, 1);
        Button write = Controls.button("Export", () -> {
            window.remember(window.remembered().signing(name.getText().strip(), examiner.getText().strip()));
            try {
                write(new CaseFolder.Order(content, FolderSheet.typed(folder.getText().strip()).toPath(), given(name),
                    given(examiner), replace.isSelected()));
            } catch (InvalidPathException invalid) {
                refusal.setText(CanvasPen.printable(invalid.getMessage()));
            }
        });
        write.setId("write-case");
        write.setDefaultButton(true);
        write.disableProperty().bind(folder.textProperty().isEmpty().or(verdicts.isDeciding())
            .or(replace.visibleProperty().and(replace.selectedProperty().not())));
        sheets.show("case-sheet", content == CaseFolder.Content.CHECK ? "Export the compliance report" : "Export the whole audit",
            form, name, write);
    }

    private static boolean hasFiles(String path) {
        String[] files = FolderSheet.typed(path.strip()).list();
        return !path.isBlank() && files != null && files.length > 0;
    }

    private static Optional<String> given(TextField field) {
        return Optional.of(field.getText().strip()).filter(text -> !text.isEmpty());
    }

    private static Path unused(Path parent) {
        String name = "kraft-audit-" + LocalDate.now(Zone.current());
        Path folder = parent.resolve(name);
        for (int number = 2; Files.exists(folder); number++) {
            folder = parent.resolve(name + "-" + number);
        }
        return folder;
    }

    public void write(CaseFolder.Order order) {
        CaseFolder work = new CaseFolder(order, tab.paths(), tab.services(), verdicts.shown().get());
        VBox progress = work.shown("Writing " + CanvasPen.printable(order.folder().toString()), work::giveUp);
        progress.setId("writing");
        Consumer<String> status = tab.services().status();
        status.accept("Writing " + order.folder() + " …");
        work.setOnCancelled(e -> {
            status.accept("The export was cancelled, and nothing was written.");
            if (progress.getScene() != null) {
                sheets.close();
            }
        });
        work.setOnFailed(e -> {
            status.accept("");
            if (work.getException() instanceof RuntimeException || work.getException() instanceof Error) {
                window.tell(Problem.fault(work.getException()));
            } else {
                show(order.content(), order.caseName().orElse(""), order.examiner().orElse(""), order.folder().toString(),
                    "Nothing was written. " + work.getException().getMessage() + ".");
            }
        });
        work.setOnSucceeded(e -> {
            status.accept("Saved " + order.folder());
            TextArea text = Sheets.text("written", "Report: " + order.folder().resolve("report.html")
                + "\n\nSHA-256 of manifest.json, to keep apart from the folder:\n" + work.getValue());
            text.setPrefHeight(120);
            Button open = Controls.button("Open the report", () -> KraftAuditWindow.show(order.folder().resolve("report.html")));
            open.setId("open-report");
            sheets.show("case-written", "The case folder was written", text, open, open);
        });
        sheets.show(progress, progress.lookup("#cancel"));
        // Escape, or a click beside the sheet, takes the only way to cancel off the screen.
        progress.sceneProperty().addListener((of, old, now) -> {
            if (now == null) {
                work.giveUp();
            }
        });
        work.start();
    }
}
