package kraftaudit.gui.sheets;

import java.io.File;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Sheets;

/** Asks for a folder that exists. GTK's own chooser completes a typed name, and then creates that folder in the evidence. */
public final class FolderSheet {
    private final Sheets sheets;
    private final TextField path = new TextField();
    private final ListView<String> inside = new ListView<>();
    private final Button open;

    public FolderSheet(Sheets sheets, Consumer<Path> chosen) {
        this.sheets = sheets;
        open = Controls.button("Open", () -> {
            sheets.close();
            chosen.accept(selected().toPath());
        });
        open.getStyleClass().add("accent");
        path.setId("folder-path");
        path.setAccessibleText("Path of the folder");
        path.textProperty().addListener((of, old, now) -> list());
        path.setOnAction(e -> open.fire());
        HBox.setHgrow(path, Priority.ALWAYS);
        inside.setAccessibleText("Folders inside");
        inside.setPrefSize(640, 320);
        inside.setOnMouseClicked(e -> {
            if (e.getClickCount() == 2) {
                enter(selected());
            }
        });
        inside.setOnKeyPressed(e -> {
            if (e.getCode() == KeyCode.ENTER) {
                enter(selected());
            }
        });
    }

    public void show(Path first) {
        enter(first.toFile());
        Button up = Controls.button("Up", () -> enter(typed().getParentFile()));
        sheets.show("folder-sheet", "Choose a folder", new VBox(8, Controls.row(8, path, up), inside), path, open);
    }

    private File typed() {
        return typed(path.getText());
    }

    /** The folder that a user means by a text. */
    static File typed(String text) {
        return new File(text.startsWith("~/") ? System.getProperty("user.home") + text.substring(1) : text).getAbsoluteFile();
    }

    private File selected() {
        String name = inside.getSelectionModel().getSelectedItem();
        return name == null ? typed() : new File(typed(), name);
    }

    private void enter(File folder) {
        if (folder != null) {
            path.setText(folder.getAbsolutePath());
        }
    }

    private void list() {
        File[] folders = typed().listFiles(file -> !file.isHidden() && file.isDirectory());
        open.setDisable(folders == null);
        inside.setPlaceholder(new Label(folders == null ? "There is no readable folder at this path." : "It has no subfolders."));
        inside.getSelectionModel().clearSelection();
        inside.getItems().setAll(Stream.ofNullable(folders).flatMap(Stream::of).map(File::getName).sorted().toList());
    }
}
